import Placement
import SWIM

/// Takes orders for other numbers of replicas, and refuses what the broker cannot do.
extension ClusterNode {
    /// The declared topics that an order is about, if Muster's declarations say how many replicas they have.
    private func declarations(for resize: Resize) -> [TopicDeclaration] {
        guard configuration.brokerTopics?.ownsReplicas != true else { return [] }
        return configuration.topics.filter { !$0.isPattern && resize.covers($0.name) }
    }

    /// What an order is kept as. Declared topics are declared again, which deletes no replica that an operator has added.
    func records(for resize: Resize) -> [DirectiveEntry.Content] {
        let declared = declarations(for: resize).map { topic in
            var changed = topic
            changed.replicationFactor = resize.replicas
            return DirectiveEntry.Content.topic(changed)
        }
        let mayDelete = resize.mayLower && replication.state.partitions.voting == .atOnce
        return declared + (declared.isEmpty || mayDelete ? [.resize(resize)] : [])
    }

    /// The same for declarations whose surplus replicas an operator lets Muster delete.
    func records(lowering topics: [TopicDeclaration]) -> [DirectiveEntry.Content] {
        let mayDelete =
            replication.state.partitions.voting == .atOnce && configuration.brokerTopics?.ownsReplicas != true
        return topics.map { .topic($0) }
            + topics.filter { mayDelete && !$0.isPattern }.map { .resize(Resize(lowering: $0)) }
    }

    /// Why an order is refused; nil if it is not. ``OperationTrial`` tells whether there is room.
    func objection(to resize: Resize) -> Reason? {
        let rows = resize.rows(in: replication.state.partitions)
        guard resize.isValid, let first = rows.first else { return resize.objectionToItsWords }
        let declared = declarations(for: resize)
        guard first.voting == .none || !declared.isEmpty else {
            let wish = TopicDeclaration(name: first.id.topic, partitions: 1, replicationFactor: resize.replicas)
            let command = polledBroker?.look?.rules.resize ?? configuration.brokerTopics?.resize
            return refusal("this broker's replication factor cannot be changed this way", command, for: wish)
        }
        guard orders.directives.hasRoom(for: declared.count + 1) else {
            return ObjectionCode.tooManyTopics.reason("too many topics for one operation")
        }
        let resized = declared.map {
            TopicDeclaration(name: $0.name, partitions: $0.partitions, replicationFactor: resize.replicas)
        }
        if let objection = objection(toTotalWith: resized) { return objection }
        let nodes = membership.members.count { [evidence = nodeStandings, directives = orders.directives] in
            $0.state.isPresent && !evidence.standing(of: $0.id).isBrokerGone && directives.emptying(of: $0.name) == nil
        }
        return resize.objection(toChanging: rows, among: nodes, nodeStandings)
    }

    /// Why a broker that does not know Muster cannot follow a declaration; nil if it can.
    ///
    /// - Complexity: O(log partitions)
    func objection(ofBrokerTo topic: TopicDeclaration) -> Reason? {
        let broker = configuration.brokerTopics
        // No adapter creates partitions.
        guard broker != nil || polledBroker != nil, !topic.isPattern else { return nil }
        func row(_ index: Int) -> ReplicaTable.Row? {
            replication.state.partitions.row(of: PartitionID(topic: topic.name, index: index))
                .flatMap { $0.holders.isEmpty ? nil : $0 }
        }
        guard let first = row(0) else {
            return refusal("only the broker can create \(topic.name)", broker?.create, for: topic)
        }
        guard row(topic.partitions - 1) != nil else {
            return refusal("Muster cannot add partitions to \(topic.name)", broker?.extend, for: topic)
        }
        let wanted = first.holders.compactMap(\.report.wantedReplicas).max()
        guard let broker, broker.ownsReplicas, let wanted, wanted != topic.replicationFactor else { return nil }
        return refusal(
            "\(topic.name) has \(wanted) replicas, and a declaration does not change that",
            broker.resize ?? "muster topics set {topic} --replicas {replicas}", for: topic)
    }

    private func refusal(_ text: String, _ command: String?, for topic: TopicDeclaration) -> Reason {
        let command = command.flatMap(TopicCommand(for: topic, tool: polledBroker?.look?.rules.tool).filling)
        return ObjectionCode.brokerDecides.reason(text + (command.map { "; run: \($0)" } ?? ""))
    }

    /// The orders that apply, and those that ended within the last minute.
    ///
    /// - Complexity: O(partitions) for each.
    func resizeViews(_ partitions: [PartitionView], at now: Instant) -> [ResizeView] {
        orders.directives.records.compactMap { record in
            guard let resize = record.resize,
                record.isActive || record.endedAt.map({ now - $0 }) ?? record.age(at: now) < .seconds(60)
            else { return nil }
            let left = partitions.count { partition in
                partition.replicationFactor > 0 && partition.replicationFactor != resize.replicas
                    && resize.covers(partition.id.topic)
                    && resize.mayChange(
                        partition.id.topic, factor: partition.replicationFactor, minInSync: partition.standing.minInSync
                    )
            }
            return ResizeView(resize: resize, left: left, ending: record.ending)
        }
    }
}
