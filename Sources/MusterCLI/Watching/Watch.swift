import Glibc
import MusterAPI
import MusterClient

/// Shows an answer repeatedly: in place on a terminal, otherwise as a line for each change.
struct Watch {
    private var screen = Screen()
    private var changes = ChangedLines()
    private var record = ""
    private let descriptor: Int32
    private let isTerminal: Bool
    private let began = ContinuousClock.now

    /// - Parameter descriptor: standard output for answers, standard error for the progress of a command.
    init(_ descriptor: Int32 = STDOUT_FILENO) {
        self.descriptor = descriptor
        isTerminal = Terminal.isTerminal(descriptor) && Terminal.hasCursor
    }

    /// Shows the present state.
    ///
    /// - Parameters:
    ///   - frame: the whole text, for a terminal.
    ///   - lines: everything that can change, one line each, for other output.
    mutating func show(_ frame: () -> String, lines: () -> [WatchedLine]) {
        if isTerminal {
            let (columns, rows) = Terminal.size(descriptor)
            write(screen.frame(frame(), columns: columns, rows: rows))
        } else {
            let isProgress = descriptor == STDERR_FILENO
            let new = isProgress ? changes.update(lines(), after: began.duration(to: .now)) : changes.update(lines())
            for line in new { write(line + "\n") }
        }
    }

    /// Prints a record for programs, if it differs from the last one.
    mutating func show(record text: String) {
        if text != record { write(text + "\n") }
        record = text
    }

    private func write(_ text: String) {
        Terminal.write(text, to: descriptor, isEssential: descriptor == STDOUT_FILENO)
    }

    /// Asks repeatedly until the process is stopped, and shows every answer.
    ///
    /// - Parameters:
    ///   - interval: the pause between two questions.
    ///   - isForPrograms: whether the answers are records for programs. Then errors go to standard error.
    ///   - ask: the question. An error is shown in place of the answer, and the question is repeated.
    ///   - show: shows an answer.
    static func run<Value>(
        every interval: Duration, isForPrograms: Bool, _ ask: () async throws -> Value,
        show: (Value, inout Watch) throws -> Void
    ) async throws {
        var watch = Watch()
        var troubles = Watch(STDERR_FILENO)
        func tell(_ text: String) {
            let text = "muster: \(text)"
            if isForPrograms { return troubles.show(record: text) }
            watch.show({ text }, lines: { [WatchedLine(text)] })
        }
        while !Task.isCancelled {
            do {
                try show(try await ask(), &watch)
                if isForPrograms { troubles = Watch(STDERR_FILENO) }
            } catch let error as MusterClientError {
                // Watching continues while the agent restarts.
                guard error.isTemporary else { throw error }
                tell("\(error)")
            } catch let error as CommandFailure {
                tell(error.message)
            }
            try await Task.sleep(for: interval)
        }
    }
}
