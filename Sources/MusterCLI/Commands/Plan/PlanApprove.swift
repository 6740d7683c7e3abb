import ArgumentParser
import MusterAPI
import MusterClient

extension PlanCommand {
    /// `muster plan approve`.
    struct Approve: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Approve the proposed rebalance.",
            discussion: """
                'muster plan show' lists the proposed moves, and an approval covers only those. It lapses if a node joins, or is \
                lost, drained or cordoned. 'muster plan cancel --all' revokes it.

                EXAMPLES
                  muster plan approve 3f9a07c2 && muster plan wait

                EXIT STATUS
                  0 approved
                  1 the agent did not respond
                  7 there is no proposal, it has changed, or placement.act is never
                """)

        @Argument(help: "The ID of the proposal that you reviewed. (default: the current one)")
        var proposal: String?

        @OptionGroup
        var options: DirectiveOptions

        @OptionGroup
        var answer: AnswerTimeout

        /// How long the coordinator may take to begin.
        private static let patience = Duration.seconds(15)

        func run() async throws {
            try await options.place.withClient(timeout: answer.duration()) { client in
                guard let shown = try await client.status().proposal else {
                    throw CommandFailure("there is no proposal", status: Exit.refused)
                }
                try await Self.approve(proposal ?? shown.id, shown, client, isJSON: options.isJSON)
            }
        }

        static func approve(_ id: String, _ shown: ProposalRecord, _ client: MusterClient, isJSON: Bool) async throws {
            do {
                try await client.approve(proposal: id)
            } catch {
                guard case .refused(let problem) = error else { throw error }
                throw CommandFailure(problem.detail ?? problem.title, status: Exit.refused)
            }
            let hasBegun = try await waitForStart(of: shown.id, client)
            guard !isJSON else { return Terminal.print(try OutputFormat.json(shown, isPretty: false)) }
            if let risk = shown.risk { Terminal.say("warning: \(risk)") }
            Terminal.print("approved \(ProposalText.cost(shown))")
            Terminal.say(
                hasBegun
                    ? "'muster plan wait' waits for completion" : "nothing has started yet; 'muster status' says why")
        }

        /// Waits until the moves are in the plan, so that 'muster plan wait' sees them. Returns whether they are.
        private static func waitForStart(of id: String, _ client: MusterClient) async throws -> Bool {
            let deadline = ContinuousClock.now + Self.patience
            while .now < deadline {
                let status = try await client.status()
                if status.approval?.proposal == id, let ending = status.approval?.ending {
                    guard ending.rule != "done" else { return true }
                    throw CommandFailure("the approval has lapsed: \(ending.text)", status: Exit.refused)
                }
                if status.openDiskMoves > 0 || status.moves.map({ $0.waiting + $0.running > 0 }) ?? false {
                    return true
                }
                try await Task.sleep(for: Directing.interval)
            }
            return false
        }
    }
}
