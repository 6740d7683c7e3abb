import Placement
import SWIM

/// What would keep the moves from running as they are shown.
extension PlacementTrial {
    /// Kafka before 4.3 ends no reassignment beside a dead replica, so a command replaces those that it meets. Returns
    /// the refusal if too many brokers are down for that.
    mutating func giveUpAbsentNodes(among covered: [Diagnosis]) -> Preflight.Finding? {
        guard cluster.agent == nil else { return nil }
        if !situation.brakes(hasQuorum: true).isEmpty, let text = request.absence(among: request.allPartitions) {
            return Preflight.Finding(refusing: ObjectionCode.nodeDown.reason(text))
        }
        let absent = operation.plan == nil ? request.absent(among: covered) : []
        if !absent.isEmpty { cluster.assume(absent.map { .loss(of: $0.id) }) }
        return nil
    }

    func obstacles(to changes: [Change], among open: [Diagnosis]) -> [Preflight.Finding] {
        let moves = changes.map(\.reassignment)
        let waits = [absentLeaver, absentMembers(among: open, moves), waitingMoves(among: changes)].compactMap(\.self)
        let risk: Preflight.Risk = cluster.agent == nil ? .nowhereToGo(unless: request.flagToLeaveReplicas) : .waits
        let others = [
            misfit, replacedMembers(among: open, moves), racklessReceivers(of: moves), idleSuccessor(in: moves),
            unfitSuccessor(in: moves), starvedCopies(among: changes, open),
        ]
        return waits.map { Preflight.Finding(risk, $0) } + others.compactMap(\.self)
    }

    /// A replacement does not wait for a node whose agent has died too.
    private var absentLeaver: String? {
        guard cluster.agent != nil, case .drained = scope else { return nil }
        let entry = request.emptied.compactMap { cluster[$0] }.first {
            $0.isDown && !request.cluster.coordinator.situation.directives.isConfirmed($0.id)
                && ($0.isPresent || operation.replacement == nil)
        }
        return entry.map {
            "\($0.name) is down, so its replicas wait for its return, the recovery delay or 'muster plan confirm'"
        }
    }

    /// Only a repair goes on while another replica of its partition is down, and a move that just drops that replica.
    private func absentMembers(among open: [Diagnosis], _ moves: [Preflight.Reassignment]) -> String? {
        if case .lost = scope { return nil }
        guard cluster.members.contains(where: \.isDown) else { return nil }
        let waiting = open.filter { partition in
            let move = moves.element(partition.id, sortedBy: \.partition)
            let isDrop = move?.add.isEmpty == true && move?.remove == request.absent(among: [partition]).map(\.name)
            return !isDrop && !partition.group.voters.contains { leavers.contains($0) && roster[$0]?.isDown == true }
        }
        return request.absence(among: waiting)
    }

    private func replacedMembers(among open: [Diagnosis], _ moves: [Preflight.Reassignment]) -> Preflight.Finding? {
        let names = request.absent(among: open).filter { !leavers.contains($0.id) }.map(\.name)
            .filter { name in moves.contains { $0.remove.contains(name) } }
        guard !names.isEmpty else { return nil }
        return .init(.underReplicated, "\(request.subject(names)) down, and the plan removes replicas from there")
    }

    /// The moves whose first step would be to wait for a broker that runs.
    private func waitingMoves(among changes: [Change]) -> String? {
        guard operation != .rebalance else { return nil }
        let situation = situation
        let waiting: [(partition: PartitionID, member: MemberID?)] = changes.compactMap { change in
            guard let partition = change.partition, partition.upcomingVoters.isEmpty, !isLost(partition) else {
                return nil
            }
            var rules = situation.rules(for: change.group, of: partition)
            // A change of the leader would only come before the wait.
            rules.lastToLead = []
            guard case .wait = rules.next else { return nil }
            guard partition.group.leader != nil else { return (partition.id, nil) }
            let behind = partition.voters.first {
                $0.condition != .inSync && roster[$0.id]?.isDown == false && change.group.target.contains($0.id)
            }
            return behind.map { (partition.id, $0.id) }
        }
        guard let first = waiting.first else { return nil }
        let cause = first.member.flatMap { roster[$0] }.map { entry in
            entry.hasFailedDisk
                ? request.failedDisk(of: entry.name)
                : "the replica on \(cluster.title(entry.name)) is out of sync: wait until it has caught up"
        }
        return "\(waiting.map(\.partition).summary) cannot move yet, because \(cause ?? "there is no leader")"
    }

