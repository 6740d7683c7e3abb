import SWIM

/// How long plans wait after a change.
///
/// A plan made while members come and go would be replaced a moment later.
struct Settling: Codable {
    private struct Disturbance: Codable {
        var since: Instant
        var at: Instant

        mutating func note(at now: Instant, pause: Nanoseconds) {
            if now - at >= pause { since = now }
            at = now
        }
    }

    var configuration: ClusterConfiguration
    /// When members last came or went, and since when they have been doing so without a pause.
    private var members: Disturbance
    /// The same for changes of groups, and of what members report about themselves.
    private var groups: Disturbance
    /// When too many members were last missing at once; nil if that never happened, or an operator has confirmed the
    /// loss.
    var massLossAt: Instant?
    /// When there was last a suspect in the storm that followed.
    private var stormAt: Instant?
    /// Since when there has always been a suspect.
    private var suspectedSince: Instant?

    init(_ configuration: ClusterConfiguration, at now: Instant) {
        self.configuration = configuration
        members = Disturbance(since: now, at: now)
        groups = members
    }

    mutating func note(_ changes: StateChanges, at now: Instant) {
        // A broker that freezes again and again changes its agent's attributes each time, and must not hold up repairs.
        if changes.contains(.presence) { members.note(at: now, pause: configuration.stabilize) }
        if !changes.isDisjoint(with: [.groups, .attributes]) { groups.note(at: now, pause: configuration.stabilize) }
    }

    /// Until when plans wait after the last change. If changes never end, the wait is limited.
    var settledAt: Instant {
        let pause = configuration.stabilize
        // Applications may create and delete groups all day.
        let churn = pause.multipliedSaturating(by: 3)
        return max(min(members.at + pause, members.since + patience), min(groups.at + pause, groups.since + churn))
    }

    /// Until when plans wait; nil if they do not.
    mutating func waitUntil(_ situation: Situation) -> Instant? {
        var until = max(settledAt, calmAt ?? settledAt)
        if isSuspicionOpen(in: situation) { until = max(until, situation.now + configuration.stabilize) }
        return until > situation.now ? until : nil
    }

    /// Whether plans wait for the outcome of a suspicion: it may be the first of many, or nothing. If suspicions never
    /// end, as on a bad network, the wait is limited.
    private mutating func isSuspicionOpen(in situation: Situation) -> Bool {
        guard Settling.isAnybodySuspect(in: situation) || situation.mayMissDeaths else {
            suspectedSince = nil
            return false
        }
        let since = suspectedSince ?? situation.now
        suspectedSince = since
        return situation.now - since < patience
    }

    // MARK: - Storms

    /// Notes when too many members were missing at once, and how long there are suspects after that.
    ///
    /// A member that suspects others wrongly becomes slower at it. So during a storm there are fewer and fewer suspects
    /// at a time, until it no longer looks like a mass loss. The storm is over when there is no suspect. If that never
    /// happens, as on a bad network, the wait is limited.
    mutating func noteStorm(isMassLoss: Bool, in situation: Situation) {
        let now = situation.now
        if isMassLoss { massLossAt = now }
        guard let massLossAt, let calmAt, calmAt > now, Settling.isAnybodySuspect(in: situation),
            now - massLossAt < patience
        else { return }
        stormAt = now
    }

    private static func isAnybodySuspect(in situation: Situation) -> Bool {
        situation.roster.entries.contains { $0.state == .suspect && !situation.isFlapping($0) }
    }

    /// When a mass loss has been over for long enough; nil if there was none.
    private var calmAt: Instant? {
        massLossAt.map { max($0, stormAt ?? $0) + calm }
    }

    /// How long a mass loss must have been over. A storm of suspicions has pauses as long as a suspicion or two. A plan
    /// made in such a pause would add its copies to the storm.
    private var calm: Nanoseconds { configuration.stabilize.multipliedSaturating(by: 5) }

    /// How long plans wait at the most for changes or suspicions that never end.
    private var patience: Nanoseconds {
        calm.multipliedSaturating(by: 3)
    }
}
