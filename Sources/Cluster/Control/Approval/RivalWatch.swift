import Placement
import SWIM

/// Notices another balancer: it moves replicas or preferred leaders back to where Muster's balancing has taken them from,
/// again and again.
struct RivalWatch: Codable {
    /// How often within how long balancing has to be undone. An operator may do that once or twice by hand.
    private static let (mostRounds, memory): (Int, Nanoseconds) = (3, .seconds(24 * 3_600))

    /// The nodes that balancing has relieved and filled since the last round.
    private var relieved: Set<String> = []
    private var filled: Set<String> = []
    /// The nodes that it has made preferred leaders.
    private var promoted: Set<String> = []
    /// When balancing was undone.
    private var rounds: [Instant] = []
    private var found: PartitionID?

    /// A move has reached its goal.
    mutating func note(done move: Move, voting: ReplicaReport.Voting) {
        guard move.cause == .balance else { return }
        // Groups with votes change their leaders by themselves.
        if move.class == .leader, voting == .none, let leader = move.leaderAfter { promoted.insert(leader) }
        guard !move.add.isEmpty else { return }
        relieved.formUnion(move.remove)
        filled.formUnion(move.add)
    }

    /// Compares the partitions with what the last plan has made of them.
    ///
    /// - Parameter goals: all since the plan that was made from `former`.
    /// - Complexity: O(partitions × log partitions) after balancing, else O(1).
    mutating func compare(_ basis: PlanBasis, with former: PlanBasis, _ goals: [PlacementTarget.Goal], at now: Instant)
    {
        guard !relieved.isEmpty || !promoted.isEmpty else { return }
        // Nodes that have been replaced would stay until a rival appears.
        if max(relieved.count, filled.count) > basis.nodes.count {
            let names = basis.nodes.map(\.id)
            (relieved, filled) = (relieved.intersection(names), filled.intersection(names))
        }
        // A node that is out loses its leaders without a rival.
        if basis.nodes != former.nodes || !basis.away.isEmpty || basis.permissions.failbacks > 0 { promoted = [] }
        var moves: [PartitionID: PlacementTarget.Goal] = [:]
        for goal in goals { moves[goal.partition] = goal }
        let undone = basis.partitions.first { partition in
            guard var expected = former.partition(partition.id)?.replicas else { return false }
            var leader = expected.first
            if let goal = moves[partition.id] {
                guard goal.outcome == .done else { return false }
                expected = expected.filter { !goal.move.remove.contains($0) } + goal.move.add
                leader = goal.move.leaderAfter
            }
            if let leader, promoted.contains(leader), partition.replicas.dropFirst().contains(leader) { return true }
            return partition.replicas.contains { !expected.contains($0) && relieved.contains($0) }
                && expected.contains { !partition.replicas.contains($0) && filled.contains($0) }
        }
        guard let undone else { return }
        (relieved, filled, promoted) = ([], [], [])
        rounds = rounds.filter { now - $0 < Self.memory } + [now]
        if rounds.count >= Self.mostRounds { (found, rounds) = (undone.id, []) }
    }

    /// Returns the partition that has shown a rival, once.
    mutating func take() -> PartitionID? { found.take() }
}

extension Situation {
    /// Whether another balancer is at work, or a new rack awaits approval. Then Muster only repairs, and obeys orders.
    var isContested: Bool { directives.active(.rivalry) != nil }
}
