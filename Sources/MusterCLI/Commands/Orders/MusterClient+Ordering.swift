import MusterAPI
import MusterClient

extension MusterClient {
    /// Sends requests that agents know since 0.4.0. A refusal ends the command with its own status.
    static func ordering<Result>(_ body: () async throws -> Result) async throws -> Result {
        do {
            return try await body()
        } catch MusterClientError.refused(let problem) where problem.status == 409 {
            throw CommandFailure("\(problem) (\(problem.type))", status: Exit.refused)
        } catch MusterClientError.refused(let problem) where problem.type == "not-found" {
            throw CommandFailure("this agent runs a release before 0.4.0: upgrade it first", status: Exit.refused)
        }
    }

    /// Asks a question. Nil while the agent does not answer, for example during a restart.
    static func unlessAway<Result>(_ question: () async throws -> Result) async throws -> Result? {
        do {
            return try await question()
        } catch let error as MusterClientError where error.isTemporary {
            return nil
        }
    }

    /// Refuses to retire a node without which Muster has no majority, and tells how to replace any other voter.
    ///
    /// - Parameter advises: false if the operator has been told before.
    func checkVoters(without name: String, isForced: Bool, advises: Bool = true) async throws {
        let record: VoterRecord
        do {
            record = try await voters()
        } catch {
            // Agents before 0.4.0 do not tell.
            if case .refused(let problem) = error, problem.status == 404 { return }
            throw error
        }
        guard let voter = record.voters.first(where: { $0.name == name }), let command = voter.replacement else {
            return
        }
        guard !voter.needed || isForced else {
            throw CommandFailure(
                "without the voter \(name), Muster has no majority and repairs nothing: first run '\(command)', or give --force",
                status: Exit.refused)
        }
        if advises { Terminal.say("\(name) is a voter: put another member in its place with '\(command)'") }
    }
}
