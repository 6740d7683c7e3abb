package import Cluster
import Muster
import MusterAPI
import Placement
import SWIM

extension Status {
    /// What follows from a view and the node's counters. It says nothing yet of the agent itself.
    init(_ view: ClusterView, _ health: ClusterHealth, _ coordination: Coordination, _ statistics: NodeStatistics) {
        let (name, tally, current) = (AgentQueries.names(view), health.partitions, view.currentMembers)
        let plan = view.plan.map { PlanRecord($0, holds: [], directives: []) }
        let count = { (state: MemberState) in current.count { $0.member.state == state } }
        self.init(
            version: MusterVersion.current, cluster: "", name: "", id: "", address: "", processID: 0, uptimeSeconds: 0,
            ready: true, warnings: health.faults.filter(\.isWarning).map { ReasonRecord($0.reason) },
            members: .init(alive: count(.alive), suspect: count(.suspect), dead: count(.dead), left: count(.left)),
            partitions: .init(
                total: tally.total, underReplicated: tally.underReplicated, leaderless: tally.leaderless,
                withoutMajority: tally.withoutMajority, withoutReplica: tally.withoutReplica),
            coordination: coordination, moves: plan.map { Status.Moves($0, view.plan) },
            refused: plan?.refusedByReason ?? [], directives: view.directives.map { DirectiveRecord($0, name: name) },
            stateDigest: String(view.stateDigest, radix: 16),
            traffic: .init(
                packetsSent: statistics.packetsSent, packetsReceived: statistics.packetsReceived,
                bytesSent: statistics.bytesSent, bytesReceived: statistics.bytesReceived,
                dropped: Dictionary(
                    statistics.packetsDropped.map { ($0.reason, $0.count) }, uniquingKeysWith: { $0 &+ $1 })),
            membership: ProtocolRecord(statistics), replication: ReplicationRecord(statistics.cluster))
        (act, approval) = (view.act.rawValue, view.approval.map(ApprovalRecord.init))
        proposal = view.proposal.map { ProposalRecord($0.summary) }
        proposal?.risk = view.proposal?.risk
        let reporting: [MemberView] = current.filter { $0.member.state.isPresent && !$0.isBrokerAbsent }
        let reports: [(String, DisksRecord)] = reporting.compactMap { node in
            node.attributes?.facts.disks.map { (node.member.name, DisksRecord($0)) }
        }
        if !reports.isEmpty { disks = Dictionary(reports) { first, _ in first } }
        if tally.leaderUnknown > 0 { partitions.leaderUnknown = tally.leaderUnknown }
        remedies = view.remedies(for: health).map(RemedyRecord.init)
        if !view.creating.isEmpty { partitions.creating = view.creating.count }
        partitions.unavailable = tally.unavailable
        partitions.reassigning = tally.reassigning > 0 ? tally.reassigning : nil
        let missed = AgentQueries.missedMembers(current, voters: tally.away).prefix(10)
        if !missed.isEmpty { absent = Array(missed) }
        let present = Set(view.members.lazy.filter { $0.member.state.isPresent }.map(\.member.name))
        if missed.contains(where: present.contains) { replaced = missed.filter(present.contains) }
    }
}

extension ClusterView {
    /// The problems that `muster status` would name on a node with this view, the worst first.
    package func statusProblems(in words: BrokerWords) -> [String] {
        let health = ClusterHealth(self, words: words)
        let coordination = Status.Coordination(self, remedies: remedies(for: health), name: AgentQueries.names(self))
        var status = Status(self, health, coordination, NodeStatistics())
        status.warnings += warnings.map(ReasonRecord.init)
        (status.noun, status.faults, status.healthy) = (
            words.group, health.faults.map(FaultRecord.init), health.isGreen
        )
        return StatusHeadline.problems(status)
    }
}
