import Placement
import SWIM

/// What ticks have found for other parts of the node. Each item is taken once.
struct Outbox: Codable {
    /// A node failed to copy a replica.
    struct CopyFailure: Codable {
        var member: MemberID
        var partition: PartitionID
    }

    private var endedMoves: [EndedMove] = []
    private var failures: [CopyFailure] = []

    mutating func add(_ move: EndedMove) { endedMoves.append(move) }

    mutating func add(_ failure: CopyFailure) { failures.append(failure) }

    /// The moves that were started and are over, for the metrics.
    mutating func takeEndedMoves() -> [EndedMove] {
        defer { endedMoves = [] }
        return endedMoves
    }

    /// The failed copies, for ``NodeRecords``.
    mutating func takeFailures() -> [CopyFailure] {
        defer { failures = [] }
        return failures
    }
}
