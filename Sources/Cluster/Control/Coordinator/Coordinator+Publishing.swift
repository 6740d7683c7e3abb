import Placement
import SWIM

extension Coordinator {
    /// The proposal that was published last, and the number of its pages.
    struct ToldProposal: Codable {
        var summary: ProposalSummary?
        var pages = 0
    }

    /// The changes of the plan and of the steps, as entries. The announcement comes first: it says which pages are
    /// valid.
    ///
    /// - Parameter force: whether to publish everything, changed or not.
    mutating func takePages(force: Bool, for audience: CoordinatorTick.Audience, at now: Instant) -> [Publication] {
        var pages: [Publication] = []
        let generation = target.generation
        if force || arePlanPagesNew { movePages = Pager(empty: MovePage(epoch: epoch, generation: generation)) }
        if force { stepPages = Pager(empty: StepPage()) }
        if force || haveStepsChanged || audience.readsGoals != haveToldGoals {
            haveToldGoals = audience.readsGoals
            var steps = steps
            if !audience.readsGoals { for index in steps.indices { steps[index].goal = nil } }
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
        let told = holds.filter { audience.readsRefusals || $0.parts.tag != .refused }
        for (number, page) in holdPages.update(told, all: force, at: now) {
            pages.append((StateKey(.holds, page: UInt16(number)), .holds(page.holds), page.bytes))
        }

        var tenure = TenureAnnouncement(
            epoch: epoch, isActive: true, generation: generation, lowerBound: target.lowerBound,
            stepPages: stepPages.pages.count, movePages: movePages.pages.count, refusalPages: refusalPages.count,
            holdPages: holdPages.count, floor: audience.floor)
        let proposal = audience.readsRefusals ? approvals.proposal : nil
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

    private func proposalPages(of proposal: Proposal) -> [Publication] {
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

    private func refusalPages() -> [Publication] {
        var pager = Pager(empty: PlanPage<Refusal>(epoch: epoch, generation: target.generation))
        _ = pager.update(target.refused)
        return pager.pages.enumerated().map { number, page in
            let payload = StatePayload.PlanPage(epoch: epoch, generation: page.generation, elements: page.elements)
            return (StateKey(.refusals, page: UInt16(number)), .refusals(payload), page.encoded())
        }
    }
}
