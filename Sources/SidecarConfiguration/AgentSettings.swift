package import Cluster
package import SWIM

/// All settings of `muster agent`, merged from all sources and checked against each other.
package struct AgentSettings: Sendable {
    /// The parameters of the directory driver.
    package struct Directory: Hashable, Sendable {
        /// The directory that all members share.
        package var root: String
        /// The size of a segment file in bytes.
        package var segmentBytes: UInt64
        /// The size of a new partition in bytes.
        package var partitionBytes: UInt64
        /// How many bytes this member copies per second.
        package var copyRate: UInt64
    }

    /// The parameters of the watch driver. Durations are nanoseconds.
    package struct Watch: Hashable, Sendable {
        /// How long a report of the broker is valid.
        package var expireAfter: Nanoseconds
        /// The broker gets a message at least this often.
        package var bookmarkInterval: Nanoseconds
        /// How often the broker gets its complete desired state again.
        package var resyncInterval: Nanoseconds
    }

    /// The parameters of the exec driver. Durations are nanoseconds.
    package struct Exec: Hashable, Sendable {
        /// The program's path and its arguments.
        package var command: [String]
        /// The names of the environment variables that it gets.
        package var environment: [String]
        /// How often it is run.
        package var interval: Nanoseconds
        /// How long a run may take before the program is killed.
        package var timeout: Nanoseconds
        /// The most bytes that it may print.
        package var outputLimit: Int
        /// How long its output is valid.
        package var expireAfter: Nanoseconds
    }

    /// The parameters of the adapter driver. Durations are nanoseconds.
    package struct Adapter: Hashable, Sendable {
        /// The broker whose program comes with Muster; nil: `command` names the program.
        package var broker: BrokerKind?
        /// The program's path, if it does not come with Muster, and its arguments.
        package var command: [String]
        /// The names of the environment variables that it gets.
        package var environment: [String]
        /// How often it is asked for the broker's state.
        package var interval: Nanoseconds
        /// How long it may take for that before it is killed.
        package var lookTimeout: Nanoseconds
        /// How long it may take to start a change before it is killed.
        package var changeTimeout: Nanoseconds
        /// The longest answer in bytes.
        package var outputLimit: Int
        /// How long the last reported state is valid.
        package var expireAfter: Nanoseconds
        /// The file with more variables for it.
        package var environmentFile: NamedFile?
    }

    /// The way to reach the broker.
    package enum Driver: Hashable, Sendable {
        /// The broker that comes with Muster.
        case directory(Directory)
        /// A broker that uses the API itself.
        case watch(Watch)
        /// A program that reports the broker's replicas and carries out steps.
        case exec(Exec)
        /// An adapter for a broker that does not know Muster.
        case adapter(Adapter)
    }

    /// The API's TCP listener.
    package struct Listener: Hashable, Sendable {
        /// The TCP address. Port 0 chooses a free port.
        package var address: Endpoint
        /// The file with the token for the whole API.
        package var tokenFile: NamedFile?
        /// The file with the token that only reads.
        package var readTokenFile: NamedFile?
        /// The certificate chain and its private key: both, or neither.
        package var certificateFile: NamedFile?
        package var keyFile: NamedFile?
    }

    /// A file, and the place in the configuration that names it.
    package struct NamedFile: Hashable, Sendable {
        package var path: String
        package var origin: ConfigurationOrigin
    }

    /// The settings for members with identities.
    package struct Identities: Hashable, Sendable {
        /// The public keys of the operators who admit members.
        package var operators: [String]
        /// Whether members that no operator has admitted are rejected.
        package var areRequired: Bool
        /// The file with a one-time token that admits this node.
        package var tokenPath: String?
        /// The file with an operator's key, with which this node admits others.
        package var operatorKeyPath: String?
    }

    /// The longest path of a Unix socket in bytes. Linux allows four more, but SwiftNIO accepts no path that is too
    /// long for macOS.
    package static let longestSocketPath = 103

    /// The cluster's name.
    package var clusterName: String
    /// The node's name.
    package var name: String
    /// The address to receive on.
    package var bind: Endpoint
    /// The address that other members send to, if it is not `bind`.
    package var advertise: Endpoint?
    /// Members to join through.
    package var seeds: [String]
    /// The file with the cluster's keys.
    package var keyringPath: String
    /// The settings for identities; nil: the cluster's key is enough to join.
    package var identities: Identities?
    /// The directory for the node's identity and its promises as a voter.
    package var stateDirectory: String
    /// The protocol's and the coordinator's parameters.
    package var cluster: ClusterConfiguration
    /// The path of the API's Unix socket.
    package var socketPath: String
    /// The API's TCP listener; nil: none.
    package var listener: Listener?
    /// The driver for the broker; nil: this node has none.
    package var driver: Driver?
    /// The lowest level that is logged.
    package var logLevel: String
    /// Whether messages are logged as JSON objects.
    package var logsJSON = false
    /// The memory for recording what the agent received last, in bytes.
    package var recordingMemory = 0
    /// Whether the node leaves the cluster on SIGTERM.
    package var leavesOnTermination = false
    /// Probable mistakes that do not prevent a start.
    package var warnings: [String]
    /// The settings that these values were made from.
    let origin: Origin

    /// The single settings, and the directory that relative paths in the file start at.
    struct Origin: Sendable {
        var settings: ConfigurationSettings
        var base: String
    }
}
