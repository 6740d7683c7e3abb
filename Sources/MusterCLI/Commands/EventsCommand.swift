import ArgumentParser
import Glibc
import MusterAPI
import MusterClient

/// `muster events`.
struct EventsCommand: AsyncParsableCommand {
    /// How events are shown.
    enum Format: String, CaseIterable, ExpressibleByArgument {
        /// One line for people.
        case text
        /// One JSON object per line.
        case json
    }

    static let configuration = CommandConfiguration(
        commandName: "events",
        abstract: "Stream membership changes: joins, suspicions, failures and departures.",
        discussion: """
            The stream starts with a snapshot of all members, followed by one line per change, until the agent stops or you press \
            Ctrl-C. Each line includes the member's failure domains and tags. A member leaves "temporarily", as for a restart, or \
            "permanently".

            --partitions adds each partition's leader and replicas, and a line whenever they change.

            A reader that falls behind receives a new snapshot instead of the missed lines.

            --changes prints only settled changes, in batches. Use it if reacting is expensive. A departure is reported \
            immediately, a join after 1 second, a death after 3 seconds, and a dead member's return after 60 seconds. While other \
            members are in doubt, a batch waits up to 15 seconds longer. These delays scale with 'membership.probe_interval' (1 \
            second by default).

            --follow reconnects after an agent restart, and starts with a new snapshot once the agent has caught up. An agent that \
            hangs is given up after 15 seconds. One that hears no other member for 5 seconds sends a snapshot that is marked as \
            stale, and another one once it is current again; with several addresses, --follow moves to an agent that is ready.

            EXAMPLES
              muster events
              muster events --follow --tags --partitions
              muster events --json | jq 'select(.change == "died") | .member.name'
              muster events --json | jq 'select(.change == "left" and .member.departure == "forGood") | .member.name'
              muster events --partitions --json | jq -c '.partitions[]? | [.topic, .index, .leader]'
              muster events --changes --json | jq 'select(.removed) | [.removed[].name]'

            EXIT STATUS
              0 the agent closed the stream
              1 no agent is listening, or the connection is lost
              4 the agent did not respond within --timeout, or hangs
            """)

    @OptionGroup
    var agent: SocketOptions

    @Option(name: [.short, .long], help: "The output format.")
    var output: Format = .text

    @Flag(help: "Same as --output json.")
    var json = false

    @Flag(name: [.short, .long], help: "Reconnect after the agent restarts.")
    var follow = false

    @Flag(help: "Also print changes to tags and failure domains.")
    var tags = false

    @Flag(help: "Also print each partition's leader and replicas, and their changes.")
    var partitions = false

    @Flag(help: "Print batches of settled changes instead of every event.")
    var changes = false

    func validate() throws {
        if changes, tags || partitions {
            throw ValidationError("--changes cannot be combined with --tags or --partitions")
        }
    }

    func run() async throws {
        let text = EventText(isColoured: Terminal.hasColour(STDOUT_FILENO))
        let subjects = (tags ? ClusterUpdate.Subjects.tags : []).union(partitions ? .partitions : [])
        try await agent.withClient { client in
            if changes {
                try await show(client.changes()) { ($0.time, text.lines($0)) }
            } else {
                try await show(client.updateRecords(including: subjects)) { ($0.time, text.lines($0)) }
            }
        }
    }

    /// Prints a stream until the agent stops, or for ever with `--follow`.
    private func show<Record: StreamRecord>(
        _ records: RecordStream<Record>, text: (Record) -> (time: String?, lines: [String])
    ) async throws {
        func print(_ record: Record) throws {
            if let reason = record.stale {
                Terminal.say("muster: until the next snapshot, this may be out of date: \(reason)")
            }
            guard !json, output == .text else { return Terminal.print(try OutputFormat.json(record, isPretty: false)) }
            let (time, lines) = text(record)
            let prefix = TimeOfDay.text(time) + "  "
            if !lines.isEmpty { Terminal.print(lines.map { prefix + $0 }.joined(separator: "\n")) }
        }
        guard follow else {
            for try await record in records { try print(record) }
            return Terminal.say("muster: the agent has stopped")
        }
        for try await element in ResumingStream(records) {
            switch element {
            case .record(let record): try print(record)
            case .interruption(let reason): Terminal.say("muster: \(reason); reconnecting")
            }
        }
    }
}
