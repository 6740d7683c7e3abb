import Placement
import SWIM

extension ClusterNode {
    /// How long after the wait for a plan the partitions of a new topic may still be missing.
    private static let creationTime: Nanoseconds = .seconds(30)

    func topicViews(at now: Instant) -> [TopicView] {
        let limit = configuration.stabilize.addingSaturating(Self.creationTime)
        return configuration.topics.map { topic in
            let age = orders.directives.active(.topic(topic.name))?.age(at: now)
            return TopicView(
                declaration: topic, isAgreed: age != nil, newFor: age.flatMap { $0 < limit ? limit - $0 : nil })
        }
    }
}

extension ClusterView {
    /// The partitions of new topics that have never existed, or whose creation has not ended.
    ///
    /// - Complexity: O(partitions + moves) while a topic is new
    var partitionsBeingCreated: Set<PartitionID> {
        let names = Set(topics.lazy.filter { $0.newFor != nil }.map(\.declaration.name))
        guard !names.isEmpty else { return [] }
        // A broker's first report can arrive before the news that the move has begun.
        let begun = (plan?.moves ?? []).filter {
            $0.state == .creating || $0.state == .waiting && $0.move.leaderBefore == nil && $0.move.bytes == 0
        }.map(\.move.partition)
        return Set((partitions.filter(\.isUncreated).map(\.id) + begun).filter { names.contains($0.topic) })
    }
}
