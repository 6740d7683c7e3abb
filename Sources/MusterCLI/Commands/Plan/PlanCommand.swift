import ArgumentParser

/// `muster plan`.
struct PlanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Show and control reassignments, or plan them offline from a file.",
        discussion: """
            Without a command, it shows the current plan, as 'show' does. 'wait' waits for its end. 'approve', 'pause', 'resume', 'cancel', 'rollback' and \
            'confirm' control it.

            The other commands need no agent, and change nothing. They read a cluster from a file: Muster's JSON, the JSON of \
            kafka-reassign-partitions, or the output of kafka-topics --describe.

            EXAMPLES
              muster plan
              muster plan show --watch
              muster plan wait --timeout 10m
              muster plan pause
              muster plan confirm --dry-run
              muster plan --cluster cluster.json
              muster plan --cluster cluster.json --exact --output json > plan.json
              muster plan --cluster topics.txt --brokers brokers.txt --kafka-dir waves/
              muster plan --cluster topics.txt --brokers brokers.txt --drain 3 --weight 4=2
              muster plan simulate --cluster cluster.json -e -rack:r2 -e +node:r1

            EXIT STATUS of the commands that read a file
              0 nothing to do
              1 invalid input
              2 moves are pending
              3 no moves are possible, but some requirements are unmet
              4 a partition has lost all its replicas, or all its in-sync replicas
            """,
        subcommands: [
            Make.self, Show.self, Wait.self, Approve.self, Pause.self, Resume.self, Cancel.self, Rollback.self,
            Confirm.self,
            Score.self, Simulate.self, Explain.self, Diff.self,
        ],
        defaultSubcommand: Make.self)

    /// The options of `show` that a plan from a file lacks.
    private static let agentOptions: [String] = [
        "--socket", "--address", "--token-file", "--ca-file", "--timeout", "--watch", "-w", "--every",
    ]

    /// Whether the words after `plan` stand for `show`, although they do not name it.
    static func impliesShow(_ words: [String]) -> Bool {
        guard words.first?.hasPrefix("-") != false, !words.contains(where: { $0.hasPrefix("--cluster") }) else {
            return false
        }
        return words.contains { agentOptions.contains(String($0.prefix { $0 != "=" })) }
            || (try? Show.parse(words)) != nil
    }

    /// Whether a command line is that of a command that needs no agent.
    static func readsFile(_ words: [String]) -> Bool {
        let path = MusterCommand.subcommands(namedBy: words)
        guard path.first == Self.self else { return false }
        guard path.count > 1 else {
            return words.dropFirst().first?.hasPrefix("-") == true && !impliesShow(Array(words.dropFirst()))
        }
        let offline: [any ParsableCommand.Type] = [Make.self, Score.self, Simulate.self, Explain.self, Diff.self]
        return offline.contains { $0 == path[1] }
    }
}
