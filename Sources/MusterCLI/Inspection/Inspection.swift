import Cluster
import MusterAPI
import Placement
import PlacementFiles
import Sidecar

/// Everything that `muster inspect` reports.
struct Inspection {
    /// What a node holds of the groups that Muster can move.
    struct Load: Encodable, Equatable {
        var replicas: UInt64 = 0
        var leaders: UInt64 = 0
        var bytes: UInt64 = 0
        /// The bytes that are written per second.
        var traffic: UInt64 = 0

        mutating func add(bytes: UInt64, traffic: UInt64?, leads: Bool) {
            self.traffic.add(saturating: traffic ?? 0)
            replicas += 1
            leaders += leads ? 1 : 0
            self.bytes.add(saturating: bytes)
        }
    }

    struct Node: Encodable {
        var name: String
        var host: String?
        var rack: String?
        var state: InspectedCluster.Node.State
        var room: BrokerRules.Room?
        /// Nil unless it has several.
        var disks: [InspectedDisks.Disk]?
        var now: Load
        /// After the plan.
        var planned: Load
    }

    struct Hot: Encodable {
        var partition: String
        var traffic: UInt64
    }

    let cluster: InspectedCluster
    let nodes: [Node]
    let risks: [Risk]
    let outages: [Outage]
    let plan: PlanResult
    /// The partitions that the plan leaves as they are, even if something is wrong with them.
    let kept: [PartitionID]
    /// Why agents would wait for an operator before they move anything.
    let holds: [Reason]
    /// The seconds that the moves take apart from their bytes.
    let overhead: Double

    /// - Parameter configuration: the settings of the agents whose moves it shows, unless options ask for another plan.
    init(_ cluster: InspectedCluster, choice: PlanChoice, configuration: ClusterConfiguration) throws {
        self.cluster = cluster
        outages = Outage.all(in: cluster)
        risks = Risk.all(in: cluster, outages: outages)
        let (file, kept) = cluster.clusterFile()
        var (choice, configuration) = (choice, configuration)
        if let balance = choice.balance { configuration.balance = balance == .load ? .load : .counts }
        if !choice.namesBalance, configuration.balance == .load, file.partitions.contains(where: { $0.bytes > 0 }) {
            choice.balance = .load
        }
        if choice.isBeyondAgents {
            var policy = choice.policy
            policy.balanceReserve = PlanPreview.balanceReserve
            (plan, holds) = (try choice.plan(for: file, policy: policy), [])
        } else {
            let preview = try cluster.preview(with: configuration)
            plan = try PlanResult(file, adopting: preview.plan, policy: choice.policy, limits: choice.limits)
            holds = preview.holds
        }
        let voting = cluster.look.groups.first?.voting ?? .atOnce
        overhead = Double(MoveTime.overhead(of: plan.plan.moves, voting: voting, configuration)) / 1e9
        let moved = Set(plan.moves.map(\.partition))
        self.kept = kept.filter { !moved.contains($0) }

        var (now, planned): ([String: Load], [String: Load]) = ([:], [:])
        var smaller: [PartitionID: [String: UInt64]] = [:]
        let leaderless = Set(cluster.look.groups.lazy.filter { $0.leader == nil }.map(\.partition))
        for group in cluster.look.groups {
            let isManaged = cluster.managed.select(group.partition.topic)
            let traffic = cluster.survey.traffic[group.partition]
            for member in group.members {
                let (bytes, leads) = (group.bytes(of: member), member.name == group.leader)
                now[member.name, default: Load()].add(bytes: bytes, traffic: traffic, leads: leads)
                if bytes < group.bytes { smaller[group.partition, default: [:]][member.name] = bytes }
                if isManaged { continue }
                planned[member.name, default: Load()].add(bytes: bytes, traffic: traffic, leads: leads)
            }
        }
        for partition in plan.assignment {
            let leader = leaderless.contains(partition.id) ? nil : partition.replicas.first
            for name in partition.replicas {
                planned[name, default: Load()].add(
                    bytes: smaller[partition.id]?[name] ?? partition.bytes, traffic: partition.load,
                    leads: name == leader)
            }
        }
        nodes = cluster.nodes.map {
            Node(
                name: $0.name, host: $0.host, rack: $0.rules.rack, state: $0.state, room: $0.rules.room,
                disks: $0.disks?.list, now: now[$0.name] ?? Load(),
                planned: planned[$0.name] ?? Load())
        }
    }

    /// The five partitions that are written to most, with their bytes per second.
    var hottest: [Hot] {
        cluster.survey.traffic.filter { $0.value > 0 }.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(5)
            .map { Hot(partition: $0.key.description, traffic: $0.value) }
    }

    /// The bytes of all replicas.
    var bytes: UInt64 { nodes.reduce(into: 0) { $0.add(saturating: $1.now.bytes) } }
}

extension Inspection: Encodable {
    private enum CodingKeys: String, CodingKey {
        case format, broker, cluster, partitions, bytes, nodes, risks, outages, hottest, kept, plan
    }

    /// Encodes the report of `--output json`.
    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(1, forKey: .format)
        try container.encode(cluster.title, forKey: .broker)
        try container.encodeIfPresent(cluster.look.rules.cluster, forKey: .cluster)
        try container.encode(cluster.look.groups.count, forKey: .partitions)
        try container.encode(bytes, forKey: .bytes)
        try container.encode(nodes, forKey: .nodes)
        try container.encode(risks, forKey: .risks)
        try container.encode(outages, forKey: .outages)
        try container.encode(hottest, forKey: .hottest)
        try container.encode(kept.map(\.description), forKey: .kept)
        try container.encode(PlanDocument(plan), forKey: .plan)
    }
}
