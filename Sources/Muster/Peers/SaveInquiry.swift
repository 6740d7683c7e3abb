import Cluster
import SWIM

/// Finds one node that can save an operation, or has saved it: this node, or else a voter. A plain value.
///
/// The voters are asked only if this node's disk fails or is slow.
struct SaveInquiry {
    enum Subject: Sendable {
        /// Before an operation is taken: whether there is room for it.
        case room
        /// Afterwards: whether it is on a disk.
        case operation
    }

    enum Outcome: Sendable {
        case open
        case saved
        case failed(SaveFailures)
    }

    /// How long the own disk has before the voters are asked.
    static let headStart: Nanoseconds = .milliseconds(500)
    /// How often a question is repeated.
    static let repetition: Nanoseconds = .milliseconds(200)
    /// How long all of them have. Clients wait five seconds by default.
    static let limit: Nanoseconds = .seconds(4)

    private let local: MemberID
    private let beganAt: Instant
    private var askedAt: Instant?
    private var isSaved: Bool = false
    private var failures: [MemberID: String] = [:]

    init(local: MemberID, at now: Instant) { (self.local, beganAt) = (local, now) }

    /// Takes the answer of this node or of a voter.
    ///
    /// - Parameter failure: nil if its write has succeeded.
    mutating func note(_ failure: String?, of id: MemberID) {
        if let failure { failures[id] = failure } else { isSaved = true }
    }

    /// Those of the voters that have to be asked now.
    mutating func takeDue(among voters: [Member], at now: Instant) -> [Member] {
        guard !isSaved, failures[local] != nil || beganAt + Self.headStart <= now else { return [] }
        if let askedAt, now < askedAt + Self.repetition { return [] }
        askedAt = now
        return voters.filter { failures[$0.id] == nil }
    }

    /// - Parameter nodes: this node and the voters.
    func outcome(among nodes: [Member], at now: Instant) -> Outcome {
        guard !isSaved else { return .saved }
        guard beganAt + Self.limit <= now || nodes.allSatisfy({ failures[$0.id] != nil }) else { return .open }
        return .failed(SaveFailures(nodes.map { ($0.name, failures[$0.id] ?? "the write has not ended in time") }))
    }
}
