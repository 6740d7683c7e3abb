import Placement
import SWIM

/// The part of a preflight that is about moves: it predicts them, unless a command has planned them, and finds their harms.
struct PlacementTrial {
    /// Which partitions the operation is about. The same plan may repair others.
    enum Scope {
        /// Those on members that are drained or replaced.
        case drained
        /// Those on members that are given up.
        case lost
        /// Those that have to leave a disk, and fit on no other of their node.
        case evicted(Set<PartitionID>)
        case resized(Resize)
        case declared(Set<String>)
        /// Those of a rebalance or a saved plan.
        case listed
    }

    /// The replicas that a move leaves a partition with.
    struct Change {
        var reassignment: Preflight.Reassignment
        /// Nil if the partition does not exist yet.
        var partition: Diagnosis?
        var group: GroupChange
    }

    /// The partitions that the operation would harm, by kind of harm.
    private struct Harms {
        var unavailable: [PartitionID] = []
        var belowMinimum: [PartitionID] = []
        /// Those that tolerate fewer failures while they move. A repair begins with a partition that is weaker already.
        var weakened: [PartitionID] = []
        /// Those that survive the loss of a node now, and would not afterwards.
        var fragile: [PartitionID] = []
        var shrunk: [PartitionID] = []
        var crowded: [PartitionID] = []
        /// Those that survive the loss of any rack now, and would not afterwards.
        var critical = CriticalRacks()
        var cordoned: CordonedMembers = CordonedMembers()
    }

    let request: OperationTrial
    /// As it is once the operation has begun.
    var cluster: ClusterSnapshot
    var scope: Scope
    /// The members whose replicas have to go.
    let leavers: [MemberID]

    /// Nil if the operation moves no replica, or while that cannot be told.
    init?(_ request: OperationTrial) {
        let (operation, agent) = (request.operation, request.cluster.agent)
        guard agent?.isPlanning != false, agent?.isCatchingUp != true else { return nil }
        (self.request, cluster) = (request, request.cluster)
        let names = request.emptied + operation.drainedDisks.map(\.node)
        let named = request.cluster.members.filter { names.contains($0.name) }
        var records = agent?.records ?? operation.records
        // A command gives up a dead broker that it empties at once, and agents after the recovery delay.
        if agent == nil ? operation.replacement == nil : !operation.directives.isEmpty {
            records += named.filter { $0.isDown && request.cluster[$0.name]?.id == $0.id }.map { .loss(of: $0.id) }
        }
        let lost = records.compactMap { if case .loss(let id) = $0 { id } else { nil } }
        let topics = records.compactMap { if case .topic(let topic) = $0 { topic.name } else { nil } }
        let isLoss =
            operation.isRemoval || operation.directives == [.confirm] || operation == .leave(drainsFirst: false)
        leavers = isLoss && !lost.isEmpty ? lost : named.map(\.id)
        if operation == .rebalance || operation.plan != nil {
            scope = .listed
        } else if !topics.isEmpty {
            scope = .declared(Set(topics))
            cluster.state.declare(cluster.coordinator.situation.configuration.topics)
        } else if var resize = operation.resize {
            resize.mayLower = true
            scope = .resized(resize)
        } else if !leavers.isEmpty {
            scope = isLoss ? .lost : .drained
        } else {
            return nil
        }
        cluster.assume(records)
        if let inherited = cluster.inherited {
            cluster.coordinator.target.goals = inherited.goals(in: table, situation)
        }
    }

    var operation: ClusterOperation { request.operation }
    var situation: Situation { cluster.coordinator.situation }
    var roster: Roster { cluster.coordinator.situation.roster }
    var table: ReplicaTable { cluster.state.partitions }

    /// - Complexity: that of a plan
    mutating func run() -> Preflight {
        var preflight = Preflight()
        preflight.findings = planDisks()
        if case .lost = scope { preflight.lostNodes = leavers.map(roster.name) }
        noteSoleCopies(in: &preflight)
        let covered = coveredPartitions
        if let refusal = giveUpAbsentNodes(among: covered) {
            preflight.findings = [refusal]
            return preflight
        }
        var trial: Coordinator.TrialPlan?
        if case .listed = scope {
        } else {
            trial = cluster.coordinator.trialPlan(in: table)
            if trial == nil {
                preflight.findings.append(
                    .unchecked("the moves", because: "the planner rejects the nodes or the constraints"))
                return preflight
            }
        }
        let changes = cluster.plan.map { $0.moves.map(change(by:)) } ?? trial.map(changes(in:)) ?? []
        preflight.reassignments = changes.map(\.reassignment)
        preflight.skipped = covered.filter(isLost).map(\.id)
        let open = covered.filter { !isLost($0) }
        let unmet = trial.map { shortfall(of: changes, among: open, after: $0) } ?? []
        preflight.findings += unmet + harms(of: changes) + obstacles(to: changes, among: open)
        preflight.findings += [lostPartitions(among: covered), internalTopics].compactMap(\.self)
        return preflight
    }

