import Cluster
import Placement
import SWIM

/// The adapter driver of one agent: its look and its changes under way, and what it has saved.
struct SimulatedAdapter {
    /// A look that has begun. It shows the broker as it was then.
    struct Looking {
        var poll: Poll
        var look: Look?
        /// The partitions that it has asked about; nil: all.
        var focus: [PartitionID]?
        var beganAt: UInt64
        var endsAt: UInt64
        /// Whether the broker never answers it.
        var isHung: Bool
        /// How often the broker had started.
        var brokerStarts: UInt64
        /// Whether the adapter is killed before it responds.
        var timesOut: Bool = false
    }

    /// The changes that the adapter has been given.
    struct Changing {
        var turns: [Turn]
        /// When the broker gets them.
        var at: UInt64
        var timesOut: Bool
    }

    /// Nil on a node without a broker.
    var scheduler: PollScheduler?
    /// Whether the node has taken the last look as it was.
    var isLookTaken = false
    /// How often the broker had started at the last poll that succeeded.
    var polledStarts: UInt64?
    var looking: Looking?
    var accounts = SimulatedBrokers.Accounts()
    /// The groups that the last look at all groups showed without a leader.
    var leaderless: Set<PartitionID> = []
    var changing: Changing?
    /// Whether the process that polls is running.
    var hasStarted: Bool = false
    /// When the process that takes over after a reload has started.
    var successorAt: UInt64?
    var lateLeaders: LateLeaders = LateLeaders()
    /// The changes that the broker has begun since the last look began.
    var unseen: [(change: RequestedChange, at: UInt64)] = []
    /// A question whether the node can stop that waits for a look, and the brokers' own objection at that time.
    var question: (fault: Int, askedAt: UInt64, objection: String?)?
    /// Whether an earlier run of the agent has polled.
    var isRestarted = false
    var memory = SavedBrokerState()
    /// The highest epoch from which a change was begun.
    var epoch: UInt64 = 0
    /// The number of the valid event.
    var number: UInt32 = 0
}
