import ArgumentParser
import Glibc
import MusterAPI
import MusterClient
import Sidecar
import SidecarConfiguration

/// Ends the program with one line on standard error, and with an exit status for scripts.
enum Exit {
    /// Something failed.
    static let failure: Int32 = 1
    /// The command line or the configuration is wrong.
    static let usage: Int32 = 2
    /// The named thing does not exist.
    static let notFound: Int32 = 3
    /// It took too long.
    static let timedOut: Int32 = 4
    /// The answer is that something is not healthy.
    static let unhealthy: Int32 = 5
    /// Another process has taken over the agent's identity. A restart would take the identity back, and so on for ever.
    static let superseded: Int32 = 6

    /// The cluster refuses the request. The message names the rule.
    static let refused: Int32 = 7

    /// The status of a refusal with this rule.
    static func refusal(by rule: String) -> Int32 { rule == "unknown-node" ? notFound : refused }

    /// The status of wrong usage. It is 1 for a plan from a file, because 2 means there that there are moves to make.
    private static var usageStatus: Int32 {
        PlanCommand.readsFile(Array(CommandLine.arguments.dropFirst())) ? failure : usage
    }

    /// Ends the process with the message and the status that an error calls for.
    static func end(with error: any Error) -> Never {
        let arguments = Array(CommandLine.arguments.dropFirst())
        if let help = ShortHelp.text(for: error, arguments: arguments) {
            Terminal.print(help)
            exit(0)
        }
        let status = status(for: error)
        switch error {
        case let error as CommandFailure:
            Terminal.say("muster: \(error.message)")
        case is ExitCode where status != 0:
            break
        case is CleanExit, is ExitCode:
            MusterCommand.exit(withError: error)
        case MusterClientError.noAgent(let path):
            Terminal.say(
                "muster: \(error); \(AgentSockets.advice(for: path))\n  \(BootstrapAdvice.withoutAgent(arguments))")
        case is ConfigurationError, is MusterClientError:
            Terminal.say("muster: \(error)")
        case let error as ValidationError:
            // The command had started already, so the parser's usage text for the whole program would not fit.
            Terminal.say("muster: \(error.message)")
        default:
            // Help goes to standard output with status 0. All other errors of the parser are wrong usage.
            let code = MusterCommand.exitCode(for: error)
            if code == .success { MusterCommand.exit(withError: error) }
            let misplaced = code == .validationFailure ? BootstrapAdvice.aboutMisplacedOption(arguments) : nil
            let own = code == .validationFailure ? usageMessage(for: error, arguments) : "\(error)"
            Terminal.say("muster: \(Suggestion.about(arguments) ?? misplaced ?? own)")
        }
        exit(status)
    }

    /// The parser's complaint, in the form of all other errors.
    private static func usageMessage(for error: any Error, _ arguments: [String]) -> String {
        let text = MusterCommand.message(for: error)
        let path = ["muster"] + MusterCommand.subcommands(namedBy: arguments).map { $0._commandName }
        return "\(text)\n  see '\(path.joined(separator: " ")) --help'"
    }

    private static func status(for error: any Error) -> Int32 {
        switch error {
        case let error as CommandFailure: return error.status
        case let error as ExitCode: return error.rawValue
        case is ConfigurationError: return usage
        case is ValidationError: return usageStatus
        case let error as MusterClientError:
            switch error {
            case .timedOut: return timedOut
            case .refused(let problem) where problem.status == 404: return notFound
            default: return failure
            }
        default:
            return MusterCommand.exitCode(for: error) == .validationFailure ? usageStatus : failure
        }
    }
}

/// A failure with its message and its exit status.
struct CommandFailure: Error, CustomStringConvertible {
    var message: String
    var status: Int32

    var description: String { message }

    init(_ message: String, status: Int32 = Exit.failure) {
        self.message = message
        self.status = status
    }
}
