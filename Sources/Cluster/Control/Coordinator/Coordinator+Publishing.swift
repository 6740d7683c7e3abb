import Placement
import SWIM

extension Coordinator {
    /// The changes of the plan and of the steps, as entries. The announcement comes first: it says which pages are
    /// valid.
    ///
    /// - Parameter force: whether to publish everything, changed or not.
    mutating func takePages(force: Bool, for audience: CoordinatorTick.Audience, at now: Instant) -> [Publication] {
        if force { publisher.noteAll() }
        var pages = publisher.haveStepsChanged ? publisher.publish(steps) : []
        let (change, refusals) = (publisher.planChange, refusalPages())
        if change != .none {
            let moves = takeMoves(all: change == .all)
            pages += publisher.publish(moves, generation: target.generation)
        }
        if change == .all { pages += refusals }
        pages += publisher.publish(holds.filter(audience.reads), force: force, at: now)
        pages += publisher.publish(approvals.proposal, force: force)
        return [publisher.announcement(of: target, refusalPages: refusals.count, floor: audience.floor)] + pages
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
                idle: told.idle, wait: told.wait?.reason(situation.roster))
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
