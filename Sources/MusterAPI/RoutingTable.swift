/// The members and partitions that a subscriber knows. Apply every update to it, and ask it where to send a client.
///
/// ```swift
/// var routes = RoutingTable()
/// for try await update in client.updates(including: [.tags, .partitions]) {
///     routes.apply(update)
///     print(routes.leader(of: "orders", 3)?.name ?? "nobody")
/// }
/// ```
public struct RoutingTable: Equatable, Sendable {
    /// The members by their identities, including those that are dead or have left.
    public private(set) var members: [ClusterUpdate.Member.ID: ClusterUpdate.Member] = [:]
    /// Each partition's leader and replicas.
    public private(set) var partitions: [RouteRecord.ID: RouteRecord] = [:]
    /// False before the first snapshot and while the agent is away or cut off. The table keeps its routes meanwhile.
    public private(set) var isCurrent = false
    /// The members that have had each name, the most recently present one last. A replacement may reuse a name.
    private var namesakes: [String: [ClusterUpdate.Member.ID]] = [:]

    /// Creates an empty table.
    public init() {}

    /// Applies the next update of a subscription.
    ///
    /// - Complexity: O(size of the update)
    public mutating func apply(_ update: ClusterUpdate) {
        switch update {
        case .snapshot(let all, let routes):
            self = RoutingTable()
            isCurrent = true
            for member in all { store(member) }
            for route in routes { partitions[route.id] = route }
        case .member(.forgotten, let member):
            remove(member.id)
        case .member(.nameConflict, _):
            break
        case .member(_, let member), .tags(let member):
            store(member)
        case .partitions(let changed, let removed):
            for id in removed { partitions[id] = nil }
            for route in changed { partitions[route.id] = route }
        case .interrupted:
            isCurrent = false
        }
    }

    /// The member that leads a partition; nil if there is no leader, or if it is not in the member list.
    ///
    /// The member's `state` is that of its agent. Its broker may lead while the agent is away.
    public func leader(of topic: String, _ index: Int) -> ClusterUpdate.Member? {
        partition(topic, index)?.leader.flatMap(member(named:))
    }

    /// A partition's leader and replicas, by their names.
    public func partition(_ topic: String, _ index: Int) -> RouteRecord? {
        partitions[RouteRecord.ID(topic: topic, index: index)]
    }

    /// The member with a name. If several have had it, this is the one that was present last.
    public func member(named name: String) -> ClusterUpdate.Member? {
        namesakes[name]?.last.flatMap { members[$0] }
    }

    private mutating func store(_ member: ClusterUpdate.Member) {
        if member.state == .alive {
            remove(member.id)
            namesakes[member.name, default: []].append(member.id)
        } else if members[member.id]?.name != member.name {
            remove(member.id)
            namesakes[member.name, default: []].insert(member.id, at: 0)
        }
        members[member.id] = member
    }

    private mutating func remove(_ id: ClusterUpdate.Member.ID) {
        guard let name = members.removeValue(forKey: id)?.name else { return }
        namesakes[name]?.removeAll { $0 == id }
        if namesakes[name] == [] { namesakes[name] = nil }
    }
}
