/// The items of each node that a `LoadSearch` can move, with the figures that rate them.
///
/// The search reads all items of a node again and again. In the draft's linked lists each of them would miss the
/// caches.
struct NodeItems {
    struct Entry {
        let item: Int32
        let partition: Int32
        let bytes: Int32
        let traffic: Int32
        /// Whether the plan has put it on its node.
        let isMoved: Bool
    }

    private var entries: [[Entry]] = []
    /// The position of each item among the entries of its node; -1 if it is not listed.
    private var positions: [Int32] = []

    /// Lists no nodes.
    init() {}

    /// Makes room for `counts[node]` items on each node, and for items with numbers below `items`.
    init(counts: [Int32], items: Int) {
        entries = counts.map { count in
            var entries: [Entry] = []
            entries.reserveCapacity(Int(count))
            return entries
        }
        positions = [Int32](repeating: -1, count: items)
    }

    /// The items of a node. Their order depends on earlier changes.
    subscript(node: Int32) -> [Entry] { entries[Int(node)] }

    @inline(__always)
    mutating func insert(_ entry: Entry, on node: Int32) {
        positions[Int(entry.item)] = Int32(truncatingIfNeeded: entries[Int(node)].count)
        entries[Int(node)].append(entry)
    }

    /// Removes an item if it is listed.
    mutating func remove(_ item: Int, from node: Int32) {
        let position = positions[item]
        guard position >= 0 else { return }
        let last = entries[Int(node)].removeLast()
        if Int(last.item) != item {
            entries[Int(node)][Int(position)] = last
            positions[Int(last.item)] = position
        }
        positions[item] = -1
    }
}
