import Placement
import SWIM

/// Changes the voters while the cluster runs. ``VoterList`` says why that is safe.
extension ClusterNode {
    /// How long an order for other voters waits for them.
    private static let voterPatience: Nanoseconds = .seconds(30)

    /// Adopts a later list, takes the next step of a change as the coordinator, and confirms what is on disk.
    mutating func followVoters(at now: Instant, into effects: inout ClusterEffects) {
        if listKeeper.handsOverUntil.map({ $0 <= now }) ?? false {
            listKeeper.handsOverUntil = nil
            effects.markViewChanged()
        }
        guard !isSilent else { return }
        if let heard = listKeeper.takeHeard(), heard.stamp > election.list.stamp,
            heard.stamp.epoch <= election.candidate.epochLimit
        {
            adopt(heard, at: now, into: &effects)
        }
        if isChangingVoters { advanceChange(at: now, into: &effects) }
        guard election.list.isWritten else { return }
        let list = election.list
        // A list of a former coordinator must not win after this voter has helped to elect the next one.
        let confirms = isChangingVoters && observer.isVoter && list.stamp.epoch >= election.promise.promisedEpoch
        let statement = VoterStatement(list, keeps: confirms ? keptDigest : nil)
        guard statement != listKeeper.saving ?? listKeeper.told else { return }
        listKeeper.saving = statement
        effects.persisted = persistedState(at: now)
        if !configuration.confirmsSaves, canSave { publishVoters(at: now) }
    }

    /// Publishes the list that has reached the disk.
    mutating func publishVoters(at now: Instant) {
        guard let statement = listKeeper.saving.take() else { return }
        listKeeper.told = statement
        compareSettings(at: now)
    }

    /// Whether a candidate's list is at least as late as this node's.
    func hasPresentVoters(_ id: MemberID) -> Bool {
        guard election.list.isWritten else { return true }
        return replication.state.attributes(of: id)?.shared.statement.map { $0.list.stamp >= election.list.stamp }
            ?? false
    }

    /// The voters that the cluster is changing to; nil if it is not.
    var nextVoters: [String]? {
        orders.directives.active(.voters)?.voters ?? (election.list.isJoint ? election.list.others : nil)
    }

    private var isChangingVoters: Bool { nextVoters != nil }

    /// Equal on voters that have saved the same orders, and know of the same partitions.
    private var keptDigest: UInt64 {
        orders.directives.digest &+ UInt64(observer.memory.existedCount)
    }

    private mutating func adopt(_ list: VoterList, at now: Instant, into effects: inout ClusterEffects) {
        if list.isJoint || list.voters != election.list.voters {
            listKeeper.handsOverUntil = now + configuration.renewInterval.multipliedSaturating(by: 3)
        }
        let outcome = election.adopt(list, membership)
        configuration.voters = list.voters
        orders.isVoter = list.isKeeper(membership.localMember.name)
        observer.become(voter: orders.isVoter, at: now)
        observer.reconfigure(configuration, majority: election.candidate.majority)
        observer.listen(to: election.electorate.compactMap { $0 }, in: replication.state, at: now)
        election.replaceSettings(sharedSettings, comparingWith: replication.state)
        follow(outcome, at: now, into: &effects)
        coordinator?.reconfigure(configuration, at: now)
        publishDirectives(at: now)
        effects.markViewChanged()
    }

    // MARK: - The way back

    /// Whether this node misses so many voters that no coordinator can be elected.
    var isMajorityLost: Bool { election.list.electorates.contains { !isMajorityPresent($0) } }

    /// Whether this node has started too recently to have found the voters. That has a time limit, because a sole
    /// survivor never catches up.
    private func isLookingForVoters(at now: Instant) -> Bool {
        isCatchingUp && hasJustStarted(at: now)
    }

    func isMajorityPresent(_ names: [String], without excluded: String? = nil) -> Bool {
        names.count { $0 != excluded && membership.presentMember(named: $0) != nil } >= names.count.majority
    }

    /// Writes a list without any majority. It is later than all that this node has heard of, so every member adopts it.
    mutating func force(_ names: [String], at now: Instant, into effects: inout ClusterEffects) {
        var list = VoterList(names)
        (list.stamp, list.others) = (election.list.stamp, election.list.voters)
        let epoch = max(election.candidate.highestEpoch, list.stamp.epoch) + 1
        adopt(list.written(in: epoch), at: now, into: &effects)
    }

    // MARK: - The coordinator

