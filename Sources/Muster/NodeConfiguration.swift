public import Cluster
public import SWIM

/// The configuration of a ``MusterNode``.
public struct NodeConfiguration: Sendable {
    /// The cluster's name. It is part of every packet's authentication, so nodes of other clusters are ignored.
    public var clusterName: String
    /// This node's name, unique in the cluster.
    public var name: String
    /// The address to receive datagrams on. With port 0 the system chooses a free one.
    public var bind: Endpoint
    /// The address that others send to; nil: the bound address, or if that is unspecified this host's only private
    /// address.
    public var advertise: Endpoint?
    /// Members to join through, as `address:port` or `host:port`. `dns+srv://service` stands for the members that DNS
    /// lists. `exec:/path/of/program` stands for those that a program prints. Both are asked again at every attempt.
    public var seeds: [String]
    /// The file that holds the cluster's keys.
    public var keyringPath: String
    /// The directory that holds the node's identity and promises. Created if missing; locked while the node runs.
    public var stateDirectory: String
    /// The protocol's and the coordinator's parameters.
    public var cluster: ClusterConfiguration
    /// Which operators admit members; nil: every node with the cluster's key is a member. Must be the same on all
    /// nodes.
    public var identities: IdentityConfiguration?
    /// Whether to wait if this host does not have the address yet, as at boot. Otherwise ``MusterNode/run()`` throws.
    public var waitsForAddress = false
    /// How many bytes of received input to keep for ``MusterNode/recording(release:)``; 0 keeps nothing.
    package var recordingMemory = 0
    /// Whether subscribers in other processes may know the cluster already, even if the node has lost its state. Then
    /// their first snapshot always waits until the node has joined.
    package var hasRemoteSubscribers = false

    /// Creates a configuration.
    public init(
        clusterName: String, name: String, bind: Endpoint, advertise: Endpoint? = nil, seeds: [String] = [],
        keyringPath: String, stateDirectory: String, cluster: ClusterConfiguration = ClusterConfiguration()
    ) {
        self.clusterName = clusterName
        self.name = name
        self.bind = bind
        self.advertise = advertise
        self.seeds = seeds
        self.keyringPath = keyringPath
        self.stateDirectory = stateDirectory
        self.cluster = cluster
    }
}
