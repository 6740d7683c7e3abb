import MusterAPI
import Simulator

/// The progress line of a run that takes more than a few seconds.
struct RunProgress {
    private let title: String
    private let isTerminal: Bool
    private var dueAfter = Duration.seconds(3)

    init(title: String, isTerminal: Bool) {
        self.title = title
        self.isTerminal = isTerminal
    }

    /// What to write to standard error, if anything is due. A terminal's line is overwritten; a log gets few lines.
    mutating func text(for progress: Simulation.Progress, after elapsed: Duration) -> String? {
        guard elapsed >= dueAfter else { return nil }
        dueAfter = elapsed + (isTerminal ? .milliseconds(200) : .seconds(10))
        let copied = progress.copiedBytes > 0 ? ", \(Units.bytes(progress.copiedBytes)) copied" : ""
        let line = "\(title): \(Units.duration(progress.seconds)) simulated\(copied)"
        return isTerminal ? "\r\u{1B}[K" + line : line + "\n"
    }
}