    /// Those that exist, in order.
    private var coveredPartitions: [Diagnosis] {
        (cluster.plan.flatMap { if case .listed = scope { $0.moves.map(\.partition) } else { nil } }
            ?? table.order.map { table.rows[Int($0)].id }.filter(covers))
            .compactMap { situation.diagnosis(of: $0, in: table) }
    }

    func covers(_ id: PartitionID) -> Bool {
        var partition: Diagnosis? { cluster.coordinator.situation.diagnosis(of: id, in: table) }
        switch scope {
        case .drained, .lost: return partition?.group.voters.contains(where: leavers.contains) == true
        case .evicted(let partitions): return partitions.contains(id)
        case .declared(let topics): return topics.contains(id.topic)
        case .listed: return false
        case .resized(let resize):
            guard resize.covers(id.topic), let partition, partition.replicationFactor > 0 else { return false }
            return (partition.voters.count != resize.replicas || !partition.upcomingVoters.isEmpty)
                && resize.mayChange(id.topic, factor: partition.replicationFactor, minInSync: partition.minInSync)
        }
    }

    // MARK: - What would move

    /// The moves of a trial plan that the coordinator would make.
    func changes(in trial: Coordinator.TrialPlan) -> [Change] {
        let moveOfPartition = Dictionary(trial.plan.moves.map { ($0.partition, $0) }) { first, _ in first }
        let misfits = trial.input.basis.rooms.misfits(among: trial.plan.moves).map(\.move.partition)
        let stuck = Set(trial.input.basis.refused.map(\.partition) + misfits)
        return trial.input.basis.partitions.compactMap { planned in
            guard covers(planned.id), !stuck.contains(planned.id) else { return nil }
            let (partition, move) = (situation.diagnosis(of: planned.id, in: table), moveOfPartition[planned.id])
            let before = partition?.group.voters.map(roster.name) ?? []
            let after = planned.replicas.filter { move?.remove.contains($0) != true } + (move?.add ?? [])
            let (add, remove) = (after.filter { !before.contains($0) }, before.filter { !after.contains($0) })
            // Without votes, a dead replica does no harm, so it stays until another node can take it.
            let isShort = partition.map { $0.voting == .none && after.count < $0.replicationFactor } == true
            guard !add.isEmpty || !remove.isEmpty && !(isShort && !leavers.isEmpty) else { return nil }
            return Change(
                reassignment: .init(
                    partition: planned.id, add: add, remove: remove, bytes: planned.bytes * UInt64(add.count)),
                partition: partition, group: GroupChange(target: after.compactMap(roster.id(named:))))
        }
    }

    private func change(by move: Move) -> Change {
        let partition = situation.diagnosis(of: move.partition, in: table)
        let staying = (partition?.heading ?? []).map(roster.name).filter { !move.remove.contains($0) }
        let after = operation.plan?[move.partition]?.replicas ?? staying + move.add.filter { !staying.contains($0) }
        return Change(
            reassignment: .init(partition: move.partition, add: move.add, remove: move.remove, bytes: move.copiedBytes),
            partition: partition,
            group: GroupChange(
                target: after.compactMap(roster.id(named:)), leader: move.leaderAfter.flatMap(roster.id(named:))))
    }

    // MARK: - Harms

    private func harms(of changes: [Change]) -> [Preflight.Finding] {
        var harms = Harms()
        for change in changes {
            guard let partition = change.partition, let row = table.row(of: partition.id) else { continue }
            compare(partition, row, with: change.group.target, noting: &harms)
        }
        return findings(about: harms)
    }

    private func compare(
        _ partition: Diagnosis, _ row: ReplicaTable.Row, with members: [MemberID], noting harms: inout Harms
    ) {
        let (group, before) = (partition.group, partition.standing)
        let copies = !members.allSatisfy(group.voters.contains)
        let polled = cluster.look.flatMap { look in
            look.place(of: row.id).map { look.groups[$0].copyStopsWrites == true }
        }
        if copies, before.takesWrites, polled ?? row.copyStopsWrites(of: group) { harms.unavailable.append(row.id) }
        if copies, partition.isWeakenedByCopies, !partition.lacksReplica { harms.weakened.append(row.id) }
        // A saved plan may lift cordons first, and has its own check for the others.
        if partition.voting == .none, operation.plan == nil {
            harms.cordoned.add(row.id, on: members.compactMap { roster[$0] })
        }
        if case .listed = scope, members.count < min(partition.minInSync ?? 0, row.replicationFactor) {
            harms.belowMinimum.append(row.id)
        }
        // A partition that is being moved has more members than it is meant to keep.
        guard partition.upcomingVoters.isEmpty else { return }
        if !leavers.isEmpty, group.voters.count > members.count, members.count == row.replicationFactor { return }
        if members.count < group.voters.count { harms.shrunk.append(row.id) }
        let after = GroupStanding(
            voters: members.map { .init(node: $0, condition: .inSync) }, leader: nil, replicationFactor: members.count,
            voting: before.voting, minInSync: before.minInSync)
        if after.spareReplicas <= 0, before.voters.count > before.neededForWrites {
            harms.fragile.append(row.id)
        } else if let rack = after.criticalRack(roster.rack), before.criticalRack(roster.rack) == nil {
            harms.critical.add(row.id, in: rack)
        } else if rackCount(of: members) < min(rackCount(of: group.voters), members.count) {
            harms.crowded.append(row.id)
        }
    }

