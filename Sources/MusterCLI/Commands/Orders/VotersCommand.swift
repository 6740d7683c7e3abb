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
            Muster repairs and rebalances only while a majority of its voters is running.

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
                  4 the agent did not respond within --timeout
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
            abstract: "Change the voters without editing files or restarting.",
            discussion: """
                Specify 1, 3 or 5 live members, in as many racks as possible. The command returns once a majority of both the old \
                and the new voters has saved the change. From then on, it overrides 'cluster.voters' on every member.

                If most voters are permanently lost, make sure that they are not running, and use --force.

                EXAMPLES
                  muster voters set n4 n5 n6
                  muster voters set n2 n3 n7 && ssh n1 muster leave

                EXIT STATUS
                  0 the voters have changed
                  3 there is no such node
                  4 not done within --timeout; the change continues
                  7 refused or abandoned
                """)

        @Argument(help: "The names of the new voters.")
        var names: [String]

        @Flag(help: "Override a lost majority. If those voters are still running, the cluster gets two coordinators.")
        var force = false

        @Option(
            help: ArgumentHelp("Stop waiting after this time. (default: 2m)", valueName: "time"),
            transform: PlainNumber.read)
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
                            "the change was abandoned: another change superseded it, or most new voters are down",
                            status: Exit.refused)
                    }
                    let text =
                        isThere
                        ? "waiting for the new voters to confirm"
                        : "waiting for the old and new voters to save the change"
                    watch.show({ text }, lines: { [WatchedLine(text)] })
                }
                try await Task.sleep(for: Directing.interval)
            }
            throw CommandFailure(
                "the change is not done after \(timeout); it continues once most old and most new voters are running",
                status: Exit.timedOut)
        }
    }
}
