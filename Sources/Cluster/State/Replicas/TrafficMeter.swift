import Placement
import SWIM

/// Turns the write counters of the local broker's replicas into averages.
///
/// Each replica has its own, so a change of the leader changes nothing. A new replica, or one whose agent has forgotten
/// its average, continues the figure that the cluster has.
struct TrafficMeter: Codable {
    private struct Item: Codable {
        var partition: PartitionID
        var average: WriteAverage
    }

    /// How much the cluster's figure weighs, in milliseconds of own measurements.
    private static let borrowedSpan: UInt64 = 3_600_000
    private static let saveInterval: Nanoseconds = .seconds(600)

    /// In the order of the partitions.
    private var items: [Item] = []
    private var savedAt: Instant?

    init(restored: [SavedBrokerState.Traffic] = []) {
        items = restored.map { Item(partition: $0.partition, average: WriteAverage(rate: $0.rate, span: $0.span)) }
    }

    /// What has to survive a restart.
    var saved: [SavedBrokerState.Traffic] {
        items.compactMap { item in
            item.average.rate.map { SavedBrokerState.Traffic(item.partition, rate: $0, span: item.average.span) }
        }
    }

    /// Whether there are figures that have not been saved for a while. They count as saved afterwards.
    mutating func takeSave(at now: Instant) -> Bool {
        guard savedAt.map({ now - $0 >= Self.saveInterval }) ?? true, items.contains(where: { $0.average.rate != nil })
        else { return false }
        savedAt = now
        return true
    }

    /// A report with the average so far in the place of its counter. Nothing is measured.
    func labelled(_ report: ReplicaReport, in table: ReplicaTable) -> ReplicaReport {
        guard !items.isEmpty || report.written != nil else { return report }
        let place = items.partitioningIndex { $0.partition >= report.partition }
        let own = place < items.count && items[place].partition == report.partition ? items[place].average.rate : nil
        var labelled = report
        labelled.written = nil
        labelled.traffic = own ?? table.row(of: report.partition)?.traffic
        return labelled
    }

    /// The reports with averages in the place of their counters.
    ///
    /// - Complexity: O(reports) if they are in order and about the same partitions as before.
    mutating func measure(_ reports: [ReplicaReport], in table: ReplicaTable, at now: Instant) -> [ReplicaReport] {
        guard !items.isEmpty || reports.contains(where: { $0.written != nil }) else { return reports }
        var reports = reports
        if !items.lazy.map(\.partition).elementsEqual(reports.lazy.map(\.partition)) {
            reports.sort { $0.partition < $1.partition }
            items = reports.map { report in
                let place = items.partitioningIndex { $0.partition >= report.partition }
                let isKnown = place < items.count && items[place].partition == report.partition
                return isKnown ? items[place] : Item(partition: report.partition, average: WriteAverage())
            }
        }
        for index in items.indices {
            if items[index].average.rate == nil, let rate = table.row(of: items[index].partition)?.traffic {
                items[index].average = WriteAverage(rate: rate, span: Self.borrowedSpan)
            }
            items[index].average.note(reports[index].written, at: now)
            (reports[index].written, reports[index].traffic) = (nil, items[index].average.rate)
        }
        return reports
    }
}
