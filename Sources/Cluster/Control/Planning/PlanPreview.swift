package import Placement
import SWIM

/// What agents would move next in a cluster that has none yet.
///
/// A ledger for each node makes its reports from one look at the whole cluster. A coordinator plans from these, with the
/// code that it runs in an agent.
package struct PlanPreview {
    /// A node of the broker's cluster.
    package struct Broker {
        package var name: String
        /// What it says of itself; nil if it is down.
        package var rules: BrokerRules?
        package var isDrained: Bool

        package init(name: String, rules: BrokerRules?, isDrained: Bool) {
            (self.name, self.rules, self.isDrained) = (name, rules, isDrained)
        }
    }

    /// How much of a node's room balancing leaves free, in thousandths.
    package static let balanceReserve = Coordinator.balanceReserve

    /// The repairs, if any are needed. Otherwise the balancing that agents would propose.
    package let plan: Plan
    /// Why agents would wait for an operator first.
    package let holds: [Reason]

    /// - Parameter traffic: the bytes that are written to a partition per second.
    /// - Throws: `PlacementError` if the look contradicts itself.
    package init(
        _ look: Look, brokers: [Broker], traffic: (PartitionID) -> UInt64?, configuration: ClusterConfiguration
    ) throws(PlacementError) {
        let start = Instant(nanoseconds: 0)
        var coordinator = Coordinator(epoch: 1, configuration: configuration, at: start)
        let (entries, table) = Self.reports(of: brokers, by: look, traffic: traffic, configuration)
        coordinator.situation.update(to: Roster(entries), in: table)
        coordinator.situation.requirements = look.groups.compactMap(TagRequirement.init)
        coordinator.situation.quotas = Quotas(look.rules.limits, usages: look.groups.compactMap(Quotas.Usage.init))
        // By then the missing nodes are given up.
        _ = coordinator.situation.advance(to: start + configuration.recoverAfter + configuration.reportPatience)
        coordinator.situation.diagnose(table)
        coordinator.showStranded()
        coordinator.review(in: table)
        holds = coordinator.situation.brakes(hasQuorum: true).map(\.reason)
        plan = try coordinator.nextMoves(in: table)
    }

    private static func reports(
        of brokers: [Broker], by look: Look, traffic: (PartitionID) -> UInt64?, _ configuration: ClusterConfiguration
    ) -> ([Roster.Entry], ReplicaTable) {
        let start = Instant(nanoseconds: 0)
        let members = brokers.enumerated().map { number, broker in
            Member(
                id: MemberID(high: 1, low: UInt64(number)), name: broker.name, endpoint: Endpoint(ipv4: 0, port: 0),
                incarnation: Incarnation(bootEpoch: 0), state: broker.rules == nil ? .dead : .alive)
        }
        var table = ReplicaTable(topics: [], managing: configuration.managedPatterns)
        let cluster = PolledBroker.Surroundings(
            members: members.map { BrokerNames.Candidate(member: $0, broker: $0.name) },
            evidence: NodeStandings(members.map { ($0.id, NodeStanding(agent: $0.state)) }), table: table,
            nodeCount: members.count)
        var held: [String: [Look.Group]] = [:]
        for group in look.groups {
            for member in group.members { held[member.name, default: []].append(group) }
        }
        var entries: [Roster.Entry] = []
        for (broker, member) in zip(brokers, members) {
            var own = Look(Look.Heading(node: broker.name), groups: held[broker.name] ?? [])
            own.heading.relays = true
            var ledger = PolledBroker(local: member.id, memory: SavedBrokerState(), changeTimeout: 0)
            _ = ledger.take(own, beganAt: start, clock: 2, in: cluster, at: start)
            var reports = ledger.reports ?? []
            for place in reports.indices { reports[place].traffic = traffic(reports[place].partition) }
            _ = table.replace(page: 0, of: member.id, with: reports, version: 0)
            entries.append(
                Roster.Entry(
                    id: member.id, name: member.name, state: member.state, since: start,
                    attributes: attributes(of: broker, holding: reports), hasReported: true))
        }
        return (entries, table)
    }

    /// What the node's agent would publish.
    private static func attributes(of broker: Broker, holding reports: [ReplicaReport]) -> NodeAttributes {
        var attributes = NodeAttributes()
        guard let rules = broker.rules else { return attributes }
        var watch = RoomWatch()
        let bytes: UInt64 = reports.reduce(0) { min($0 + min($1.bytes, ReplicaTable.Row.largestSize), 1 << 62) }
        if let room = rules.room { watch.note(room, held: bytes, at: Instant(nanoseconds: 0)) }
        attributes.domain = rules.rack.map { [DomainName.fitting($0)] } ?? []
        attributes.facts = BrokerFacts(room: watch.room, rack: rules.rack, tags: rules.tags)
        (attributes.troubles.complaints, attributes.isBrokerDrained) = (rules.complaints, broker.isDrained)
        return attributes
    }
}

extension Coordinator {
    /// The moves of the target, or else those of the proposal, as a plan.
    fileprivate func nextMoves(in table: ReplicaTable) throws(PlacementError) -> Plan {
        var plan = try plan(basis, for: [])
        let goals = target.goals + target.backlog
        let moves = goals.map(\.move)
        plan.moves = moves.isEmpty ? approvals.proposal?.changes.map(\.move) ?? [] : moves
        // The planner knows neither a replica on a failed disk, nor a change of the broker that is given up.
        for (place, goal) in goals.enumerated() {
            guard let partition = situation.diagnosis(of: goal.partition, in: table) else { continue }
            let (upcoming, group) = (partition.upcomingVoters, partition.group)
            let (before, after) = (upcoming.isEmpty ? group.voters : upcoming, goal.change.target)
            plan.moves[place].remove = before.filter { !after.contains($0) }.map(situation.roster.name)
            plan.moves[place].add = after.filter { !before.contains($0) }.map(situation.roster.name)
        }
        (plan.refused, plan.lowerBound) = (publishedRefusals, target.lowerBound)
        return plan
    }
}
