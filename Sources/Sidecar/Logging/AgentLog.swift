import Dispatch
import Foundation
package import Logging
import Muster
import Synchronization
import SystemCalls

/// An agent's log on standard error. Its format and its lowest level may change while the agent runs.
///
/// Logging never waits for the reader of standard error. A separate thread writes the lines. If its queue is full,
/// lines are lost.
package final class AgentLog: Sendable {
    private let leastSevere: Atomic<Int>
    private let form: Form
    private let lines: LossyQueue<String>

    /// Creates a log.
    ///
    /// - Parameters:
    ///   - level: the lowest level that is logged.
    ///   - isJSON: whether each line is a JSON object.
    package init(level: Logger.Level, isJSON: Bool) {
        leastSevere = Atomic(AgentLog.rank(of: level))
        let form = Form(isJSON: isJSON)
        self.form = form
        lines = LossyQueue("log") { lines, lost in
            let text = lines.joined() + (lost > 0 ? form.notice(ofLost: lost) : "")
            try? FileHandle.standardError.write(contentsOf: Data(text.utf8))
        }
    }

    /// Waits until all lines are written, for at most a second. Returns whether they are. If not, later output would
    /// not be read either.
    package func flush() -> Bool { lines.flush(within: .seconds(1)) }

    /// Creates the handler for loggers with a label.
    package func makeHandler(label: String) -> any LogHandler {
        Handler(owner: self, text: StreamLogHandler(label: label, stream: Lines(queue: lines)))
    }

    /// Applies the level and the format of a configuration.
    func adopt(_ configuration: AgentConfiguration) {
        leastSevere.store(AgentLog.rank(of: configuration.leastSevereLevel), ordering: .relaxed)
        form.isJSON.store(configuration.logsJSON, ordering: .relaxed)
    }

    private var level: Logger.Level { Logger.Level.allCases[leastSevere.load(ordering: .relaxed)] }

    private static func rank(of level: Logger.Level) -> Int { Logger.Level.allCases.firstIndex(of: level) ?? 0 }

    private final class Form: Sendable {
        let isJSON: Atomic<Bool>

        init(isJSON: Bool) { self.isJSON = Atomic(isJSON) }

        /// The line that says how many lines were lost before it.
        func notice(ofLost count: UInt64) -> String {
            let text = "\(count) log lines were dropped because standard error is not being read"
            guard isJSON.load(ordering: .relaxed) else { return "\(text)\n" }
            let event = LogEvent(
                level: .warning, message: "\(text)", metadata: ["event": "log-lost"], source: nil, file: #fileID,
                function: #function, line: #line)
            return LogLine(event, metadata: [:]).text
        }
    }

    private struct Lines: TextOutputStream, Sendable {
        let queue: LossyQueue<String>

        func write(_ string: String) { queue.add(string) }
    }

    private struct Handler: PromptLogHandler {
        let owner: AgentLog
        var text: StreamLogHandler
        /// The level of a library's own logger, which overrides the agent's level.
        private var ownLevel: Logger.Level?

        init(owner: AgentLog, text: StreamLogHandler) {
            self.owner = owner
            self.text = text
        }

        var lostMessages: UInt64 { owner.lines.lost }

        var logLevel: Logger.Level {
            get { ownLevel ?? owner.level }
            set { ownLevel = newValue }
        }

        var metadata: Logger.Metadata {
            get { text.metadata }
            set { text.metadata = newValue }
        }

        subscript(metadataKey key: String) -> Logger.Metadata.Value? {
            get { text[metadataKey: key] }
            set { text[metadataKey: key] = newValue }
        }

        func log(event: LogEvent) {
            guard owner.form.isJSON.load(ordering: .relaxed) else { return text.log(event: event) }
            owner.lines.add(LogLine(event, metadata: text.metadata).text)
        }
    }
}
