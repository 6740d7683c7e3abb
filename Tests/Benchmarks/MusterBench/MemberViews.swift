import Synchronization

/// Which members each member of a cluster reports as alive, and which of its reports were wrong. A suspect is alive.
final class MemberViews: Sendable {
    private struct State {
        /// For each member, those that list it as alive.
        var observers: [String: Set<String>] = [:]
        var killed: Set<String> = []
        var falseDeaths: [(member: String, time: ContinuousClock.Instant)] = []
    }

    private let state = Mutex(State())

    func record(_ member: String, isAlive: Bool, seenBy observer: String) {
        state.withLock { state in
            if isAlive {
                state.observers[member, default: []].insert(observer)
            } else if state.observers[member]?.remove(observer) != nil, !state.killed.contains(member) {
                state.falseDeaths.append((member, .now))
            }
        }
    }

    func recordKill(of member: String) {
        state.withLock { _ = $0.killed.insert(member) }
    }

    func wasKilled(_ member: String) -> Bool {
        state.withLock { $0.killed.contains(member) }
    }

    /// How many running members list a member as alive.
    func observers(of member: String) -> Int {
        state.withLock { $0.observers[member, default: []].subtracting($0.killed).count }
    }

    /// The running members that were reported dead, once for each report by each observer.
    func falseDeaths(in period: Range<ContinuousClock.Instant>) -> [String] {
        state.withLock { $0.falseDeaths.filter { period.contains($0.time) }.map(\.member) }
    }
}
