import Cluster
import Foundation
import MusterAPI
import Placement
import PlacementFiles
import SidecarConfiguration

extension ClusterPortrait {
    /// The cluster that an agent knows.
    ///
    init(
        agent: String, driver: String?, voters: [String]?, _ members: [MemberRecord], topics: [TopicRecord],
        _ partitions: [PartitionRecord], _ setup: SetupRecord
    ) {
        self.init(cluster: ClusterFile(nodes: [], partitions: []))
        if topics.contains(where: { $0.constraints?.pin != nil || $0.constraints?.excludeLeader != nil }) {
            cluster.omissions.append(Self.wishes)
        }
        let managed = partitions.compactMap { record -> PartitionRecord? in
            var record = record
            // No agent has numbered a group that has a broker without an agent. It is left alone in the scenario, too.
            if record.replicationFactor == 0, record.configIndex == 0 {
                record.replicationFactor = record.replicas.count
            }
            return record.replicationFactor > 0 ? record : nil
        }
        cluster.omissions += Omission.unmanaged.phrase(partitions.count - managed.count)
        cluster.omissions += Omission.reassigning.phrase(managed.count(where: \.isBeingReassigned))
        brokers = Self.brokers(of: driver, managed)
        (self.voters, settings, brokerless) = (voters, setup.settings, Set(setup.brokerless))
        let agents = Dictionary(members.compactMap { member in member.broker.map { ($0, member.name) } }) { first, _ in
            first
        }
        for record in managed { add(record, preferred: setup.preferredLeaders[record.name].map { agents[$0] ?? $0 }) }
        addNodes(members, running: Set(managed.flatMap(\.replicas).filter { $0.state != .missing }.map(\.member)))
        cluster.quorum = setup.quorum.map { agents[$0] ?? $0 }
        for confinement in setup.confinements {
            for id in confinement.partitions.compactMap(PartitionID.init) { confinements[id] = confinement.members }
        }
        addRoom(of: members, setup, asked: agent)
    }

    private static func brokers(of driver: String?, _ partitions: [PartitionRecord]) -> Brokers {
        if let kind = driver.flatMap(BrokerKind.init) { return .like(kind) }
        let needsMajority = partitions.allSatisfy { partition in
            let voters = partition.replicas.count { $0.role != .learner }
            return voters == 0 || 2 * (partition.neededForWrites ?? voters) > voters
        }
        return driver == "adapter" || !needsMajority ? .foreign(hasVotes: needsMajority) : .own
    }

    /// A partition that is being moved counts with its complete replicas first.
    private mutating func add(_ record: PartitionRecord, preferred: String?) {
        let id = PartitionID(topic: record.topic, index: record.index)
        let voters = record.replicas.filter { $0.role != .learner }
        let kept = (voters.filter { $0.state == .inSync } + voters.filter { $0.state != .inSync })
            .prefix(record.replicationFactor).map(\.member)
        var replicas = kept.indices.filter { kept.firstIndex(of: kept[$0]) == $0 }.map { kept[$0] }
        if let preferred, let place = replicas.firstIndex(of: preferred), place > 0 {
            cluster.substitutes[id] = replicas[0]
            replicas.insert(replicas.remove(at: place), at: 0)
        }
        cluster.partitions.append(
            Partition(
                id: id, replicationFactor: record.replicationFactor, replicas: replicas,
                bytes: record.replicas.map(\.totalBytes).max() ?? 0, load: record.traffic))
        let behind = voters.filter { $0.state != .inSync }.map(\.member)
        if !behind.isEmpty, !record.isBeingReassigned { cluster.outOfSync[id] = behind }
        guard let needed = record.neededForWrites, brokers != .own else { return }
        let hasVotes = kind.map { $0 != .kafka } ?? (brokers == .foreign(hasVotes: true))
        if !hasVotes || needed > voters.count / 2 + 1 {
            cluster.leastInSync[id.topic] = max(needed, cluster.leastInSync[id.topic] ?? 0)
        }
    }

    /// Members that have left count only if a partition or the list of voters still names them.
    ///
    /// - Parameter running: the nodes on which a replica is known to work.
    private mutating func addNodes(_ members: [MemberRecord], running: Set<String>) {
        let holders = Set(cluster.partitions.flatMap(\.replicas))
        let named = holders.union(voters ?? [])
        var nodes: [String: Node] = [:]
        for member in members where member.state != .left || named.contains(member.name) {
            let states: [String: Node.State] = [
                "draining": .draining, "replaced": .draining, "cordoned": .cordoned, "maintenance": .maintenance,
            ]
            let isPresent = member.state == .alive || member.state == .suspect
            guard isPresent || nodes[member.name] == nil else { continue }
            nodes[member.name] = Node(
                id: member.name, domain: member.domain,
                weight: UInt32(exactly: ((member.weight ?? 1) * 1_000).rounded()) ?? 1_000,
                state: isPresent ? states[member.scheduling] ?? .up : .dead)
        }
        for name in named.sorted() where nodes[name] == nil {
            let isAgentless = brokers != .own && running.contains(name)
            nodes[name] = Node(id: name, state: isAgentless ? .up : .dead)
            if isAgentless { agentless.append(name) }
        }
        let stopped = holders.subtracting(running).filter { nodes[$0]?.state != .dead }
        for name in stopped { nodes[name]?.state = .dead }
        cluster.omissions += Omission.liveAgents.phrase(stopped.count)
        cluster.nodes = nodes.values.sorted { $0.id.isNaturallyBefore($1.id) }
    }

    /// Agents tell each other their room, and not their disks. So the others' disks get the size of the asked agent's, and
    /// as much other data as leaves them their real room.
    private mutating func addRoom(of members: [MemberRecord], _ setup: SetupRecord, asked: String) {
        let rooms = Dictionary(members.compactMap { member in member.room.map { (member.name, $0) } }) { first, _ in
            first
        }
        let holdings = holdings
        for (index, node) in cluster.nodes.enumerated() {
            guard let own = setup.disk, brokers != .own, setup.capacities[node.id] == nil, let room = rooms[node.id]
            else {
                cluster.nodes[index].capacity = setup.capacities[node.id] ?? rooms[node.id]
                continue
            }
            guard node.id != asked else {
                cluster.disks[node.id] = ClusterFile.Disk(size: own.size, free: own.free, reserve: own.reserve)
                continue
            }
            let (largest, held) = (BrokerContract.largestNumber / 4, holdings[node.id]?.bytes ?? 0)
            let (needed, reserve) = (min(largest, max(room, held)), min(largest, own.reserve))
            func margin(of size: UInt64) -> UInt64 {
                size - BrokerRules.Room(capacity: size, free: size, reserve: reserve).spare
            }
            let usual = min(largest, own.size)
            let size = needed + margin(of: usual) <= usual ? usual : (needed + reserve) / 80 * 100 + 100
            cluster.disks[node.id] = ClusterFile.Disk(
                size: size, free: margin(of: size) + needed - min(needed, held), reserve: reserve)
            assumedDisks.insert(node.id)
        }
    }
}

extension PartitionRecord {
    fileprivate var isBeingReassigned: Bool { replicas.count > replicationFactor }
}
