/// Replicas that may move, in a binary heap with the best on top.
struct CandidateHeap {
    /// A replica and the node that would receive it.
    struct Candidate {
        var slot: Int32
        var target: Int32
        /// How much the planner prefers this move to others; less than 2¹⁵.
        var worth: UInt64
    }

    private var slots: [Int32] = []
    private var targets: [Int32] = []
    /// The worth in the top 15 bits, then a part of a hash, then the position in `slots` and `targets`.
    private var keys: [UInt64] = []

    private static let worthShift: UInt64 = 49
    private static let positions: UInt64 = 1 << 32 - 1

    /// Adds a candidate. Call `order` before anything else.
    ///
    /// - Parameter hash: decides among equals.
    mutating func append(_ candidate: Candidate, hash: UInt64) {
        keys.append(
            candidate.worth << Self.worthShift | (hash >> 47) << 32 | UInt64(truncatingIfNeeded: slots.count))
        slots.append(candidate.slot)
        targets.append(candidate.target)
    }

    /// Makes a heap of the candidates. O(n).
    mutating func order() {
        for index in stride(from: keys.count / 2 - 1, through: 0, by: -1) { sink(index) }
    }

    /// The number of candidates.
    var count: Int { keys.count }

    /// The best candidate.
    var top: Candidate? {
        guard let key = keys.first else { return nil }
        let position = Int(key & Self.positions)
        return Candidate(slot: slots[position], target: targets[position], worth: key >> Self.worthShift)
    }

    /// Changes the best candidate, which has another target, or is worth less than before.
    mutating func updateTop(target: Int32, worth: UInt64) {
        targets[Int(keys[0] & Self.positions)] = target
        keys[0] = worth << Self.worthShift | keys[0] & (1 << Self.worthShift - 1)
        sink(0)
    }

    /// Lowers the worth of each candidate to at most a bound, and removes those that are worth nothing. O(n).
    @inline(__always)
    mutating func lowerAll(to bound: (_ slot: Int32) -> UInt64) {
        var kept = 0
        for index in keys.indices {
            let key = keys[index]
            let worth = min(key >> Self.worthShift, bound(slots[Int(key & Self.positions)]))
            keys[kept] = worth << Self.worthShift | key & (1 << Self.worthShift - 1)
            if worth > 0 { kept += 1 }
        }
        keys.removeLast(keys.count - kept)
        order()
    }

    /// Removes the best candidate.
    mutating func removeTop() {
        let last = keys.removeLast()
        if keys.isEmpty { return }
        keys[0] = last
        sink(0)
    }

    /// Empties the heap.
    mutating func removeAll() {
        slots.removeAll(keepingCapacity: true)
        targets.removeAll(keepingCapacity: true)
        keys.removeAll(keepingCapacity: true)
    }

    private mutating func sink(_ start: Int) {
        var keys = keys.mutableSpan
        let key = keys[start]
        var (index, child) = (start, 2 * start + 1)
        while child < keys.count {
            // Without a branch, because the larger child is unpredictable.
            if child + 1 < keys.count { child += keys[child + 1] > keys[child] ? 1 : 0 }
            if keys[child] <= key { break }
            keys[index] = keys[child]
            (index, child) = (child, 2 * child + 1)
        }
        keys[index] = key
    }
}
