import ArgumentParser
import MusterAPI

/// `muster cordon`.
struct CordonCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cordon",
        abstract: "Stop placing new replicas on nodes. Existing replicas stay.",
        discussion: """
            EXAMPLES
              muster cordon n3 n4
              muster cordon --rack eu-c
              muster uncordon n3

            EXIT STATUS
              0 accepted
              1 no agent is listening
              3 there is no such node or rack
              7 refused
            """)

    @OptionGroup
    var choice: NodeChoice

    @OptionGroup
    var preflight: PreflightOptions

    @OptionGroup
    var options: DirectiveOptions

    @OptionGroup
    var answer: AnswerTimeout

    func validate() throws { try choice.require(at: options.place) }

    func run() async throws {
        try await options.place.withClient(timeout: answer.duration()) { client in
            let requests = try await choice.names(client, includingStopped: true).map {
                DirectiveRequest(.cordon, node: $0)
            }
            if preflight.dryRun {
                try await preflight.check(
                    PreflightRequest(directives: requests, flags: []), client, isJSON: options.isJSON)
            }
            try await Directing.run(requests, client, options) { name in
                "\(name) is cordoned and gets no new replicas; undo with 'muster uncordon \(name)'"
            }
        }
    }
}
