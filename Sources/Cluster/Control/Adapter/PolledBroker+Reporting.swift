import Placement
import SWIM

/// What the node takes from the ledger: the reports, and what to save.
extension PolledBroker {
    /// The limits of the last look.
    var quotas: Quotas? { Quotas(look?.rules.limits, usages: quotaUsages) }

    /// What the node has not taken yet, beside the entries that say so themselves.
    struct Untold: Codable {
        /// Whether it is to take all reports.
        var isAll = false
        /// The protocol version in which it publishes them. Another one changes all reports.
        var version = 0 {
            didSet { if version != oldValue { isAll = true } }
        }
        /// The groups that are gone.
        var removed: [PartitionID] = []
        /// The epoch that it has taken for saving, and when it may save again.
        fileprivate var epoch: UInt64 = 0
        fileprivate var saveAt = Instant(nanoseconds: 0)
    }

    enum Reports {
        case all([ReplicaReport])
        case changes([ReplicaReport], removed: [PartitionID])
    }

    /// All replicas of the broker, in order, with the reasons why steps are refused. Nil while the broker does not
    /// answer, or while too little is known to say whether these are all.
    var reports: [ReplicaReport]? {
        guard hasReported, isAnswering else { return nil }
        var reports: [ReplicaReport] = []
        reports.reserveCapacity(entries.indices.count { entries[$0].$report })
        for place in entries.indices { if let report = report(at: place) { reports.append(report) } }
        return reports
    }

    /// The other brokers that ``reports`` see.
    var seenBrokers: [MemberID]? {
        hasReported && isAnswering ? names.known.map(\.member).filter { sightings[$0] != nil } : nil
    }

    private func report(at place: Int) -> ReplicaReport? {
        guard var report = entries[place].report else { return nil }
        report.refusal = entries[place].refusal?.text
        return report
    }

    /// What is new since the last call; nil if nothing is, or if ``reports`` is.
    mutating func takeReports() -> Reports? {
        guard hasReported, isAnswering else { return nil }
        let places = unsettled.filter { entries[$0].isUntold }
        for place in places { entries[place].isUntold = false }
        defer { (untold.isAll, untold.removed) = (false, []) }
        guard !untold.isAll else { return reports.map(Reports.all) }
        guard !places.isEmpty || !untold.removed.isEmpty else { return nil }
        let left = places.filter { !entries[$0].$report }.compactMap { look?.groups[$0].partition }
        return .changes(places.compactMap(report(at:)), removed: untold.removed + left)
    }

    /// Makes the next ``takeReports()`` include a partition, whether it has changed or not.
    mutating func repeatReport(on partition: PartitionID) {
        guard let place = look?.place(of: partition) else { return }
        entries[place].isUntold = true
        unsettled.include(place)
    }

    /// Makes the next ``takeSave(at:)`` return true.
    mutating func saveAtOnce() {
        isUnsaved = true
        untold.saveAt = Instant(nanoseconds: 0)
    }

    /// Whether ``memory`` has to be saved now. A higher epoch does not wait; the numbers of many groups do.
    mutating func takeSave(at now: Instant) -> Bool {
        guard isUnsaved, epoch != untold.epoch || untold.saveAt <= now else { return false }
        (isUnsaved, untold.epoch) = (false, epoch)
        untold.saveAt = now + scale.pause(after: entries.count, each: .milliseconds(10), atMost: .seconds(300))
        return true
    }
}
