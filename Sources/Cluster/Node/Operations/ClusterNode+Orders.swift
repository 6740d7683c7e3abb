package import Placement
package import SWIM

extension ClusterNode {
    /// Takes an operator's order, whole or not at all.
    ///
    /// - Returns: the reason if it is refused.
    package mutating func accept(_ order: OperatorOrder, at now: Instant, into effects: inout ClusterEffects) -> Reason?
    {
        if isRecorded { record(.order(order), at: now) }
        defer { if isRecorded { record(effects) } }
        if let objection = objection(to: order, at: now) { return objection }
        beginInput(at: now, effects)
        let isInformed = replication.comparison.hasAgreed
        switch order {
        case .directives(let directives):
            for directive in directives { orders.take(directive, isInformed: isInformed, at: now) }
        case .voters(let names, _):
            if isMajorityLost { force(names, at: now, into: &effects) }
            orders.take([.voters(VoterList(names).voters)], isInformed: isInformed, at: now)
        case .resize(let resize):
            orders.take(records(for: resize), isInformed: isInformed, at: now)
        case .disk(let disk):
            orders.take([.disk(disk)], isInformed: isInformed, at: now)
        case .acceptLoss(let nodes):
            orders.take(missingMembers(named: nodes).map { .acceptedLoss(of: $0) }, isInformed: isInformed, at: now)
        case .roll(let roll):
            orders.take([.roll(roll)], isInformed: isInformed, at: now)
        case .endRoll(let token, let isFinished):
            guard let record = orders.directives[.roll], record.roll?.token == token else { return nil }
            _ = orders.end(
                record, because: (isFinished ? EndingCode.done : .void).reason("its command has ended"), at: now)
        }
        keepDirectives(isOwn: true, at: now, into: &effects)
        followVoters(at: now, into: &effects)
        followRoll(at: now)
        endInput(at: now, into: &effects)
        return nil
    }

    func objection(to order: OperatorOrder, at now: Instant) -> Reason? {
        if case .directives(let directives) = order { return objection(toAll: directives)?.reason }
        guard !isSilent else { return ObjectionCode.notServing.reason("the node is leaving") }
        guard !election.candidate.voters.isEmpty else {
            return ObjectionCode.noVoters.reason("no voters are configured in 'cluster.voters'")
        }
        if let refusalToSave { return refusalToSave }
        guard orders.directives.hasRoom(for: 1) else {
            return ObjectionCode.tooManyDirectives.reason("too many operations are active: end some first")
        }
        switch order {
        case .voters(let names, let isForced): return objection(toVoters: names, isForced: isForced, at: now)
        case .resize(let resize): return refusalToAct ?? objection(to: resize)
        case .disk(let disk): return refusalToAct ?? objection(to: disk)
        case .acceptLoss(let nodes): return refusalToAct ?? objection(toAcceptingLossOf: nodes)
        case .roll(let roll): return refusalToAct ?? objection(to: roll, at: now)
        case .directives, .endRoll: return nil
        }
    }
}
