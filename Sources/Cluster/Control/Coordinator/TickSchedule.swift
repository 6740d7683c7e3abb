import SWIM

/// When the coordinator ticks, and what has changed for it since the last tick.
struct TickSchedule: Codable {
    /// A tick that runs apart, on a copy of the coordinator.
    struct Awaited: Equatable, Codable {
        var beganAt: Instant
        var changes: StateChanges
        var hadQuorum: Bool
    }

    /// What no tick has read yet.
    private(set) var pending: StateChanges = [.presence, .attributes, .groups]
    /// Nil before the first tick.
    private(set) var lastAt: Instant?
    /// No other tick begins while there is one.
    private(set) var awaited: Awaited?

    mutating func note(_ changes: StateChanges) { pending.formUnion(changes) }

    /// Begins a tick. Returns the changes that it has to read.
    mutating func begin(at now: Instant) -> StateChanges {
        assert(awaited == nil, "one tick runs at a time")
        defer { (lastAt, pending) = (now, []) }
        return pending
    }

    /// Lets the tick that has just begun run apart.
    mutating func detach(reading changes: StateChanges, hasQuorum: Bool, at now: Instant) {
        assert(awaited == nil && lastAt == now, "only a tick that has just begun runs apart")
        awaited = Awaited(beganAt: now, changes: changes, hadQuorum: hasQuorum)
    }

    /// The awaited tick has ended.
    mutating func finish(at now: Instant) {
        assert(awaited != nil, "no tick is awaited")
        (awaited, lastAt) = (nil, now)
    }

    /// Gives up the awaited tick, if there is one. The next tick reads its changes.
    mutating func abandon() { note(awaited.take()?.changes ?? []) }
}
