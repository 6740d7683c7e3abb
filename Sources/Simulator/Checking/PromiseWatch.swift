import Cluster
import SWIM

/// What the checks of the promises to operators remember from one second to the next.
struct PromiseWatch {
    /// Something that the brokers have said for a while, and that rules out "healthy".
    struct Complaint {
        var since: UInt64
        /// The group's index then. After a change the group may have been whole for a moment.
        var index: UInt64
    }

    /// By group, and then by node for brokers that do not answer their agents.
    var complaints: [Complaint?]
    var complaintsNoted = SimulatedBrokers.Bookmark()
    /// The last results of checks that go through all groups.
    var replicated = (areAll: true, bookmark: SimulatedBrokers.Bookmark())
    var unreached = (nodes: [Bool](), bookmark: SimulatedBrokers.Bookmark())
    var held = (isAll: false, nodes: [String](), partitions: [PartitionView](), bookmark: SimulatedBrokers.Bookmark())
    /// By node: the tally of its last view, and what that was made from.
    var tallies: [Int: (tally: PartitionTally, partitions: [PartitionView], alive: [MemberID])] = [:]
    /// When the network or a host last kept updates from spreading.
    var hinderedAt: UInt64?
    /// When a group last changed or copied, and the counters then.
    var progress: (at: UInt64, changes: UInt64, bytes: UInt64) = (0, 0, 0)
    /// By node: whether its broker was ever down, faulty or out of reach.
    var wasBrokerHit: [Bool]
    /// Whether a voter has lost its state directory, and with it what it remembered.
    var hasVoterForgotten = false
    /// When a line of the timeline last began or ended.
    var lineAt: UInt64 = 0
    /// The same without the lines that start, interrupt or kill a command.
    var faultLineAt: UInt64 = 0
    /// The last burst of writes that has put the followers of a topic behind.
    var burst: (topic: String, at: UInt64)?
    /// The node that a roll has stopped last, and when its broker starts again.
    var rolled: [RolledNode] = []
    /// When two looks of one agent in a row last showed a group without a leader.
    var lackShownAt: UInt64?
    /// The remedy that an operator has followed, and when, until it is no longer recommended.
    var followed: (remedy: Remedy, at: UInt64)?
    /// Since when that operator has seen an unhealthy cluster without a remedy, in which nothing is under way.
    var helplessSince: UInt64?
    /// Since when two nodes have each had a majority of the voters.
    var rivalsSince: UInt64?
    /// The subscriber whose routes are checked.
    var subscriber: SimulatedSubscriber?
    /// The longest times that a successful poll and a change have taken, in nanoseconds.
    var slowestPoll: UInt64 = Engine.adapterTime
    var slowestChange: UInt64 = Engine.adapterTime
    var progressWatch: ProgressWatch = ProgressWatch()

    init(groups: Int, nodes: Int) {
        complaints = [Complaint?](repeating: nil, count: groups == 0 ? 0 : groups + nodes)
        wasBrokerHit = [Bool](repeating: false, count: nodes)
    }
}
