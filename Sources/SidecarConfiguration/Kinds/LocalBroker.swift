/// A broker on this host, and the settings that its agent needs.
package struct LocalBroker: Hashable {
    /// A setting with its value as in an option, and a comment for the file.
    package struct Setting: Hashable {
        package var path: String
        package var text: String
        package var comment: String
    }

    /// A setting that cannot be found on the host, and that the user has to give.
    package struct Demand: Hashable {
        package var path: String
        /// The error if the setting is not given.
        package var message: String
    }

    package var kind: BrokerKind
    /// The settings that differ from the defaults. The first one tells several brokers of a kind apart.
    package var settings: [Setting] = []
    package var demand: Demand?
    /// The value for `node.broker`; nil if the adapter needs none, or if it is not known.
    package var name: String?
    /// The folder of the Java or the Erlang that runs the broker.
    var runtime: String?
    /// The folders with the broker's own code, if the adapter loads it.
    var libraries: [String] = []
    /// The variables that the adapter must share with the broker.
    var variables: [String: String] = [:]

    package init(kind: BrokerKind, settings: [Setting] = []) {
        self.kind = kind
        self.settings = settings
    }

    /// The brokers that run. If none runs, those whose configuration is where packages install it.
    package static func find(on host: HostView) -> [LocalBroker] {
        let profiles = BrokerKind.allCases.map(\.profile)
        let running = host.programs.flatMap { program in profiles.compactMap { $0.running(program, host) } }
        return running.isEmpty ? profiles.compactMap { $0.installed(host) } : running
    }
}
