import InputDiagnostics
import MusterAPI
import MusterText
import PlacementFiles
import Simulator

/// The runs of `muster sim run --each`, the worst first.
struct LossTable {
    /// The run in which one rack or node was lost. Encodes like its report, with the key `lost`.
    struct Row: Encodable {
        var lost: String
        var report: SimulationReport
        /// After how many seconds it returned; nil: never.
        var downSeconds: Double?

        /// Whether the cluster has recovered, and all expectations hold.
        var isSurvived: Bool { report.passed && report.faults.allSatisfy(\.hasRecovered) }

        private enum CodingKeys: String, CodingKey {
            case lost, survived
            case downSeconds = "down_seconds"
        }

        func encode(to encoder: any Encoder) throws {
            try report.encode(to: encoder)
            var container = encoder.container(keyedBy: CodingKeys.self)
            try container.encode(lost, forKey: .lost)
            try container.encode(isSurvived, forKey: .survived)
            try container.encodeIfPresent(downSeconds, forKey: .downSeconds)
        }
    }

    let loss: Scenario.Loss
    let rows: [Row]

    init(of loss: Scenario.Loss, _ rows: [Row]) {
        self.loss = loss
        self.rows = rows.sorted { first, second in
            first.isSurvived == second.isSurvived
                ? first.report.faults.isWorse(than: second.report.faults) : second.isSurvived
        }
    }

    /// The table, and below it why each loss that is not survived is not.
    func text(isColoured: Bool) -> String {
        let titles = ["DETECTED", "WRITES STOP", "REPLICAS BACK", "COPIED", "FULLEST DISK"]
        var table = Table(
            [Table.Column(loss.rawValue.uppercased()), "RESULT"] + titles.map { Table.Column($0, isNumber: true) } + [
                "TOPICS THAT STOP"
            ])
        for row in rows {
            let figures = row.report.faults.last.map(Self.cells) ?? Array(repeating: "-", count: titles.count + 1)
            let result = row.isSurvived ? Table.Cell("pass", .green) : Table.Cell("FAIL", .red)
            table.add([.init(row.lost.printable), result] + figures.map { .init($0.printable) })
        }
        let reasons = rows.filter { !$0.isSurvived }.map { row in
            let failed = row.report.expectations.filter { !$0.passed }.map { "FAIL  \($0.name): \($0.detail)" }
            let causes = row.report.faults.flatMap(ImpactText.causes).map { "status says: \($0)" }
            return (["without \(row.lost):"] + (failed + causes).map { "  " + $0 }).map(\.printable).joined(
                separator: "\n")
        }
        return ([table.render(isColoured: isColoured)] + notes + reasons).joined(separator: "\n\n")
    }

    private var notes: [String] {
        var notes: [String] = []
        let returning = rows.filter { $0.downSeconds != nil }
        if let seconds = returning.first?.downSeconds {
            notes.append(
                "\(returning.map(\.lost.printable).listed(most: 5)): down for only \(Units.duration(seconds)), "
                    + "because too few nodes would be left to replace the replicas")
        }
        if rows.contains(where: { $0.report.faults.last?.estimatedSeconds != nil }) {
            notes.append("the time of long copies is estimated from the bandwidth")
        }
        return notes
    }

    private static func cells(of impact: FaultImpact) -> [String] {
        let disk = impact.fullestDisk.map { disk in disk.percent.map { "\($0) %" } ?? Units.bytes(disk.bytes) }
        return [
            impact.detectedSeconds.map(Units.duration) ?? "-",
            impact.outages.first.map { $0.ended ? Units.duration($0.seconds) : "permanently" } ?? "-",
            impact.recoveredSeconds.map { $0 > 0 ? Units.duration($0) : "-" } ?? "never",
            Units.bytes(impact.copiedBytes),
            disk ?? "-", impact.outages.isEmpty ? "-" : impact.outages.map(\.topic).listed(most: 2),
        ]
    }
}
