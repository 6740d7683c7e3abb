/// The replicas or leaders of one topic on each node, from which a search takes one after the other.
///
/// Each search goes on where the last one has ended. Otherwise it would examine the items that cannot move every time.
struct TopicItems {
    private var items: [[Int]]
    private var next: [Int]

    init(nodes: Int) {
        items = Array(repeating: [], count: nodes)
        next = Array(repeating: 0, count: nodes)
    }

    mutating func append(_ item: Int, on node: Int32) { items[Int(node)].append(item) }

    /// The next item of a node that meets a condition. Items stay listed when they move, so it has to reject those.
    @inline(__always)
    mutating func next(on node: Int32, where isSuitable: (Int) -> Bool) -> Int? {
        let listed = items[Int(node)]
        var position = next[Int(node)]
        for _ in listed.indices {
            if position == listed.count { position = 0 }
            position += 1
            guard isSuitable(listed[position - 1]) else { continue }
            next[Int(node)] = position
            return listed[position - 1]
        }
        return nil
    }
}

extension Catalog {
    /// The partitions of each topic. O(partitions).
    var partitionsByTopic: [Range<Int>] {
        var ranges: [Range<Int>] = []
        for last in topic.indices where last + 1 == count || topic[last + 1] != topic[last] {
            ranges.append((ranges.last?.upperBound ?? 0)..<last + 1)
        }
        return ranges
    }
}

extension Draft {
    /// The slots of consecutive partitions.
    func range(of partitions: Range<Int>) -> Range<Int> {
        Int(slotStart[partitions.lowerBound])..<Int(slotStart[partitions.upperBound])
    }
}
