import ArgumentParser
import Glibc
import MusterAPI
import MusterClient

/// `muster voters`.
struct VotersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "voters",
        abstract: "Show or change the members that elect the coordinator.",
        discussion: """
            Muster repairs and balances only while a majority of the voters runs.

            EXAMPLES
              muster voters
              muster voters set n4 n5 n6
            """,
        subcommands: [List.self, Set.self], defaultSubcommand: List.self)

    /// `muster voters list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the voters, and how many more may fail.",
            discussion: """
                EXAMPLES
                  muster voters list
                  muster voters list --json | jq .spare

                EXIT STATUS
                  0 done
                  1 no agent is listening
                  4 the agent does not answer within --timeout
                """)

        @OptionGroup
        var query: QueryOptions

        func run() async throws {
            try await query.show(
                { client in try await MusterClient.ordering { try await client.voters() } },
                table: { VoterTable.render($0, isColoured: $1) }, lines: VoterTable.lines)
        }
    }

    /// `muster voters set`.
    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Make other members the voters, without an edit or a restart.",
            discussion: """
                Name 1, 3 or 5 live members, in as many racks as possible. The command ends once a majority of the old and of the new \
                voters has saved the change. From then on it overrides 'cluster.voters' in each member's file.

                If most voters are lost for good, make sure that they do not run, and give --force.

                EXAMPLES
                  muster voters set n4 n5 n6
                  muster voters set n2 n3 n7 && ssh n1 muster leave

                EXIT STATUS
                  0 these are the voters
                  4 not done within --timeout; the change goes on
                  7 refused, or given up
                """)

        @Argument(help: "The names of the next voters.")
        var names: [String]

        @Flag(help: "Take over from a majority that is lost. If that still runs somewhere, there are two coordinators.")
        var force = false

        @Option(
            help: ArgumentHelp("Give up waiting after this time. (default: 2m)", valueName: "time"),
            transform: Span.timeout)
        var timeout = Span(argument: "2m")!

        @OptionGroup
        var preflight: PreflightOptions

        @OptionGroup
        var options: DirectiveOptions

        func run() async throws {
            // The setting has commas.
            let names = names.flatMap { $0.split(separator: ",").map(String.init) }
            let record = try await options.place.withClient { client in
                let request = PreflightRequest(voters: names, flags: force ? ["force"] : [])
                try await preflight.check(request, client, isJSON: options.isJSON)
                try await MusterClient.ordering { try await order(names, client) }
                return try await end(ofChangeTo: names, client)
            }
            if options.isJSON { return Terminal.print(try OutputFormat.json(record, isPretty: false)) }
            Terminal.say(
                "the voters are \(record.voters.map(\.name).joined(separator: " ")); \(VoterTable.margin(record.spare))"
            )
        }

        /// A script may name a member whose agent it has only just started.
        private func order(_ names: [String], _ client: MusterClient) async throws {
            let deadline = ContinuousClock.now + min(timeout.duration, .seconds(15))
            while true {
                do {
                    try await client.setVoters(names, force: force)
                    return
                } catch {
                    guard case .refused(let problem) = error, problem.type == "voter-joining", .now < deadline else {
                        throw error
                    }
                }
                try await Task.sleep(for: Directing.interval)
            }
        }

        private func end(ofChangeTo names: [String], _ client: MusterClient) async throws -> VoterRecord {
            let deadline = ContinuousClock.now + timeout.duration
            var watch = Watch(STDERR_FILENO)
            while .now < deadline {
                if let record = try await MusterClient.unlessAway({ try await client.voters() }) {
                    let isThere = record.voters.map(\.name).sorted() == names.sorted()
                    if record.next == nil, isThere { return record }
                    guard record.next != nil else {
                        throw CommandFailure(
                            "the change was given up: another one has come, or most new voters are away",
                            status: Exit.refused)
                    }
                    let text =
                        isThere ? "the new voters confirm the change" : "the old and the new voters save the change"
                    watch.show({ text }, lines: { [WatchedLine(text)] })
                }
                try await Task.sleep(for: Directing.interval)
            }
            throw CommandFailure(
                "the change is not done after \(timeout); it goes on once most old and most new voters run",
                status: Exit.timedOut)
        }
    }
}
