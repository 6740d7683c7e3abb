import Placement
import SWIM

/// Finds the events that give a node a ``Claim``: it joins empty, is drained or given up, or its broker stops.
///
/// The start of an agent is no event. Its broker may have been there for years, and may be empty on purpose.
struct ClaimWatch: Codable {
    /// The brokers that the local one counted when this tenure began, sorted. Empty while that is not known. Nil beside
    /// a broker that was written for Muster.
    private var formerBrokers: [String]?
    /// The members that were asked whether they are new.
    private var met: Set<MemberID> = []
    /// By name: how many groups each node led when the cluster was calm last; nil before that. Never iterated.
    private var leads: [String: Int]?
    private var found: [Claim] = []

    /// - Parameter brokers: the nodes that a foreign broker counts now, sorted; nil beside another broker.
    mutating func note(brokers: [String]?) {
        if formerBrokers?.isEmpty ?? true { formerBrokers = brokers }
    }

    /// - Complexity: O(partitions)
    mutating func noteCalm(_ partitions: [Partition]) {
        leads = partitions.reduce(into: [:]) { counts, partition in
            if let leader = partition.replicas.first { counts[leader, default: 0] += 1 }
        }
    }

    /// - Complexity: O(members × log directives)
    mutating func look(at situation: Situation, _ table: ReplicaTable, hasPlanned: Bool) {
        let isForeign = formerBrokers != nil || table.voting != .promoted
        for entry in situation.roster.entries where Member.isValidName(entry.name.utf8) {
            let isMet = (!entry.hasSaidAll && (isForeign || hasPlanned)) || !met.insert(entry.id).inserted
            guard situation.act != .never else { continue }
            let isNew = !isMet && (isForeign ? isNewBroker(entry) : hasPlanned) && !situation.isNamed(entry.id)
            let isEmptied = situation.isGivenUp(entry) || situation.directives.emptying(of: entry.name) != nil
            let isForReplicas = isNew || isEmptied && situation.isNamed(entry.id)
            let isOut = situation.isOut(entry, isForeign: isForeign) && situation.isNamed(entry.id)
            guard isForReplicas && !Mutant.leavesJoinersEmpty.isActive || isOut && !Mutant.keepsLeadersAway.isActive
            else { continue }
            if let held = situation.directives.active(.claim(entry.name))?.claim, held.isForReplicas || !isForReplicas {
                continue
            }
            let isCapped = !isForReplicas && leads != nil && !Mutant.returnsMoreLeaders.isActive
            let leaders = isCapped ? leads?[entry.name] ?? 0 : Claim.anyLeaders
            found.append(Claim(node: entry.name, isForReplicas: isForReplicas, leaders: leaders))
        }
    }

    private func isNewBroker(_ entry: Roster.Entry) -> Bool {
        guard !Mutant.takesAgentsForJoiners.isActive else { return true }
        guard let formerBrokers, !formerBrokers.isEmpty, let name = entry.attributes?.brokerName else { return false }
        return !formerBrokers.contains(name) && entry.attributes?.troubles.unreported == 0
    }

    /// Returns the new claims, each once.
    mutating func take() -> [Claim] {
        defer { found = [] }
        return found
    }
}

extension Situation {
    /// Whether a node loses its leaders now. A foreign broker keeps them if only its agent or its adapter fails.
    func isOut(_ entry: Roster.Entry, isForeign: Bool) -> Bool {
        if isRelieved(entry) || entry.contact == .unreached { return true }
        return !isForeign && (entry.isPresent ? absent.hasLostBroker(entry.id) : !hasLivingBroker(entry))
    }
}
