/// What a broker's adapter needs from its host. The shell of `muster init` may have it, and the service has not.
package struct AdapterNeeds: Hashable {
    /// Environment variables. They may contain secrets.
    package var variables: [String: String] = [:]
    /// The folders with the programs and libraries that the adapter runs. Each one exists.
    package var folders: [String] = []
    /// The files that the adapter reads. Each one exists.
    package var files: [String] = []
    /// Settings in place of variables.
    package var settings: [LocalBroker.Setting] = []
    /// What the host lacks.
    package var warnings: [String] = []

    package init() {}

    /// - Parameter names: the variables that the agent passes on to the adapter.
    package init(beside broker: LocalBroker, variables names: [String], on host: HostView) {
        // The service has values of its own for these two.
        let inherited = Set(names).subtracting(["PATH", "CREDENTIALS_DIRECTORY"])
        variables = host.environment.filter { inherited.contains($0.key) && !$0.value.isEmpty }
        variables.merge(broker.variables) { _, brokers in brokers }
        broker.kind.profile.needs(&self, broker, host)
        var seen: Set<String> = []
        let isNew = { (path: String) in path.hasPrefix("/") && host.resolve(path) != nil && seen.insert(path).inserted }
        (folders, files) = (folders.filter(isNew), files.filter(isNew))
    }
}
