import ArgumentParser
import MusterAPI
import MusterClient

/// `muster members`.
struct MembersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "members",
        abstract: "List the members of the cluster.",
        discussion: """
            EXAMPLES
              muster members
              muster members n3
              muster members --state dead --state suspect
              muster members --tag role=gateway --rack eu-a
              muster members -o wide                  with releases and keys
              muster members --json | jq -r '.[] | select(.state == "alive") | .address'
            """)

    @Argument(help: "Show only the member with this name.")
    var name: String?

    @Option(
        help: ArgumentHelp(
            "Show only members in this state: alive, suspect, dead or left. Can be repeated.", valueName: "state"),
        transform: MembersCommand.state)
    var state: [MemberRecordState] = []

    @Option(
        help: ArgumentHelp(
            "Show only members with this tag; 'key' alone fits any value. If repeated, all must fit.",
            valueName: "key=value"))
    var tag: [String] = []

    @Option(
        help: ArgumentHelp(
            "Show only members in this rack, or in this other failure domain. Can be repeated.", valueName: "name"))
    var rack: [String] = []

    @OptionGroup
    var query: QueryOptions

    private static func state(_ word: String) throws -> MemberRecordState {
        guard let state = MemberRecordState(rawValue: word) else {
            throw ValidationError("expected alive, suspect, dead or left")
        }
        return state
    }

    /// Whether a member passes all filters.
    func selects(_ member: MemberRecord) -> Bool {
        let hasTags = tag.allSatisfy { text in
            let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            return member.tags[String(parts[0])].map { parts.count == 1 || $0 == parts[1] } ?? false
        }
        let isInRack = rack.contains(where: member.isIn)
        return hasTags && (rack.isEmpty || isInRack) && (state.isEmpty || state.contains(member.state))
    }

    func run() async throws {
        let isWide = query.output == .wide
        if let name {
            try await query.show(
                { try await $0.member(name) }, table: { MemberTable.render([$0], isWide: isWide, isColoured: $1) },
                lines: { MemberTable.lines([$0]) })
        } else {
            try await query.show(
                { try await $0.members().filter(selects) },
                table: { MemberTable.render($0, isWide: isWide, isColoured: $1) }, lines: MemberTable.lines)
        }
    }
}
