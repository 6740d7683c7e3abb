package import Placement

/// A proposal of the coordinator, as far as its pages have arrived.
package struct ProposalView: Hashable, Sendable {
    package var summary: ProposalSummary
    /// The first moves, in the order in which they would start.
    package var moves: [Move]

    package init(_ summary: ProposalSummary, moves: [Move]) { (self.summary, self.moves) = (summary, moves) }

    /// What its moves put at risk while they run; nil if they weaken no partition.
    package var risk: String? {
        moves.lazy.flatMap(\.reasons).first { $0.rule == MoveReasonCode.weakerMeanwhile.rawValue }?.text
    }
}

/// The last approval, and what became of it.
package struct ApprovalView: Hashable, Sendable {
    /// ``ProposalSummary/id``
    package var proposal: UInt32
    /// Why it has ended, with the rule `done` or `void`; nil while it applies.
    package var ending: Reason?

    package init(proposal: UInt32, ending: Reason?) { (self.proposal, self.ending) = (proposal, ending) }
}
