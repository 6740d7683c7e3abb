import InputDiagnostics
import MusterAPI
import MusterClient

extension MusterClient {
    /// Requests an operation. A refusal ends the command with its own status.
    static func ordering<Result>(_ body: () async throws -> Result) async throws -> Result {
        do {
            return try await body()
        } catch MusterClientError.refused(let problem) where problem.status == 409 {
            throw CommandFailure(
                problem.description.noting(problem.type) + problem.advice, status: Exit.refusal(by: problem.type))
        }
    }

    /// The name in refused requests that no member has, and the most similar one; nil if the refusal has another cause.
    func unknownNode(in requests: [DirectiveRequest], refusedBy rule: String) async -> (name: String, meant: String?)? {
        guard ["unknown-node", "bad-name", "successor-not-alive"].contains(rule), let members = try? await members()
        else {
            return nil
        }
        let names = requests.flatMap { [$0.node, $0.successor] }.compactMap(\.self)
        let unknown = names.first { name in !members.contains { $0.name == name } }
        return unknown.map { ($0, NodeName.meant(by: $0, among: members.map { ($0.name, $0.broker) })) }
    }

    /// Asks a question. Nil while the agent does not answer, for example during a restart.
    static func unlessAway<Result>(_ question: () async throws -> Result) async throws -> Result? {
        do {
            return try await question()
        } catch let error as MusterClientError where error.isTemporary {
            return nil
        }
    }
}

extension Problem {
    /// What only the command line can add to a refusal.
    var advice: String {
        type == "no-voters" ? "; to try this out, run '\(Playground.command)'" : ""
    }
}
