import SWIM

extension AgentSettings {
    /// The result of reading the configuration again while the agent runs.
    package struct Reload: Sendable {
        /// The settings that the agent uses from now on.
        package var settings: AgentSettings
        /// The changed settings that are in force at once, in the order in which they are documented.
        package var applied: [String]
        /// The changed settings that need a restart.
        package var postponed: [String]
    }

    /// Applies the changes that are possible while an agent runs. Every other setting keeps its value from the start.
    ///
    /// - Throws: if the new settings contradict those that keep their values.
    package func reloaded(with wanted: AgentSettings) throws(ConfigurationError) -> Reload {
        var settings = origin.settings
        var (applied, postponed): ([String], [String]) = ([], [])
        // What protects another address may not be enough for the one that stays in use.
        let renewable = listener?.address == wanted.listener?.address ? ConfigurationKey.listenerFiles : []
        for key in ConfigurationKey.all {
            guard try settings.value(key.path) != wanted.origin.settings.value(key.path) else { continue }
            guard key.isReloadable || renewable.contains(key.path) else {
                postponed.append(key.path)
                continue
            }
            let former = try settings.value(key.path)
            settings.adopt(key.path, from: wanted.origin.settings)
            // If only the default differs, that is because of another `driver.kind`, which needs a restart.
            let isChanged = try settings.value(key.path) != former
            if isChanged { applied.append(key.path) } else { postponed.append(key.path) }
        }
        do throws(ConfigurationError) {
            // No file is read, because the settings already contain the topics.
            var merged = try AgentSettings(settings, base: origin.base) { _, _ in "" }
            merged.warnings = wanted.warnings
            return Reload(settings: merged, applied: applied, postponed: postponed)
        } catch {
            guard !postponed.isEmpty else { throw error }
            throw ConfigurationError(
                error.origin, error.problem + " until the agent is restarted",
                expected: "a restart, or a change in two steps")
        }
    }
}

extension ConfigurationKey {
    /// Whether an agent applies another value while it runs.
    ///
    /// Voters are replaced with a restart of each node, which forgets its former role. The other settings belong to a
    /// socket, a file or the broker from the start.
    var isReloadable: Bool {
        switch path {
        case "cluster.expected_members", "cluster.gossip_interval", "node.seeds", "discovery.method",
            "discovery.label_selector", "node.domain", "node.weight",
            "node.capacity", "node.tags", "node.on_sigterm", "security.keyring", "topics", "log.level", "log.format":
            true
        case "placement.manage", "placement.renew_interval":
            false
        default:
            path.hasPrefix("placement.")
        }
    }
}
