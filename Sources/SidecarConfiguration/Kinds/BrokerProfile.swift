package import Cluster

/// Everything that Muster knows of one kind of broker, apart from its adapter. ``BrokerKind`` has one for each kind.
package struct BrokerProfile: Sendable {
    /// Reads a setting that is a path.
    typealias PathReader = (String) throws(ConfigurationError) -> String?
    /// Gets a path below `/api` from a broker's HTTP server.
    package typealias APIRequest = (String) throws -> (status: Int, body: [UInt8])

    /// A broker's HTTP server has not answered a request that a look needs.
    package struct APIRefusal: Error {
        package var reason: String
    }

    /// A secret of the broker that only the broker's user may read. systemd gives the agent a copy.
    package struct Credential: Sendable {
        /// The name of the copy, by which the adapter finds it.
        package var name: String
        /// The secret's name for people.
        package var title: String
        /// The setting with the secret's path.
        package var setting: String
        /// The path if that setting is not given.
        package var usualPath: String
    }

    /// The broker's name for people.
    package var title: String
    /// The broker's own word for a replication group.
    package var group: String
    /// The program that the adapter needs in `PATH`, for messages; nil if it needs none.
    package var interpreter: String?

    /// How many groups the broker can change at once without harm.
    var movesAtOnce = 800
    /// What only the broker does with its groups.
    var topics: BrokerTopics

    /// The settings of the section `driver.KIND`.
    var keys: [ConfigurationKey]
    /// The defaults that differ from those of the other brokers, by the paths of their keys.
    var defaults: [String: String] = [:]
    /// The arguments that tell the adapter how to reach the broker.
    var arguments: @Sendable (ConfigurationSettings, PathReader) throws(ConfigurationError) -> [String]
    /// The secrets with which the adapter logs in, from its command and a way to read files.
    var secrets: @Sendable (HostView.Program, (String) -> String?) -> [String]
    /// The environment variables that the adapter's files refer to, from the same.
    var variables: @Sendable (HostView.Program, (String) -> String?) -> [String] = { _, _ in [] }

    // MARK: - muster init

    /// The broker that a process is; nil for any other process.
    var running: @Sendable (HostView.Program, HostView) -> LocalBroker?
    /// The broker whose configuration is where packages install it; nil if there is none.
    var installed: @Sendable (HostView) -> LocalBroker?
    /// Adds what the adapter needs beside a broker.
    var needs: @Sendable (inout AdapterNeeds, LocalBroker, HostView) -> Void
    /// The host in the name of one of the broker's nodes; nil if such names contain no host.
    package var hostOfNode: @Sendable (String) -> String? = { _ in nil }
    /// The settings that name files which only the agent reads.
    package var ownFiles: [String] = []
    package var credential: Credential?

    // MARK: - muster inspect

    /// A command line that inspects the broker from another host.
    package var remoteInspection: String
    /// Variables that let the adapter describe a large cluster at once.
    package var inspectionVariables: [String: String] = [:]
    /// The variable with an address and a login that takes the place of the driver's settings; nil if there is none.
    package var loginVariable: String?
    /// Looks at the HTTP server that ``loginVariable`` names; nil if that variable is for the adapter.
    package var lookByAPI: (@Sendable (APIRequest) throws -> BrokerLook)?
}

extension BrokerKind {
    /// The broker's name for people.
    package var title: String { profile.title }

    /// The broker's own word for a replication group.
    package var group: String { profile.group }
    /// The same with its word for the minimum in sync, for messages.
    package var words: BrokerWords {
        self == .kafka ? BrokerWords(group: group, minimum: "min.insync.replicas") : BrokerWords(group: group)
    }

    /// The environment variables that the files in an adapter's command refer to.
    package func variables(for command: [String], read: (String) -> String?) -> [String] {
        profile.variables(HostView.Program(arguments: command), read)
    }

    /// The names of all kinds for people, with `or` before the last.
    package static var titles: String {
        let titles = allCases.map(\.title)
        return titles.dropLast().joined(separator: ", ") + " or " + titles.suffix(1).joined()
    }

    /// The defaults that differ from those of other drivers, by the paths of their keys.
    ///
    /// These brokers have many groups, and most of them are small. The bytes in flight limit large copies, so these counts
    /// only bound the broker's bookkeeping.
    package var defaults: [String: String] {
        let moves = profile.movesAtOnce
        return [
            "placement.maximum_moves": "\(moves)", "placement.maximum_moves_in": "\(moves / 4)",
            "placement.maximum_moves_out": "\(moves / 4)", "placement.maximum_rack_moves_in": "\(moves)",
            "placement.maximum_rack_moves_out": "\(moves)", "driver.adapter.output_limit": "64MiB",
        ].merging(profile.defaults) { _, own in own }
    }
}

extension ConfigurationKey {
    /// The default for people, with the values that differ for some brokers: `50, 200 with kafka/rabbitmq/nats`.
    package var fallbackText: String? {
        guard let fallback else { return nil }
        var others: [(value: String, kinds: [String])] = []
        for kind in BrokerKind.allCases {
            guard let value = kind.defaults[path] else { continue }
            if let place = others.firstIndex(where: { $0.value == value }) {
                others[place].kinds.append(kind.rawValue)
            } else {
                others.append((value, [kind.rawValue]))
            }
        }
        return ([fallback] + others.map { "\($0.value) with \($0.kinds.joined(separator: "/"))" })
            .joined(separator: ", ")
    }
}

extension AgentSettings {
    /// The broker of this agent, if its adapter comes with Muster.
    package var broker: BrokerKind? {
        if case .adapter(let adapter)? = driver { adapter.broker } else { nil }
    }

    /// The defaults that are in force because of the broker: keys in the order in which they are documented, and their
    /// values.
    package var brokerDefaults: [(path: String, value: String)] {
        guard let defaults = broker?.defaults else { return [] }
        return ConfigurationKey.all.compactMap { key in
            guard let value = defaults[key.path], !origin.settings.isGiven(key.path) else { return nil }
            return (key.path, value)
        }
    }
}
