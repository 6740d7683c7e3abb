import Placement

/// Everything about a node that the ``Diagnosis`` of a partition depends on.
struct NodeDiagnosis: Equatable, Codable {
    /// Whether its agent and its broker are there.
    enum Presence: Codable {
        case present
        /// Its agent runs, and its broker has been gone for longer than `stabilize`.
        case brokerLost
        /// Its agent is missing, and its broker runs on.
        case agentless
        case gone

        var isAway: Bool { self == .gone || self == .brokerLost }
    }

    /// The defaults describe a member that is not known.
    var standing = NodeStanding(agent: nil)
    var presence = Presence.gone
    /// How the planner sees it.
    var state: Node.State?
    /// Whether its agent runs, and has reported all that the broker holds.
    var hasReported = false
    var hasFailedDisk = false
    /// ``DiskFacts/isRebuilding``, while its broker responds.
    var isRebuildingDisk: Bool = false
    var hasFailedCopy = false
    var isFull = false
    var isFlapping = false
    var isAwaited = false
    var isLostAsTarget = true
    var isGivenUp = false
    var isRelieved = false
    var isEmptied = false
    var isStopping = false
    var isUnlistable: Bool = false
    /// Whether what only it holds may be erased.
    var isLossAccepted: Bool = false
    /// Whether its broker keeps the copies that it sends to a rate.
    var throttles: Bool = false

    /// Whether its broker does not answer now, for however short a time.
    var isBrokerDown: Bool { presence == .gone || standing.isBrokerGone }
}

extension Situation {
    func diagnosis(of entry: Roster.Entry) -> NodeDiagnosis {
        NodeDiagnosis(
            standing: entry.standing, presence: presence(of: entry), state: node(for: entry, isTarget: true)?.state,
            hasReported: entry.isPresent && entry.hasReported, hasFailedDisk: entry.hasFailedDisk,
            isRebuildingDisk: entry.attributes?.facts.disks?.isRebuilding == true && !entry.isBrokerAbsent,
            hasFailedCopy: hasFailed(entry), isFull: entry.isFull, isFlapping: isFlapping(entry),
            isAwaited: awaitedUntil(entry) != nil, isLostAsTarget: isLostAsTarget(entry), isGivenUp: isGivenUp(entry),
            isRelieved: isRelieved(entry),
            isEmptied: directives.emptying(of: entry.name) != nil, isStopping: entry.isSteppingAside,
            isUnlistable: entry.isUnlistable, isLossAccepted: directives.acceptsLoss(of: entry.id),
            throttles: entry.attributes?.facts.throttles == true)
    }

    private func presence(of entry: Roster.Entry) -> NodeDiagnosis.Presence {
        guard entry.isPresent else { return hasLivingBroker(entry) ? .agentless : .gone }
        return brokerGoneSince(entry) == nil ? .present : .brokerLost
    }
}
