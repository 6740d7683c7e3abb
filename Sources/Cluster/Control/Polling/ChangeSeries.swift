/// How a request for changes has ended.
package enum ChangeOutcome: Sendable {
    /// The node has no more changes until the next poll.
    case nothingToDo
    /// The broker has begun one of them, or may have.
    case begun
    /// All were refused, deferred or done already.
    case notBegun
    case timedOut
}

/// The requests for changes that follow a poll. They go on until the node has none left.
struct ChangeSeries: Sendable {
    private(set) var isRunning: Bool = false
    private var isDue: Bool = false
    private var hasBegunAny: Bool = false

    mutating func request() { isDue = true }

    /// Returns whether a request begins now.
    mutating func beginIfDue() -> Bool {
        guard isDue, !isRunning else { return false }
        (isDue, isRunning) = (false, true)
        return true
    }

    /// Ends a request. Returns whether that ends a series in which the broker has begun a change.
    mutating func end(_ outcome: ChangeOutcome) -> Bool {
        isRunning = false
        switch outcome {
        case .begun, .timedOut: (isDue, hasBegunAny) = (true, true)
        case .notBegun: isDue = true
        case .nothingToDo:
            defer { hasBegunAny = false }
            return hasBegunAny
        }
        return false
    }
}
