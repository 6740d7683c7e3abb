import ArgumentParser
import Cluster
import Glibc
import MusterAPI
import MusterClient

/// Shows an operation's preflight: its warnings before the operation starts, or all of it instead of the operation.
struct PreflightOptions: ParsableArguments {
    @Flag(help: "Show the moves and their risks without changing anything.")
    var dryRun = false

    /// For a command whose only output is that of its dry run.
    func requireDryRun(for output: OutputOptions) throws {
        if output.isJSON, !dryRun { throw ValidationError("--json needs --dry-run") }
    }

    /// Prints a dry run. Returns the exit status of the operation's refusal, or 0.
    func show(
        _ request: PreflightRequest, adding findings: [PreflightRecord.Finding] = [], _ client: MusterClient,
        isJSON: Bool
    ) async throws -> Int32 {
        var record = try await client.preflight(request)
        record.findings += findings
        if request.directives?.first?.action == .confirm, let names = record.lostNodes, !isJSON {
            Terminal.print("\(names.joined(separator: ", ")) would be confirmed lost")
        }
        Terminal.print(isJSON ? try OutputFormat.json(record, isPretty: false) : PreflightText.render(record))
        guard let refusal = record.findings.first(where: \.refuses) else { return 0 }
        let unknown = await client.unknownNode(in: request.directives ?? [], refusedBy: refusal.rule)
        return unknown == nil ? Exit.refusal(by: refusal.rule) : Exit.notFound
    }

    /// Returns if the command goes on to the operation. A dry run ends the command. In a terminal, it asks before
    /// replicas are deleted.
    ///
    /// - Parameter failure: the error for a risk that a flag would accept.
    /// - Returns: the findings, and the flags for the operation.
    @discardableResult
    func check(
        _ request: PreflightRequest, _ client: MusterClient, isJSON: Bool = false,
        failure: (PreflightRecord.Finding) -> CommandFailure = { CommandFailure($0) }
    ) async throws -> (findings: [PreflightRecord.Finding], flags: [String]) {
        if dryRun { throw ExitCode(try await show(request, client, isJSON: isJSON)) }
        let record = try await client.preflight(request)
        let (flags, yes) = (request.flags ?? [], RiskFlag.yes.rawValue)
        let mayAsk = Terminal.isTerminal(STDIN_FILENO)
        guard let refusal = record.findings.first(where: { $0.refuses && !(mayAsk && $0.flag == yes) }) else {
            for finding in record.findings { Terminal.say("warning: \(finding.text)") }
            guard record.findings.contains(where: \.refuses) else { return (record.findings, flags) }
            try Consent.ask()
            return (record.findings, flags + [yes])
        }
        // The operation's own route rejects an invalid request, with suggestions and its exit status.
        guard refusal.flag != nil else { return (record.findings, flags) }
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
