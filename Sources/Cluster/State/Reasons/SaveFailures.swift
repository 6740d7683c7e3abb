package import Placement

/// Why none of the nodes that could keep an operation can save it.
package struct SaveFailures: Sendable {
    private let causes: String

    package init(_ failures: [(node: String, cause: String)]) {
        causes = failures.map { "\($0.node): \($0.cause)" }.joined(separator: "; ")
    }

    /// For an operation that has not been taken.
    package var refusal: Reason {
        ObjectionCode.stateNotWritten.reason(
            "neither this agent nor a voter can save the operation, so nothing has changed (\(causes)): free up space "
                + "in their state directories, and try again")
    }

    /// For an operation that was taken just before the last disk failed.
    package var doubt: Reason {
        ObjectionCode.stateNotWritten.reason(
            "the operation is in force but not saved, so a restart may undo it (\(causes)): free up space in these "
                + "state directories, and check 'muster status'")
    }
}
