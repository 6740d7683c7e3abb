/// An operator's approval of a proposal.
public struct ApprovalRecord: Hashable, Codable, Sendable {
    /// The identity of the proposal.
    public var proposal: String
    /// Why it has ended, with the rule `done` or `void`. Nil while it applies.
    public var ending: ReasonRecord?

    /// Creates a record.
    public init(proposal: String, ending: ReasonRecord? = nil) {
        self.proposal = proposal
        self.ending = ending
    }
}
