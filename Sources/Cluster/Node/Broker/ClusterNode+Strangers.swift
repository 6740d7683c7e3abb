import Placement
import SWIM

/// Groups with a broker that has never had an agent. They are not reported, so the coordinator leaves them alone. But
/// each agent shows those that its own broker sees.
extension ClusterNode {
    /// Adds these groups to a view, and the names of such brokers.
    ///
    /// - Complexity: O(1) if there are none, else O(partitions)
    func showStrangers(in view: inout ClusterView) {
        guard !shownStrangers.isEmpty, let names = polledBroker?.names else { return }
        var seen: Set<String> = []
        func id(_ name: String) -> MemberID {
            if let id = names[name] { return id }
            let stranger = BrokerIdentity(stranger: name)
            if seen.insert(name).inserted { view.strangers.append(stranger) }
            return stranger.member
        }
        var added: [PartitionView] = []
        for group in shownStrangers {
            let shown = PartitionView(group, id: id)
            if view.partition(group.partition)?.group == nil { added.append(shown) }
        }
        let shown = Set(added.map(\.id))
        view.partitions = (view.partitions.filter { !shown.contains($0.id) } + added).sorted { $0.id < $1.id }
        // The places do not fit the list any more.
        view.places = PartitionPlaces(
            parts: view.places.parts, incomplete: view.places.incomplete, reported: view.places.reported)
    }
}

extension PartitionView {
    /// A group as one look shows it.
    fileprivate init(_ group: Look.Group, id: (String) -> MemberID) {
        let standing = group.standing(isTold: false)
        let voters =
            standing.voters.filter { $0.node == group.leader } + standing.voters.filter { $0.node != group.leader }
        let replicas = voters.map { voter in
            Replica(
                id(voter.node), isVoter: true, voter.condition, bytes: voter.condition == .inSync ? group.bytes : 0,
                totalBytes: group.bytes)
        }
        for name in group.becomes ?? [] { _ = id(name) }
        self.init(
            id: group.partition, replicationFactor: 0,
            group: GroupConfiguration(index: 0, epoch: 0, voters: replicas.map(\.member), leader: group.leader.map(id)),
            replicas: replicas, brokerDemand: group.wants, voting: group.voting, minInSync: standing.minInSync)
        if let configuration = self.group { route = Route(configuration) }
        route.lagging = replicas.filter { $0.state != .inSync }.map(\.member)
    }
}