    private func rackCount(of members: [MemberID]) -> Int { Set(members.map(roster.rack)).count }

    private func findings(about harms: Harms) -> [Preflight.Finding] {
        var findings: [Preflight.Finding] = []
        if !harms.unavailable.isEmpty {
            let text =
                "\(harms.unavailable.summary) would be unavailable for writes while the new replicas catch up: first lower "
                + "min.insync.replicas to the current replication factor, and restore it afterwards"
            findings.append(.init(.stopsWrites, text))
        }
        if !harms.belowMinimum.isEmpty {
            let text = "\(harms.belowMinimum.summary) would have fewer replicas than min.insync.replicas"
            findings.append(.init(.stopsWrites, text))
        }
        if !harms.weakened.isEmpty {
            let text =
                "\(harms.weakened.summary) would tolerate fewer failures while moving: \(Preflight.weakerMeanwhile)"
            findings.append(.init(.weakerMeanwhile, text))
        }
        if let text = harms.cordoned.text {
            // A confirmation must not keep the other repairs waiting.
            let isConfirmation = operation.directives == [.confirm]
            findings.append(.init(isConfirmation ? .waits : .nowhereToGo(unless: request.flagToLeaveReplicas), text))
        }
        if !harms.shrunk.isEmpty {
            // An operation that empties nodes gives up only replicas that are lost, or that it was told to move.
            let risk: Preflight.Risk = leavers.isEmpty ? .deletesReplicas : .fewerReplicas
            findings.append(.init(risk, "replicas of \(harms.shrunk.summary) would be deleted"))
        }
        if !harms.fragile.isEmpty {
            let text = "afterwards the loss of one node would stop writes to \(harms.fragile.summary)"
            findings.append(.init(.noSpareReplica, text))
        }
        if let text = harms.critical.text, Set(roster.entries.map { roster.rack(of: $0.id) }).count > 1 {
            findings.append(.init(.rackLossStopsWrites, "afterwards \(text)"))
        }
        if !harms.crowded.isEmpty {
            findings.append(.init(.fewerRacks, "\(harms.crowded.summary) would span fewer racks"))
        }
        return findings
    }

    private var internalTopics: Preflight.Finding? {
        guard case .resized(let resize) = scope else { return nil }
        let row = table.rows.first { row in
            row.replicationFactor > 0 && row.replicationFactor != resize.replicas && resize.covers(row.id.topic)
                && resize.sweepsUp(row.id.topic)
        }
        guard let row else { return nil }
        let effect =
            row.replicationFactor < resize.replicas
            ? "gets more replicas, too" : "keeps its replicas unless you specify it by name"
        return .init(.internalTopic, "the broker's internal topic \(row.id.topic) \(effect)")
    }
}

extension Diagnosis {
    /// The voters once the broker has finished its reassignment.
    var heading: [MemberID] { upcomingVoters.isEmpty ? group.voters : upcomingVoters }
}

extension Move {
    /// The bytes that all new replicas copy together.
    var copiedBytes: UInt64 { bytes.multipliedSaturating(by: UInt64(add.count)) }
}

/// The moves that keep a broker which Kafka has cordoned. Since 4.3.2 it refuses them.
struct CordonedMembers {
    private var partitions: [PartitionID] = []
    private var name: String?

    mutating func add(_ partition: PartitionID, on members: [Roster.Entry]) {
        guard let cordoned = members.first(where: { $0.isUnlistable && $0.name == name ?? $0.name }) else { return }
        name = cordoned.name
        partitions.append(partition)
    }

    var text: String? { name.map { Self.text(about: $0, keeping: partitions.summary) } }

    static func text(about name: String, keeping partitions: String) -> String {
        "broker \(name) is cordoned, so Kafka refuses to reassign \(partitions): lift the cordon with "
            + "'muster uncordon \(ShellWord.quoted(name))', and with --bootstrap-server if there are no agents"
    }
}
