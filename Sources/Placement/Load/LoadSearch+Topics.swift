/// Keeps the replicas and the leaders of a topic from gathering on few nodes.
extension LoadSearch {
    /// A replica moves for its topic alone only if it has at most this part of a mean replica's bytes, one in so many.
    private static let smallPart: Int64 = 4

    /// Whether a node has too many items of a partition's topic: more than two, and more than one and a half times
    /// its share, rounded up.
    @inline(__always)
    func gathers(_ partition: Int, on node: Int32, adding added: Int32 = 0, in draft: borrowing Draft) -> Bool {
        guard spreadsTopics else { return false }
        let held = Int64(itemsOfTopic(partition, on: node, in: draft) + added)
        let size = topicSizes[Int(draft.catalog.topic[partition])]
        return held > 2 && (held - 1) * allCounts >= size * limits[Int(node)].share.count * 3 / 2
    }

    @inline(__always)
    private func itemsOfTopic(_ partition: Int, on node: Int32, in draft: borrowing Draft) -> Int32 {
        role == .replica
            ? draft.heldOfTopic(partition, Int(node))
            : ledByTopic[Int(draft.catalog.topic[partition]) * draft.topology.count + Int(node)]
    }

    /// Moves leaders and small replicas from nodes with too many of their topic, if this adds no strain. O(replicas).
    ///
    /// - Returns: Whether anything has moved.
    mutating func spreadTopics(_ draft: inout Draft) -> Bool {
        guard spreadsTopics else { return false }
        var hasMoved = false
        for item in gatheredItems(in: draft) {
            let (partition, source) = (partition(of: item, in: draft), node(of: item, in: draft))
            guard gathers(partition, on: source, in: draft), let step = bestStep(for: item, in: draft), !step.gathers,
                step.harm <= relief(of: source, without: loads[partition, role])
            else { continue }
            if !isMoved(item, in: draft) {
                let count = itemsOfTopic(partition, on: source, in: draft)
                draft.loadReasons?.noteGathering(role, of: partition, on: source, count: count)
            }
            move(item, to: step.target, in: &draft)
            hasMoved = true
        }
        return hasMoved
    }

    /// The leaders or small replicas on nodes with too many of their topic, the smallest first.
    private func gatheredItems(in draft: borrowing Draft) -> [Int] {
        var found: [(bytes: Int64, partition: Int, node: Int32, item: Int)] = []
        for item in 0..<(role == .replica ? draft.slots.count : draft.catalog.count)
        where node(of: item, in: draft) >= 0 {
            let (partition, node) = (partition(of: item, in: draft), node(of: item, in: draft))
            let bytes = loads[partition, role].bytes
            let mayMove = role == .leader ? draft.topology.receives[Int(node)] : bytes <= loads.mean / Self.smallPart
            guard mayMove, gathers(partition, on: node, in: draft), isBalanced(item, in: draft) else { continue }
            found.append((bytes, partition, node, item))
        }
        return found.sorted { ($0.bytes, $0.partition, $0.node) < ($1.bytes, $1.partition, $1.node) }.map(\.item)
    }
}
