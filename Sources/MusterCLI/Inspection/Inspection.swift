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

        fileprivate mutating func add(bytes: UInt64, traffic: UInt64?, leads: Bool) {
            self.traffic.add(saturating: traffic ?? 0)
            replicas += 1
            leaders += leads ? 1 : 0
            self.bytes.add(saturating: bytes)
        }
    }

    struct Node: Encodable {
        var name: String
        var rack: String?
        var state: InspectedCluster.Node.State
        var room: BrokerRules.Room?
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

    /// A coordinator leaves this much of a node's capacity free when it balances, in thousandths.
    private static let balanceReserve: UInt32 = 100
    /// Up to this many pairs of a node and a partition, a coordinator looks for the plan that copies the least.
    private static let largestExactPlan = 100_000

    init(_ cluster: InspectedCluster, choice: PlanChoice) throws {
        self.cluster = cluster
        outages = Outage.all(in: cluster)
        risks = Risk.all(in: cluster, outages: outages)
        let (file, kept) = cluster.plannerInput()
        self.kept = kept
        plan = try Self.plan(for: file, on: cluster.nodes, choice: choice)

        var (now, planned): ([String: Load], [String: Load]) = ([:], [:])
        let leaderless = Set(cluster.look.groups.lazy.filter { $0.leader == nil }.map(\.partition))
        for group in cluster.look.groups {
            let isManaged = cluster.managed.select(group.partition.topic)
            let traffic = cluster.survey.traffic[group.partition]
            for member in group.members {
                now[member.name, default: Load()].add(
                    bytes: group.bytes, traffic: traffic, leads: member.name == group.leader)
                if isManaged { continue }
                planned[member.name, default: Load()].add(
                    bytes: group.bytes, traffic: traffic, leads: member.name == group.leader)
            }
        }
        for partition in plan.assignment {
            let leader = leaderless.contains(partition.id) ? nil : partition.replicas.first
            for name in partition.replicas {
                planned[name, default: Load()].add(
                    bytes: partition.bytes, traffic: partition.load, leads: name == leader)
            }
        }
        nodes = cluster.nodes.map {
            Node(
                name: $0.name, rack: $0.rules.rack, state: $0.state, room: $0.rules.room, now: now[$0.name] ?? Load(),
                planned: planned[$0.name] ?? Load())
        }
    }

    /// Plans as a coordinator does after `muster init`, unless options say otherwise. With capacities the planner is
    /// slower, and cannot prove that it copies as little as possible. So they count only if the plan does not fit
    /// without them.
    private static func plan(
        for file: ClusterFile, on nodes: [InspectedCluster.Node], choice: PlanChoice
    ) throws -> PlanResult {
        var (unlimited, choice) = (file, choice)
        let bytes = file.partitions.reduce(0) { $0 + Double($1.bytes) * Double($1.replicas.count) }
        if !choice.namesBalance, bytes > Double(LoadTrigger.triflingBytes) * Double(file.nodes.count) {
            choice.balance = .load
        }
        for index in unlimited.nodes.indices { unlimited.nodes[index].capacity = nil }
        let first = try plan(for: unlimited, choice: choice)
        var received: [String: UInt64] = [:]
        for move in first.moves {
            for name in move.add { received[name, default: 0].add(saturating: move.bytes) }
        }
        let fits = nodes.allSatisfy { received[$0.name] ?? 0 <= $0.spare ?? .max }
        return fits ? first : try plan(for: file, choice: choice)
    }

    private static func plan(for file: ClusterFile, choice: PlanChoice) throws -> PlanResult {
        var policy = choice.policy
        policy.balanceReserve = balanceReserve
        let first = try choice.plan(for: file, policy: policy)
        guard policy.solver == .fast, !first.isForMoreThanCounts, first.plan.replicaMoves > first.plan.lowerBound,
            file.nodes.count * file.partitions.count <= largestExactPlan
        else { return first }
        policy.solver = .exact
        return try choice.plan(for: file, policy: policy)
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
