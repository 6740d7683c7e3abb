import ArgumentParser
import MusterAPI
import MusterClient

extension KeysCommand {
    /// `muster keys rotate`.
    struct Rotate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Rotate the cluster's encryption key without downtime.",
            discussion: """
                All members accept the new key, then all use it, then all delete the old one, so every member stays connected. \
                The agents update their own keyring files. If the command is interrupted, rerun it on any host to continue.

                Rotation waits while an absent member lacks the new key. Start that member, or run 'muster remove'. With --force, \
                rotation continues, and you must copy a current keyring to that member before it starts.

                EXAMPLES
                  muster keys rotate
                  muster keys rotate --within 10m

                EXIT STATUS
                  0 all members have the new key and no other
                  4 not done when --within expired
                  7 a member is down, or cannot change its keys
                """)

        @Option(
            help: ArgumentHelp(
                "Give up after this time, for example 10m; rerun the command to continue. (default: no limit)",
                valueName: "time"), transform: PlainNumber.read
        )
        var within: Span?

        @Flag(help: "Continue even if an absent member lacks the new key.")
        var force = false

        @OptionGroup
        var agent: SocketOptions

        func run() async throws {
            let deadline = within.map { ContinuousClock().now + $0.duration }
            do {
                try await agent.withClient { (client: MusterClient) async throws -> Void in
                    var (begins, told) = (true, [String]())
                    while true {
                        let record = try await client.exchangeKeys(begin: begins, force: force)
                        // Just after an agent's start it is not known which member has which key, and rotation cannot begin. Until it has
                        // begun, step 'none' does not mean that it is done.
                        begins = begins && record.former.isEmpty
                        if !begins {
                            for line in Rotate.lines(record) where !told.contains(line) {
                                Terminal.say(line)
                                told.append(line)
                            }
                            if record.step == .none { return }
                        }
                        if let deadline, ContinuousClock().now >= deadline {
                            throw CommandFailure(
                                "not done yet; run 'muster keys rotate' again to continue", status: Exit.timedOut)
                        }
                        try await Task.sleep(for: .milliseconds(250))
                    }
                }
            } catch MusterClientError.refused(let problem) where problem.status == 409 {
                throw CommandFailure("\(problem) (\(problem.type))", status: Exit.refused)
            }
        }

        /// The progress, and the members that cannot take part.
        static func lines(_ record: KeyExchangeRecord) -> [String] {
            let count = "[\(record.members - record.waitingFor.count)/\(record.members)]"
            let line =
                switch record.step {
                case .none: "\(count) members have only the key \(record.key)"
                case .accept: "\(count) members accept the new key \(record.key)"
                case .use: "\(count) members use the key \(record.key)"
                case .retire: "\(count) members have deleted \(record.former.joined(separator: ", "))"
                }
            return [line] + record.refusals.keys.sorted().map { "\($0): \(record.refusals[$0] ?? "")" }
        }
    }
}
