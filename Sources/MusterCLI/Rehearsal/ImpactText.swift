import InputDiagnostics
import MusterAPI
import MusterText
import PlacementFiles
import Simulator

/// What the faults of a run did, in words.
enum ImpactText {
    /// How many faults the text of a run has, and how many topics and causes one fault names.
    private static let most = (faults: 10, topics: 5, causes: 5)

    /// A few lines for each fault; nil if there is none.
    static func text(of faults: [FaultImpact]) -> String? {
        guard !faults.isEmpty else { return nil }
        let parts = faults.prefix(most.faults).map(account).map { account in
            var table = Table(["", ""])
            for line in account.lines { table.add(["  \(line.label)", .init(line.text.printable)]) }
            return account.title.printable + "\n" + table.render(isColoured: false)
        }
        let rest = faults.count > most.faults ? ["and \(faults.count - most.faults) more, which --json shows"] : []
        return (parts + rest).joined(separator: "\n")
    }

    static func account(of impact: FaultImpact) -> History.Account {
        var lines = [
            History.Account.Line(
                label: "detected",
                text: impact.detectedSeconds.map { "after \(Units.duration($0))" } ?? "no failure was detected"),
            .init(label: "writes stopped", text: outages(of: impact)),
            .init(label: "replicas back", text: recovery(of: impact)),
            .init(label: "copied", text: Units.bytes(impact.copiedBytes)),
        ]
        if let seconds = impact.movedSeconds {
            lines.append(.init(label: "moves done", text: "after \(Units.duration(seconds))"))
        }
        if let seconds = impact.estimatedSeconds {
            lines.append(.init(label: "estimated", text: "\(Units.duration(seconds)) of that time, from the bandwidth"))
        }
        if let disk = impact.fullestDisk {
            let share = disk.percent.map { ", \($0) %" } ?? ""
            lines.append(.init(label: "fullest disk", text: "\(disk.node) with \(Units.bytes(disk.bytes))\(share)"))
        }
        lines += causes(of: impact).enumerated().map { .init(label: $0 == 0 ? "status says" : "", text: $1) }
        let isNamed = impact.nodes.isEmpty || impact.fault.hasSuffix(" " + impact.nodes.joined(separator: ", "))
        let nodes = isNamed ? "" : " (\(impact.nodes.listed(most: 5)))"
        return History.Account(title: "at \(Units.duration(impact.atSeconds)): \(impact.fault)\(nodes)", lines: lines)
    }

    static func causes(of impact: FaultImpact) -> [String] {
        let more = impact.causes.count - most.causes
        return impact.causes.prefix(most.causes) + (more > 0 ? ["and \(more) more, which --json shows"] : [])
    }

    private static func outages(of impact: FaultImpact) -> String {
        guard !impact.outages.isEmpty else { return "nowhere" }
        let parts = impact.outages.prefix(most.topics).map { outage in
            let count = outage.partitions > 1 ? " (\(outage.partitions) partitions)" : ""
            return "\(outage.topic)\(count) "
                + (outage.ended ? "for \(Units.duration(outage.seconds))" : "until the end")
        }
        let more = impact.outages.count - parts.count
        return parts.joined(separator: ", ")
            + (more > 0 ? ", and \(Units.count(more, "topic")) for the same time or less" : "")
    }

    private static func recovery(of impact: FaultImpact) -> String {
        guard let seconds = impact.recoveredSeconds else {
            return
                "never: at the end \(Units.count(impact.lacking, "partition")) \(impact.lacking == 1 ? "is" : "are") under-replicated"
        }
        return seconds > 0 ? "after \(Units.duration(seconds))" : "none were missing"
    }
}
