import ArgumentParser
import InputDiagnostics
import MusterAPI
import MusterClient
import MusterText

/// `muster history`.
struct HistoryCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "history",
        abstract: "Show recent deaths, joins, operations, plans and faults.",
        discussion: """
            An agent keeps the last 1,000 entries in memory, so its history begins at its start. Times are in UTC, and \
            can be a few seconds late. 'muster events' streams every membership change instead.

            EXAMPLES
              muster history
              muster history --json | jq '.[] | select(.event == "died")'

            EXIT STATUS
              0 done
              1 no agent is listening
            """)

    @OptionGroup
    var query: QueryOptions

    func run() async throws {
        try await query.show({ try await $0.history() }, table: Self.table, lines: Self.lines)
    }

    static func table(_ records: [HistoryRecord], isColoured: Bool) -> String {
        var table: Table = Table(["TIME (UTC)", "EVENT", "WHAT HAPPENED"])
        for record in records {
            let isBad: Bool = ["died", "unhealthy"].contains(record.event)
            table.add([
                .init(time(of: record)), isBad ? .init(record.event, .red) : .init(record.event),
                .init(record.text.printable),
            ])
        }
        return table.render(isColoured: isColoured)
    }

    private static func lines(_ records: [HistoryRecord]) -> [WatchedLine] {
        records.map { WatchedLine($0.text.printable, key: "\($0.time) \($0.text)") }
    }

    /// `2026-01-31 12:00:00`
    private static func time(of record: HistoryRecord) -> String {
        String(record.time.prefix(19).map { $0 == "T" ? " " : $0 }).printable
    }
}