    /// Only a saved plan can have a move that does not fit.
    private var misfit: Preflight.Finding? {
        guard operation.plan != nil, let moves = cluster.plan?.moves else { return nil }
        let unbegun = moves.filter { situation.diagnosis(of: $0.partition, in: table)?.upcomingVoters.isEmpty == true }
        return Rooms(in: table, situation, cluster.coordinator.target).misfits(among: unbegun).first.map {
            .init(.nowhereToGo(unless: nil), "broker \($0.node ?? "") has no capacity for \($0.move.partition)")
        }
    }

    private func racklessReceivers(of moves: [Preflight.Reassignment]) -> Preflight.Finding? {
        let running = cluster.members.filter(\.isPresent)
        guard table.voting == .none, running.contains(where: { roster.rack(of: $0.id) != nil }) else { return nil }
        let names = running.filter { roster.rack(of: $0.id) == nil }.map(\.name)
            .filter { name in moves.contains { $0.add.contains(name) } }
        guard !names.isEmpty else { return nil }
        let text =
            "\(request.subject(names)) without a broker.rack, which counts as a rack of its own: set it first, or "
            + "replicas may end up in the same real rack"
        return .init(.fewerRacks, text)
    }

    /// The planner gives a successor its replicas in any state.
    private func unfitSuccessor(in moves: [Preflight.Reassignment]) -> Preflight.Finding? {
        guard let name = operation.replacement?.successor, let successor = cluster[name], successor.standing.isAlarmed,
            moves.contains(where: { $0.add.contains(name) })
        else { return nil }
        let cause = successor.hasFailedDisk ? "one of its disks has failed" : "its broker has an alarm"
        return .init(.nowhereToGo(unless: nil), "\(cluster.title(name)) cannot take replicas, because \(cause)")
    }

    private func idleSuccessor(in moves: [Preflight.Reassignment]) -> Preflight.Finding? {
        guard let (name, successor) = operation.replacement else { return nil }
        let copies = moves.filter { $0.remove.contains(name) }
        let count = copies.count { $0.add.contains(successor) }
        guard count < copies.count else { return nil }
        let text =
            "\(cluster.title(successor)) gets only \(count) of the \(copies.count) replicas: it has the others already, "
            + "lacks capacity, or would share a rack with another replica"
        return .init(.partial, text)
    }

    // MARK: - Disks

    /// Lets the coordinator place what the drain of a disk evicts. Returns the findings about moves between disks.
    mutating func planDisks() -> [Preflight.Finding] {
        guard let name = operation.drainedDisks.first?.node,
            let place = cluster.members.firstIndex(where: { $0.name == name && $0.isPresent })
        else { return (cluster.plan?.disks ?? []).flatMap(findings(about:)) }
        let layout = DiskLayout(of: cluster.members[place], draining: operation.drainedDisks, in: table, situation)
        let pace = DiskPace(limit: situation.configuration.maximumBytesPerSecond, brokers: 1) {
            [table, writes = cluster.coordinator.writes] in writes[$0] ?? table.row(of: $0)?.traffic ?? 0
        }
        let plan =
            cluster.plan?.disks.first
            ?? layout.map { DiskPlan(evacuating: $0, pace: pace, isCommand: cluster.agent == nil) }
        scope = .evicted(Set(plan?.evicted ?? []))
        guard let plan else {
            return [.unchecked("the moves", because: "\(name) does not report where its replicas are")]
        }
        cluster.members[place].attributes?.facts.disks?.evicted = plan.evicted
        cluster.assume([])
        return findings(about: plan)
    }

    private func findings(about plan: DiskPlan) -> [Preflight.Finding] {
        let subject = "moves between the disks of \(cluster.title(plan.broker))"
        var findings =
            operation.plan == nil ? [] : plan.obstacle.map { [Preflight.Finding(.nowhereToGo(unless: nil), $0)] } ?? []
        if plan.isHeldBack, let hazard = plan.hazard {
            findings.append(
                .init(.partial, "the disks of broker \(plan.broker) stay uneven without --force: \(hazard)"))
        }
        guard !plan.copies.isEmpty else { return findings }
        if let hazard = plan.hazard { findings.append(.init(.unsafeVersion, "\(subject) are not safe: \(hazard)")) }
        guard let cause = plan.unthrottled else { return findings }
        let risk: Preflight.Risk =
            situation.configuration.maximumBytesPerSecond > 0 ? .nowhereToGo(unless: nil) : .unthrottled
        return findings + [.init(risk, "\(subject) cannot be throttled: \(cause)")]
    }
}
