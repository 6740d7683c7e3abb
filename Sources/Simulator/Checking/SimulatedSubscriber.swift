import Cluster

/// A program that follows the routes and the brokers of one run of an agent.
struct SimulatedSubscriber {
    let node: Int
    /// ``SimulatedHost/boots`` of that run.
    let boots: UInt64
    /// The node's newest views, and the last ones that the subscriber got.
    var newest = PartitionViews()
    var told = PartitionViews()
    var delay = RouteDelay()
    /// By group.
    var watches: [RouteWatch]
    var bookmark = SimulatedBrokers.Bookmark()
    /// When an agent last started, or the node's member list was last wrong.
    var unsureAt: UInt64
    var brokerStates: BrokerStateWatch = BrokerStateWatch()
    /// When the network, a host or a broker last had a fault that misleads others.
    var misledAt: UInt64 = 0
}
