import Placement
import SWIM

/// The steps that concern the local broker, and when they were last handed over to it.
///
/// Steps are desired states, not commands. A step is handed over when it is new, and again until the local broker's
/// report shows that it is done.
struct StepInbox: Codable {
    /// How often a step is handed over again.
    static let repetition: Nanoseconds = .seconds(1)

    /// The most steps that are followed at once.
    static let largestCount = 4_096

    private struct Item: Codable {
        var step: ReplicaStep
        var handedOverAt: Instant
    }

    /// In the order of their partitions, one for each.
    private var items: [Item] = []

    /// The coordinator's pages at the last update. Unchanged ones share their storage, and compare at once.
    private var pages: [[ReplicaStep]] = []
    private var epoch: UInt64 = 0
    /// When the next step has to be handed over again; nil if there is none.
    private var repeatsAt: Instant?
    /// Whether the coordinator's steps or the reports have changed since the last update.
    var isStale = false
    /// The earliest time of the next update. Many steps arrive in many packets, which are taken together.
    var updateAt = Instant(nanoseconds: 0)

    var deadline: Instant? { Instant.earlier(repeatsAt, isStale ? updateAt : nil) }
    /// Whether a step came, changed or went with the last update.
    private(set) var hasChanged = false

    /// All steps that are followed, in the order of the partitions. O(*n*).
    var steps: [ReplicaStep] { items.map(\.step) }

    func hasStep(for partition: PartitionID) -> Bool { items.element(partition, sortedBy: \.step.partition) != nil }

    /// Replaces the steps by those of an epoch that concern a member. Returns those that are new.
    ///
    /// A coordinator makes one step per partition; of several, the newest counts. If there are too many, only those of
    /// the first partitions are taken. The others follow when these are done.
    ///
    /// - Complexity: O(*n* log *n*)
    mutating func update(_ pages: [[ReplicaStep]], epoch: UInt64, for local: MemberID, at now: Instant) -> [ReplicaStep]
    {
        hasChanged = false
        guard pages != self.pages || epoch != self.epoch else { return [] }
        self.pages = pages
        self.epoch = epoch
        var steps: [ReplicaStep] = []
        for page in pages where steps.count < StepInbox.largestCount {
            for place in page.indices where page[place].epoch == epoch && page[place].involves(local) {
                steps.append(page[place])
            }
        }
        // By index, because steps are large.
        let order = steps.indices.sorted {
            (steps[$0].partition, steps[$1].generation) < (steps[$1].partition, steps[$0].generation)
        }
        var fresh: [ReplicaStep] = []
        var updated: [Item] = []
        var known = 0
        for index in order where updated.count < StepInbox.largestCount {
            let partition = steps[index].partition
            guard updated.isEmpty || updated[updated.count - 1].step.partition != partition else { continue }
            while known < items.count, items[known].step.partition < partition { known += 1 }
            let isKnown = known < items.count && items[known].step == steps[index]
            if !isKnown { fresh.append(steps[index]) }
            updated.append(Item(step: steps[index], handedOverAt: isKnown ? items[known].handedOverAt : now))
        }
        // Steps that are not new were there before, so the number alone tells whether any was removed.
        hasChanged = !fresh.isEmpty || updated.count != items.count
        items = updated
        repeatsAt = nextDeadline
        return fresh
    }

    /// The steps that have to be handed over again, because a member's own reports do not show them as done.
    mutating func takeOverdue(for local: MemberID, in table: ReplicaTable, at now: Instant) -> [ReplicaStep] {
        var overdue: [ReplicaStep] = []
        for index in items.indices where items[index].handedOverAt + StepInbox.repetition <= now {
            items[index].handedOverAt = now
            let step = items[index].step
            if !step.isDone(at: local, report: table.report(on: step.partition, by: local)) { overdue.append(step) }
        }
        repeatsAt = nextDeadline
        return overdue
    }

    private var nextDeadline: Instant? { items.indices.lazy.map { items[$0].handedOverAt + Self.repetition }.min() }
}

extension ReplicaStep {
    /// Whether a node's own report shows that its part of the step is done.
    func isDone(at id: MemberID, report: ReplicaReport?) -> Bool {
        switch action {
        case .create:
            return report?.isCaughtUp ?? false
        case .addLearner(let learner):
            guard let report else { return false }
            if learner == id { return report.isCaughtUp }
            return report.group.learners.contains(learner) || report.group.voters.contains(learner)
        case .promote(let learner, let demoted):
            guard let report else { return false }
            return report.group.voters.contains(learner) && demoted.map { !report.group.voters.contains($0) } ?? true
        case .demote(let voter):
            return report.map { !$0.group.voters.contains(voter) } ?? true
        case .removeLearner(let learner):
            if learner == id { return report == nil }
            return report.map { !$0.group.learners.contains(learner) } ?? true
        case .transferLeader(let heir):
            return report.map { $0.group.leader == heir } ?? true
        }
    }
}
