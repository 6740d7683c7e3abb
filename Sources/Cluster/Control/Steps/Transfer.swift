import Placement
import SWIM

/// A group's progress towards its goal: how far it is, how fast, and when it last made progress.
struct Transfer: Codable {
    var state: PlanView.MoveState
    /// The step that the brokers should do now.
    var step: ReplicaStep?
    /// A learner that was added. Its broker may take a moment to report it.
    var added: MemberID?
    /// Whether the group was short of a member when that one was added.
    var fillsGap = false
    /// The receivers that have held everything at some time.
    var copied: [MemberID] = []
    /// The voters at the start. They get their votes back if the goal is given up.
    let formerVoters: [MemberID]
    /// When this coordinator started it; nil if an earlier one did.
    let startedAt: Instant?
    /// When there was progress last.
    var progressAt: Instant
    /// What was seen so far.
    private var seen = Seen()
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
    }

    /// The signs of progress.
    struct Seen: Codable {
        /// The voters of the group. A change of the leader is no progress, because leaders may change for ever.
        var voters: [MemberID] = []
        /// The learners of the group.
        var learners: [MemberID] = []
        /// What the new members have copied.
        var copies = Height()
        /// What the other members hold that are behind. One of them would hide the progress of a copy.
        var laggards = Height()
        /// The most members so far that held everything.
        var caughtUp = 0
        /// The most members so far that reported the replica.
        var holders = 0
    }

    /// The most bytes that some members have had so far.
    struct Height: Codable {
        var bytes: UInt64 = 0
        /// How often they started again.
        private var restarts = 0

        /// Returns whether what they have now is progress.
        mutating func notice(_ now: UInt64) -> Bool {
            let isRestart =
                now < bytes / 2 && restarts < Transfer.mostRestarts && !StepMutant.countsFreshStartsAsStuck.isActive
            guard now > bytes || isRestart else { return false }
            if isRestart { restarts += 1 }
            bytes = now
            return true
        }
    }

    /// How often a copy may start again before that does not count as progress any more.
    static let mostRestarts = 3

    /// The most bytes that the new members have had so far.
    var copiedBytes: UInt64 { seen.copies.bytes }

    /// Compares with what there is now. Only values that were not reached before are progress: a replica that comes and
    /// goes, or bytes that rise and fall, lead nowhere.
    mutating func notice(_ now: Seen, at time: Instant) {
        if now.voters != seen.voters || now.learners != seen.learners {
            seen = now
            progressAt = time
            return
        }
        let (hasCopied, hasGained) = (seen.copies.notice(now.copies.bytes), seen.laggards.notice(now.laggards.bytes))
        let isProgress = hasCopied || hasGained || now.caughtUp > seen.caughtUp || now.holders > seen.holders
        seen.caughtUp = max(seen.caughtUp, now.caughtUp)
        seen.holders = max(seen.holders, now.holders)
        if isProgress { progressAt = time }
    }
}

extension Transfer.Seen {
    init(_ partition: Diagnosis, _ row: ReplicaTable.Row, receivers: [MemberID]) {
        let group = partition.group
        voters = group.voters
        learners = group.learners
        holders = row.holders.count
        for holder in row.holders {
            let id = holder.owner
            guard partition.isCatchingUp(id) || (group.learners.contains(id) && partition.isInSync(id)) else {
                continue
            }
            if receivers.contains(id) || group.learners.contains(id) || StepMutant.countsLaggardsAsCopies.isActive {
                copies.bytes &+= holder.report.bytes
            } else {
                laggards.bytes &+= holder.report.bytes
            }
        }
        caughtUp = (group.voters + group.learners).count(where: partition.isInSync)
    }
}

extension ReplicaTable.Row {
    /// How many bytes some members have together.
    func bytes(on members: [MemberID]) -> UInt64 {
        members.reduce(0) { $0.addingSaturating(holder($1)?.report.bytes ?? 0) }
    }
}
