import ArgumentParser
import Glibc
import InputDiagnostics
import MusterAPI
import MusterClient
import MusterText

/// `muster tags`.
struct TagsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tags",
        abstract: "Show and change this node's tags.",
        discussion: """
            Changes survive a restart, and override the same keys in 'node.tags' until you reset them.

            EXAMPLES
              muster tags
              muster tags set role=web http=192.0.2.11:8080
              muster tags delete canary
              muster tags reset role
            """,
        subcommands: [List.self, Set.self, Delete.self, Reset.self], defaultSubcommand: List.self)

    /// `muster tags list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the tags, and where each comes from.",
            discussion: TagsCommand.help(example: "list --json | jq .tags"))

        @OptionGroup
        var agent: SocketOptions

        @OptionGroup
        var output: OutputOptions

        func run() async throws { try await TagsCommand.show(agent, output) { try await $0.tags() } }
    }

    /// `muster tags set`.
    struct Set: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Add or replace tags.", discussion: TagsCommand.help(example: "set role=web zone=a"))

        @Argument(help: ArgumentHelp("The tags, separated by spaces or commas.", valueName: "key=value"))
        var tags: [String]

        @Flag(help: "Take each argument as one tag, even if its value has commas and equals signs.")
        var literal = false

        @OptionGroup
        var agent: SocketOptions

        @OptionGroup
        var output: OutputOptions

        /// What follows a comma belongs to the value before it, unless it has an equals sign.
        static func values(in words: [String], areLiteral: Bool = false) throws -> [String: String] {
            var values: [String: String] = [:]
            for word in words {
                var lastKey: String?
                for piece in areLiteral ? [word] : [word].splitAtCommas {
                    guard let equals = piece.firstIndex(of: "=") else {
                        guard let lastKey else { throw ValidationError("expected KEY=VALUE, not '\(word.printable)'") }
                        values[lastKey]?.append("," + piece)
                        continue
                    }
                    let key = String(piece[..<equals].drop { $0 == " " })
                    guard values.updateValue(String(piece[equals...].dropFirst()), forKey: key) == nil else {
                        throw ValidationError("the tag \(key.printable) is given twice")
                    }
                    lastKey = key
                }
            }
            return values
        }

        func run() async throws {
            let values = try Self.values(in: tags, areLiteral: literal)
            try await TagsCommand.change(agent, output) { try await $0.updateTags(set: values) }
            guard values.count > tags.count else { return }
            let list: [String] = values.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)".printable }
            Terminal.say("set \(list.joined(separator: " and ")); to keep commas in a value, use --literal")
        }
    }

    /// `muster tags delete`.
    struct Delete: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Remove tags, even those in 'node.tags'.", discussion: TagsCommand.help(example: "delete canary"))

        @Argument(help: "The keys, separated by spaces or commas.")
        var keys: [String]

        @OptionGroup
        var agent: SocketOptions

        @OptionGroup
        var output: OutputOptions

        func run() async throws {
            try await TagsCommand.change(agent, output) { try await $0.updateTags(delete: keys.splitAtCommas) }
        }
    }

    /// `muster tags reset`.
    struct Reset: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Undo 'set' and 'delete', so that 'node.tags' applies again.",
            discussion: TagsCommand.help(example: "reset role"))

        @Argument(help: "The keys, separated by spaces or commas.")
        var keys: [String]

        @OptionGroup
        var agent: SocketOptions

        @OptionGroup
        var output: OutputOptions

        func run() async throws {
            try await TagsCommand.change(agent, output) { try await $0.updateTags(reset: keys.splitAtCommas) }
        }
    }

    private static func help(example: String) -> String {
        """
        EXAMPLES
          muster tags \(example)

        EXIT STATUS
          0 done
          1 no agent is listening, or it cannot save the change
          2 invalid tag; nothing has changed
        """
    }

    private static func change(
        _ agent: SocketOptions, _ output: OutputOptions, _ ask: (MusterClient) async throws -> TagRecord
    ) async throws {
        try agent.place.requireExplicitAgent()
        try await show(agent, output, ask)
    }

    private static func show(
        _ agent: SocketOptions, _ output: OutputOptions, _ ask: (MusterClient) async throws -> TagRecord
    ) async throws {
        do {
            let record = try await agent.withClient(ask)
            Terminal.print(output.isJSON ? try OutputFormat.json(record) : table(record))
        } catch MusterClientError.refused(let problem) where problem.status == 400 {
            throw CommandFailure(problem.description, status: Exit.usage)
        }
    }

    private static func table(_ record: TagRecord) -> String {
        var table = Table(["KEY", "VALUE", "SOURCE"])
        for key in Swift.Set(record.tags.keys).union(record.overridden).sorted() {
            let value = record.tags[key]
            let source = value == nil ? "deleted" : record.overridden.contains(key) ? "set" : "configuration"
            table.add([.init(key.printable), .init(value?.printable ?? "-"), .init(source)])
        }
        return table.render(isColoured: Terminal.hasColour(STDOUT_FILENO))
    }
}
