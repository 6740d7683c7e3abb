import SWIM

/// How a replica that is out of sync advances, whether it is a new copy or a follower that has fallen behind.
///
/// Progress is a rise of the replica's own position. Its clock counts the time for which it has provably had none, so
/// it runs only while the replica's agent and its leader can tell.
struct ReplicaProgress: Equatable, Codable {
    enum State: Codable {
        /// It has fallen behind, and it is too early to tell more.
        case behind
        /// Its position has risen lately.
        case advancing
        /// Its position stands still, although its leader serves others.
        case stalled
        /// It does not respond to its leader.
        case stopped
        /// Another replica advances between the same two brokers, and may take their whole connection.
        case queued
        /// Its leader serves no follower.
        case starved
        /// It is a copy that stands still, and the writes to its partition may take all of Muster's own rate limit.
        case throttled
        /// Its adapter reports no position, and nothing else shows progress.
        case unmeasured
        /// It has no leader, or no connection to it. A new replica would have none either.
        case disconnected
        /// Its agent or its leader's has no timely poll, or its broker has stopped it for maintenance.
        case unknown
    }

    let member: MemberID
    private(set) var state: State = .behind
    /// Whether its leader hears it.
    var isHeard: Bool = true
    private var position: UInt64?
    /// Whether that is the replica's own. Otherwise it is an estimate from its lag.
    private var isMeasured: Bool = false
    private var wasLate: Bool = false
    /// The time that the clock had counted when it last started, and when that was; nil while it is paused.
    private var counted: Nanoseconds = 0
    private var runningSince: Instant?

    init(of member: MemberID) { self.member = member }

    /// For how long it has provably made no progress.
    func idleTime(at now: Instant) -> Nanoseconds { counted + (runningSince.map { now - $0 } ?? 0) }

    /// When its idle time reaches a limit; nil while the clock is paused.
    func time(ofReaching limit: Nanoseconds) -> Instant? { runningSince.map { $0 + (limit - min(limit, counted)) } }

    /// Whether it is stalled or stopped, and has been without progress for this long.
    func hasFailed(for limit: Nanoseconds, at now: Instant) -> Bool {
        (state == .stalled || state == .stopped) && idleTime(at: now) >= limit
    }

    // MARK: - Transitions

    /// Notes its position. That falls a little when old data expires, and far when a copy restarts.
    mutating func advance(to next: UInt64, isMeasured: Bool) {
        if isMeasured != self.isMeasured || next < (position ?? 0) / 2 {
            restart()
        } else if let position, next > position {
            (state, counted, runningSince) = (.advancing, 0, nil)
        }
        (position, self.isMeasured) = (next, isMeasured)
    }

    /// Its agent has no timely poll.
    mutating func missPoll(at now: Instant) {
        wait(as: .unknown, at: now)
        wasLate = true
    }

    /// Its poll is on time.
    ///
    /// - Parameter isRising: whether its position has risen lately. A late poll may have shown that rise.
    mutating func resume(isRising: Bool) {
        if wasLate, isRising, state == .unknown { state = .advancing }
        wasLate = false
    }

    /// It responds, and has stored nothing since the previous poll.
    ///
    /// - Parameter patience: how long that may last until it counts as stalled.
    mutating func standStill(patience: Nanoseconds, at now: Instant) {
        if state == .starved { restart() }
        runningSince = runningSince ?? now
        if idleTime(at: now) >= patience {
            state = isMeasured ? .stalled : .unmeasured
        } else if state != .advancing {
            state = .behind
        }
    }

    /// It does not respond to its leader. Without a position, its own copy may be why.
    mutating func stop(patience: Nanoseconds, at now: Instant) {
        guard isMeasured else { return standStill(patience: patience, at: now) }
        (state, runningSince) = (.stopped, runningSince ?? now)
    }

    /// Its position has changed since the previous poll, so it is not stalled, even if it has not risen.
    mutating func waver(at now: Instant) { pause(at: now) }

    /// Its stall is reported, but the time from now on does not count against it.
    mutating func excuseStall(beyond patience: Nanoseconds) {
        if state == .stalled { (counted, runningSince) = (patience, nil) }
    }

    mutating func starve() {
        restart()
        state = .starved
    }

    /// Its standstill proves nothing for now.
    mutating func wait(as state: State, at now: Instant) {
        assert([.queued, .throttled, .disconnected, .unknown].contains(state), "the clock pauses only in these states")
        pause(at: now)
        self.state = state
    }

    private mutating func pause(at now: Instant) {
        if state == .unmeasured { return restart() }
        (counted, runningSince) = (idleTime(at: now), nil)
    }

    private mutating func restart() { (state, counted, runningSince) = (.behind, 0, nil) }
}
