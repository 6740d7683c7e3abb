package import DirectoryBroker

/// The driver for the broker, with its parameters.
package enum DriverConfiguration: Hashable, Sendable {
    /// The parameters of the watch driver.
    package struct Watch: Hashable, Sendable {
        /// How long a report of the broker is valid.
        package var expireAfter: Duration
        /// The broker gets a line at least this often.
        package var bookmarkInterval: Duration
        /// How often the broker gets its complete desired state again.
        package var resyncInterval: Duration

        /// Creates parameters.
        package init(
            expireAfter: Duration = .seconds(30), bookmarkInterval: Duration = .seconds(5),
            resyncInterval: Duration = .seconds(300)
        ) {
            self.expireAfter = expireAfter
            self.bookmarkInterval = bookmarkInterval
            self.resyncInterval = resyncInterval
        }
    }

    /// The parameters of the exec driver.
    package struct Exec: Hashable, Sendable {
        /// The program's path and its arguments.
        package var command: [String]
        /// The names of the environment variables that the program gets from the agent's environment. It gets no
        /// others.
        package var environment: [String]
        /// How often it is run.
        package var interval: Duration
        /// How long a run may take before the program is killed.
        package var timeout: Duration
        /// The most bytes that it may print.
        package var outputLimit: Int
        /// How long the output of a run is valid.
        package var expireAfter: Duration

        /// Creates parameters. The command must contain at least a path.
        package init(
            command: [String], environment: [String] = ["PATH"], interval: Duration = .seconds(2),
            timeout: Duration = .seconds(10), outputLimit: Int = 1 << 20, expireAfter: Duration = .seconds(30)
        ) {
            self.command = command
            self.environment = environment
            self.interval = interval
            self.timeout = timeout
            self.outputLimit = outputLimit
            self.expireAfter = expireAfter
        }
    }

    /// The broker that comes with Muster.
    case directory(DirectoryDriver.Configuration)
    /// A broker that uses the API itself.
    case watch(Watch)
    /// A program that reports the broker's replicas and carries out steps.
    case exec(Exec)
}
