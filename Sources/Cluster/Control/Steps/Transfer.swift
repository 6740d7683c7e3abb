import Placement
import SWIM

/// A group's progress towards its goal: how far it is, how fast, and when it last made progress.
struct Transfer: Codable {
    var state: PlanView.MoveState
    /// The step that the brokers should do now.
    var step: ReplicaStep?
    /// A learner that was added. Its broker may take a moment to report it.
    var added: MemberID?
    /// The new members that have held everything at some time.
    var copied: [MemberID] = []
    /// The new members whose copies were dropped.
    var dropped: [MemberID] = []
    /// The voters at the start, without the copies that were running then, and those that an operator has added since.
    var formerVoters: [MemberID]
    /// When this coordinator started it; nil if an earlier one did.
    let startedAt: Instant?
    /// When there was progress last.
    var progressAt: Instant
    /// When the group's members were last seen to change.
    private(set) var changedAt: Instant
    /// When it last waited for something that may be working. The time until then is no reason to give it up.
    var waitedAt: Instant?
    /// The voters that are to go although nothing was wrong with them at the start.
    var balanced: [MemberID] = []
    /// The voters that are to stay although they were lost or drained at the start.
    var irreplaceable: [MemberID] = []
    /// The most bytes that the new members have had so far.
    private(set) var copiedBytes: UInt64 = 0
    private var lastBytes: UInt64 = 0
    /// How often the copy has started again since it last got further than before.
    private var restarts: Int = 0
    /// What was seen so far.
    private(set) var seen = Seen()
    var pace = CopyPace()
    var flow = CopyFlow()
    /// The bytes that it has taken from the budgets and not copied yet, and the node whose budget that is.
    var owed: UInt64 = 0
    var sender: MemberID?

    init(_ state: PlanView.MoveState, from formerVoters: [MemberID], startedAt: Instant?, progressAt: Instant) {
        self.state = state
        self.formerVoters = formerVoters
        self.startedAt = startedAt
        self.progressAt = progressAt
        changedAt = progressAt
    }

    /// The signs of progress, apart from ``ReplicaProgress``.
    struct Seen: Codable {
        /// The voters of the group. A change of the leader is no progress, because leaders may change for ever.
        var voters: [MemberID] = []
        /// The number of that configuration.
        var index: UInt64 = 0
        /// The learners of the group.
        var learners: [MemberID] = []
        /// The most members so far that held everything.
        var caughtUp = 0
        /// The most members so far that reported the replica.
        var holders = 0
    }

    /// Whether the copy advances without getting anywhere. That is reported, but proves no fault of its receiver.
    var keepsRestarting: Bool {
        restarts > 3
    }

    mutating func notice(copied bytes: UInt64) {
        if bytes < lastBytes / 2 { restarts += 1 }
        if bytes > copiedBytes { (copiedBytes, restarts) = (bytes, 0) }
        lastBytes = bytes
    }

    /// The voters that have joined a group since it was last seen, if only these have left it meanwhile.
    func newVoters(in group: GroupConfiguration, leavers: [MemberID]) -> [MemberID] {
        guard group.index > seen.index, !seen.voters.isEmpty,
            seen.voters.allSatisfy((group.voters + leavers).contains)
        else { return [] }
        return group.voters.filter { !seen.voters.contains($0) }
    }

    /// Compares with what there is now. Only values that were not reached before are progress: a replica that comes and
    /// goes leads nowhere.
    mutating func notice(_ now: Seen, at time: Instant) {
        if now.voters != seen.voters || now.learners != seen.learners {
            seen = now
            (progressAt, changedAt) = (time, time)
            return
        }
        let isProgress = now.caughtUp > seen.caughtUp || now.holders > seen.holders
        seen.caughtUp = max(seen.caughtUp, now.caughtUp)
        seen.holders = max(seen.holders, now.holders)
        if isProgress { progressAt = time }
    }
}

extension Transfer.Seen {
    init(_ partition: Diagnosis, _ row: ReplicaTable.Row) {
        let group = partition.group
        (voters, index) = (group.voters, group.index)
        learners = group.learners
        holders = row.holders.count
        caughtUp = (group.voters + group.learners).count(where: partition.isInSync)
    }
}

extension ReplicaTable.Row {
    /// How many bytes some members have together.
    func bytes(on members: [MemberID]) -> UInt64 {
        members.reduce(0) { $0.addingSaturating(holder($1)?.report.bytes ?? 0) }
    }
}
