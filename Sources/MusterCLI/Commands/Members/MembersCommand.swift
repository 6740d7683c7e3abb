import ArgumentParser
import MusterAPI
import MusterClient
import SystemCalls

/// `muster members`.
struct MembersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "members",
        abstract: "List the members of the cluster.",
        discussion: """
            STATE is the state of the agent, and BROKER that of its broker. A broker is up while it serves, even without its agent.

            Filters also apply to named members. With a single name, --json prints one object, or null if a filter excludes it.

            --exec runs a shell command with the filtered list as a JSON array on standard input: once at the start, and again \
            whenever the list has changed. Changes in quick succession cause one run. The command never gets a stale list, and is \
            retried if it fails. This goes on through restarts of the agent, until you press Ctrl-C.

            EXAMPLES
              muster members
              muster members n3
              muster members --state dead --state suspect
              muster members --tag role=gateway --rack eu-a
              muster members -o wide                  with versions and keys
              muster members --json | jq -r '.[] | select(.state == "alive") | .address'
              muster members --broker down
              muster members --tag http --broker up --exec update-upstreams

            EXIT STATUS
              0 done
              1 no agent is listening
              3 there is no such member
              4 the agent did not respond within --timeout
            """)

    @Argument(help: "Show only these members, separated by spaces or commas.")
    var node: [String] = []

    @Option(
        help: ArgumentHelp(
            "Show only members in this state: alive, suspect, dead or left. Can be repeated.", valueName: "state"),
        transform: { try [$0].splitAtCommas.map(MembersCommand.state) })
    var state: [[MemberRecordState]] = []

    @Option(
        help: ArgumentHelp(
            "Show only members whose broker is in this state: up, down, unknown or none. Can be repeated.",
            valueName: "state"),
        transform: { try [$0].splitAtCommas.map(MembersCommand.brokerState) })
    var broker: [[MemberBrokerState]] = []

    @Option(
        help: ArgumentHelp(
            "Show only members with all of these tags, separated by commas; 'key' alone matches any value. Can be repeated.",
            valueName: "key=value"))
    var tag: [String] = []

    @Option(
        help: ArgumentHelp(
            "Show only members in this rack or other failure domain. Can be repeated.", valueName: "name"))
    var rack: [String] = []

    @Option(
        help: ArgumentHelp("Run this shell command with the list, and again whenever it changes.", valueName: "command")
    )
    var exec: String?

    @Option(
        help: .advanced("Kill the command and its children after this time. (default: 30s)", valueName: "time"),
        transform: PlainNumber.read)
    var execTimeout: Span?

    @OptionGroup
    var query: QueryOptions

    func validate() throws {
        if exec?.isEmpty == true { throw ValidationError("--exec must not be empty") }
        if execTimeout != nil, exec == nil { throw ValidationError("--exec-timeout needs --exec") }
        if exec != nil, query.watch { throw ValidationError("specify either --exec or --watch") }
    }

    private static func state(_ word: String) throws -> MemberRecordState {
        guard let state = MemberRecordState(rawValue: word) else {
            throw ValidationError("expected alive, suspect, dead or left")
        }
        return state
    }

    private static func brokerState(_ word: String) throws -> MemberBrokerState {
        guard let state = MemberBrokerState(rawValue: word) else {
            throw ValidationError("expected up, down, unknown or none")
        }
        return state
    }

    /// Whether a member passes all filters.
    func selects(_ member: MemberRecord) -> Bool {
        let hasTags = tag.allSatisfy { Self.matches([$0].splitAtCommas[...], member.tags) }
        let isInRack = (rack + rack.splitAtCommas).contains(where: member.isIn)
        return hasTags && (rack.isEmpty || isInRack) && (state.isEmpty || state.joined().contains(member.state))
            && (broker.isEmpty || broker.joined().contains(member.brokerState ?? .unknown))
    }

    /// Whether all tags of a comma-separated list match. A comma may also be part of a value.
    private static func matches(_ pieces: ArraySlice<String>, _ tags: [String: String]) -> Bool {
        pieces.isEmpty
            || pieces.indices.contains { last in
                let text = pieces[...last].joined(separator: ",").drop { $0 == " " }
                let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                guard let value = tags[String(parts[0])], parts.count == 1 || value == parts[1] else { return false }
                return matches(pieces[(last + 1)...], tags)
            }
    }

    /// All members if there are no names.
    private static func members(_ names: [String], _ client: MusterClient) async throws -> [MemberRecord] {
        var members = names.isEmpty ? try await client.members() : []
        for name in names { members.append(try await client.member(name)) }
        return members
    }

    private func follow(_ names: [String], with command: String) async throws {
        let handler = ListHandler(ShellCommand(command, timeout: execTimeout?.duration ?? .seconds(30))) { member in
            var record = MemberRecord(
                id: member.id, name: member.name, address: member.address, state: member.state,
                incarnation: member.incarnation, domain: member.domain ?? [], tags: member.tags ?? [:])
            record.brokerState = member.brokerState
            return (names.isEmpty || names.contains(member.name) || names.contains(member.id)) && selects(record)
        }
        try await query.agent.withClient { try await handler.follow($0) }
    }

    func run() async throws {
        let isWide = query.format == .wide
        let names = node.splitAtCommas
        if let exec { return try await follow(names, with: exec) }
        if names.count == 1 {
            // The JSON of one member is no array.
            try await query.showView(
                { try await Self.members(names, $0).first(where: selects) },
                table: { MemberTable.render([$0].compactMap(\.self), isWide: isWide, isColoured: $1) },
                lines: { MemberTable.lines([$0].compactMap(\.self)) })
        } else {
            try await query.showView(
                { try await Self.members(names, $0).filter(selects) },
                table: { MemberTable.render($0, isWide: isWide, isColoured: $1) }, lines: MemberTable.lines)
        }
    }
}
