import Placement
package import SWIM

extension ClusterNode {
    /// Handles an input of the driver of a broker that does not know Muster.
    @discardableResult
    package mutating func take(
        _ input: AdapterInput, at now: Instant, into effects: inout ClusterEffects
    ) -> AdapterOutput {
        if case .look(let look?, let beganAt, let clock) = input {
            let changes = LookChanges(from: polledBroker?.look, to: look)
            return take(.changes(changes, beganAt: beganAt, clock: clock), at: now, into: &effects)
        }
        if isRecorded { record(.adapter(input), at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        var output = AdapterOutput()
        switch input {
        case .attach(let memory, let changeTimeout):
            polledBroker = PolledBroker(
                local: local, memory: memory, changeTimeout: changeTimeout, scale: configuration.scale)
            trafficMeter = TrafficMeter(restored: memory.traffic)
            if !isSilent {
                describeItself(at: now) { [domain, polledBroker] in
                    ($0.domain, $0.facts.rack) = (domain, polledBroker?.rack)
                }
            }
        case .look(_, let beganAt, _):
            noteFailedPoll(beganAt: beganAt, at: now)
            reviewBrokerStop(at: now)
            noteLook(at: now, &output)
        case .stopped:
            noteBrokerStop(at: now, into: &effects)
            polledBroker?.isAnswering = false
            noteLook(at: now, &output)
        case .changes(_, let beganAt, _) where beganAt < polledBroker?.stoppedAt ?? beganAt:
            break
        case .changes(let changes, let beganAt, let clock):
            take(changes, beganAt: beganAt, clock: clock, at: now, &output, into: &effects)
            endDiskOrders(at: now, into: &effects)
        case .overdue(let beganAt):
            noteOverduePoll(beganAt: beganAt, at: now)
        case .focus:
            output.focus = polledBroker?.focus(on: movingPartitions + (diskKeeper?.mover.focus ?? []))
        case .throttle:
            output.throttle = takeThrottle()
            output.removesThrottles = removesThrottles
        case .ready:
            output.throttle = takeThrottle()
            output.leftovers = takeLeftovers(at: now)
            let turns = takeTurns(at: now)
            output.turns = choosingDisks(for: turns)
            output.diskChange = diskKeeper?.due.take() ?? takeUncordon(at: now)
            output.handOvers = takeHandOvers(at: now)
            polledBroker?.noteFailback(output.handOvers, at: now)
            output.takeOvers = takeTakeOvers(at: now)
            effects.note(output.turns)
        case .answers(let steps, let answers):
            for (step, answer) in zip(steps, answers) { polledBroker?.end(step, answer, at: now) }
            reportPolledGroups(at: now)
        case .disksRefused(let text):
            diskKeeper?.mover.noteRefusal(text)
        }
        if trafficMeter.takeSave(at: now) || polledBroker?.takeSave(at: now) == true {
            output.memory = polledBroker?.memory
            output.memory?.traffic = trafficMeter.saved
        }
        endInput(at: now, into: &effects)
        return output
    }

    /// The partitions with a step whose group has or gets a replica on this node.
    private var movingPartitions: [PartitionID] {
        stepPages.pages.flatMap { page in
            page.indices.filter { page[$0].involves(local) || page[$0].expectedVoters.contains(local) }
                .map { page[$0].partition }
        }
    }

    private mutating func take(
        _ changes: LookChanges, beganAt: Instant, clock: UInt64, at now: Instant, _ output: inout AdapterOutput,
        into effects: inout ClusterEffects
    ) {
        if polledBroker?.overduePollAt != beganAt { polledBroker?.overduePollAt = nil }
        let shown = (polledBroker?.look?.rules.nodes, polledBroker?.unmoved?.text, polledBroker?.recovery ?? [])
        let volatileGroups = polledBroker?.volatileGroups
        let rules = changes.rules ?? polledBroker?.look?.rules ?? BrokerRules()
        // Until the first report the room lacks the node's replicas. Adding them is no rise that has to last.
        if polledBroker?.hasReported == false, rules.room != nil || rules.disks != nil { roomWatch = RoomWatch() }
        let isOwnCluster = !isOfOtherCluster(rules)
        let isNewRack = polledBroker?.infersNewRack(rules) == true
        do {
            var cluster = surroundings(at: now)
            cluster.defersRack = isNewRack && (isSilent || !replication.comparison.hasAgreed)
            let former = isOwnCluster ? nil : polledBroker?.look
            let taken =
                isOwnCluster ? changes : LookChanges(from: former, to: changes.applied(to: former).ofOtherCluster)
            output.rival = polledBroker?.take(taken, beganAt: beganAt, clock: clock, in: cluster, at: now)
        }
        if isNewRack, polledBroker?.rack == rules.rack { requireApprovalForRack(at: now, into: &effects) }
        output.isLookTaken = isOwnCluster && output.rival == nil && polledBroker != nil
        // The view shows these from the look itself.
        if shown != (polledBroker?.look?.rules.nodes, polledBroker?.unmoved?.text, polledBroker?.recovery ?? [])
            || volatileGroups != polledBroker?.volatileGroups
        {
            replication.noteChange(.progress)
        }
        noteLook(at: now, &output)
        // Sightings expire sooner than the next survey of a large broker is due.
        guard !changes.isNarrow, output.reports == nil, let seen = polledBroker?.seenBrokers else { return }
        observer.noteSightings(in: [seen], at: now)
        publishAgentless(at: now)
    }

    /// Publishes what follows from a look, whether it has succeeded or not.
    private mutating func noteLook(at now: Instant, _ output: inout AdapterOutput) {
        guard polledBroker?.isAnswering == true else {
            noteBrokerAbsent(at: now)
            noteDisksAbsent(at: now)
            return followRoll(hasLooked: true, at: now)
        }
        guard let look = polledBroker?.look, let groups = polledBroker?.groupsWithStrangers else { return }
        for group in groups where group.member(look.heading.node) != nil {
            output.unreported.append((group.partition, polledBroker?.stranger(in: group) ?? ""))
        }
        if groups != shownStrangers {
            shownStrangers = groups
            replication.noteChange(.progress)
        }
        noteWatchedLeaders(at: now)
        output.reports = reportPolledGroups(at: now)
        output.isPaced = polledBroker?.isPaced ?? false
        output.removesThrottles = look.heading.throttles != nil && removesThrottles
        let steps = inbox.steps
        polledBroker?.paceCopies(for: steps, at: now)
        describe(look, unreported: output.unreported.count + look.heading.hidden, at: now)
        followRoll(hasLooked: true, at: now)
        output.needsFreshLook = needsFreshLook
        if watchesForAbsence || diskKeeper?.facts.work == .running { output.isPaced = true }
    }

    /// Tells the other members that this node's reports may be out of date.
    private mutating func noteOverduePoll(beganAt: Instant, at now: Instant) {
        guard polledBroker?.hasLooked(since: beganAt) == false, !isSilent else { return }
        polledBroker?.overduePollAt = beganAt
        let complaint = BrokerComplaint(.overduePoll, text: "\((now - beganAt) / .seconds(1)) s")
        describeItself(at: now) { attributes in
            if !attributes.troubles.isSlow { attributes.troubles.complaints.append(complaint) }
        }
    }

    /// A broker stays slow while its polls time out. One that fails them promptly has another fault.
    private mutating func noteFailedPoll(beganAt: Instant, at now: Instant) {
        polledBroker?.fail(lookBeganAt: beganAt)
        guard polledBroker?.overduePollAt != beganAt, !isSilent,
            replication.state.attributes(of: local)?.troubles.isSlow == true
        else { return }
        describeItself(at: now) { $0.troubles.complaints.removeAll { $0.kind == .overduePoll } }
    }

    private mutating func takeThrottle() -> Throttle? {
        let throttle = polledBroker?.throttle(for: inbox.steps)
        if throttle != nil { polledBroker?.hasThrottled = true }
        return throttle
    }

    /// Publishes what a look says about the node.
    private mutating func describe(_ look: Look, unreported: Int, at now: Instant) {
        guard let polledBroker, !isSilent else { return }
        var rules = look.rules
        let disks = followDisks(in: look, at: now)
        rules.room = disks?.list.room ?? rules.room
        var facts = takeFacts(from: rules, at: now)
        facts.disks = disks
        (facts.unmoved, facts.throttles) = (polledBroker.unmoved?.text, look.heading.throttles)
        facts.unsafeMoves = look.heading.unsafeMoves
        if everybodyReads(version: ProtocolVersion.acceptance) { facts.onlyCopies = polledBroker.unmoved?.onlyCopies }
        let complaints = readable(polledBroker.complaints)
        describeItself(at: now) { [domain] attributes in
            (attributes.brokerName, attributes.isBrokerDrained) = (look.heading.node, look.heading.isDrained)
            attributes.isBrokerCordoned = look.heading.isCordoned
            (attributes.facts, attributes.domain) = (facts, domain)
            attributes.troubles.unreported = unreported
            attributes.troubles.missesLeaders = polledBroker.missesLeaders
            // A late answer is unknown, so the broker is slow until a poll is on time again.
            let overdue = attributes.troubles.complaints.filter { $0.kind == .overduePoll }
            attributes.troubles.complaints = complaints + (polledBroker.overduePollAt == nil ? [] : overdue)
        }
    }

    /// Publishes what has changed of the broker's replicas. Returns all of them if they were all looked at.
    @discardableResult
    private mutating func reportPolledGroups(at now: Instant) -> [ReplicaReport]? {
        let steps = inbox.steps
        let version = commonVersion
        polledBroker?.keepRefusals(of: steps)
        polledBroker?.untold.version = version
        switch polledBroker?.takeReports() {
        case .all(let reports)?:
            takeReport(reports, at: now)
            return reports
        case .changes(let reports, let removed)?: takeReport(changed: reports, removed: removed, at: now)
        case nil: break
        }
        return nil
    }

    private mutating func takeTurns(at now: Instant) -> [Turn] {
        let steps = inbox.steps.filter { $0.leader == local }
        guard !steps.isEmpty, polledBroker?.isPassOver == false else {
            polledBroker?.isPassOver = true
            return []
        }
        let turns: [Turn]
        do {
            let cluster = surroundings(at: now)
            turns = polledBroker?.turns(for: steps, in: cluster, at: now) ?? []
        }
        reportPolledGroups(at: now)
        return turns
    }

    /// What would become of each of some steps if its turn came now. Nothing changes. Empty while the broker does not
    /// answer.
    package func turns(for steps: [ReplicaStep], at now: Instant) -> [Turn] {
        let cluster = surroundings(at: now)
        return steps.compactMap { step in
            polledBroker?.outcome(of: step, in: cluster, at: now).map { Turn(step: step, outcome: $0) }
        }
    }

    private func surroundings(at now: Instant) -> PolledBroker.Surroundings {
        let (state, observations) = (replication.state, observer.voterObservations)
        var members: [BrokerNames.Candidate] = []
        var relieved: [MemberID] = []
        var closed: [MemberID] = []
        var expected: [MemberID] = []
        var givenUp: [MemberID] = []
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot) else { continue }
            let attributes = state.attributes(of: member.id) ?? observations.attributes(of: member.id)
            members.append(
                BrokerNames.Candidate(member: member, broker: attributes?.brokerName, domain: attributes?.domain ?? []))
            let isOverdue = now - membership.stateSince(at: slot) >= configuration.recoverAfter
            if membership.isRemoved(at: slot) || orders.directives.isConfirmed(member.id) {
                givenUp.append(member.id)
            } else if orders.directives.maintenanceEnd(of: member.name, at: now) != nil {
                expected.append(member.id)
            } else if !member.state.isPresent, isOverdue || attributes?.stopping == .gone {
                givenUp.append(member.id)
            }
            switch orders.directives.order(for: member.name, at: now) {
            case .maintenance?, .drain?, .replace?: relieved.append(member.id)
            case .cordon?: closed.append(member.id)
            default: if attributes?.facts.room == 0 || attributes?.isBrokerDrained == true { closed.append(member.id) }
            }
        }
        // Just after a restart, the member list may lack most nodes.
        let knowsAll = membership.hasJoined && !membership.hasDoubts
        let nodeCount = knowsAll ? nodesForReplicas : .max
        return PolledBroker.Surroundings(
            members: members,
            agentless: observations.agentless.named.map { BrokerIdentity(name: $0.name, member: $0.member) },
            evidence: nodeStandings.noting(state.partitions.contacts), table: state.partitions,
            nodeCount: nodeCount, relieved: relieved, closed: closed, expected: expected, givenUp: givenUp,
            recoverAfter: configuration.recoverAfter,
            resizes: Resizes(orders.directives), retention: configuration.membership.retention,
            directives: orders.directives)
    }
}
