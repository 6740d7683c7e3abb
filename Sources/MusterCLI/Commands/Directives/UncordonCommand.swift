import ArgumentParser
import MusterAPI
import MusterClient

/// `muster uncordon`.
struct UncordonCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "uncordon",
        abstract: "End a node's drain, cordon, maintenance or replacement.",
        discussion: """
            The node becomes eligible for leaders and replicas again, and is rebalanced to its share. This also ends the wait of a node \
            that is flapping or has failed to copy a replica.

            EXAMPLES
              muster uncordon n3
              muster uncordon --rack eu-c

            EXIT STATUS
              0 accepted
              1 no agent is listening
              3 there is no such rack
              7 refused, or there is no such node
            """)

    @OptionGroup
    var choice: NodeChoice

    @OptionGroup
    var options: DirectiveOptions

    @OptionGroup
    var answer: AnswerTimeout

    func validate() throws { try choice.require(at: options.place) }

    func run() async throws {
        try await options.place.withClient(timeout: answer.duration()) { client in
            let ordered =
                choice.rack.isEmpty ? [] : try await client.directives().filter { $0.state != .void }.map(\.request)
            let names = try await choice.names(client, includingStopped: true) { member in
                ordered.contains { $0.node == member.name && $0.action != .uncordon }
            }
            if names.isEmpty { Terminal.say("none of these nodes is drained, cordoned or in maintenance") }
            try await Directing.run(names.map { DirectiveRequest(.uncordon, node: $0) }, client, options) { name in
                "\(name) is eligible for leaders and replicas again"
            }
        }
    }
}
