import ArgumentParser
import MusterAPI
import MusterClient

extension PlanCommand {
    /// Sends a directive about the plan. Failures get the exit statuses of `muster plan`.
    fileprivate static func direct(
        _ request: DirectiveRequest, _ options: DirectiveOptions, _ waiting: WaitOptions? = nil,
        timeout: Duration = .seconds(5), next: String
    ) async throws {
        try await options.place.withClient(timeout: timeout) { client in
            try await Directing(
                client: client, request: request, refusedStatus: Exit.planRefused, timedOutStatus: Exit.planUnfinished
            ).run(options, waiting, next: next)
        }
    }

    /// `muster plan pause`.
    struct Pause: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Start no new steps of any plan until 'muster plan resume'.",
            discussion: """
                Moves that are under way finish their present step.

                EXIT STATUS
                  0 accepted
                  1 no agent is listening
                  2 the agent does not answer within --timeout
                  4 refused
                """)

        @OptionGroup
        var options: DirectiveOptions

        @OptionGroup
        var answer: AnswerTimeout

        func run() async throws {
            try await PlanCommand.direct(
                DirectiveRequest(.pause), options, timeout: answer.duration(),
                next: "plans are paused; 'muster plan resume' continues them")
        }
    }

    /// `muster plan resume`.
    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Continue after 'pause', 'cancel' or 'rollback'.",
            discussion: """
                Muster plans and moves replicas again.

                EXIT STATUS
                  0 accepted
                  1 no agent is listening
                  2 the agent does not answer within --timeout
                  4 refused
                """)

        @OptionGroup
        var options: DirectiveOptions

        @OptionGroup
        var answer: AnswerTimeout

        func run() async throws {
            try await PlanCommand.direct(
                DirectiveRequest(.resume), options, timeout: answer.duration(), next: "plans continue")
        }
    }

    /// `muster plan cancel`.
    struct Cancel: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Give up the move of one partition, or all moves.",
            discussion: """
                Copies stop in the broker, and their new replicas are removed. Complete ones that vote stay. An adapter of an earlier \
                release cannot stop a copy: then the copy ends by itself, and 'muster plan show' says so.

                Muster then leaves the partition alone until a member joins or is lost, or until 'muster plan resume'. Later commands for \
                its nodes, such as 'muster drain', still move it.

                EXAMPLES
                  muster plan cancel orders/3
                  muster plan cancel --all

                EXIT STATUS
                  0 accepted
                  1 no agent is listening
                  2 the agent does not answer within --timeout
                  4 refused
                """)

        @Argument(help: ArgumentHelp("The partition.", valueName: "topic/index"), transform: PartitionName.parse)
        var partition: PartitionName?

        @Flag(help: "Give up all moves.")
        var all = false

        @OptionGroup
        var options: DirectiveOptions

        @OptionGroup
        var answer: AnswerTimeout

        func validate() throws {
            guard (partition == nil) == all else { throw ValidationError("name a partition, or give --all") }
        }

        func run() async throws {
            try await PlanCommand.direct(
                DirectiveRequest(.cancel, partition: partition?.description), options, timeout: answer.duration(),
                next: "\(partition.map { "the move of \($0) is" } ?? "all moves are") given up; "
                    + "'muster plan show' names each copy that the broker has not stopped")
        }
    }

    /// `muster plan rollback`.
    struct Rollback: AsyncParsableCommand, WaitingCommand {
        static let waitSyntax = WaitSyntax.flag
        static let configuration = CommandConfiguration(
            abstract: "Undo the finished moves of the present plan in reverse order, then pause.",
            discussion: """
                Unfinished moves are given up, as by 'muster plan cancel'. Afterwards, 'muster plan resume' lets Muster plan again.

                EXIT STATUS
                  0 accepted; with --wait: done
                  2 not done within --timeout
                  4 refused, or ended by another command
                """)

        @OptionGroup
        var waiting: WaitOptions

        @OptionGroup
        var options: DirectiveOptions

        func run() async throws {
            try await PlanCommand.direct(
                DirectiveRequest(.rollback), options, waiting,
                next:
                    "the plan is being undone; 'muster plan show' shows the progress, 'muster plan resume' ends the pause after it"
            )
        }
    }

    /// `muster plan confirm`.
    struct Confirm: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Confirm that the missing members are lost for good, and replace their replicas now.",
            discussion: """
                Muster stops waiting for the members that are missing now. It still waits for members that go missing later.

                If very many members are missing at once, the fault is probably elsewhere, for example in the network. Then Muster moves \
                nothing until you run this command.

                EXIT STATUS
                  0 accepted
                  1 no agent is listening
                  2 the agent does not answer within --timeout
                  4 refused
                """)

        @OptionGroup
        var options: DirectiveOptions

        @OptionGroup
        var answer: AnswerTimeout

        func run() async throws {
            try await PlanCommand.direct(
                DirectiveRequest(.confirm), options, timeout: answer.duration(),
                next: "the missing members are given up; their replicas are being replaced")
        }
    }
}
