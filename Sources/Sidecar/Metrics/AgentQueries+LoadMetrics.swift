import Cluster
import Muster
import MusterAPI
import Placement
import SWIM

extension AgentQueries {
    /// This member's load, and the cluster's hottest partitions.
    func loadFamilies(_ cluster: ClusterLoad) -> [MetricFamily] {
        let load = cluster[source.localMember.id]
        return [
            MetricFamily("muster_node_bytes", "Total size of this member's replicas, in bytes.", load.bytes),
            MetricFamily(
                "muster_node_write_bytes_per_second",
                "Write throughput of this member's replicas in bytes per second, averaged over hours, by role.",
                by: "role",
                [("leader", load.leaderTraffic), ("follower", load.traffic - load.leaderTraffic)]),
            MetricFamily(
                "muster_partition_write_bytes_per_second",
                "Write throughput of the five hottest partitions, in bytes per second.",
                by: "partition", cluster.hottest.map { ($0.description, $1) }),
        ]
    }

    /// How much Muster may do, and what waits for an approval.
    static func proposalFamilies(_ view: ClusterView) -> [MetricFamily] {
        let proposal = view.proposal.map { ProposalRecord($0.summary) }
        let peaks = (proposal?.balance ?? []).flatMap { balance in
            [("before", balance.before), ("after", balance.after)].map { time, value in
                MetricFamily.Sample(
                    labels: [.init(name: "load", value: snakeCase(balance.load)), .init(name: "when", value: time)],
                    value: value)
            }
        }
        return [
            MetricFamily(
                "muster_act", "The automation mode: 1 for the current mode, 0 for the others.", by: "mode",
                ClusterConfiguration.Act.allCases.map { ($0.rawValue, $0 == view.act ? 1 : 0) }),
            MetricFamily("muster_proposal_moves", "Proposed moves awaiting approval.", proposal?.moveCount ?? 0),
            MetricFamily("muster_proposal_bytes", "Bytes that the proposed moves would copy.", proposal?.bytes ?? 0),
            MetricFamily(
                name: "muster_proposal_duration_seconds", kind: .gauge,
                help: "Estimated duration of the proposed moves.",
                samples: [.init(value: proposal?.seconds ?? 0)]),
            MetricFamily(
                name: "muster_proposal_imbalance_ratio", kind: .gauge,
                help: "The busiest member's load as a multiple of its share, before and after the proposed moves.",
                samples: peaks),
        ]
    }
}
