import MusterText

extension BoundedCommand {
    /// Why a run of a command failed.
    package enum Failure: Error, Hashable, Sendable {
        /// The program could not be started.
        case notStarted(reason: String)
        /// It took too long and was killed.
        case timedOut
        /// It printed too much and was killed.
        case tooMuchOutput
        /// It ended with a status that is not 0.
        case exited(status: Int32)
        /// A signal ended it.
        case signalled(Int32)
        /// The output violates the contract.
        case badOutput(String)
        /// The program itself reports why it failed.
        case reported(String)
        /// The agent is stopping.
        case cancelled

        /// Reads a status from `waitpid`; nil if the program succeeded.
        package init?(status: Int32) {
            let signal = status & 0x7F
            let code = status >> 8 & 0xFF
            if signal != 0 {
                self = .signalled(signal)
            } else if code != 0 {
                self = .exited(status: code)
            } else {
                return nil
            }
        }

        /// A word for counters.
        package var word: String {
            switch self {
            case .notStarted: "start"
            case .timedOut: "timeout"
            case .tooMuchOutput: "output_limit"
            case .exited: "status"
            case .signalled: "signal"
            case .badOutput: "bad_output"
            case .reported: "reported"
            case .cancelled: "cancelled"
            }
        }
    }
}

extension BoundedCommand.Failure {
    /// The failure, with the last line that the program printed on standard error. That line usually gives the reason.
    package func description(with errors: [UInt8]) -> String {
        Self.lastLine(of: errors).map { "\(self); its error was: \($0.prefix(200))" } ?? description
    }

    /// The last line that a program printed on standard error; nil if there is none.
    package static func lastLine(of errors: [UInt8]) -> String? {
        let lines = errors.split(whereSeparator: { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") })
        return lines.map { printable(Array($0)) }.last { $0.contains { $0 != " " } }
    }

    /// A program's output in a form that fits into a line of the log.
    package static func printable(_ bytes: [UInt8]) -> String {
        String(decoding: bytes.prefix(512), as: UTF8.self).printable(replacement: " ")
    }
}

extension BoundedCommand.Failure: CustomStringConvertible {
    /// One sentence without a full stop.
    package var description: String {
        switch self {
        case .notStarted(let reason): "the command cannot be started: \(reason)"
        case .timedOut: "the command timed out and was killed"
        case .tooMuchOutput: "the command exceeded its output limit and was killed"
        case .exited(let status): "the command exited with status \(status)"
        case .signalled(let signal): "the command was killed by signal \(signal)"
        case .badOutput(let problem): "cannot parse the command's output: \(problem)"
        case .reported(let reason): Self.printable(Array(reason.utf8))
        case .cancelled: "the agent is stopping"
        }
    }
}
