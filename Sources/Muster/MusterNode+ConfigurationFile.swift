public import Logging
package import SidecarConfiguration

extension NodeConfiguration {
    /// The settings of an agent that concern its node.
    package init(_ settings: AgentSettings) {
        self.init(
            clusterName: settings.clusterName, name: settings.name, bind: settings.bind, advertise: settings.advertise,
            seeds: settings.seeds, keyringPath: settings.keyringPath, stateDirectory: settings.stateDirectory,
            cluster: settings.cluster)
        identities = settings.identities.map {
            IdentityConfiguration(
                operators: $0.operators, isRequired: $0.areRequired, tokenPath: $0.tokenPath,
                operatorKeyPath: $0.operatorKeyPath)
        }
        recordingMemory = settings.recordingMemory
        waitsForAddress = true
    }
}

extension MusterNode {
    /// Makes a node from a configuration file, as `muster agent` reads it.
    ///
    /// ```swift
    /// let node = try MusterNode(configurationFile: "/etc/muster/muster.yaml")
    /// ```
    ///
    /// The settings of the agent itself have no effect here: `driver`, its socket, its log level.
    ///
    /// - Parameters:
    ///   - path: the file. Relative paths in it start at its directory.
    ///   - environment: variables that override the file, for example `MUSTER_NODE_NAME`. None by default.
    ///   - logger: where to log.
    /// - Throws: an error that says in one line what is wrong and where, or an error of
    ///   ``init(configuration:logger:)``.
    public convenience init(
        configurationFile path: String, environment: [String: String] = [:],
        logger: Logger = Logger(label: "muster")
    ) throws {
        let settings = try AgentSettings(
            contentsOf: path, namedBy: .option("configurationFile"), environment: environment)
        for warning in settings.warnings { logger.warning("\(warning)") }
        try self.init(configuration: NodeConfiguration(settings), logger: logger)
    }
}
