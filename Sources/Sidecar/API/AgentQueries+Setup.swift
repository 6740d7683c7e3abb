import Cluster
import MusterAPI
import Placement
import SWIM

extension AgentQueries {
    /// What a scenario needs to know beside members and partitions.
    func setup() async throws(Problem) -> SetupRecord {
        guard let (configuration, look) = await source.setup() else {
            throw Problem(
                type: "not-running", title: "the node is not running", status: 503, detail: "it is starting or stopping"
            )
        }
        var record = SetupRecord(source.view, configuration, look)
        record.settings["driver.adapter.interval"] = lookInterval.map { "\(Int($0 / .milliseconds(1)))ms" }
        return record
    }
}

extension SetupRecord {
    init(_ view: ClusterView, _ configuration: ClusterConfiguration, _ look: Look?) {
        self.init(settings: configuration.failureSettings)
        for member in view.currentMembers {
            capacities[member.member.name] = member.attributes?.capacity
            if member.attributes?.isBrokerless == true { brokerless.append(member.member.name) }
        }
        confinements = Self.confinements(in: view, look)
        guard let look else { return }
        let derived = look.rules.disks.flatMap { BrokerDisks.unguidedRooms(of: [(look.heading.node, $0)], in: look)[0] }
        if let room = derived ?? look.rules.room, room.capacity > 0 {
            disk = SetupRecord.Disk(size: room.capacity, free: room.free, reserve: room.reserve)
        }
        let metadata = look.watched.first { $0.id.kind == WatchedGroup.quorum }
        quorum = metadata?.members.map(\.name) ?? []
        if metadata?.handsOver == false { fixedQuorumLeader = metadata?.leader }
        for group in look.groups where group.prefers != group.leader {
            preferredLeaders[group.partition.description] = group.prefers
        }
    }

    /// - Complexity: O(partitions), and O(members × rules) for each topic.
    private static func confinements(in view: ClusterView, _ look: Look?) -> [SetupRecord.Confinement] {
        let members = view.currentMembers.sorted { $0.member.name < $1.member.name }
        var required: [PartitionID: [String]] = [:]
        for group in look?.groups ?? [] where !group.requires.isEmpty { required[group.partition] = group.requires }
        var confined: [[String]: [String]] = [:]
        // Partitions are sorted by topic.
        var last: (topic: String, tags: [String], members: [String])?
        for id in view.partitions.map(\.id) where !view.constraints.isEmpty || required[id] != nil {
            let tags = required[id] ?? []
            if last?.topic != id.topic || last?.tags != tags {
                let rules = view.constraints.filter { $0.concerns(id.topic) }
                let permitted = members.filter { member in
                    let node = Node(id: member.member.name, domain: member.attributes?.domain ?? [])
                    return rules.allSatisfy { $0.demand.permits(node) }
                        && member.attributes?.facts.tags.map { tags.allSatisfy($0.contains) } ?? true
                }
                last = (id.topic, tags, permitted.map(\.member.name))
            }
            if let names = last?.members, names.count < members.count { confined[names, default: []].append("\(id)") }
        }
        return confined.map { SetupRecord.Confinement(members: $0, partitions: $1) }
            .sorted { $0.members.lexicographicallyPrecedes($1.members) }
    }
}

extension PlacementRule {
    fileprivate func concerns(_ name: String) -> Bool {
        topic.map { isPattern ? TopicPatterns([$0]).select(name) : $0 == name } ?? true
    }
}
