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
        abstract: "Stream membership changes: joins, failures and departures of members and their brokers.",
        discussion: """
            The stream starts with a snapshot of all members, followed by one line per change, until the agent stops or you press \
            Ctrl-C. Each line includes the member's failure domains and tags. A member leaves "temporarily", as for a restart, or \
            "permanently".

            brokerDown, brokerUp and brokerUnknown report the state of a member's broker. In JSON, their change is "updated", and the \
            member has a "formerBrokerState".

            --partitions adds each partition's leader and replicas, and a line whenever they change.

            A reader that falls behind receives a new snapshot instead of the missed lines.

            --changes prints only settled changes, in batches. Use it if reacting is expensive. A departure is reported \
            immediately, a join after 1 second, a death after 3 seconds, and a dead member's return after 60 seconds. While other \
            members are in doubt, a batch waits up to 15 seconds longer. These delays scale with 'membership.probe_interval' (1 \
            second by default).

            --follow reconnects after an agent restart, and starts with a new snapshot once the agent has caught up. What has \
            changed meanwhile precedes it as events. An agent that hangs is given up after 15 seconds. One that no other member answers for \
            5 seconds sends a snapshot that is marked as stale, and another one once it is current again; with several addresses, \
            --follow moves to an agent that is ready. --skip-stale leaves out everything in between, and reports afterwards what has \
            really changed.

            --exec runs a shell command for each event instead of printing it, one at a time and in order, and implies --follow. \
            The command gets the event's JSON on standard input, and the variables MUSTER_EVENT, MUSTER_REVISION, MUSTER_STALE, \
            MUSTER_MEMBER_NAME, _ID, _ADDRESS, _STATE, _BROKER and _DOMAIN, and MUSTER_TAG_<KEY>. If it fails, the next event follows. \
            To keep a list current, use 'muster members --exec'.

            EXAMPLES
              muster events
              muster events --follow --tags --partitions
              muster events --kind died,left --skip-stale --exec 'logger "gone: $MUSTER_MEMBER_NAME"'
              muster events --kind brokerDown --exec 'logger "broker down: $MUSTER_MEMBER_NAME"'
              muster events --json | jq --unbuffered 'select(.change == "died") | .member.name'
              muster events --json | jq --unbuffered 'select(.change == "left" and .member.departure == "forGood") | .member.name'
              muster events --partitions --json | jq --unbuffered -c '.partitions[]? | [.topic, .index, .leader]'
              muster events --changes --json | jq --unbuffered 'select(.removed) | [.removed[].name]'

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

    @Flag(help: "Leave out events while the agent is cut off or catching up, because they may be wrong.")
    var skipStale: Bool = false

    @Option(
        help: ArgumentHelp(
            "Only events of these kinds, separated by commas: \(UpdateRecord.kinds.joined(separator: ", ")). "
                + "With --changes: \(ChangeRecord.kinds.joined(separator: ", ")).", valueName: "kind"))
    var kind: [String] = []

    @Option(help: ArgumentHelp("Run this shell command for each event.", valueName: "command"))
    var exec: String?

    @Option(
        help: .advanced("Kill the command and its children after this time. (default: 30s)", valueName: "time"),
        transform: PlainNumber.read)
    var execTimeout: Span?

    mutating func validate() throws {
        // The text output has other words for two kinds.
        kind = kind.splitAtCommas.map { ["present": "snapshot", "partition": "partitions"][$0] ?? $0 }
        let known = changes ? ChangeRecord.kinds : UpdateRecord.kinds
        if let unknown = kind.first(where: { !known.contains($0) }) {
            throw ValidationError("this stream has no kind '\(unknown)'; expected \(known.joined(separator: ", "))")
        }
        if !kind.isEmpty {
            kind += (tags ? ["tags"] : []) + (partitions ? ["partitions"] : [])
            (tags, partitions) = (kind.contains("tags"), kind.contains("partitions"))
        }
        if exec?.isEmpty == true { throw ValidationError("--exec must not be empty") }
        if execTimeout != nil, exec == nil { throw ValidationError("--exec-timeout needs --exec") }
        if changes, tags || partitions {
            throw ValidationError("--changes cannot be combined with --tags or --partitions")
        }
    }

    func run() async throws {
        let text = EventText(isColoured: Terminal.hasColour(STDOUT_FILENO))
        let subjects = (tags ? ClusterUpdate.Subjects.tags : []).union(partitions ? .partitions : [])
        try await agent.withClient { client in
            // Standard output has only events.
            if exec == nil, !json, output == .text { Terminal.say(EventText.heading(forChanges: changes)) }
            var told = ToldMembers(followsTags: tags)
            if changes {
                try await show(
                    client.changes(), completed: { told.lines(for: $0) }, text: { ($0.time, text.lines($0)) })
            } else {
                try await show(
                    client.updateRecords(including: subjects), completed: { told.lines(for: $0) },
                    text: { ($0.time, text.lines($0)) })
            }
        }
    }

    /// Handles a stream until the agent stops, or for ever with `--follow` or `--exec`.
    ///
    /// - Parameter completed: adds to a snapshot the events that it stands for.
    private func show<Record: SelectableEvent>(
        _ records: RecordStream<Record>, completed: (Record) -> [Record],
        text: (Record) -> (time: String?, lines: [String])
    ) async throws {
        let handler = exec.map { EventHandler($0, timeout: execTimeout?.duration ?? .seconds(30)) }
        let reconnects = follow || handler != nil
        var staleness: String?
        func handle(_ record: Record) async throws {
            staleness = record.isSnapshot ? record.stale : record.stale ?? staleness
            if record.isSnapshot, let reason = record.stale {
                let consequence = skipStale ? "events are left out" : "this may be out of date"
                Terminal.say("muster: until the next snapshot, \(consequence): \(reason)")
            }
            guard staleness == nil || !skipStale else { return }
            for line in reconnects || skipStale ? completed(record) : [record] { try await tell(line) }
        }
        func tell(_ record: Record) async throws {
            guard let record = kind.isEmpty ? record : record.selecting(kind) else { return }
            if let handler { return try await handler.handle(record, staleness: staleness) }
            guard !json, output == .text else { return Terminal.print(try OutputFormat.json(record, isPretty: false)) }
            let (time, lines) = text(record)
            let prefix = TimeOfDay.text(time) + "  "
            if !lines.isEmpty { Terminal.print(lines.map { prefix + $0 }.joined(separator: "\n")) }
        }
        guard reconnects else {
            for try await record in records { try await handle(record) }
            return Terminal.say("muster: the agent has stopped")
        }
        for try await element in ResumingStream(records) {
            switch element {
            case .record(let record): try await handle(record)
            case .interruption(let reason): Terminal.say("muster: \(reason); reconnecting")
            }
        }
    }
}
