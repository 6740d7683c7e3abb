import SWIM

/// The changes from one report of a broker to the next. During a copy there are many reports, and little of each is
/// new.
struct ReportChanges: Codable {
    private struct Change: Codable {
        var place: Int
        var report: ReplicaReport
    }

    private var count: Int
    private var changes: [Change]

    init(from former: [ReplicaReport], to reports: [ReplicaReport]) {
        count = reports.count
        changes = reports.enumerated().compactMap { place, report in
            place < former.count && former[place] == report ? nil : Change(place: place, report: report)
        }
    }

    /// The later report. The changes may be forged.
    func applied(to former: [ReplicaReport]) throws -> [ReplicaReport] {
        var reports = Array(former.prefix(max(0, count)))
        for change in changes {
            if change.place == reports.count {
                reports.append(change.report)
            } else if reports.indices.contains(change.place) {
                reports[change.place] = change.report
            }
        }
        guard reports.count == count else { throw CheckpointError("a report does not match the one before it") }
        return reports
    }
}
