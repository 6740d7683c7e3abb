import Cluster
package import Logging
package import Muster
package import SWIM
package import SidecarConfiguration

/// The configuration of `muster agent`.
package struct AgentConfiguration: Sendable {
    /// The node: its name, its addresses, its key file, the protocol's parameters.
    package var node: NodeConfiguration
    /// The path of the API's Unix socket.
    package var socketPath: String
    /// The API's TCP listener; nil: none.
    var listener: ListenerConfiguration?
    /// The driver for the broker; nil: this agent has none, or it has an ``adapter``.
    package var driver: DriverConfiguration?
    /// The adapter, for a broker that does not know Muster; nil: none.
    package var adapter: AdapterConfiguration?
    /// Whether the node leaves the cluster on SIGTERM, so that other nodes get its replicas at once.
    package var leavesOnTermination = false
    /// The lowest level that is logged, for example `info`.
    package var logLevel: String
    /// Probable mistakes in the configuration that do not prevent a start.
    package var warnings: [String]
    /// Whether messages are logged as JSON objects.
    package var logsJSON = false
    /// The settings that this configuration was made from.
    let settings: AgentSettings
    /// The place of the adapters that come with Muster.
    let adapters: InstalledAdapters

    /// The broker of this agent, if its adapter comes with Muster.
    package var broker: BrokerKind? { settings.broker }
    /// The address of `api.listen`.
    package var listenAddress: Endpoint? { listener?.address }
    /// The URL of the status page.
    package var pageURL: String? { listener.map { "\($0.certificate == nil ? "http" : "https")://\($0.address)/" } }
    /// The words for messages about that broker.
    var words: BrokerWords { broker?.words ?? BrokerWords() }
    /// The defaults that are in force because of the broker: the settings' paths and their values.
    package var brokerDefaults: [(path: String, value: String)] { settings.brokerDefaults }
    /// ``logLevel`` as a logger's level.
    package var leastSevereLevel: Logger.Level { Logger.Level(rawValue: logLevel) ?? .info }
    /// The node's name.
    package var name: String { node.name }
}
