import Placement
import SWIM

/// Finds the events that give a node a ``Claim`` or a ``Loan``: it joins empty, is drained or given up, hands over, or its
/// broker stops.
///
/// The start of an agent is no event. Its broker may have been there for years, and may be empty on purpose.
struct ClaimWatch: Codable {
    /// The brokers that the local one counted, or that had replicas, when this tenure began; nil while that is not known.
    /// Never iterated.
    private var formerBrokers: Set<String>?
    /// The members that were asked whether they are new.
    private var met: Set<MemberID> = []
    /// By name: what each node led when the cluster was calm last; nil before that. Never iterated.
    private var leads: [String: [Loan.Mark]]?
    private var found: [DirectiveEntry.Content] = []

    /// Handles a poll of a broker that was not written for Muster.
    mutating func note(_ look: Look) {
        guard formerBrokers == nil, !look.rules.nodes.isEmpty else { return }
        // Kafka does not count a broker that is down.
        formerBrokers = Set(look.rules.nodes).union(look.groups.lazy.flatMap(\.members).map(\.name))
    }

    /// - Complexity: O(partitions)
    mutating func noteCalm(_ partitions: [Partition]) {
        leads = partitions.reduce(into: [:]) { leads, partition in
            if let leader = partition.replicas.first { leads[leader, default: []].append(Loan.mark(of: partition.id)) }
        }
    }

    /// - Parameter balancesFreely: whether every plan is carried out, so that no node needs a claim.
    /// - Complexity: O(members × log directives), and O(partitions) while a node hands over without a loan.
    mutating func look(at situation: Situation, _ table: ReplicaTable, hasPlanned: Bool, balancesFreely: Bool) {
        let isForeign = situation.isForeign || table.voting != .promoted
        if met.count > situation.roster.entries.count {
            met = Set(situation.roster.entries.map(\.id).filter(met.contains))
        }
        for entry in situation.roster.entries where Member.isValidName(entry.name.utf8) {
            let isMet = (!entry.hasSaidAll && (isForeign || hasPlanned)) || !met.insert(entry.id).inserted
            guard situation.act != .never else { continue }
            let isNew =
                !isMet && (isForeign ? isNewBroker(entry, situation) : hasPlanned && !situation.isNamed(entry.id))
            let isEmptied = situation.isGivenUp(entry) || situation.directives.emptying(of: entry.name) != nil
            let held = situation.directives.active(.claim(entry.name))?.claim
            if isNew || (isEmptied && situation.isNamed(entry.id)) {
                guard !balancesFreely, held?.isForReplicas != true, !Mutant.leavesJoinersEmpty.isActive else {
                    continue
                }
                found.append(.claim(Claim(node: entry.name, isForReplicas: true)))
            } else if situation.isOut(entry, isForeign: isForeign), situation.isNamed(entry.id), held == nil,
                situation.directives.active(.loan(entry.name, page: 0)) == nil, !Mutant.keepsLeadersAway.isActive
            {
                lend(entry, situation, table, balancesFreely: balancesFreely)
            }
        }
    }

    /// Notes what a node gets back that loses its leaders now.
    private mutating func lend(
        _ entry: Roster.Entry, _ situation: Situation, _ table: ReplicaTable, balancesFreely: Bool
    ) {
        let marks: [Loan.Mark]
        if entry.stopTurn != nil || situation.directives.window(of: entry.name, at: situation.now) != nil,
            entry.standing.isSpeaking, !entry.isBrokerDrained
        {
            // Muster moves these leaders itself, and has not begun.
            guard situation.diagnoses[share: entry.id].leaders > 0 else { return }
            marks = table.order.compactMap { situation.diagnoses[Int($0)] }
                .filter { situation.leader(of: $0) == entry.id }.map { Loan.mark(of: $0.id) }
        } else if balancesFreely {
            return
        } else if let leads, !Mutant.returnsMoreLeaders.isActive {
            marks = leads[entry.name] ?? []
        } else {
            return found.append(.claim(Claim(node: entry.name, isForReplicas: false)))
        }
        let borrowed = Set(
            Mutant.lendsTwice.isActive ? [] : situation.directives.loans.flatMap { $0.loan?.marks ?? [] })
        found += Loan.pages(of: entry.name, marks.filter { !borrowed.contains($0) }).map { .loan($0) }
    }

    /// The broker may have given it a few partitions before its agent has started.
    private func isNewBroker(_ entry: Roster.Entry, _ situation: Situation) -> Bool {
        if situation.isNamed(entry.id), Mutant.fillsOnlyEmptyBrokers.isActive { return false }
        guard !Mutant.takesAgentsForJoiners.isActive else { return true }
        guard let formerBrokers, let name = entry.attributes?.brokerName else { return false }
        return !formerBrokers.contains(name)
    }

    /// Returns the new claims and loans, each once.
    mutating func take() -> [DirectiveEntry.Content] {
        defer { found = [] }
        return found
    }
}

extension Situation {
    /// Whether a node loses its leaders now. A foreign broker keeps them if only its agent or its adapter fails.
    func isOut(_ entry: Roster.Entry, isForeign: Bool) -> Bool {
        if isRelieved(entry) || entry.contact == .unreached { return true }
        return !isForeign && (entry.isPresent ? hasLostBroker(entry) : !hasLivingBroker(entry))
    }
}
