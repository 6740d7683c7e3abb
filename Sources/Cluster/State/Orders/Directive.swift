public import Placement
public import SWIM

/// What an operator asks of the cluster.
///
/// A directive may be given to any node. It reaches the coordinator through the replicated state, and every voter keeps
/// it: see ``ClusterView/directives``. Of two directives about the same subject, the later one applies. There are four
/// kinds of subject: a node (``drain(node:within:)`` to ``replace(node:successor:)``), whether plans are carried out
/// (``pause``, ``resume``, ``rollback``), each partition's move (``cancel(partition:)``), and each lost member
/// (``confirm``). Only ``maintenance(node:duration:)`` does not end an earlier directive for its node: that one applies
/// again when the maintenance is over.
///
/// Times are durations that begin when the first node takes the directive, so clocks need not agree. Nodes tell each
/// other how much time has passed, and it goes on while agents restart. Only if the hosts of all voters restart at
/// once, the time that this takes does not count, nor does up to a minute before it.
public enum Directive: Hashable, Codable, Sendable {
    /// Empties the node. Replicas that are left at the deadline, if there is one, are reported; nothing is forced.
    case drain(node: String, within: Nanoseconds?)
    /// The node receives no new replicas and keeps those that it has.
    case cordon(node: String)
    /// Ends drain, cordon, maintenance and replacement of the node.
    case uncordon(node: String)
    /// While it lasts, the node's absence moves nothing. The node hands its leaders over first. Afterwards a drained
    /// node is still drained.
    case maintenance(node: String, duration: Nanoseconds)
    /// The successor takes over the node's replicas: all of them if it is in the same failure domain. In another
    /// domain, replicas that would end beside another replica go elsewhere. So do replicas that constraints forbid on
    /// the successor. Nothing is balanced before the successor has the rest.
    case replace(node: String, successor: String)
    /// Plans take no new step until ``resume``. Moves that are under way finish their present step.
    case pause
    /// Goes on with plans, and with cancelled moves.
    case resume
    /// Gives up the move of a partition, or all moves. Learners that are not promoted yet are removed. After that the
    /// partition does not move until a member joins or is lost, or until ``resume``. But later directives for its nodes
    /// are carried out.
    case cancel(partition: PartitionID?)
    /// Undoes the present plan's finished moves in reverse, cancels the others, then pauses until ``resume``.
    case rollback
    /// The missing members are lost: replace their replicas at once, even after a mass failure. Applies only to members
    /// that are missing now.
    case confirm
}
