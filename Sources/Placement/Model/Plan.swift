/// The result of the planner: the moves, what was impossible, and the scores before and after.
public struct Plan: Hashable, Sendable {
    /// The moves, at most one for each partition, ordered by class and then by partition.
    public var moves: [Move]
    /// The replicas that should exist or leave and cannot, with the reason, ordered by partition.
    public var refused: [Refusal]
    /// Problems that no plan can solve and that concern many partitions, or none in particular: `under-spread`,
    /// `leader-excluded`, `over-capacity`, `partition-too-large`.
    public var warnings: [Reason]
    /// The score of the present assignment.
    public var before: Score
    /// The score after the plan.
    public var after: Score
    /// No plan with the same spread and the same replica counts per node adds fewer replicas than this.
    public var lowerBound: Int
    /// Whether `Policy.Solver.exact` has proved that no such plan adds fewer replicas than this one. `lowerBound` is
    /// then the number of added replicas. With these replicas, no plan with leaders as even changes fewer leaders
    /// either.
    public var isOptimal: Bool
    /// No plan with the same leader counts changes fewer leaders than this. It does not matter which of several equal
    /// nodes has which count.
    public var fewestLeaderChanges: Int

    /// The present partitions, ordered by name.
    let current: [Partition]
    /// The position in `current` of each move's partition.
    let positions: [Int32]

    /// The number of replicas that have to be copied.
    public var replicaMoves: Int { moves.reduce(0) { $0 + $1.add.count } }
    /// The number of bytes that have to be copied.
    public var bytesMoved: UInt64 { moves.reduce(0) { $0 &+ UInt64($1.add.count) &* $1.bytes } }
    /// The number of partitions whose leader changes.
    public var leaderChanges: Int { moves.count { $0.leaderBefore != $0.leaderAfter } }
    /// Whether there is nothing to do.
    public var isEmpty: Bool { moves.isEmpty }

    /// The replicas of every partition after the plan, the leader first, ordered by partition. O(partitions).
    public var assignment: [Partition] {
        var partitions = current
        for (move, position) in zip(moves, positions) { partitions[Int(position)].apply(move) }
        return partitions
    }
}

extension Partition {
    /// Applies a move. Afterwards the leader comes first, then the replicas that stay, then the new ones.
    package mutating func apply(_ move: Move) {
        if !move.remove.isEmpty { replicas.removeAll { move.remove.contains($0) } }
        // A partition that is placed for the first time takes its list from the move. While a move is being carried
        // out, some of the new replicas may exist already.
        if replicas.isEmpty {
            replicas = move.add
        } else {
            for node in move.add where !replicas.contains(node) { replicas.append(node) }
        }
        guard let leader = move.leaderAfter, let position = replicas.firstIndex(of: leader), position > 0 else {
            return
        }
        replicas.remove(at: position)
        replicas.insert(leader, at: 0)
    }
}
