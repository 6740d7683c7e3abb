import MusterAPI
import Simulator

/// The result of `muster sim explore --both-modes`: each kind of difference and of failure, with its lowest seed.
struct ModeTally {
    private struct Row: Encodable {
        var operation: String
        /// Of a difference: the answers, and why it is no fault.
        var withAgents: String?
        var withoutAgents: String?
        var reason: String?
        /// Of a failure: the mode and the expectation.
        var mode: String?
        var failure: String?
        /// What happened with the first seed.
        var detail: String
        var count: Int = 1
        var seed: UInt64

        var kind: [String] { [reason, operation, withAgents, withoutAgents, mode, failure].map { $0 ?? "" } }

        /// The command that writes both scenario files.
        var command: String { "muster sim explore --both-modes --seed \(seed) --runs 1 --corpus pairs" }

        private enum CodingKeys: String, CodingKey {
            case operation, reason, mode, failure, detail, count, seed
            case withAgents = "with_agents"
            case withoutAgents = "without_agents"
        }
    }

    private(set) var pairs: Int = 0
    /// How many operations both modes have accepted, and how many they have refused alike.
    private var agreed: (accepted: Int, refused: Int) = (0, 0)
    /// In the order of their kinds.
    private var rows: [Row] = []

    /// How many kinds are failures, or differences without a reason.
    var findings: Int { rows.count { $0.reason == nil } }

    var firstSeeds: [UInt64] { Set(rows.map(\.seed)).sorted() }

    mutating func add(_ comparison: ModeComparison) {
        pairs += 1
        let (operation, seed, answers) = (comparison.operation, comparison.seed, comparison.answers)
        if let difference = comparison.difference {
            let detail = "with agents \(Self.text(answers.withAgents)); without \(Self.text(answers.withoutAgents))"
            add(
                Row(
                    operation: operation, withAgents: difference.withAgents, withoutAgents: difference.withoutAgents,
                    reason: difference.reason?.rawValue, detail: detail, seed: seed))
        } else if answers.withAgents?.isAccepted == true {
            agreed.accepted += 1
        } else {
            agreed.refused += 1
        }
        for failure in comparison.failures {
            add(
                Row(
                    operation: operation, mode: failure.mode.rawValue, failure: failure.name, detail: failure.detail,
                    seed: seed))
        }
    }

    private mutating func add(_ row: Row) {
        guard let place = rows.firstIndex(where: { $0.kind == row.kind }) else {
            let next = rows.firstIndex { row.kind.lexicographicallyPrecedes($0.kind) }
            return rows.insert(row, at: next ?? rows.endIndex)
        }
        let count = rows[place].count + 1
        if row.seed < rows[place].seed { rows[place] = row }
        rows[place].count = count
    }

    private static func text(_ answer: OperationAnswer?) -> String {
        guard let answer else { return "no answer" }
        return ([Units.count(answer.moves, "move")] + answer.warnings + [answer.cause].compactMap(\.self)).joined(
            separator: ", ")
    }

    func jsonLines() throws -> [String] { try rows.map { try OutputFormat.json($0, isPretty: false) } }

    var text: String {
        let differences = rows.filter { $0.failure == nil }
        var table = Table([
            "OPERATION", "WITH AGENTS", "WITHOUT AGENTS", .init("COUNT", isNumber: true), .init("SEED", isNumber: true),
            "REASON", "WRITES BOTH FILES",
        ])
        for row in differences {
            let answers = [row.operation, row.withAgents ?? "", row.withoutAgents ?? ""]
            let rest = ["\(row.count)", "\(row.seed)", row.reason ?? "none", row.command]
            table.add((answers + rest).map { Table.Cell($0) })
        }
        var lines = differences.isEmpty ? [] : [table.render(isColoured: false, width: nil), ""]
        for row in rows {
            guard let failure = row.failure, let mode = row.mode else { continue }
            lines += [
                "FAIL  \(row.operation), \(mode), \(Units.count(row.count, "run")): \(failure): \(row.detail)",
                "    \(row.command)",
            ]
        }
        let differing = pairs - agreed.accepted - agreed.refused
        let kinds = Set(differences.compactMap(\.reason)).count + differences.count { $0.reason == nil }
        lines.append(
            "\(agreed.accepted) accepted in both modes, \(agreed.refused) refused alike, \(differing) answered "
                + "differently, in \(Units.count(kinds, "kind"))")
        return lines.joined(separator: "\n")
    }
}
