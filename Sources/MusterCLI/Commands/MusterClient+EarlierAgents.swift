import MusterAPI
import MusterClient

/// Agents before 0.5.0 have no preflight. A new command meets one between the upgrade of its package and its restart, and
/// then translates what that agent reports. Never add a rule here.
extension MusterClient {
    func preflight(_ request: PreflightRequest, acceptingEarlierAgents: Bool) async throws -> PreflightRecord {
        if let record = try await Self.ifKnown({ try await preflight(request) }) { return record }
        guard acceptingEarlierAgents else {
            throw CommandFailure("this agent runs a release before 0.5.0: upgrade it first", status: Exit.refused)
        }
        var record = PreflightRecord(findings: [], moves: [], moveCount: 0, bytes: 0)
        let replacement = request.directives?.first { $0.action == .replace }
        let leaving = request.leave == nil ? nil : try await status().name
        guard let node = leaving ?? request.remove ?? replacement?.node else { return record }
        let flags = (request.flags ?? []) + (replacement?.force == true ? ["force"] : [])
        func refuse(_ rule: String, _ text: String, unless flag: String) {
            var finding = PreflightRecord.Finding(rule: rule, text: text, refuses: !flags.contains(flag))
            finding.flag = flag
            record.findings.append(finding)
        }
        let known = try await Self.ifKnown { try await voters().voters }
        if let voter = known?.first(where: { $0.name == node && $0.needed }),
            let command = voter.replacement
        {
            refuse("voter-needed", "Muster's voters need \(node): first run '\(command)'", unless: "force")
        }
        guard leaving != nil, !flags.contains("now") else { return record }
        if let unseen = try await member(node).unseen {
            refuse("not-seen", "Muster cannot see or move \(unseen) there", unless: "now")
        }
        if request.leave == .immediately,
            let only = try await Self.ifKnown({ try await stopRecord(of: node) })?.onlyCopies
        {
            refuse("only-copy", "it has the only copy of \(only)", unless: "now")
        }
        return record
    }

    /// Nil if the agent does not have the route.
    private static func ifKnown<Answer>(_ question: () async throws -> Answer) async throws -> Answer? {
        do {
            return try await question()
        } catch MusterClientError.refused(let problem) where problem.status == 404 {
            return nil
        }
    }
}
