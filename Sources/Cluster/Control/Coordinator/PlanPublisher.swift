import Placement
import SWIM

/// The pages that a tenure has published, and what has changed since.
struct PlanPublisher: Codable {
    /// How much of the plan has to be published. Each case includes those before it.
    enum PlanChange: Comparable, Codable {
        case none
        /// The progress of some moves.
        case moves
        /// All moves and refusals, on new pages.
        case all
    }

    /// When the moves' progress was last published.
    private struct Progress: Codable {
        var at = Instant(nanoseconds: 0)
        /// The plan that it was about.
        var generation: UInt64 = 0
        /// What held up all moves then.
        var brake: MoveWait?
    }

    /// How often the copies' speed and the reasons to wait are published, if nothing else changes.
    static let progressInterval: Nanoseconds = .seconds(5)

    private let epoch: UInt64
    /// The number of the newest step. No number is used twice in a tenure.
    private(set) var lastStep: UInt64 = 0
    private(set) var haveStepsChanged = false
    private(set) var planChange = PlanChange.none
    private var progress = Progress()

    private var stepPages = Pager<StepPage>(empty: StepPage())
    private var movePages: Pager<MovePage>
    private var holdPages = HoldPages()
    /// The proposal that was published last, and the number of its pages.
    private var proposal: ProposalSummary?
    private var proposalPages = 0

    init(epoch: UInt64) {
        self.epoch = epoch
        movePages = Pager(empty: MovePage(epoch: epoch, generation: 0))
    }

    // MARK: - Changes

    /// Returns the number of a new step.
    mutating func noteNewStep() -> UInt64 {
        (lastStep, haveStepsChanged) = (lastStep + 1, true)
        return lastStep
    }

    /// A step was changed or withdrawn.
    mutating func noteSteps() { haveStepsChanged = true }

    mutating func notePlan(_ change: PlanChange) { planChange = max(planChange, change) }

    /// Everything has to be published again.
    mutating func noteAll() { (stepPages, haveStepsChanged, planChange) = (Pager(empty: StepPage()), true, .all) }

    /// Whether to publish the moves' progress now: every few seconds, for a new plan, and when all moves stop or go on.
    mutating func takeProgressTurn(generation: UInt64, brake: MoveWait?, at now: Instant) -> Bool {
        guard now - progress.at >= Self.progressInterval || progress.generation != generation || progress.brake != brake
        else { return false }
        progress = Progress(at: now, generation: generation, brake: brake)
        return true
    }

    /// Whether steps or moves have changed, or the holds' remaining times are due again.
    func hasChanges(at now: Instant) -> Bool { haveStepsChanged || planChange != .none || holdPages.isStale(at: now) }

    func hasPublished(_ proposal: ProposalSummary?) -> Bool { self.proposal == proposal }

    // MARK: - Pages

    /// Replaces all steps. Returns the pages that have changed.
    mutating func publish(_ steps: [ReplicaStep]) -> [Publication] {
        assert(steps.allSatisfy { $0.epoch == epoch && $0.generation <= lastStep }, "a step is from another tenure")
        haveStepsChanged = false
        return stepPages.update(steps.filter { stepPages.accepts($0) }).map { change in
            let page = stepPages.pages[change.page]
            return (StateKey(.steps, page: UInt16(change.page)), .steps(page.elements), page.encoded())
        }
    }

    /// Takes the moves that ``planChange`` calls for. Returns the pages that have changed.
    mutating func publish(_ moves: [PlannedMove], generation: UInt64) -> [Publication] {
        assert(planChange != .none, "no move has changed")
        if planChange == .all { movePages = Pager(empty: MovePage(epoch: epoch, generation: generation)) }
        planChange = .none
        return movePages.update(changed: moves, removed: []).map { change in
            let page = movePages.pages[change.page]
            let payload = StatePayload.PlanPage(epoch: epoch, generation: generation, elements: page.elements)
            return (StateKey(.moves, page: UInt16(change.page)), .moves(payload), page.encoded())
        }
    }

    /// Replaces all holds. Returns the pages that have changed, or all of them if forced.
    mutating func publish(_ holds: [Hold], force: Bool, at now: Instant) -> [Publication] {
        holdPages.update(holds, all: force, at: now).map { number, page in
            (StateKey(.holds, page: UInt16(number)), .holds(page.holds), page.bytes)
        }
    }

    /// Returns the pages of a proposal if it is new, or if forced.
    mutating func publish(_ proposal: Proposal?, force: Bool) -> [Publication] {
        guard force || proposal?.summary != self.proposal else { return [] }
        let pages = proposal.map(pages(of:)) ?? []
        (self.proposal, proposalPages) = (proposal?.summary, pages.count)
        return pages
    }

    /// The announcement that says which pages are valid. It ends each publication.
    func announcement(of target: PlacementTarget, refusalPages: Int, floor: UInt64) -> Publication {
        assert(!haveStepsChanged && planChange == .none, "a change is not on the pages")
        var tenure = TenureAnnouncement(
            epoch: epoch, isActive: true, generation: target.generation, lowerBound: target.lowerBound,
            stepPages: stepPages.pages.count, movePages: movePages.pages.count, refusalPages: refusalPages,
            holdPages: holdPages.count, floor: floor)
        (tenure.proposal, tenure.proposalPages) = (proposal, proposalPages)
        return (StateKey(.tenure), .tenure(tenure), tenure.encoded())
    }

    private func pages(of proposal: Proposal) -> [Publication] {
        let id = UInt64(proposal.summary.id)
        let listed = proposal.changes.prefix(Proposal.mostListed).enumerated().map { ordinal, change in
            PlannedMove(ordinal: ordinal, move: change.move, state: .waiting)
        }
        var pager = Pager(empty: MovePage(epoch: epoch, generation: id))
        _ = pager.update(listed.sorted { $0.partition < $1.partition })
        return pager.pages.enumerated().map { number, page in
            let payload = StatePayload.PlanPage(epoch: epoch, generation: id, elements: page.elements)
            return (StateKey(.proposal, page: UInt16(number)), .moves(payload), page.encoded())
        }
    }
}
