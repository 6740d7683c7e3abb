import ArgumentParser
import MusterAPI
import MusterClient

extension PlanCommand {
    /// Sends a directive about the plan.
    fileprivate static func direct(
        _ request: DirectiveRequest, _ options: DirectiveOptions, _ waiting: WaitOptions? = nil,
        timeout: Duration = .seconds(5), flags: [String] = [], next: String
    ) async throws {
        try await options.place.withClient(timeout: timeout) { client in
            try await Directing(client: client, request: request, flags: flags).run(options, waiting, next: next)
        }
    }

    /// `muster plan pause`.
    struct Pause: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Pause all moves until 'muster plan resume'.",
            discussion: """
                Running moves finish their current step.

                EXIT STATUS
                  0 accepted
                  1 no agent is listening
                  4 the agent did not respond within --timeout
                  7 refused
                """)

        @OptionGroup
        var options: DirectiveOptions

        @OptionGroup
        var answer: AnswerTimeout

        func run() async throws {
            try await PlanCommand.direct(
                DirectiveRequest(.pause), options, timeout: answer.duration(),
                next: "plans are paused; run 'muster plan resume' to continue")
        }
    }

    /// `muster plan resume`.
    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Resume after 'pause', 'cancel' or 'rollback'.",
            discussion: """
                Muster plans and moves replicas again.

                EXIT STATUS
                  0 accepted
                  1 no agent is listening
                  4 the agent did not respond within --timeout
                  7 refused
                """)

        @OptionGroup
        var options: DirectiveOptions

        @OptionGroup
        var answer: AnswerTimeout

        func run() async throws {
            try await PlanCommand.direct(
                DirectiveRequest(.resume), options, timeout: answer.duration(), next: "plans are resumed")
        }
    }

    /// `muster plan cancel`.
    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Cancel one partition's move, or all moves.",
            discussion: """
                The broker stops the copies and removes their new replicas, except complete ones that already vote. An adapter \
                that cannot stop a copy lets it run to completion, and 'muster plan show' reports that.

                Muster then leaves the partition alone until a member joins or is lost, or until 'muster plan resume'. Later commands for \
                its nodes, such as 'muster drain', still move it.

                EXAMPLES
                  muster plan cancel orders/3
                  muster plan cancel --all

                EXIT STATUS
                  0 accepted
                  1 no agent is listening
                  4 the agent did not respond within --timeout
                  7 refused
                """)

        @Argument(help: ArgumentHelp("The partition.", valueName: "topic/index"), transform: PartitionName.parse)
        var partition: PartitionName?

        @Flag(help: "Cancel all moves.")
        var all = false

        @OptionGroup
        var options: DirectiveOptions

        @OptionGroup
        var answer: AnswerTimeout

        func validate() throws {
            guard (partition == nil) == all else { throw ValidationError("specify a partition or --all") }
        }

        func run() async throws {
            try await PlanCommand.direct(
                DirectiveRequest(.cancel, partition: partition?.description), options, timeout: answer.duration(),
                next: "\(partition.map { "the move of \($0) is" } ?? "all moves are") cancelled; 'muster plan show' "
                    + "lists any copy that the broker has not stopped")
        }
    }

    /// `muster plan rollback`.
    struct Rollback: AsyncParsableCommand, WaitingCommand {
        static let waitSyntax = WaitSyntax.flag
        static let configuration = CommandConfiguration(
            abstract: "Undo the current plan's completed moves in reverse order, then pause.",
            discussion: """
                Unfinished moves are cancelled, as with 'muster plan cancel'. Afterwards, 'muster plan resume' lets Muster plan again. \
                A drain then starts again, unless you have ended it with 'muster uncordon'.

                EXIT STATUS
                  0 accepted; with --wait: done
                  4 not done within --timeout
                  7 refused, or cancelled by another command; with --wait: incomplete, and the message lists the rest
                """)

        @OptionGroup
        var waiting: WaitOptions

        @OptionGroup
        var options: DirectiveOptions

        func run() async throws {
            try await PlanCommand.direct(
                DirectiveRequest(.rollback), options, waiting,
                next:
                    "the plan is being rolled back; 'muster plan show' shows progress, and plans stay paused until 'muster plan resume'"
            )
        }
    }

    /// `muster plan confirm`.
    struct Confirm: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Confirm that the missing members are permanently lost, and rebuild their replicas now.",
            discussion: """
                Muster stops waiting for the members that are missing now. It still waits for members that go missing later.

                If many members go missing at once, Muster suspects a network partition and moves nothing until you run this command.

                A repair that would erase a consumer's position waits, unless you add --accept-data-loss.

                After the repair, 'muster remove' drops a dead node from the member list.

                EXAMPLES
                  muster plan confirm --dry-run
                  muster plan confirm && muster plan wait

                EXIT STATUS
                  0 accepted
                  1 no agent is listening
                  4 the agent did not respond within --timeout
                  7 refused
                """)

        @OptionGroup
        var preflight: PreflightOptions

        @OptionGroup
        var options: DirectiveOptions

        @OptionGroup
        var answer: AnswerTimeout

        @OptionGroup
        var risks: RiskOptions

        func run() async throws {
            let request = DirectiveRequest(.confirm)
            try await options.place.withClient(timeout: answer.duration()) { client in
                let trial = PreflightRequest(directives: [request], flags: risks.flags())
                try await preflight.check(trial, client, isJSON: options.isJSON)
            }
            try await PlanCommand.direct(
                request, options, timeout: answer.duration(), flags: risks.flags(),
                next:
                    "the missing members are confirmed lost\(risks.acceptDataLoss ? ", with all data that only they have" : ""); \(RepairText.progress)"
            )
        }
    }
}
