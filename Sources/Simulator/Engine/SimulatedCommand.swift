import Cluster
import Placement

/// A command that runs without agents, on a host of its own.
struct SimulatedCommand {
    /// What an operator does.
    enum Action: Hashable, Sendable {
        case run(ClusterOperation)
        /// A dry run with `--save`.
        case save(ClusterOperation)
        /// Of the plan that was saved last.
        case apply(isRollback: Bool)
        /// Ctrl-C.
        case interrupt
        case kill
    }

    /// What the adapter is doing.
    enum Request {
        /// The poll is nil if it fails. It shows the cluster as it was at its start, and so does what is `unmet`.
        case poll(ClusterPoll.Changes?, Poll, unmet: String?)
        case change([Turn])
    }

    let operation: ClusterOperation
    let isResumed: Bool
    let startedAt: UInt64
    var run: StandaloneRun
    var request: (kind: Request, endsAt: UInt64)?
    /// What the operation lacked in truth at the last poll.
    var unmet: String?
    /// The partitions that have its throttle.
    var throttled: [PartitionID] = []
    var interrupts: Int = 0
    var promise: CommandPromise?
    /// The groups that it has changed. Never iterated.
    var changed: Set<Int> = []
}
