/// What an operator can ask of the cluster through any agent, beside a single ``Directive`` and topics.
package enum OperatorOrder: Hashable, Codable, Sendable {
    /// Several directives that take effect together, so that one plan has them all.
    case directives([Directive])
    /// Other voters. Forced, they also take over from a majority that is lost.
    case voters([String], isForced: Bool = false)
    /// Another number of replicas for some topics.
    case resize(Resize)
    case disk(DiskOrder)
    /// Accepts the loss of what only these absent nodes hold. It ends when a node is back or gone.
    case acceptLoss(nodes: [String])
    /// Begins or renews a node's turn in a rolling restart.
    case roll(Roll)
    /// Ends a rolling restart, finished or not.
    case endRoll(token: UInt64, isFinished: Bool)
}
