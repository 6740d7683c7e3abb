import ArgumentParser
import MusterAPI
import MusterClient

/// Shows an operation's preflight: its warnings before the operation starts, or all of it instead of the operation.
struct PreflightOptions: ParsableArguments {
    @Flag(help: "Show what would be unavailable or weaker, and the moves. Change nothing.")
    var dryRun = false

    /// Returns the findings if the command goes on to the operation. A dry run ends the command.
    ///
    /// - Parameter failure: the error for a risk that a flag would accept.
    @discardableResult
    func check(
        _ request: PreflightRequest, _ client: MusterClient, isJSON: Bool = false,
        failure: (PreflightRecord.Finding) -> CommandFailure = { CommandFailure($0) }
    ) async throws -> [PreflightRecord.Finding] {
        let record = try await client.preflight(request, acceptingEarlierAgents: !dryRun)
        let refusal = record.findings.first(where: \.refuses)
        if dryRun {
            Terminal.print(isJSON ? try OutputFormat.json(record, isPretty: false) : PreflightText.render(record))
            throw ExitCode(refusal == nil ? 0 : Exit.refused)
        }
        guard let refusal else {
            for finding in record.findings { Terminal.say("warning: \(finding.text)") }
            return record.findings
        }
        // The operation's own route rejects an invalid request, with suggestions and its exit status.
        guard refusal.flag != nil else { return record.findings }
        // One flag may accept several risks, so the operator has to see them all.
        for other in record.findings where other.refuses && other != refusal {
            Terminal.say("refused: \(PreflightText.line(other))")
        }
        throw failure(refusal)
    }
}

extension CommandFailure {
    init(_ refusal: PreflightRecord.Finding) { self.init(PreflightText.line(refusal), status: Exit.refused) }
}
