import MusterAPI

/// The output of `--dry-run`.
enum PreflightText {
    private static let mostMoves = 20

    static func render(_ record: PreflightRecord) -> String {
        var lines = record.findings.map { ($0.refuses ? "refused: " : "warning: ") + line($0) }
        if lines.isEmpty { lines.append("nothing would be unavailable, and fault tolerance would not decrease") }
        lines.append(
            Units.count(record.moveCount, "move") + (record.bytes == 0 ? "" : ", \(Units.bytes(record.bytes)) to copy"))
        guard !record.moves.isEmpty else { return lines.joined(separator: "\n") }
        return (lines + ["", moves(record, most: mostMoves)]).joined(separator: "\n")
    }

    /// The largest moves as a table.
    static func moves(_ record: PreflightRecord, most: Int) -> String {
        var table = Table(["PARTITION", "FROM", "TO", .init("BYTES", isNumber: true)])
        for move in record.moves.sorted(by: { $0.bytes > $1.bytes }).prefix(most) {
            table.add([.init(move.partition), nodes(move.remove), nodes(move.add), .init(Units.size(move.bytes))])
        }
        return table.render(isColoured: false)
            + (record.moveCount > most ? "\n… and \(record.moveCount - most) more" : "")
    }

    /// A finding with its rule, and with the flag that would accept it.
    static func line(_ finding: PreflightRecord.Finding) -> String {
        let line = finding.text.noting(finding.rule)
        guard finding.refuses, let flag = finding.flag else { return line }
        return switch (flag, finding.rule) {
        case ("force", "nowhere-to-go"): "\(line); --force moves the others"
        case (_, "lowers-replicas"): "\(line); --\(flag) confirms that"
        default: "\(line); --\(flag) proceeds anyway"
        }
    }

    private static func nodes(_ names: [String]) -> Table.Cell {
        .init(names.isEmpty ? "-" : names.joined(separator: ","))
    }
}
