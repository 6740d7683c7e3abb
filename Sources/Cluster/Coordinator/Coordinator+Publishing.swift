import Placement
import SWIM

extension Coordinator {
    /// The proposal that was published last, and the number of its pages.
    struct ToldProposal: Codable {
        var summary: ProposalSummary?
        var pages = 0
    }

    /// An entry to publish.
    typealias Page = (key: StateKey, payload: StatePayload, value: [UInt8])

    /// The changes of the plan and of the steps, as entries. The announcement comes first: it says which pages are
    /// valid.
    ///
    /// - Parameters:
    ///   - force: whether to publish everything, changed or not.
    ///   - tellsGoals: whether every member can read the goal of a step. Members of 0.1.0 cannot.
    ///   - tellsRefusals: whether every member can read ``Hold/refused(name:_:_:until:)``, and proposals.
    ///   - floor: versions below this are from an earlier tenure.
    mutating func takePages(
        force: Bool, tellsGoals: Bool, tellsRefusals: Bool = true, floor: UInt64, at now: Instant
    ) -> [Page] {
        var pages: [Page] = []
        let generation = target.generation
        if force || arePlanPagesNew { movePages = Pager(empty: MovePage(epoch: epoch, generation: generation)) }
        if force { stepPages = Pager(empty: StepPage()) }
        if force || haveStepsChanged || tellsGoals != haveToldGoals {
            haveToldGoals = tellsGoals
            var steps = steps
            if !tellsGoals { for index in steps.indices { steps[index].goal = nil } }
            for change in stepPages.update(steps.filter { stepPages.accepts($0) }) {
                let page = stepPages.pages[change.page]
                pages.append((StateKey(.steps, page: UInt16(change.page)), .steps(page.elements), page.encoded()))
            }
        }
        if force || haveMovesChanged {
            let moves = takeMoves(all: force || arePlanPagesNew)
            for change in movePages.update(changed: moves, removed: []) {
                let page = movePages.pages[change.page]
                let payload = StatePayload.PlanPage(epoch: epoch, generation: generation, elements: page.elements)
                pages.append((StateKey(.moves, page: UInt16(change.page)), .moves(payload), page.encoded()))
            }
        }
        let refusalPages = refusalPages()
        if force || arePlanPagesNew { pages += refusalPages }
        let told = holds.filter { tellsRefusals || $0.parts.tag != .refused }
        for (number, page) in holdPages.update(told, all: force, at: now) {
            pages.append((StateKey(.holds, page: UInt16(number)), .holds(page.holds), page.bytes))
        }

        var tenure = TenureAnnouncement(
            epoch: epoch, isActive: true, generation: generation, lowerBound: target.lowerBound,
            stepPages: stepPages.pages.count, movePages: movePages.pages.count, refusalPages: refusalPages.count,
            holdPages: holdPages.count, floor: floor)
        let proposal = tellsRefusals ? consent.proposal : nil
        if force || proposal?.summary != toldProposal.summary {
            let proposed = proposal.map(proposalPages) ?? []
            toldProposal = ToldProposal(summary: proposal?.summary, pages: proposed.count)
            pages += proposed
        }
        (tenure.proposal, tenure.proposalPages) = (toldProposal.summary, toldProposal.pages)
        haveStepsChanged = false
        haveMovesChanged = false
        arePlanPagesNew = false
        return [(StateKey(.tenure), .tenure(tenure), tenure.encoded())] + pages
    }

    /// The goals that may have changed, as they are published. Those of a long plan say less.
    private mutating func takeMoves(all: Bool) -> [PlannedMove] {
        let isLong = target.goals.count > configuration.scale.longPlan
        let changed = target.goals.indices.filter { all || target.goals[$0].isUntold || target.goals[$0].isActive }
        for index in changed { target.goals[index].isUntold = false }
        return changed.map { ordinal in
            var (move, told) = (target.goals[ordinal].toldMove, target.goals[ordinal].told)
            if isLong, move.reasons.count > 1 { move.reasons = [move.reasons[0]] }
            if isLong, told.wait == .behind { told.wait = nil }
            return PlannedMove(
                ordinal: ordinal, move: move, state: target.goals[ordinal].state, bytesPerSecond: told.bytesPerSecond,
                idle: told.idle, wait: told.wait?.reason(situation.roster), tellsCause: true)
        }
    }

    private func proposalPages(of proposal: Proposal) -> [Page] {
        let id = UInt64(proposal.summary.id)
        let listed = proposal.changes.prefix(Proposal.mostListed).enumerated().map { ordinal, change in
            PlannedMove(ordinal: ordinal, move: change.move, state: .waiting, tellsCause: true)
        }
        var pager = Pager(empty: MovePage(epoch: epoch, generation: id))
        _ = pager.update(listed.sorted { $0.partition < $1.partition })
        return pager.pages.enumerated().map { number, page in
            let payload = StatePayload.PlanPage(epoch: epoch, generation: id, elements: page.elements)
            return (StateKey(.proposal, page: UInt16(number)), .moves(payload), page.encoded())
        }
    }

    private func refusalPages() -> [Page] {
        var pager = Pager(empty: PlanPage<Refusal>(epoch: epoch, generation: target.generation))
        _ = pager.update(target.refused)
        return pager.pages.enumerated().map { number, page in
            let payload = StatePayload.PlanPage(epoch: epoch, generation: page.generation, elements: page.elements)
            return (StateKey(.refusals, page: UInt16(number)), .refusals(payload), page.encoded())
        }
    }
}
