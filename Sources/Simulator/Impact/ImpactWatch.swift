import Cluster

/// Follows what each line of the timeline does to the groups. It does not influence the run.
struct ImpactWatch {
    /// The figures of one line so far. Times are in nanoseconds.
    struct Record {
        let line: Int
        let at: UInt64
        /// The counter of copied bytes at its beginning, and at the end of the record.
        var copied: (before: UInt64, after: UInt64?)
        var nodes: [Int] = []
        var detectedAt: UInt64?
        /// When the last missing replica was back; nil if none has been missing.
        var wholeAt: UInt64?
        /// When a replica or a leader was last moved; nil if none was.
        var movedAt: UInt64?
        /// Whether the line is an operation that an agent has refused, or that has failed.
        var isRefused = false
        /// Whether any partition existed when the line began.
        var hasPartitions: Bool = true
        /// By group: for how long it took no writes, apart from a time that still lasts.
        var stopped: [Int: UInt64] = [:]
        var fullest: Filling?

        var isOpen: Bool { copied.after == nil }
    }

    /// How full a node's disk is.
    struct Filling {
        var node: Int
        var bytes: UInt64
        /// In millionths of its size; nil if that is not known.
        var share: UInt64?

        func isFuller(than other: Filling?) -> Bool {
            other.map { (share ?? 0, bytes) > ($0.share ?? 0, $0.bytes) } ?? true
        }
    }

    var records: [Record] = []
    /// The time that ``FastForward`` has saved. It begins to count only after the last line.
    private(set) var skipped: UInt64 = 0
    /// The first of the records that are open. Those after it are open, too.
    private(set) var firstOpen = 0
    /// By group: since when it has taken no writes, and how many lines had begun then. Later ones have not caused it.
    private(set) var stops: [(since: UInt64, records: Int)?]
    /// By group: whether it lacks a replica in sync.
    private var isShort: [Bool]
    private(set) var counts = (short: 0, stopped: 0)
    /// When the groups were last looked at, and the disks.
    var (groupsSeen, disksSeen) = (SimulatedBrokers.Bookmark(), SimulatedBrokers.Bookmark())
    /// The counters of committed steps and copied bytes, as last noted.
    private var progress: (changes: UInt64, copied: UInt64) = (0, 0)

    init(groups: Int) {
        stops = Array(repeating: nil, count: groups)
        isShort = Array(repeating: false, count: groups)
    }

    /// The indices of the open records.
    var open: Range<Int> { firstOpen..<records.count }

    /// A line begins. That ends the records of earlier lines, if the cluster has recovered from them.
    ///
    /// - Parameter isMoving: whether copies are under way. If so, the end of the earlier lines' moves is unknown.
    mutating func begin(
        _ line: Int, copied: UInt64, isMoving: Bool = false, hasPartitions: Bool = true, at time: UInt64
    ) {
        // What has stopped in the warm-up counts for the first line.
        if records.isEmpty { stops = stops.map { $0.map { _ in (since: time, records: 1) } } }
        if counts == (0, 0), records.last?.at != time {
            for index in open {
                records[index].copied.after = copied
                if isMoving { records[index].movedAt = nil }
            }
            firstOpen = records.count
        }
        records.append(Record(line: line, at: time, copied: (copied, nil), hasPartitions: hasPartitions))
        disksSeen = SimulatedBrokers.Bookmark()
    }

    /// A selector of the line that has just begun has picked nodes.
    mutating func pick(_ nodes: [Int], at time: UInt64) {
        guard records.last?.at == time else { return }
        let last = records.count - 1
        records[last].nodes = (records[last].nodes + nodes).sorted().withoutRepetitions
    }

    /// Notes how a group is now.
    mutating func note(_ group: Int, takesWrites: Bool, isWhole: Bool, at time: UInt64) {
        if isShort[group] == isWhole {
            isShort[group] = !isWhole
            counts.short += isWhole ? -1 : 1
            for index in open where isWhole { records[index].wholeAt = time + skipped }
        }
        guard takesWrites == (stops[group] != nil) else { return }
        if let stop = stops[group] {
            for index in open where index < stop.records {
                records[index].stopped[group, default: 0] += time - stop.since
            }
        }
        stops[group] = takesWrites ? nil : (time, records.count)
        counts.stopped += takesWrites ? -1 : 1
    }

    /// Notes the brokers' counters of committed steps and copied bytes.
    mutating func note(changes: UInt64, copied: UInt64, at time: UInt64) {
        guard progress != (changes, copied) else { return }
        progress = (changes, copied)
        for index in open { records[index].movedAt = time + skipped }
    }

    /// Adds time that passes without the virtual clock.
    ///
    /// - Parameter staysStopped: whether a group that takes no writes now would take none for all that time.
    mutating func skip(_ time: UInt64, staysStopped: (Int) -> Bool) {
        skipped += time
        guard time > 0, counts.stopped > 0 else { return }
        for (group, stop) in stops.enumerated() {
            guard let stop, staysStopped(group) else { continue }
            for index in open where index < stop.records { records[index].stopped[group, default: 0] += time }
        }
    }

    /// Notes the fullest disk of this moment.
    mutating func note(_ filling: Filling) {
        for index in open where filling.isFuller(than: records[index].fullest) { records[index].fullest = filling }
    }
}
