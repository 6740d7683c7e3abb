import Placement
import SWIM

/// Moves that the coordinator would make, and does not make without an operator.
struct Proposal: Codable {
    /// A move, with the replicas that it begins with.
    struct Change: Codable {
        var move: Move
        /// Sorted.
        var replicas: [String]

        init(_ move: Move, from replicas: [String]) { (self.move, self.replicas) = (move, replicas.sorted()) }

        /// Whether the partition is still as the move expects it. Only a change of the leader expects a leader.
        func applies(to basis: PlanBasis) -> Bool {
            guard let partition = basis.partition(move.partition), partition.replicas.sorted() == replicas else {
                return false
            }
            return move.class != .leader || partition.replicas.first == move.leaderBefore
        }
    }

    /// The most moves that are published.
    static let mostListed = 1_000
    /// A peak that has changed by more thousandths than this calls for another proposal.
    private static let largestDrift: UInt64 = 20

    /// In the order in which they would start.
    let changes: [Change]
    private(set) var summary = ProposalSummary()
    /// The nodes as the planner saw them.
    private let nodes: [Node]
    /// The partitions that could have spanned more racks, in order.
    private let crowded: [PartitionID]
    /// ``MovePermissions/unevenNodes``, and the bytes of their moves.
    private let unevenNodes: [String]
    private let diskBytes: UInt64

    /// - Parameters:
    ///   - disks: of the nodes that propose moves between their disks.
    ///   - limit: the bytes per second for all copies together; 0: none.
    ///   - duration: how long some moves are likely to take.
    init?(
        _ moves: [Move], on basis: PlanBasis, disks: [DiskFacts] = [], limit: UInt64 = 0, circumstances: UInt64,
        duration: ([Move]) -> Nanoseconds
    ) {
        guard !moves.isEmpty || !disks.isEmpty else { return nil }
        unevenNodes = basis.permissions.unevenNodes
        changes = moves.map { Change($0, from: basis.partition($0.partition)?.replicas ?? []) }
        nodes = basis.nodes
        diskBytes = disks.reduce(0) { min($0 + $1.bytes, 1 << 62) }
        crowded = basis.crowdedPartitions
        var (partitions, digest) = (basis.partitions, circumstances)
        for move in moves {
            partitions[partitions.partitioningIndex { $0.id >= move.partition }].apply(move)
            let words = [move.partition.description] + move.add + ["-"] + move.remove + [move.leaderAfter ?? ""]
            digest = words.reduce(digest) { RandomGenerator.mix($0 ^ $1.digest) }
        }
        digest = unevenNodes.reduce(digest) { RandomGenerator.mix($0 ^ $1.digest) }
        (summary.id, summary.circumstances) = (UInt32(truncatingIfNeeded: digest), circumstances)
        (summary.moves, summary.copies) = (UInt64(moves.count), UInt64(moves.reduce(0) { $0 + $1.add.count }))
        (summary.bytes, summary.duration) = (bytes(in: basis), duration(moves))
        let diskMoves: UInt64 = disks.reduce(0) { $0 + $1.moves }
        (summary.moves, summary.copies) = (summary.moves + diskMoves, summary.copies + diskMoves)
        let seconds: UInt64 = limit > 0 ? diskBytes / limit : (disks.map(\.bytes).max() ?? 0) / MoveTime.firstRate
        summary.duration = summary.duration.addingSaturating(seconds.multipliedSaturating(by: .seconds(1)))
        summary.before = ProposalSummary.Peaks(nodes: nodes, partitions: basis.partitions)
        summary.after = ProposalSummary.Peaks(nodes: nodes, partitions: partitions)
    }

    /// Whether it still says what would happen. Small changes leave it standing, or no operator could read it before it
    /// is replaced.
    ///
    /// - Parameter approval: the one in force. Nodes begin to move between their disks as soon as they hear of it.
    /// - Complexity: O(replicas)
    func stands(on basis: PlanBasis, circumstances: UInt64, approval: Approval? = nil) -> Bool {
        let isApproved: Bool = approval?.proposal == summary.id
        let (bytes, peaks) = (bytes(in: basis), ProposalSummary.Peaks(nodes: nodes, partitions: basis.partitions))
        func distance(_ one: UInt64, _ other: UInt64) -> UInt64 { max(one, other) - min(one, other) }
        let missing = basis.crowdedPartitions.count { crowded.element($0, sortedBy: \.self) == nil }
        return circumstances == summary.circumstances && nodes == basis.nodes
            && (isApproved || unevenNodes == basis.permissions.unevenNodes)
            && missing + changes.count { !$0.applies(to: basis) } <= changes.count / 10
            && distance(bytes, summary.bytes) <= max(summary.bytes / 4, 16 << 20)
            && zip(peaks.all, summary.before.all).allSatisfy { distance($0, $1) <= Self.largestDrift }
    }

    private func bytes(in basis: PlanBasis) -> UInt64 {
        changes.reduce(diskBytes) { sum, change in
            min(sum + UInt64(change.move.add.count) * (basis.partition(change.move.partition)?.bytes ?? 0), 1 << 62)
        }
    }
}

extension PlanBasis {
    /// The partitions with replicas that share a failure domain although another one is free, in order.
    ///
    /// - Complexity: O(replicas × levels)
    fileprivate var crowdedPartitions: [PartitionID] {
        var isCrowded = [Bool](repeating: false, count: partitions.count)
        for level in 0..<(nodes.map(\.domain.count).max() ?? 0) {
            let domains = Dictionary(nodes.map { ($0.id, $0.domain.prefix(level + 1)) }) { first, _ in first }
            let available = Set(nodes.filter { $0.state == .up }.map { $0.domain.prefix(level + 1) }).count
            for (place, partition) in partitions.enumerated() {
                let spanned = Set(partition.replicas.map { domains[$0] }).count
                if spanned < min(available, partition.replicas.count) { isCrowded[place] = true }
            }
        }
        return partitions.indices.filter { isCrowded[$0] }.map { partitions[$0].id }
    }
}
