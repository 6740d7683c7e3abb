import SWIM

extension ClusterNode {
    /// Stands for election, asks voters or renews the majority, if that is due.
    mutating func advanceElection(at now: Instant, into effects: inout ClusterEffects) {
        guard election.isVoter else { return }
        let abstains = abstains(at: now)
        let outcome = election.advance(to: now, membership, abstains: abstains)
        follow(outcome, at: now, into: &effects)
        guard let request = outcome.request else { return }
        for id in outcome.asked {
            guard let member = membership.member(id) else { continue }
            effects.network.send(.promiseRequest, to: member, counting: &statistics) { request.write(to: &$0) }
        }
    }

    /// Answers a candidate that asks for a promise, or a coordinator that renews it.
    mutating func receive(
        _ request: PromiseRequest, from member: Member, at now: Instant, into effects: inout ClusterEffects
    ) {
        guard hasPresentVoters(member.id) else { return }
        var outcome = Election.Outcome()
        let abstains = abstains(at: now)
        let reply = election.receive(request, from: member.id, membership, abstains: abstains, at: now, &outcome)
        follow(outcome, at: now, into: &effects)
        guard let reply else { return }
        effects.network.send(.promiseReply, to: member, counting: &statistics) { reply.write(to: &$0) }
    }

    /// Acts on what an input has changed in the election.
    mutating func follow(_ outcome: Election.Outcome, at now: Instant, into effects: inout ClusterEffects) {
        statistics.implausibleEpochs &+= outcome.implausibleEpochs
        replication.raiseGroupEpochLimit(to: election.candidate.epochLimit)
        if outcome.isPromiseNew {
            statistics.promises &+= 1
            effects.persisted = persistedState(at: now)
            effects.markViewChanged()
        }
        if let epoch = outcome.endedTenure { endTenure(epoch: epoch, at: now, into: &effects) }
        if outcome.isElected { beginTenure(at: now, into: &effects) }
    }

    // MARK: - Tenure

    /// - Parameter epoch: the highest one that is known.
    private mutating func endTenure(epoch: UInt64, at now: Instant, into effects: inout ClusterEffects) {
        effects.markViewChanged()
        coordinator = nil
        publishEndOfTenure(epoch: epoch, at: now)
    }

    private mutating func beginTenure(at now: Instant, into effects: inout ClusterEffects) {
        guard let epoch = election.candidate.epoch else { return }
        var coordinator = Coordinator(epoch: epoch, configuration: configuration, at: now)
        coordinator.inherited = newestPlan()
        self.coordinator = coordinator
        effects.markViewChanged()
        publishWholePlan(at: now)
    }

    /// Publishes that this node does not coordinate any more, so that its pages are void.
    ///
    /// - Parameter keepsPlan: whether its last plan stays, because there is no newer one yet.
    mutating func publishEndOfTenure(epoch: UInt64, keepsPlan: Bool = true, at now: Instant) {
        var tenure = TenureAnnouncement(epoch: epoch, isActive: false)
        tenure.floor = replication.state.lastVersion
        tenure.generation = keepsPlan ? 0 : 1
        replication.publish([(StateKey(.tenure), .tenure(tenure), tenure.encoded())], at: now)
    }

    /// Drops the last plan of this node's former tenure, once a successor has published a plan that continues it.
    mutating func dropFormerPlan(at now: Instant) {
        guard case .moves(let former)? = replication.state.owner(local)?.pages(.moves).first?.payload,
            let (owner, tenure) = highestTenure(hasPlan: true), owner != local, tenure.epoch > former.epoch
        else { return }
        publishEndOfTenure(epoch: election.candidate.highestEpoch, keepsPlan: false, at: now)
    }
}
