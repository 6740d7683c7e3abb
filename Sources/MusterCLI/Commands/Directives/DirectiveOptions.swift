import ArgumentParser

/// The options of all commands that send a directive.
struct DirectiveOptions: ParsableArguments {
    @OptionGroup
    var place: SocketPath

    @OptionGroup
    var output: OutputOptions

    /// Whether the answer is for a program.
    var isJSON: Bool { output.isJSON }
}

/// `--wait`, and the time after it.
struct WaitFlag: ParsableArguments {
    @Flag(help: "Wait for completion and show progress; '--wait 10m' sets a limit. Ctrl-C only stops waiting.")
    var wait = false

    /// Set by ``WaitSyntax``.
    @Option(help: .private)
    var waitLimit: String?

    var limit: Span? { waitLimit.flatMap { Span(argument: $0) } }
}

/// Whether a command waits until its directive is done.
struct WaitOptions: ParsableArguments {
    @OptionGroup
    var flag: WaitFlag

    @Option(
        help: ArgumentHelp(
            "With --wait: stop waiting after this time, for example 10m. (default: no limit)", valueName: "time"),
        transform: PlainNumber.read
    )
    var timeout: Span?

    var wait: Bool { flag.wait }
    var limit: Span? { flag.limit ?? timeout }

    func validate() throws {
        if timeout != nil, !wait { throw ValidationError("--timeout needs --wait") }
    }
}

/// Whether a node is emptied even if something stays on it.
struct ForceOption: ParsableArguments {
    @Flag(help: "Start even if some replicas cannot be placed elsewhere, or have to wait. Those stay.")
    var force = false

    /// The request's field; nil without the option.
    var word: Bool? { force ? true : nil }
}
