import Cluster
import Glibc
import MusterAPI
import SWIM
import Sidecar

/// Prints the plan and the progress of a command that runs without agents: as text, or as JSON lines.
final class StandaloneReport {
    private struct Line: Encodable, Equatable {
        var event: String
        var text: String?
        var total: Int?
        var left: Int?
        var running: Int?
        var bytesLeft: UInt64?
        var secondsLeft: UInt64?
    }

    /// The time between two lines of progress, if they are not redrawn in place.
    private static let interval: Duration = .seconds(5)

    private let isJSON: Bool
    private let redraws: Bool = Terminal.isTerminal(STDERR_FILENO) && Terminal.hasCursor
    private var screen: Screen = Screen()
    private var last: (line: Line, at: ContinuousClock.Instant)?

    init(isJSON: Bool) { self.isJSON = isJSON }

    func show(_ plan: StandalonePlan) throws {
        let text: String = isJSON ? try OutputFormat.json(plan, isPretty: false) : plan.text
        if !text.isEmpty { Terminal.print(text) }
    }

    func note(_ text: String) {
        guard !isJSON else { return print(Line(event: "note", text: text)) }
        screen = Screen()
        Terminal.say(text)
    }

    func show(_ progress: StandaloneRun.Progress) {
        let line: Line = Line(
            event: "progress", text: progress.obstacle, total: progress.total, left: progress.left,
            running: progress.running, bytesLeft: progress.bytesLeft,
            secondsLeft: progress.isMeasured ? progress.timeLeft / .seconds(1) : nil)
        guard progress.total > 0 || progress.obstacle != nil, line != last?.line else { return }
        if isJSON {
            print(line)
        } else if redraws {
            let (columns, rows): (Int, Int) = Terminal.size(STDERR_FILENO)
            let bar: String = Progress.bar(UInt64(progress.total - progress.left), of: UInt64(progress.total))
            let frame: String = screen.frame("\(bar) \(Self.text(progress))", columns: columns, rows: rows)
            Terminal.write(frame, to: STDERR_FILENO, isEssential: false)
        } else {
            if let last, last.at.duration(to: .now) < Self.interval, progress.left > 0 || last.line.left == 0 { return }
            Terminal.say(Self.text(progress))
        }
        last = (line, .now)
    }

    /// The last line. The cause of a failure is printed by whoever ends the program.
    func end(_ event: String, _ cause: String?) {
        if isJSON {
            print(Line(event: event, text: cause))
        } else if event == "done" {
            Terminal.say("done: Kafka confirms the result")
        }
    }

    /// Makes a failure of the adapter the last line, and gives it its exit status.
    func endingAtFailure(_ work: () throws -> Void) throws {
        do {
            try work()
        } catch let failure as StandaloneDriver.Failure {
            let isRefused: Bool = if case .refused = failure { true } else { false }
            end(isRefused ? "refused" : "failed", failure.text)
            throw CommandFailure(failure.text, status: isRefused ? Exit.refused : Exit.failure)
        }
    }

    private static func text(_ progress: StandaloneRun.Progress) -> String {
        let count: String = "\(progress.total - progress.left) of \(progress.total) done"
        if let obstacle = progress.obstacle { return "\(count)\nwaiting: \(obstacle)" }
        guard progress.left > 0 else { return count }
        let time: String = Units.duration(Double(max(1, progress.timeLeft / .seconds(1))))
        return
            "\(count), \(progress.isMeasured ? "about \(time) left, " : "")\(Units.bytes(progress.bytesLeft)) to copy"
    }

    /// A reader that has gone must not end the command, because it would leave its throttles behind.
    private func print(_ line: Line) {
        guard let text = try? OutputFormat.json(line, isPretty: false) else { return }
        Terminal.write(text + "\n", to: STDOUT_FILENO, isEssential: false)
    }
}
