/// The partitions and replicas of some declared topics together. Every member keeps a row for each partition, and the planner a
/// slot for each replica.
package struct TopicTotal: Hashable, Sendable {
    /// About as many as one poll of a broker can list.
    package static let mostPartitions: Int = 400_000
    /// As many as the largest single topic of an agent's file has.
    package static let mostReplicas: Int = 3_200_000

    private var partitions: Int = 0
    private var replicas: Int = 0

    /// - Complexity: O(topics)
    package init(_ topics: [TopicDeclaration]) {
        for topic in topics {
            // A program can declare any number, and the sums must not overflow.
            let count = Int(UInt32(clamping: topic.partitions))
            partitions += count
            replicas = min(replicas + count * Int(UInt16(clamping: topic.replicationFactor)), .max / 2)
        }
    }

    /// The sum that is above its limit, as in "500000 partitions in total, but the limit is 400000"; nil if none is.
    ///
    /// - Parameter former: what applies now. An earlier release may have stored more than the limit, and a change that does
    ///   not add to that stays possible.
    package func excess(after former: TopicTotal = TopicTotal([])) -> String? {
        if partitions > max(Self.mostPartitions, former.partitions) {
            return "\(partitions) partitions in total, but the limit is \(Self.mostPartitions)"
        }
        guard replicas > max(Self.mostReplicas, former.replicas) else { return nil }
        return "\(replicas) replicas in total, but the limit is \(Self.mostReplicas)"
    }
}
