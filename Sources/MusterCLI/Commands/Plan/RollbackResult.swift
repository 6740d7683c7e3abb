import Cluster
import MusterAPI
import MusterClient

/// What `muster plan rollback` has not undone.
enum RollbackResult {
    private static let mostListed: Int = 20

    /// What a rollback that starts now will leave out, such as moves between disks.
    static func omissions(_ client: MusterClient) async throws -> [String] {
        let request = PreflightRequest(directives: [DirectiveRequest(.rollback)])
        return try await client.preflight(request).findings.filter { !$0.refuses }.map(\.text)
    }

    /// Nil if the rollback is complete.
    static func text(refused: [RefusalRecord], omissions: [String]) -> String? {
        let impossible = refused.filter { $0.reason.rule == RefusalCode.rollbackImpossible.rawValue }
        var lines = omissions + impossible.prefix(mostListed).map(RefusalText.line)
        if !impossible.isEmpty { lines.append("'muster plan show --json' lists each partition") }
        return lines.isEmpty ? nil : (["the rollback is incomplete:"] + lines).joined(separator: "\n  ")
    }
}
