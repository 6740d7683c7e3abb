import Cluster
import Dispatch
import Foundation
import Glibc
import InputDiagnostics
import Muster
import MusterAPI
import MusterText
package import SidecarConfiguration
import SystemCalls

/// Asks a broker's adapter without an agent: whether it reaches the broker, and what the broker says about itself.
package struct BrokerInquiry: Sendable {
    /// Why there is no answer, and what to do about it.
    package struct Failure: Error, Hashable, CustomStringConvertible, Sendable {
        package var description: String
        /// Whether the adapter cannot be started.
        package var isMissingProgram = false
        /// Whether it has not responded in time.
        var isTimeout: Bool = false
    }

    /// A summary of the broker's state.
    package struct Sight: Hashable, Sendable {
        /// The broker's own name.
        package var node: String
        /// The number of groups.
        package var groups: Int
        /// Whether the broker takes no replicas now.
        package var isDrained: Bool
        /// Whether the broker's version can move replicas safely.
        package var movesSafely: Bool = true
        /// What the adapter cannot see or do, and what is wrong with the broker itself.
        package var warnings: [String] = []
        /// What would make a move fail, and what to do; nil if the adapter cannot tell.
        package var problems: [String]?
    }

    let command: BrokerCommand
    private let broker: BrokerKind?
    /// The expected name of the broker; nil if `node.broker` is not set.
    private let expectedName: String?
    private let secrets: Secrets

    /// Nil if the agent's broker has no adapter.
    ///
    /// - Parameters:
    ///   - environment: the environment of this process.
    ///   - patience: the shortest timeout. The adapter has to start first.
    package init?(_ configuration: AgentConfiguration, environment: [String: String], patience: Duration = .seconds(30))
    {
        guard let adapter = configuration.adapter, let path = adapter.command.first else { return nil }
        command = BrokerCommand(
            path: path, arguments: Array(adapter.command.dropFirst()),
            environment: adapter.variables(inheriting: environment),
            timeout: max(adapter.lookTimeout, patience),
            outputLimit: adapter.outputLimit)
        broker = configuration.broker
        secrets = Secrets(of: command, broker: broker)
        expectedName = configuration.node.cluster.attributes.brokerName
    }

    /// Asks for the broker's description, if the adapter comes with Muster, and then for the broker's state. If the adapter can, it then
    /// tries everything that a move will need.
    package func look() async -> Result<(description: BrokerDescription?, sight: Sight), Failure> {
        await ask { program throws(Failure) in
            let description = broker == nil ? nil : try describe(&program)
            return (description, try look(&program))
        }
    }

    /// Starts an adapter that can replace the running one, and tries it like ``look()``.
    func startSuccessor() async -> Result<(successor: AdapterSuccessor, sight: Sight), Failure> {
        await ask(role: .successor) { program throws(Failure) in
            let sight: Sight
            do throws(Failure) {
                sight = try look(&program)
            } catch  where !error.isTimeout {
                // On a busy host, an adapter may give up on its broker while it is still starting.
                sight = try look(&program)
            } catch {
                throw error
            }
            return (program.handOver(), sight)
        }
    }

    /// Asks only for the broker's description. The adapter must be one that comes with Muster.
    package func describe() async -> Result<BrokerDescription, Failure> {
        await ask { program throws(Failure) in try describe(&program) }
    }

    /// Asks for the state of the broker's whole cluster. It sends no other request.
    package func survey() async -> Result<ClusterSurvey, Failure> {
        await ask { program throws(Failure) in
            let look = try ask(&program, .overview, as: BrokerLook.self)
            if let reason = look.failure { throw failure(reason) }
            do throws(ContractViolation) {
                var survey = try ClusterSurvey(look)
                survey.look.rules.unseen = look.rules.unseen.map(shown)
                return survey
            } catch {
                throw failure("cannot parse the adapter's response: \(error)")
            }
        }
    }

    // MARK: - One program

    private func ask<Answer: Sendable>(
        role: AdapterProgram.Role = .alone,
        _ questions: @escaping @Sendable (inout AdapterProgram) throws(Failure) -> Answer
    ) async -> Result<Answer, Failure> {
        signal(SIGPIPE, SIG_IGN)
        return await DispatchQueue(label: "muster.inquiry").waiting { _ in
            var program = AdapterProgram(command: command, role: role)
            defer { program.stop() }
            do throws(Failure) {
                return .success(try questions(&program))
            } catch {
                return .failure(error)
            }
        }
    }

    private func describe(_ program: inout AdapterProgram) throws(Failure) -> BrokerDescription {
        let answer = try ask(&program, .describe, as: BrokerDescriptionAnswer.self)
        switch answer {
        case .failed(let reason): throw failure(reason)
        case .description(let description):
            do throws(ContractViolation) {
                try description.check()
            } catch {
                throw failure("cannot parse the adapter's response: \(error)")
            }
            return description
        }
    }

    private func look(_ program: inout AdapterProgram) throws(Failure) -> Sight {
        let look = try ask(&program, .look, as: BrokerLook.self)
        if let reason = look.failure { throw failure(reason) }
        do throws(ContractViolation) {
            try look.check()
        } catch {
            throw failure("cannot parse the adapter's response: \(error)")
        }
        if let expectedName, look.node != expectedName {
            throw failure("the broker's name is \"\(look.node)\", but \"node.broker\" is \"\(expectedName)\"")
        }
        var sight = Sight(node: look.node, groups: look.groups.count, isDrained: look.isDrained)
        sight.movesSafely = look.unsafeMoves == nil
        sight.warnings = Self.warnings(about: look).map(shown)
        guard look.checks else { return sight }
        do throws(Failure) {
            let answer = try ask(&program, .check, as: BrokerCheckAnswer.self)
            sight.problems = answer.problems.map(shown)
            sight.warnings += answer.warnings.map(shown)
        } catch {
            sight.problems = ["the check failed: \(error)"]
        }
        return sight
    }

    private func ask<Answer: Decodable>(
        _ program: inout AdapterProgram, _ request: AdapterRequest, as type: Answer.Type
    ) throws(Failure) -> Answer {
        let bytes = try response(of: &program, to: request.line)
        do throws(ContractViolation) {
            return try ContractMessage.read(type, from: Data(bytes))
        } catch {
            throw failure("cannot parse the adapter's response: \(error)")
        }
    }

    func response(of program: inout AdapterProgram, to line: [UInt8]) throws(Failure) -> [UInt8] {
        let run = program.ask(line, isCancelled: { false })
        switch run.output {
        case .failure(let reason):
            var error = failure(text(reason, secrets.hidden(in: run.errors)))
            if case .notStarted = reason { error.isMissingProgram = true }
            error.isTimeout = reason == .timedOut
            throw error
        case .success(let bytes): return bytes
        }
    }

    // MARK: - Words

    private static func warnings(about look: BrokerLook) -> [String] {
        let hidden = look.hidden > 0 ? ["\(Units.count(look.hidden, "replica")) on this node"] : []
        let version = look.unsafeMoves.map { ["Muster moves nothing: \($0)"] } ?? []
        return version + (hidden + look.rules.unseen).map { "Muster cannot see \($0)" }
            + look.rules.alarms.map { "this node has the alarm '\($0)'" }
            + look.rules.failedDisks.map { "the disk \($0) has failed" }
    }

    func shown(_ text: String) -> String { secrets.hidden(in: text).legible }

    func failure(_ text: String) -> Failure { Failure(description: shown(text)) }

    /// What went wrong with the adapter, and what to do if that is known.
    private func text(_ failure: BrokerCommandFailure, _ errors: [UInt8]) -> String {
        switch failure {
        case .notStarted(let reason):
            return broker == nil ? "\(failure)" : "\(reason); \(InstalledAdapters.advice)"
        case .timedOut:
            return "no response within \(command.timeout.components.seconds) s"
        case .exited(status: 1) where broker != nil:
            // The adapters that come with Muster print the reason.
            return BrokerCommandFailure.lastLine(of: errors) ?? "\(failure)"
        case .exited(status: 127) where broker?.profile.interpreter != nil:
            let interpreter = broker?.profile.interpreter ?? ""
            return "\(failure.description(with: errors)); \(interpreter) must be in PATH"
        default:
            return failure.description(with: errors)
        }
    }
}
