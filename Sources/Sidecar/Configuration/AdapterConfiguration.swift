import SystemCalls

/// The adapter for a broker that does not know Muster: a small program, as described in the article <doc:Adapters>.
package struct AdapterConfiguration: Hashable, Sendable {
    /// The program's path and its arguments.
    package var command: [String]
    /// The names of the environment variables that the program gets from the agent's environment. It gets no others.
    /// A name that ends with `_` stands for all that begin so.
    package var environment: [String]
    /// How often the program is asked for the broker's state.
    package var interval: Duration
    /// How long the program may take for that before it is killed.
    package var lookTimeout: Duration
    /// How long the program may take to start a change before it is killed. A change without a visible effect is tried
    /// again after the same time.
    package var changeTimeout: Duration
    /// The largest answer in bytes.
    package var outputLimit: Int
    /// How long the last reported state is valid.
    package var expireAfter: Duration
    /// More variables for the program. They override those of the agent.
    package var variables: [String: String] = [:]

    /// Creates a configuration. The command must contain at least a path.
    package init(
        command: [String], environment: [String] = ["PATH"], interval: Duration = .seconds(2),
        lookTimeout: Duration = .seconds(10), changeTimeout: Duration = .seconds(30), outputLimit: Int = 16 << 20,
        expireAfter: Duration = .seconds(30)
    ) {
        self.command = command
        self.environment = environment
        self.interval = interval
        self.lookTimeout = lookTimeout
        self.changeTimeout = changeTimeout
        self.outputLimit = outputLimit
        self.expireAfter = expireAfter
    }

    /// All variables of the program, given those of the agent.
    func variables(inheriting own: [String: String]) -> [String: String] {
        let inherited = own.filter { name, _ in
            environment.contains { $0.hasSuffix("_") ? name.hasPrefix($0) : name == $0 }
        }
        return inherited.merging(variables) { _, given in given }
    }

    /// The text of a file that the program reads as well; nil if this process may not.
    static func text(ofFile path: String) -> String? {
        // Reading a pipe would leave nothing for the adapter.
        guard FileStatus(of: path)?.kind == .file else { return nil }
        return (try? Files.read(path, limit: 1 << 20)).map { String(decoding: $0, as: UTF8.self) }
    }
}
