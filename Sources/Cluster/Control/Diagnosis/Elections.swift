import SWIM

/// The leaders that one group has replaced by its own elections.
///
/// If a group replaces a healthy leader, some members probably cannot reach that one. To transfer the leadership back
/// would stop the group until it has elected again. So plans leave the result alone, and longer after each further
/// election.
struct Elections: Equatable, Codable {
    private struct Defeat: Equatable, Codable {
        var member: MemberID
        var until: Instant
        /// How long the member is not to lead. The defeat is remembered for as long again.
        var pause: Nanoseconds
        var isInForce = true
    }

    /// The longest pause, as a multiple of the first one.
    private static let longestPause: UInt64 = 64
    /// The pause after five defeats, which is more than the restarts of four followers explain.
    private static let repeatedPause: UInt64 = 16

    /// How long a transfer may take to show in the reports after its step was withdrawn.
    private static let transferTime: Nanoseconds = .seconds(5)

    private var leader: MemberID?
    /// Until when Muster may be moving the leadership away from it.
    private var handsOverUntil: Instant?
    private var defeats: [Defeat] = []

    /// The members that are not to lead now.
    var defeated: [MemberID] { defeats.filter(\.isInForce).map(\.member) }

    /// The leader that was replaced last, if that happened after a time and does not keep happening.
    func lastDefeated(since time: Instant, pause: Nanoseconds) -> MemberID? {
        guard let last = defeats.last, last.isInForce, last.until >= time + last.pause else { return nil }
        return last.pause < pause.multipliedSaturating(by: Self.repeatedPause) ? last.member : nil
    }

    /// When a defeat ends or is forgotten.
    var deadline: Instant? { defeats.map { $0.isInForce ? $0.until : $0.until + $0.pause }.min() }

    /// Notes the present leader.
    ///
    /// - Parameters:
    ///   - isAsked: whether Muster is changing the group. Then a new leader is no vote against the former one.
    ///   - isStopping: whether a member leads nothing because it is about to stop.
    ///   - isWell: whether a member is there and willing to lead. One that was gone or drained may lead again.
    ///   - pause: how long a member is not to lead after its first defeat.
    mutating func note(
        _ group: GroupConfiguration, isAsked: Bool, isStopping: (MemberID) -> Bool = { _ in false },
        isWell: (MemberID) -> Bool, pause: Nanoseconds, at now: Instant
    ) {
        let isHandingOver = handsOverUntil.map { now < $0 } ?? false
        defer {
            handsOverUntil =
                leader.map(isStopping) == true
                ? Instant(nanoseconds: .max) : handsOverUntil.map { min($0, now + Self.transferTime) }
            defeats.removeAll { !group.voters.contains($0.member) || !isWell($0.member) || $0.until + $0.pause <= now }
            for index in defeats.indices { defeats[index].isInForce = defeats[index].until > now }
        }
        guard let winner = group.leader, winner != leader else { return }
        let former = leader
        (leader, handsOverUntil) = (winner, nil)
        // The group's last decision counts.
        if let index = defeats.firstIndex(where: { $0.member == winner }) {
            defeats[index].until = min(defeats[index].until, now)
        }
        guard let former, group.voters.contains(former), !isAsked, !isHandingOver else { return }
        let doubled = defeats.first { $0.member == former }?.pause.multipliedSaturating(by: 2) ?? pause
        let length = min(doubled, pause.multipliedSaturating(by: Self.longestPause))
        defeats.removeAll { $0.member == former }
        defeats.append(Defeat(member: former, until: now + length, pause: length))
    }
}
