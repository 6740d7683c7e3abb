import Placement
import SWIM

extension ClusterHealth {
    /// Judges one fresh poll of a cluster without agents, as agents beside its brokers would.
    ///
    /// - Complexity: O(replicas)
    package init(_ poll: ClusterPoll, words: BrokerWords, configuration: ClusterConfiguration) {
        let (look, start) = (poll.look, Instant(nanoseconds: 0))
        var cluster = PolledCluster(configuration, changeTimeout: 0)
        _ = cluster.take(poll.changes(since: nil), traffic: { _ in nil }, beganAt: start, at: start)
        let entries = cluster.members
        let evidence = NodeStandings(entries.map { ($0.id, $0.standing) })
        var view = ClusterView()
        view.partitions =
            PartitionSurvey(table: cluster.table, evidence: evidence, nodes: entries.count)
            .views(after: PartitionViews()).views
        view.members = (entries.filter(\.isPresent) + entries.filter { !$0.isPresent }).map { entry in
            // Kafka goes on listing a retired broker. So one that is down is missed only if it has a replica or a vote.
            let member = Member(
                id: entry.id, name: "node \(entry.name)", endpoint: Endpoint(ipv4: 0, port: 0),
                incarnation: Incarnation(bootEpoch: 0), state: entry.isPresent ? .alive : .left)
            return MemberView(member: member, stateAge: 0, attributes: entry.attributes, replicas: 0, leaders: 0)
        }
        if !view.members.isEmpty {
            view.members[0].attributes?.troubles.complaints +=
                Witness().complaints(about: look.watched.filter(look.knowsMembers), in: look)
                + [BrokerComplaint(.unseen, about: look.rules.unseen)].compactMap(\.self)
        }
        self.init(view, words: words)
    }
}
