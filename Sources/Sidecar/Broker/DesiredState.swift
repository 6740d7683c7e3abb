import Cluster
import Placement

/// The steps that the broker should carry out, one for each partition, with the revision of each partition's last
/// change.
///
/// Only the newest change of a partition is kept: a watcher gets the present steps, not their history. Withdrawn steps
/// are remembered, up to a limit. A watcher that has missed a forgotten withdrawal has to start with a new snapshot.
struct DesiredState {
    /// The newest change of one partition.
    struct Change: Hashable, Sendable {
        var revision: UInt64
        var partition: PartitionID
        /// The desired step; nil: it was withdrawn.
        var step: ReplicaStep?
    }

    /// How many withdrawals are remembered.
    let withdrawalLimit: Int
    /// The number of changes so far.
    private(set) var revision: UInt64 = 0
    /// Withdrawals up to this revision may be forgotten.
    private(set) var floor: UInt64 = 0
    /// One change for each partition, sorted by revision.
    private var changes: [Change] = []
    private var steps: [PartitionID: ReplicaStep] = [:]

    init(withdrawalLimit: Int = 4096) {
        self.withdrawalLimit = withdrawalLimit
    }

    /// The number of partitions with a desired step.
    var count: Int { steps.count }

    /// All desired steps, sorted by revision. So a watcher that got only a part can continue from there.
    var snapshot: [Change] { changes.filter { $0.step != nil } }

    /// The desired step of a partition.
    func step(of partition: PartitionID) -> ReplicaStep? { steps[partition] }

    /// Replaces the desired steps, one for each partition. Returns whether anything changed.
    ///
    /// - Complexity: O(*n* log *n*) in the number of steps, old and new.
    mutating func replace(with steps: [ReplicaStep]) -> Bool {
        var wanted: [PartitionID: ReplicaStep] = [:]
        for step in steps { wanted[step.partition] = step }
        guard wanted != self.steps else { return false }
        self.steps = wanted
        var kept: [Change] = []
        kept.reserveCapacity(changes.count + steps.count)
        var withdrawn: [PartitionID] = []
        for change in changes {
            if let step = wanted[change.partition] {
                guard step == change.step else { continue }
                wanted[change.partition] = nil
                kept.append(change)
            } else if change.step == nil {
                kept.append(change)
            } else {
                withdrawn.append(change.partition)
            }
        }
        changes = kept
        for partition in withdrawn.sorted() { append(nil, of: partition) }
        for partition in wanted.keys.sorted() { append(wanted[partition], of: partition) }
        forgetWithdrawals(beyond: withdrawalLimit)
        return true
    }

    private mutating func append(_ step: ReplicaStep?, of partition: PartitionID) {
        revision += 1
        changes.append(Change(revision: revision, partition: partition, step: step))
    }

    /// Forgets the oldest withdrawals.
    mutating func forgetWithdrawals(beyond limit: Int) {
        var excess = changes.count - steps.count - limit
        guard excess > 0 else { return }
        changes.removeAll { change in
            guard excess > 0, change.step == nil else { return false }
            excess -= 1
            floor = change.revision
            return true
        }
    }

    /// The changes after a revision, oldest first; nil if some of them may be forgotten, or the revision does not
    /// exist.
    func changes(after revision: UInt64, limit: Int) -> ArraySlice<Change>? {
        guard revision >= floor, revision <= self.revision else { return nil }
        var low = 0
        var high = changes.count
        while low < high {
            let middle = (low + high) / 2
            if changes[middle].revision <= revision { low = middle + 1 } else { high = middle }
        }
        return changes[low...].prefix(limit)
    }
}
