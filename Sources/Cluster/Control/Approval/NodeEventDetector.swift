import Placement
import SWIM

/// Finds the events that give a node a ``Backfill`` or a ``Failback``: it joins empty, is drained or given up, hands over, or its
/// broker stops.
///
/// The start of an agent is no event. Its broker may have been there for years, and may be empty on purpose.
struct NodeEventDetector: Codable {
    /// The brokers that the local one counted, or that had replicas, when this tenure began; nil while that is not known.
    /// Never iterated.
    private var formerBrokers: Set<String>?
    /// The members that were asked whether they are new.
    private var met: Set<MemberID> = []
    /// By name: what each node led when the cluster was calm last; nil before that. Never iterated.
    private var leads: [String: [Failback.Mark]]?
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
            if let leader = partition.replicas.first {
                leads[leader, default: []].append(Failback.mark(of: partition.id))
            }
        }
    }

    /// - Parameter balancesFreely: whether every plan is carried out, so that no node needs a backfill.
    /// - Complexity: O(members × log directives), and O(partitions) while a node hands over without a failback.
    mutating func look(at situation: Situation, _ table: ReplicaTable, hasPlanned: Bool, balancesFreely: Bool) {
        let usesAdapter = situation.usesAdapter || table.voting != .promoted
        if met.count > situation.roster.entries.count {
            met = Set(situation.roster.entries.map(\.id).filter(met.contains))
        }
        for entry in situation.roster.entries where Member.isValidName(entry.name.utf8) {
            let isMet = (!entry.hasSaidAll && (usesAdapter || hasPlanned)) || !met.insert(entry.id).inserted
            guard situation.act != .never else { continue }
            let isNew =
                !isMet && (usesAdapter ? isNewBroker(entry) : hasPlanned && !situation.isNamed(entry.id))
            let isEmptied = situation.isGivenUp(entry) || situation.directives.emptying(of: entry.name) != nil
            let held = situation.directives.active(.backfill(entry.name))?.backfill
            if isNew || (isEmptied && situation.isNamed(entry.id)) {
                guard !balancesFreely, held?.isForReplicas != true else { continue }
                found.append(.backfill(Backfill(node: entry.name, isForReplicas: true)))
            } else if situation.isOut(entry, usesAdapter: usesAdapter), situation.isNamed(entry.id), held == nil,
                situation.directives.active(.failback(entry.name, page: 0)) == nil
            {
                noteFailback(entry, situation, table, balancesFreely: balancesFreely)
            }
        }
    }

    /// Notes what a node gets back that loses its leaders now.
    private mutating func noteFailback(
        _ entry: Roster.Entry, _ situation: Situation, _ table: ReplicaTable, balancesFreely: Bool
    ) {
        let marks: [Failback.Mark]
        if entry.stopTurn != nil || situation.directives.window(of: entry.name, at: situation.now) != nil,
            entry.standing.isSpeaking, !entry.isBrokerDrained
        {
            // Muster moves these leaders itself, and has not begun.
            guard situation.diagnoses[share: entry.id].leaders > 0 else {
                // It gets nothing back, but may have to give back what it wins at its start.
                if table.voting == .atOnce { found.append(.failback(Failback(node: entry.name, page: 0, marks: []))) }
                return
            }
            marks = table.order.compactMap { situation.diagnoses[Int($0)] }
                .filter { situation.leader(of: $0) == entry.id }.map { Failback.mark(of: $0.id) }
        } else if balancesFreely {
            return
        } else if let leads {
            marks = leads[entry.name] ?? []
        } else {
            return found.append(.backfill(Backfill(node: entry.name, isForReplicas: false)))
        }
        let owedToOthers = Set(situation.directives.failbacks.flatMap { $0.failback?.marks ?? [] })
        found += Failback.pages(of: entry.name, marks.filter { !owedToOthers.contains($0) }).map { .failback($0) }
    }

    /// The broker may have given it a few partitions before its agent has started.
    private func isNewBroker(_ entry: Roster.Entry) -> Bool {
        guard let formerBrokers, let name = entry.attributes?.brokerName else { return false }
        return !formerBrokers.contains(name)
    }

    /// Returns the new backfills and failbacks, each once.
    mutating func take() -> [DirectiveEntry.Content] {
        defer { found = [] }
        return found
    }
}

extension Situation {
    /// Whether a node loses its leaders now. A broker with an adapter keeps them if only its agent or its adapter fails.
    func isOut(_ entry: Roster.Entry, usesAdapter: Bool) -> Bool {
        if isRelieved(entry) || entry.contact == .unreached { return true }
        return !usesAdapter && (entry.isPresent ? hasLostBroker(entry) : !hasLivingBroker(entry))
    }
}
