import ArgumentParser
import MusterAPI
import MusterClient

/// Shows an operation's preflight: its warnings before the operation starts, or all of it instead of the operation.
struct PreflightOptions: ParsableArguments {
    @Flag(help: "Show what would be unavailable or weaker, and the moves. Change nothing.")
    var dryRun = false

    /// Returns if the command goes on to the operation. A dry run ends the command.
    ///
    /// - Parameter failure: the error for a risk that a flag would accept.
    func check(
        _ request: PreflightRequest, _ client: MusterClient, isJSON: Bool = false,
        failure: (PreflightRecord.Finding) -> CommandFailure = { CommandFailure($0) }
    ) async throws {
        guard let record = try await client.preflightIfKnown(request) else {
            let text = "the agent runs a release before 0.5.0, which has no preflight"
            if dryRun { throw CommandFailure("\(text): upgrade it first", status: Exit.refused) }
            return Terminal.say("warning: \(text)")
        }
        let refusal = record.findings.first(where: \.refuses)
        if dryRun {
            Terminal.print(isJSON ? try OutputFormat.json(record, isPretty: false) : PreflightText.render(record))
            throw ExitCode(refusal == nil ? 0 : Exit.refused)
        }
        guard let refusal else {
            for finding in record.findings { Terminal.say("warning: \(finding.text)") }
            return
        }
        // The operation's own route rejects an invalid request, with suggestions and its exit status.
        if refusal.flag != nil { throw failure(refusal) }
    }
}

extension CommandFailure {
    init(_ refusal: PreflightRecord.Finding) { self.init(PreflightText.line(refusal), status: Exit.refused) }
}

extension MusterClient {
    /// Nil from an agent before 0.5.0.
    func preflightIfKnown(_ request: PreflightRequest) async throws -> PreflightRecord? {
        do {
            return try await preflight(request)
        } catch MusterClientError.refused(let problem) where problem.status == 404 {
            return nil
        }
    }
}
