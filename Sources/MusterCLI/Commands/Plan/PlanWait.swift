import ArgumentParser
import Glibc
import MusterAPI
import MusterClient

extension PlanCommand {
    /// `muster plan wait`.
    struct Wait: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Wait until all moves are done and every replica is in sync.",
            discussion: """
                Shows progress on standard error. Without --timeout, it returns when nothing is left to do, or when the remaining \
                requirements cannot be met.

                EXAMPLES
                  muster plan wait --timeout 10m
                  muster plan wait --timeout 1s --json | jq .coordination.holds

                EXIT STATUS
                  0 nothing is left to do
                  1 the agent did not respond
                  4 after the timeout: moves are pending or blocked, or there is no coordinator
                  7 no moves are possible, but some requirements are unmet
                """)

        @Option(
            help: ArgumentHelp("Stop waiting after this time, for example 10m. (default: no limit)", valueName: "time"),
            transform: PlainNumber.read)
        var timeout: Span?

        @OptionGroup
        var options: DirectiveOptions

        /// How often in a row nothing must be left to do: there is a moment between a cause and its plan.
        private static let settledCount = 3

        func run() async throws {
            let (verdict, status) = try await options.place.withClient { try await wait($0) }
            if options.isJSON { Terminal.print(try OutputFormat.json(status, isPretty: false)) }
            guard verdict == .nothingToDo else {
                for line in Wait.lines(status) { Terminal.say(line.text) }
                for fault in status.dataFaults { Terminal.say(fault.text) }
                throw ExitCode(verdict == .infeasible ? Exit.refused : Exit.timedOut)
            }
            if !options.isJSON { Terminal.say("nothing is left to do") }
        }

        /// Waits, and returns the state at the end.
        private func wait(_ client: MusterClient) async throws -> (PlanVerdict, Status) {
            let clock = ContinuousClock()
            let deadline = timeout.map { clock.now + $0.duration }
            var watch = Watch(STDERR_FILENO)
            var settled = 0
            while !Task.isCancelled {
                let status = try await client.status()
                let verdict = PlanVerdict(status)
                settled = verdict == .nothingToDo || verdict == .infeasible ? settled + 1 : 0
                let isLate = deadline.map { clock.now >= $0 } ?? false
                if settled >= Wait.settledCount || isLate { return (verdict, status) }
                watch.show({ Wait.frame(status) }, lines: { Wait.progress(status) })
                try await Task.sleep(for: Directing.interval)
            }
            throw CancellationError()
        }

        private static func frame(_ status: Status) -> String {
            let reason = status.unreadyReason.map { [[Table.Cell("ready", .plain), .init("no: \($0)", .red)]] }
            return Notes.render(
                reason ?? StatusTable.coordination(status), isColoured: Terminal.hasColour(STDERR_FILENO),
                width: Terminal.size(STDERR_FILENO).columns)
        }

        /// An agent that has not caught up misses the other voters, so its advice could do harm.
        static func progress(_ status: Status) -> [WatchedLine] {
            status.unreadyReason == nil ? lines(status) : StatusTable.readiness(status)
        }

        private static func lines(_ status: Status) -> [WatchedLine] {
            StatusTable.readiness(status) + StatusTable.coordinationLines(status)
        }
    }
}
