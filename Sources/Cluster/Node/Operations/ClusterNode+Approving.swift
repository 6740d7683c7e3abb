package import Placement
package import SWIM

extension ClusterNode {
    /// How much the coordinator may do, by the most careful voter that is present, and by the broker's version.
    package var act: ClusterConfiguration.Act {
        guard unsafeMoves == nil else { return .never }
        return orders.directives.active(.rivalry) == nil ? configuredAct : min(configuredAct, .onEvents)
    }

    /// ``BrokerFacts/unsafeMoves`` of the local broker, or of any present member.
    ///
    /// - Complexity: O(members)
    var unsafeMoves: String? {
        if let text = polledBroker?.look?.heading.unsafeMoves { return text }
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot), member.state.isPresent,
                let text = replication.state.attributes(of: member.id)?.facts.unsafeMoves
            else { continue }
            return text
        }
        return nil
    }

    var configuredAct: ClusterConfiguration.Act {
        let voters = election.ownElectorate.compactMap { $0.flatMap(replication.state.attributes(of:)) }
        return voters.map { $0.shared.act ?? .always }.min() ?? configuration.act
    }

    /// Why an order that would change something is refused; nil if it is not.
    var refusalToAct: Reason? {
        if let unsafeMoves { return ObjectionCode.brokerVersion.reason("Muster moves nothing: \(unsafeMoves)") }
        guard act == .never else { return nil }
        return ObjectionCode.actNever.reason(
            "placement.act is never, so Muster changes nothing: set it to on-events on every voter, and run "
                + "'muster reload' there")
    }

    /// What the coordinator proposes; nil if nothing, or if it is gone.
    package var proposal: ProposalView? {
        guard let (id, tenure) = highestTenure(), isPresent(id), let summary = tenure.proposal,
            let owner = replication.state.owner(id)
        else { return nil }
        let listed = owner.pages(.proposal).prefix(tenure.proposalPages).flatMap { entry -> [PlannedMove] in
            guard case .moves(let page) = entry.payload, page.generation == summary.id else { return [] }
            return page.elements
        }
        return ProposalView(summary, moves: listed.sorted { $0.ordinal < $1.ordinal }.map(\.move))
    }

    /// The last approval; nil if there is none, or if it ended more than a minute ago.
    func approvalView(at now: Instant) -> ApprovalView? {
        guard let record = orders.directives[.approval], let approval = record.approval,
            record.isActive || record.endedAt.map({ now - $0 }) ?? record.age(at: now) < .seconds(60)
        else { return nil }
        return ApprovalView(proposal: approval.proposal, ending: record.ending)
    }

    /// Lets the coordinator make the moves of its proposal.
    ///
    /// - Parameter id: the proposal that the operator has seen.
    /// - Returns: the reason if the approval is refused.
    package mutating func approve(_ id: UInt32, at now: Instant, into effects: inout ClusterEffects) -> Reason? {
        if isRecorded { record(.approve(proposal: id), at: now) }
        defer { if isRecorded { record(effects) } }
        guard !isSilent else { return ObjectionCode.notServing.reason("the node is leaving") }
        if let refusal = refusalToAct ?? refusalToSave { return refusal }
        guard let summary = proposal?.summary else { return ObjectionCode.noProposal.reason("there is no proposal") }
        guard summary.id == id else {
            return ObjectionCode.otherProposal.reason(
                "the proposal has changed: review the new one with 'muster plan show'")
        }
        beginInput(at: now, effects)
        orders.take([.approval(Approval(of: summary))], isInformed: replication.comparison.hasAgreed, at: now)
        keepDirectives(isOwn: true, at: now, into: &effects)
        endInput(at: now, into: &effects)
        return nil
    }

    /// Keeps a rack that no operator has changed from starting moves. Call it before that rack is published.
    mutating func requireApprovalForRack(at now: Instant, into effects: inout ClusterEffects) {
        guard configuredAct == .always else { return }
        if case .rivalry? = orders.directives.active(.rivalry)?.content { return }
        orders.take([.newRack], isInformed: true, at: now)
        keepDirectives(isOwn: true, at: now, into: &effects)
    }

    /// Why Muster has stopped rebalancing, and how to go on; nil if it has not.
    var rivalryWarning: Reason? {
        switch orders.directives.active(.rivalry)?.content {
        case .rivalry(let partition)?: ClusterWarning.anotherBalancer(partition).reason
        case .newRack?: ClusterWarning.racksChanged.reason
        default: nil
        }
    }
}
