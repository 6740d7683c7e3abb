import ArgumentParser
import MusterAPI
import MusterClient

extension PlanCommand {
    /// `muster plan show`.
    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the current plan or proposal, with each move's progress and reason.",
            discussion: """
                EXAMPLES
                  muster plan show
                  muster plan show --watch
                  muster plan show --json | jq '.moves[] | {topic, index, state, reasons}'

                EXIT STATUS
                  0 nothing is left to do, apart from a proposal
                  1 no agent is listening
                  4 the agent did not respond within --timeout
                  5 moves are pending or blocked, some requirements are unmet, or there is no coordinator
                """)

        @Flag(help: "Show all moves, not only the first 40.")
        var all = false

        @OptionGroup
        var query: QueryOptions

        /// How many moves are shown without `--all`.
        private static let mostMoves = 40

        func run() async throws {
            let most = all ? nil : Show.mostMoves
            var known: Status?
            let ask = { (client: MusterClient) async throws -> PlanRecord in
                if let plan = try await client.plan() {
                    known = try await client.status()
                    return plan
                }
                let status = try await client.status()
                let holds = status.coordination.holds.map { "\n  held \(HoldText.line($0))" }.joined()
                throw CommandFailure(
                    "there is no plan yet\(holds)", status: PlanVerdict(status) == .nothingToDo ? 0 : Exit.unhealthy)
            }
            let plan = try await query.show(
                ask, table: { PlanTable.report($0, isColoured: $1, most: most, act: known?.act, status: known) },
                lines: { PlanTable.lines($0, most: most) + (known.map(DiskText.lines) ?? []) })
            guard plan != nil else { return }
            let verdict = PlanVerdict(try await query.agent.withClient { try await $0.status() })
            if verdict != .nothingToDo { throw ExitCode(Exit.unhealthy) }
        }
    }
}
