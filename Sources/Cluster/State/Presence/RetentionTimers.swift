import SWIM

/// Decides when to forget members that nothing refers to any more, so that replaced members do not pile up.
///
/// The timers are not saved. After a restart they begin again, because the node must first hear what refers to whom.
struct RetentionTimers: Codable {
    private struct Timer: Codable {
        var member: MemberID
        var since: Instant
    }

    private var timers: [Timer] = []

    /// Returns the members that have been unused in every call for the retention time, and ends their timers.
    ///
    /// - Complexity: O(unused)
    mutating func expired(among unused: [MemberID], after retention: Nanoseconds, at now: Instant) -> [MemberID] {
        guard !unused.isEmpty || !timers.isEmpty else { return [] }
        var starts: [MemberID: Instant] = [:]
        for timer in timers { starts[timer.member] = timer.since }
        let all = unused.map { Timer(member: $0, since: starts[$0] ?? now) }
        timers = all.filter { now - $0.since < retention }
        return all.filter { now - $0.since >= retention }.map(\.member)
    }
}
