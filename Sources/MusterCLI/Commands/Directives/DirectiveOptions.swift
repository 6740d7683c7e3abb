import ArgumentParser
import MusterAPI
import MusterClient

/// The options of all commands that send a directive.
struct DirectiveOptions: ParsableArguments {
    @OptionGroup
    var place: SocketPath

    @Option(name: [.short, .long], help: "The output format; 'table' prints plain text.")
    var output: OutputFormat = .table

    @Flag(help: "The same as --output json.")
    var json = false

    /// Whether the answer is for a program.
    var isJSON: Bool { json || output == .json }
}

/// Whether a command waits until its directive is done.
struct WaitOptions: ParsableArguments {
    @Flag(help: "Wait until it is done, and show the progress. Ctrl-C ends only the wait.")
    var wait = false

    @Option(
        help: ArgumentHelp(
            "With --wait: give up waiting after this time, for example 10m. (default: no limit)", valueName: "time"),
        transform: PlainNumber.read
    )
    var timeout: Span?

    func validate() throws {
        if timeout != nil, !wait { throw ValidationError("--timeout needs --wait") }
    }
}

/// Whether a node is emptied even if something stays on it.
struct ForceOption: ParsableArguments {
    @Flag(help: "Proceed although the preflight refuses. Replicas without another place stay.")
    var force = false

    /// The request's field; nil without the option, because older agents reject the field.
    var word: Bool? { force ? true : nil }
}

/// The node that a command is about.
struct NodeArgument: ParsableArguments {
    @Argument(help: "The node's name.")
    var node: String?

    @Flag(name: .customLong("self"), help: "The node of this host's agent, in place of a name.")
    var isSelf = false

    func validate() throws {
        guard (node == nil) == isSelf else { throw ValidationError("name one node, or give --self") }
        if let node, node.isEmpty { throw ValidationError("a node's name is not empty") }
    }

    /// The node's name.
    func name(_ client: MusterClient) async throws -> String {
        if let node { return node }
        return try await client.ownName()
    }
}
