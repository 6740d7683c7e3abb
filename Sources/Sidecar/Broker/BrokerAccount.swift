import Cluster
import MusterAPI
import Placement
import SWIM

/// A broker's reports and answers, and whether they are still valid. A plain value; the time is passed in.
struct BrokerAccount {
    typealias Time = SuspendingClock.Instant
    typealias Replica = (report: ReplicaReport, record: ActualReplica)

    /// How many answers are remembered.
    static let wordLimit = 4096

    /// Whether the last report is valid.
    private(set) var state = BrokerRecord.State.waiting
    /// When the last report was accepted; nil: never.
    private(set) var reportedAt: Time?
    /// All replicas for the node, sorted by partition.
    private(set) var reports: [ReplicaReport] = []
    /// The replicas as the broker described them, if it did.
    private var records: [PartitionID: ActualReplica] = [:]
    private(set) var words: [PartitionID: BrokerWord] = [:]
    /// The partitions of the answers, the oldest answer first.
    private var wordOrder: [PartitionID] = []
    /// When the last report arrived, or when the agent started.
    private var silentSince: Time
    private let expireAfter: Duration

    init(expireAfter: Duration, at now: Time) {
        self.expireAfter = expireAfter
        silentSince = now
    }

    /// Replaces all replicas by those of a full report.
    mutating func replace(with replicas: [Replica], at now: Time) {
        reports = BrokerAccount.sorted(replicas.map(\.report))
        records = Dictionary(uniqueKeysWithValues: replicas.lazy.map { ($0.report.partition, $0.record) })
        note(at: now)
    }

    /// Replaces all replicas for a broker without descriptions of its own.
    ///
    /// - Parameter reports: all replicas, sorted by partition.
    /// - Complexity: O(1). Requests to the API wait for this call, and there may be a hundred thousand replicas.
    mutating func replace(withSorted reports: [ReplicaReport], at now: Time) {
        self.reports = reports
        records = [:]
        note(at: now)
    }

    private static func sorted(_ reports: [ReplicaReport]) -> [ReplicaReport] {
        let isSorted = zip(reports, reports.dropFirst()).allSatisfy { $0.partition < $1.partition }
        return isSorted ? reports : reports.sorted { $0.partition < $1.partition }
    }

    /// Updates single replicas, each partition once.
    ///
    /// - Complexity: O(*changed* log *n*) and a copy; O(*n* log *n*) if there are new partitions.
    /// - Returns: false, without any change, if there would be too many replicas.
    mutating func update(_ changed: [Replica], removed: [PartitionID], at now: Time) -> Bool {
        var updated = reports
        if !removed.isEmpty {
            let gone = Set(removed)
            updated.removeAll { gone.contains($0.partition) }
        }
        var added: [ReplicaReport] = []
        for (report, _) in changed {
            if let place = updated.place(of: report.partition) {
                updated[place] = report
            } else {
                added.append(report)
            }
        }
        guard updated.count + added.count <= BrokerContract.largestReport else { return false }
        reports = added.isEmpty ? updated : BrokerAccount.sorted(updated + added)
        for partition in removed { records[partition] = nil }
        for (report, record) in changed { records[report.partition] = record }
        note(at: now)
        return true
    }

    /// All replicas as the API shows them.
    var shown: [ActualReplica] { reports.map { records[$0.partition] ?? ActualReplica($0) } }

    private mutating func note(at now: Time) {
        state = .reporting
        reportedAt = now
        silentSince = now
    }

    /// When the last report expires; nil if it has expired.
    var deadline: Time? { state == .expired ? nil : silentSince + expireAfter }

    /// Handles the timeout. Returns whether the last report has just expired.
    mutating func advance(to now: Time) -> Bool {
        guard state != .expired, silentSince.duration(to: now) >= expireAfter else { return false }
        expire()
        return true
    }

    mutating func expire() { state = .expired }

    /// Remembers an answer as the last one for its partition. If there are too many, the oldest is forgotten.
    mutating func remember(_ word: BrokerWord, on partition: PartitionID) {
        if words.updateValue(word, forKey: partition) != nil { wordOrder.removeAll { $0 == partition } }
        wordOrder.append(partition)
        guard wordOrder.count > BrokerAccount.wordLimit else { return }
        words[wordOrder.removeFirst()] = nil
    }

    /// Forgets the answers about replicas that were deleted or have moved away. Refusals stay, because they explain
    /// failed moves.
    mutating func forgetFormerReplicas() {
        let kept = words.filter { $0.value.result == .refused || reports.place(of: $0.key) != nil }
        wordOrder.removeAll { kept[$0] == nil }
        words = kept
    }
}

extension ActualReplica {
    /// Converts a report for the API.
    fileprivate init(_ report: ReplicaReport) {
        let group = report.group
        self.init(
            partition: report.partition.description,
            raft: .init(
                configIndex: group.index, voters: group.voters.map(\.description),
                learners: group.learners.map(\.description), leader: group.leader?.description),
            bytes: report.bytes, totalBytes: report.totalBytes, caughtUp: report.isCaughtUp, maxEpochSeen: group.epoch)
    }
}
