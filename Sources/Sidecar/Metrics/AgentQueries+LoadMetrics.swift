import Cluster
import Muster
import MusterAPI
import Placement
import SWIM

extension AgentQueries {
    /// This member's load, and the cluster's hottest partitions.
    func loadFamilies(_ cluster: ClusterLoad, namesPartitions: Bool) -> [MetricFamily] {
        let load = cluster[source.localMember.id]
        let hottest = cluster.hottest.enumerated().map { rank, hot in
            (namesPartitions ? hot.partition.description : "#\(rank + 1)", hot.traffic)
        }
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
                by: "partition", hottest),
        ] + Self.diskFamilies(source.view.members.first?.attributes?.facts.disks)
    }

    /// The disks of this member's broker, if it has several.
    static func diskFamilies(_ facts: DiskFacts?) -> [MetricFamily] {
        guard let facts else { return [] }
        let working: [DiskUse] = facts.list.filter { $0.state != .failed }
        let states: [MetricFamily.Sample] = facts.list.flatMap { disk in
            DiskUse.State.allCases.map { state in
                MetricFamily.Sample(
                    labels: [.init(name: "path", value: disk.path), .init(name: "state", value: state.rawValue)],
                    value: state == disk.state ? 1 : 0)
            }
        }
        return [
            MetricFamily(
                "muster_disk_capacity_bytes", "Size of each working disk of this member's broker, in bytes.",
                by: "path",
                working.map { ($0.path, $0.capacity) }),
            MetricFamily(
                "muster_disk_used_bytes", "Used bytes of each working disk, including what running copies will add.",
                by: "path", working.map { ($0.path, $0.used) }),
            MetricFamily(
                name: "muster_disk_state", kind: .gauge,
                help: "The state of each disk: 1 for the current state, 0 for the others.", samples: states),
            MetricFamily("muster_disk_moves", "Proposed or remaining moves between this member's disks.", facts.moves),
            MetricFamily(
                "muster_disk_move_bytes", "Bytes that the moves between this member's disks have left to copy.",
                facts.bytes),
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
