import MusterAPI

/// Notes above the moves: replicas without a place, holds, and directives. Directives come last, because the operator knows them.
enum Notes {
    /// How many notes of a kind are shown by default.
    static let most = 12

    /// A row for each note. Of many notes of a kind, only the first are shown, with the number of the others.
    static func rows(
        refused: [RefusalRecord], holds: [HoldRecord], directives: [DirectiveRecord], most: Int = most
    ) -> [[Table.Cell]] {
        var rows: [[Table.Cell]] = []
        func add(_ title: Table.Cell, _ texts: [String]) {
            for text in texts.prefix(most) { rows.append([title, .init(text)]) }
            if texts.count > most { rows.append([title, "… and \(texts.count - most) more: --output json has all"]) }
        }
        add(.init("cannot place", .red), refused.map(RefusalText.line))
        add(.init("held", .yellow), holds.map(HoldText.line))
        add("directive", directives.map(DirectiveText.line))
        return rows
    }

    /// A line for each note, for output that is no terminal.
    static func lines(
        refused: [RefusalRecord], holds: [HoldRecord], directives: [DirectiveRecord]
    ) -> [WatchedLine] {
        refused.map { RefusalText.watched($0) } + holds.map { HoldText.watched($0) }
            + directives.map { DirectiveText.watched($0) }
    }

    static func lines(_ warnings: [ReasonRecord]) -> [WatchedLine] {
        warnings.map { WatchedLine("warning: \($0.rule): \($0.text)", key: "warning \($0.rule)") }
    }

    /// Renders rows without headings. Texts that are too long for the terminal continue on the next line.
    ///
    /// - Parameter width: the longest line, in characters; nil for no limit.
    static func render(_ rows: [[Table.Cell]], isColoured: Bool, width: Int?) -> String {
        var table = Table(["", ""])
        for row in rows { table.add(row) }
        return table.render(isColoured: isColoured, width: width)
    }
}

extension Status {
    /// The warnings about replication traffic, which a command shows while it waits for moves.
    var copyWarnings: [ReasonRecord] { warnings.filter { $0.rule.hasPrefix("copies-") } }
}
