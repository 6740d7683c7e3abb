import SWIM

extension AgentSettings {
    /// The settings of an agent without a file.
    package struct Given {
        private let settings: ConfigurationSettings

        /// - Throws: if an option or a variable is wrong.
        package init(environment: [String: String], arguments: [String]) throws(ConfigurationError) {
            settings = try ConfigurationSettings(
                document: ConfigurationDocument(parsing: "{}", file: ""), environment: environment, arguments: arguments
            )
        }

        package func has(_ path: String) -> Bool { settings.isGiven(path) }

        /// The paths of the settings without which no agent starts.
        package var missing: [String] { settings.absent }
    }
}

extension ConfigurationSettings {
    /// The paths of the settings that must be given, and are not.
    var absent: [String] {
        let bind = try? endpoint("node.bind")
        let needsAddress = bind.map { !Endpoint(high: $0.high, low: $0.low, port: 1).isRoutable } ?? false
        return ConfigurationKey.all.filter { key in
            !isGiven(key.path) && (key.isRequired || key.path == "node.advertise" && needsAddress)
        }.map(\.path)
    }

    /// Names all missing settings at once, if there are several. A single one gets a more exact message where it is read.
    func checkComplete() throws(ConfigurationError) {
        let paths = absent
        guard paths.count > 1 else { return }
        let names = paths.map { "\"\($0)\"" }
        throw ConfigurationError(
            missing(paths[0]).origin,
            "the keys \(names.dropLast().joined(separator: ", ")) and \(names[names.count - 1]) are missing")
    }
}
