import ArgumentParser
import Cluster
import Glibc
import MusterAPI
import MusterClient
import SystemCalls

extension SidecarCommand {
    /// `muster sidecar stop`.
    struct Stop: AsyncParsableCommand, WaitingCommand {
        static let waitSyntax = WaitSyntax.limit
        static let configuration = CommandConfiguration(
            abstract: "Transfer leadership, and wait while a stop is known to be unsafe.",
            discussion: """
                Use this as the preStop hook of a broker's container. Unlike 'muster ok-to-stop', it does not wait if the state \
                is unknown: it returns after 5 seconds if the agent is down or cannot tell, or if there is no coordinator to \
                transfer leadership. It returns immediately if the file broker-may-stop exists next to the socket.

                It then runs the command after --, whatever the result.

                EXAMPLES
                  muster sidecar stop
                  muster sidecar stop -- nats-server -sl=ldm=/var/run/nats/nats.pid

                EXIT STATUS
                  0, or that of the command
                """)

        @Option(
            help: ArgumentHelp("The maximum time to wait. (default: 55m)", valueName: "time"),
            transform: PlainNumber.read)
        var wait: Span?

        @OptionGroup
        var agent: SocketPath

        @OptionGroup
        var answer: AnswerTimeout

        @Argument(parsing: .postTerminator, help: ArgumentHelp("The broker's own stop hook.", valueName: "command"))
        var command: [String] = []

        private static let longestAnswer = Duration.seconds(10)

        func validate() throws {
            if !agent.address.isEmpty { throw ValidationError("the hook uses its own Pod's agent: omit --address") }
        }

        func run() async throws {
            // A hung agent must not hold the broker for the whole wait.
            let timeout = min(answer.duration(or: Self.longestAnswer), Self.longestAnswer)
            Terminal.print(try await MusterClient.withClient(socketPath: agent.path, timeout: timeout, hold))
            guard let program = command.first else { return }
            fflush(nil)
            signal(SIGPIPE, SIG_DFL)
            execvp(program, command.map { strdup($0) } + [nil])
            throw CommandFailure("\(FileError("start", program))")
        }

        /// Returns when the broker may stop, with the agent's last word.
        private func hold(_ client: MusterClient) async throws -> String {
            let release = Files.parent(of: agent.path) + "/broker-may-stop"
            let start = ContinuousClock.now
            var hold = StopHold(limit: wait.map { Self.nanoseconds($0.duration) } ?? StopHold.usualLimit)
            var record: StopRecord?
            var line = "\(release) exists"
            while !Files.exists(release) {
                do {
                    let answer = try await client.prepareStop(anyway: false)
                    (record, line) = (answer, StopText.line(answer))
                } catch {
                    (record, line) = (nil, "\(error)")
                }
                let time = Self.nanoseconds(.now - start)
                guard hold.continues(after: record?.outlook ?? .unknown, leaders: record?.leaders, at: time) else {
                    break
                }
                try await Task.sleep(for: StopQuestion.interval)
            }
            // Otherwise a node that asks next would count on this broker while it shuts down.
            if record?.safe == false { _ = try? await client.prepareStop(anyway: true) }
            return line
        }

        private static func nanoseconds(_ duration: Duration) -> UInt64 {
            UInt64(clamping: duration.attoseconds / 1_000_000_000)
        }
    }
}

extension StopRecord {
    /// The agent's ``StopAnswer/outlook``.
    var outlook: StopOutlook {
        if safe || onlyStalls == true { return .mayStop }
        return hurts == true ? .hurts : handsOver == true ? .handsOver : .unknown
    }
}
