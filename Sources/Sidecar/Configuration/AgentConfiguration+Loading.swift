import Cluster
import DirectoryBroker
import Glibc
import Muster
import MusterAPI
package import SidecarConfiguration

extension AgentConfiguration {
    /// Reads a configuration file and merges it with the environment and the command line.
    ///
    /// - Parameters:
    ///   - path: the file.
    ///   - environment: all environment variables.
    ///   - arguments: options of the form `--node-name n1`; see `ConfigurationKey.option`.
    package init(
        contentsOf path: String, environment: [String: String] = [:], arguments: [String] = []
    ) throws(ConfigurationError) {
        try self.init(
            AgentSettings(
                contentsOf: path, namedBy: .option("--config"), environment: environment, arguments: arguments),
            adapters: InstalledAdapters(environment: environment))
    }

    /// Reads a configuration from text.
    ///
    /// - Parameters:
    ///   - text: the content of a configuration file.
    ///   - file: the name for errors; relative paths start at its directory.
    ///   - environment: all environment variables.
    ///   - arguments: options of the form `--node-name n1`; see `ConfigurationKey.option`.
    package init(
        parsing text: String, file: String, environment: [String: String] = [:], arguments: [String] = []
    ) throws(ConfigurationError) {
        try self.init(
            AgentSettings(
                parsing: text, file: file, environment: environment, arguments: arguments,
                reading: AgentSettings.read),
            adapters: InstalledAdapters(environment: environment))
    }

    /// Converts the settings, and reads the files with the API's credentials and the adapter's variables.
    init(_ settings: AgentSettings, adapters: InstalledAdapters) throws(ConfigurationError) {
        self.settings = settings
        self.adapters = adapters
        node = NodeConfiguration(settings)
        node.cluster.attributes.release = MusterVersion.current
        socketPath = settings.socketPath
        if let settings = settings.listener {
            listener = try ListenerConfiguration(settings)
            node.announceMetrics(at: settings.address)
        }
        driver = settings.driver.flatMap(DriverConfiguration.init)
        if case .adapter(let settings)? = settings.driver {
            adapter = AdapterConfiguration(settings)
            if let broker = settings.broker {
                adapter?.command.insert(adapters.path(for: broker), at: 0)
                adapter?.environment += broker.variables(
                    for: settings.command, read: AdapterConfiguration.text(ofFile:))
            }
            if let file = settings.environmentFile {
                let text = try AgentSettings.read(file.path, for: file.origin)
                adapter?.variables = try EnvironmentFile.variables(in: text, file: file.path)
            }
        }
        leavesOnTermination = settings.leavesOnTermination
        logLevel = settings.logLevel
        logsJSON = settings.logsJSON
        warnings = settings.warnings + AgentConfiguration.warnings(settings.driver, adapter)
        warnings += listener?.certificateWarnings.map(\.text) ?? []
        if let warning = TagSize.warning(about: node.cluster.attributes.tagsByKey) { warnings.append(warning) }
        if let listener, listener.access == .loopback {
            warnings.append(
                "\(Self.openListener) read the cluster's state at \(listener.address), and operations are refused "
                    + "there; set api.token_file")
        }
    }

    private static let openListener: String = "api.listen: every user of this host can"

    /// Lets programs on this host run operations without a token, unless the agent manages a real broker.
    package mutating func openForDevelopment() {
        guard adapter == nil else { return }
        switch driver {
        case nil, .directory?: listener?.isThrowaway = true
        case .watch?, .exec?: return
        }
        warnings.removeAll { $0.hasPrefix(Self.openListener) }
    }

    /// Warns if the driver's program cannot be run. It may still be installed later, so this is no error.
    private static func warnings(_ driver: AgentSettings.Driver?, _ adapter: AdapterConfiguration?) -> [String] {
        let (key, program, advice): (String, String?, String) =
            switch driver {
            case .exec(let settings)?: ("driver.exec.command", settings.command.first, "")
            case .adapter(let settings)? where settings.broker != nil:
                ("driver.kind", adapter?.command.first, "; \(InstalledAdapters.advice)")
            case .adapter?: ("driver.adapter.command", adapter?.command.first, "")
            default: ("", nil, "")
            }
        guard let program, access(program, X_OK) != 0 else { return [] }
        return ["\(key): \(program) cannot be run: \(String(cString: strerror(errno)))\(advice)"]
    }
}

extension DriverConfiguration {
    /// Nil for an adapter, which has a configuration of its own.
    init?(_ driver: AgentSettings.Driver) {
        switch driver {
        case .directory(let settings):
            self = .directory(
                DirectoryDriver.Configuration(
                    root: settings.root, segmentBytes: settings.segmentBytes, partitionBytes: settings.partitionBytes,
                    copyRate: settings.copyRate))
        case .watch(let settings):
            self = .watch(
                Watch(
                    expireAfter: .init(settings.expireAfter), bookmarkInterval: .init(settings.bookmarkInterval),
                    resyncInterval: .init(settings.resyncInterval)))
        case .exec(let settings):
            self = .exec(
                Exec(
                    command: settings.command, environment: settings.environment, interval: .init(settings.interval),
                    timeout: .init(settings.timeout), outputLimit: settings.outputLimit,
                    expireAfter: .init(settings.expireAfter)))
        case .adapter:
            return nil
        }
    }
}

extension AdapterConfiguration {
    init(_ settings: AgentSettings.Adapter) {
        self.init(
            command: settings.command, environment: settings.environment, interval: .init(settings.interval),
            lookTimeout: .init(settings.lookTimeout), changeTimeout: .init(settings.changeTimeout),
            outputLimit: settings.outputLimit, expireAfter: .init(settings.expireAfter))
    }
}

extension Duration {
    /// Converts nanoseconds.
    fileprivate init(_ nanoseconds: UInt64) {
        self = .nanoseconds(Int64(clamping: nanoseconds))
    }
}