    private mutating func advanceChange(at now: Instant, into effects: inout ClusterEffects) {
        guard let epoch = election.candidate.epoch, election.candidate.hasQuorum(at: now), let wanted = nextVoters
        else { return }
        guard canSave else { return offerResignation(at: now) }
        let list = election.list
        // First a list of this epoch has to overrule whatever a former coordinator has begun.
        guard list.stamp.epoch == epoch else { return adopt(list.written(in: epoch), at: now, into: &effects) }
        guard list.electorates.allSatisfy({ haveConfirmed($0) }) else { return }
        if orders.commitVoters(at: now) {
            keepDirectives(isOwn: true, at: now, into: &effects)
        } else if list.isJoint || (wanted != list.voters && isMajorityPresent(wanted)) {
            // A joint list would leave no coordinator while the majority of the new voters is away.
            adopt(list.step(towards: wanted).written(in: epoch), at: now, into: &effects)
        } else if let record = orders.directives.active(.voters), let ending = ending(of: record, at: now) {
            _ = orders.end(record, because: ending, at: now)
            keepDirectives(isOwn: true, at: now, into: &effects)
        }
    }

    /// Why an order for other voters ends that has no next step; nil if it may still get one.
    private func ending(of record: DirectiveEntry, at now: Instant) -> Reason? {
        guard record.voters != election.list.voters else { return EndingCode.done.reason("these are the voters") }
        // Otherwise the voters would change whenever these members return, maybe months later.
        guard coordinator?.hasPlanned == true, record.age(at: now) >= Self.voterPatience else { return nil }
        return EndingCode.void.reason("most of these members are down")
    }

    /// Whether a majority of some voters has saved this coordinator's list, and all its orders.
    private func haveConfirmed(_ names: [String]) -> Bool {
        let own = VoterStatement(election.list, keeps: keptDigest)
        let count = names.count { name in
            membership.presentMember(named: name).flatMap(replication.state.attributes(of:))?.shared.statement == own
        }
        return count >= names.count.majority
    }

    // MARK: - Refusals

    /// Why these members cannot become the voters now; nil if they can.
    func objection(toVoters names: [String], isForced: Bool, at now: Instant) -> Reason? {
        guard [1, 3, 5].contains(names.count), VoterList(names).voters.count == names.count else {
            return ObjectionCode.badVoters.reason("specify 1, 3 or 5 different members")
        }
        for name in names {
            if let objection = objection(toVoter: name) { return objection }
        }
        guard
            [names, election.list.voters].allSatisfy({ $0.joined(separator: ",").utf8.count <= VoterList.longestText })
        else {
            return ObjectionCode.badVoters.reason("the voters' names must not exceed 250 bytes in total")
        }
        guard !isMajorityLost else {
            guard !isLookingForVoters(at: now) else {
                return ObjectionCode.voterJoining.reason(
                    "this agent has just started, and has not reached the voters yet: try again")
            }
            let text = "most voters are down: start them, or use --force if they are permanently lost"
            return isForced ? nil : ObjectionCode.noQuorum.reason(text)
        }
        guard isForced || !liftsActNever(names) else {
            return ObjectionCode.voterUnfit.reason(
                "placement.act is never on a current voter but on none of the new ones, so Muster would start to "
                    + "move replicas: set it there and run 'muster reload', or use --force")
        }
        guard coordinationView(at: now).coordinator == nil else { return nil }
        return ObjectionCode.noCoordinator.reason("the voters have not elected a coordinator yet")
    }

    /// Whether Muster only observes now, and would act with these voters.
    func liftsActNever(_ names: [String]) -> Bool {
        guard configuredAct == .never else { return false }
        return !names.contains { name in
            membership.presentMember(named: name).flatMap(replication.state.attributes(of:))?.shared.act == .never
        }
    }

    private func objection(toVoter name: String) -> Reason? {
        let bearers = members(named: name)
        guard !bearers.isEmpty else { return ObjectionCode.unknownNode.reason("no member is named \(name)") }
        guard let member = bearers.first(where: { $0.state == .alive }) else {
            return ObjectionCode.voterNotAlive.reason("\(name) is not alive")
        }
        guard let shared = replication.state.attributes(of: member.id)?.shared else {
            return ObjectionCode.voterJoining.reason("\(name) has only just joined: try again")
        }
        guard !shared.voters.isEmpty else {
            return ObjectionCode.voterUnfit.reason("\(name) has no 'cluster.voters' setting, so it cannot vote")
        }
        let topics = election.ownElectorate.compactMap { $0.flatMap(replication.state.attributes(of:))?.shared.topics }
        guard topics.isEmpty || topics.contains(shared.topics ?? 0) else {
            return ObjectionCode.voterUnfit.reason(
                "\(name) is configured with different topics than the voters, and would apply them as coordinator"
            )
        }
        return nil
    }
}
