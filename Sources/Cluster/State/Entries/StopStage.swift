import SWIM

/// How far a node is that is about to stop, as it publishes it.
package enum StopStage: String, Hashable, Codable, Sendable {
    /// Its host shuts down later. Other stops count it as gone, but it keeps its leaders.
    case scheduled
    /// It hands its leaders over, and waits until it can stop.
    case asked
    /// It stops now.
    case agreed
    /// It leaves now, for good.
    case gone
}

/// The order in which nodes stop if several ask at the same time: nodes that are already stopping first, then by
/// identity, lowest first.
struct StopTurn: Comparable {
    private let isStopping: Bool
    private let id: MemberID

    init(_ stage: StopStage, of id: MemberID) {
        isStopping = stage != .asked
        self.id = id
    }

    static func < (lhs: StopTurn, rhs: StopTurn) -> Bool {
        lhs.isStopping != rhs.isStopping ? lhs.isStopping : lhs.id < rhs.id
    }
}
