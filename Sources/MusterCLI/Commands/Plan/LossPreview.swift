import MusterAPI
import MusterClient

/// `muster plan confirm --dry-run`. A confirmation rebuilds the same replicas as a removal, so this uses the removal's preflight.
enum LossPreview {
    /// These findings are about the member list, which a confirmation does not change.
    private static let removalRules: Set<String> = ["voter-needed", "voter-retired"]

    static func show(_ client: MusterClient, isJSON: Bool) async throws {
        // The confirmation's own preflight has no moves, but knows whether the agent would accept it.
        let confirmation: PreflightRecord = try await client.preflight(
            PreflightRequest(directives: [DirectiveRequest(.confirm)]), acceptingEarlierAgents: false)
        if let refusal = confirmation.findings.first(where: { $0.refuses }) {
            if isJSON { Terminal.print(try OutputFormat.json(confirmation, isPretty: false)) }
            throw CommandFailure(PreflightText.line(refusal), status: Exit.planRefused)
        }
        let names: [String] = try nodes(in: try await client.status())
        let members: [MemberRecord] = try await client.members()
        for name in names {
            let removal: PreflightRecord = try await client.preflight(
                request(for: name, among: members), acceptingEarlierAgents: false)
            let preview: PreflightRecord = try record(from: removal, isOneOfSeveral: names.count > 1)
            let heading: String = "\(name) would be confirmed lost"
            if isJSON {
                Terminal.say(heading)
                Terminal.print(try OutputFormat.json(preview, isPretty: false))
            } else {
                Terminal.print(heading + "\n" + PreflightText.render(preview))
            }
        }
    }

    /// The nodes that a confirmation would give up.
    static func nodes(in status: Status) throws -> [String] {
        let remedy: RemedyRecord? = status.remedies?.first { $0.command == ["plan", "confirm"] }
        // There is no such remedy while all agents run and only brokers are down.
        let silent: [String] = status.coordination.holds.filter { $0.rule == "broker-silent" }.compactMap { $0.subject }
        let names: [String] = remedy?.nodes ?? (status.absent == nil ? silent : [])
        guard !names.isEmpty else {
            throw CommandFailure("no preview: 'muster status' does not recommend 'muster plan confirm' now")
        }
        guard !names.contains(status.name) else {
            throw CommandFailure("\(status.name) cannot preview the loss of its own broker: run this on another node")
        }
        return names
    }

    /// An agent that has outlived its broker needs `force`. On a reinstalled host, that would include the new member.
    static func request(for name: String, among members: [MemberRecord]) -> PreflightRequest {
        let isGone: Bool = members.contains { $0.name == name && ($0.state == .dead || $0.state == .left) }
        return PreflightRequest(remove: name, flags: isGone ? [] : ["force"])
    }

    /// No risk makes the agent refuse a confirmation, so every risk is a warning.
    static func record(from removal: PreflightRecord, isOneOfSeveral: Bool = false) throws -> PreflightRecord {
        if let invalid = removal.findings.first(where: { $0.refuses && $0.flag == nil }) {
            throw CommandFailure("cannot preview the moves: \(invalid.text)")
        }
        var record: PreflightRecord = removal
        record.findings = removal.findings.filter { !removalRules.contains($0.rule) }.map {
            PreflightRecord.Finding(rule: $0.rule, text: $0.text, refuses: false)
        }
        if isOneOfSeveral {
            let text: String = "the other missing nodes would be confirmed too, and may need the same capacity"
            record.findings.append(PreflightRecord.Finding(rule: "not-checked", text: text, refuses: false))
        }
        return record
    }
}
