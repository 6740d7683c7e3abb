package import Placement
package import SWIM

/// Topics that the members agree on. They override the topics in the members' files.
///
/// They are stored and spread like directives: the last declaration of a topic wins, and every voter remembers it.
extension ClusterNode {
    /// Makes the members agree on topics, whatever their files declare.
    ///
    /// - Returns: the reason if the topics are refused; then none of them is accepted.
    package mutating func declare(
        _ topics: [TopicDeclaration], at now: Instant, into effects: inout ClusterEffects
    ) -> Reason? {
        if isRecorded { record(.declare(topics), at: now) }
        defer { if isRecorded { record(effects) } }
        if let objection = objection(toAgreeingOn: topics) { return objection }
        change(topics, ending: nil, at: now, into: &effects)
        return nil
    }

    /// Ends the agreement on a topic, so that the files' declarations apply again. If no file declares it, its replicas
    /// stay, and Muster neither moves nor repairs them.
    ///
    /// - Returns: the reason if there is no agreement to end, or the file's declaration is too large beside the others.
    package mutating func withdraw(
        topic name: String, at now: Instant, into effects: inout ClusterEffects
    ) -> Reason? {
        if isRecorded { record(.withdraw(topic: name), at: now) }
        defer { if isRecorded { record(effects) } }
        guard orders.directives.active(.topic(name)) != nil else {
            return orders.declaredTopics.contains { $0.name == name }
                ? ObjectionCode.declaredInFile.reason(
                    "\(name) is declared in this agent's configuration file: remove it from that file on every voter"
                )
                : ObjectionCode.unknownTopic.reason("topic '\(name)' was not declared with 'muster topics set'")
        }
        let filed = orders.topics(agreeingOn: orders.directives.topics.filter { $0.name != name })
        if let objection = refusalToSave ?? objection(toTotalOf: filed) { return objection }
        let topic = TopicDeclaration(name: name, partitions: 0, replicationFactor: 0)
        change(
            [topic], ending: EndingCode.done.reason("the declarations in files apply again"), at: now,
            into: &effects)
        return nil
    }

    private mutating func change(
        _ topics: [TopicDeclaration], ending: Reason?, at now: Instant, into effects: inout ClusterEffects
    ) {
        beginInput(at: now, effects)
        orders.take(topics.map { .topic($0) }, ending: ending, isInformed: replication.comparison.hasAgreed, at: now)
        keepDirectives(isOwn: true, at: now, into: &effects)
        endInput(at: now, into: &effects)
    }

    func objection(toAgreeingOn topics: [TopicDeclaration]) -> Reason? {
        guard !isSilent else { return ObjectionCode.notServing.reason("the node is leaving") }
        guard !election.candidate.voters.isEmpty else {
            return ObjectionCode.noVoters.reason(
                "no voters are configured in 'cluster.voters', so no node can place topics")
        }
        if let refusal = refusalToAct ?? refusalToSave { return refusal }
        for topic in topics {
            guard PartitionID(topic: topic.name, index: 0).isReplicable else {
                return ObjectionCode.badName.reason("invalid topic name")
            }
            if let objection = objection(ofBrokerTo: topic) { return objection }
            var writer = ValueWriter()
            topic.write(to: &writer)
            guard writer.bytes.count <= ClusterNode.longestTopic else {
                return ObjectionCode.tooLong.reason(
                    "the constraints of \(topic.name) are too long: list failure domains instead of nodes")
            }
        }
        guard orders.directives.hasRoom(for: topics.count) else {
            return ObjectionCode.tooManyTopics.reason(
                "too many topics: the cluster stores at most \(DirectiveRegister.largestCount) topics and operations; declare the rest in files"
            )
        }
        return objection(toTotalWith: topics)
    }

    /// Why these topics are too large, together with the others that apply; nil if they are not.
    func objection(toTotalWith topics: [TopicDeclaration]) -> Reason? {
        let names = Set(topics.map(\.name))
        return objection(toTotalOf: orders.topics.filter { !names.contains($0.name) } + topics)
    }

    /// Why this node's file cannot declare these topics beside the agreed ones; nil if it can.
    package func objection(toFiling topics: [TopicDeclaration]) -> Reason? {
        let agreed = orders.directives.topics
        let names = Set(agreed.map(\.name))
        return objection(toTotalOf: topics.filter { !names.contains($0.name) } + agreed)
    }

    private func objection(toTotalOf topics: [TopicDeclaration]) -> Reason? {
        TopicTotal(topics).excess(after: TopicTotal(orders.topics)).map {
            ObjectionCode.tooManyPartitions.reason("the declared topics would have \($0)")
        }
    }

    /// How long an encoded topic may be: the rest of the entry is for stamp, author and age.
    private static let longestTopic = StateEntry.largestValue - 64

    // MARK: - Topics that apply

    /// Applies the topics that the members agree on now.
    mutating func followTopics(at now: Instant) {
        let topics = orders.topics
        guard topics != configuration.topics else { return }
        let wanted = Set(topics.map(\.name))
        if configuration.topics.contains(where: { !wanted.contains($0.name) }) { observer.noteTopics(at: now) }
        configuration.topics = topics
        // A partition is not created again while its data may come back. To give the data up, an operator removes the
        // members that had it. To create the partition again, empty, the operator then declares its topic again.
        let removed = ClusterNode.removedMembers(membership)
        replication.declare(topics, without: removed)
        coordinator?.reconfigure(configuration, at: now)
    }

    private static func removedMembers(_ membership: borrowing Membership) -> Set<MemberID> {
        var removed: Set<MemberID> = []
        for slot in 0..<membership.slotCount where membership.isRemoved(at: slot) {
            if let member = membership.member(at: slot) { removed.insert(member.id) }
        }
        return removed
    }
}
