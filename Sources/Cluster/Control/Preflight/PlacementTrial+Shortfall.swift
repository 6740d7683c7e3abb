import Placement

/// The partitions that an operation has to change, and cannot.
extension PlacementTrial {
    /// Whether the replica that has to go is unreadable, and too few others are left to rebuild it.
    func isLost(_ partition: Diagnosis) -> Bool {
        guard case .resized = scope else { return !partition.hasQuorum && isRebuilt(partition) }
        return !partition.hasQuorum && partition.voters.allSatisfy(isUnreadable)
    }

    func lostPartitions(among covered: [Diagnosis]) -> Preflight.Finding? {
        let lost = covered.filter(isLost)
        guard let first = lost.first else { return nil }
        let cause = cluster.coordinator.refusal(of: first)?.reason.text ?? "no replica is in sync"
        return .init(
            .underReplicated,
            "\(lost.map(\.id).summary) cannot be \(operation.resize == nil ? "rebuilt" : "copied"), and would be skipped: \(cause)"
        )
    }

    /// A repair that would erase data waits by itself. Only an operation that has to empty the node is refused for that.
    mutating func noteSoleCopies(in preflight: inout Preflight) {
        let found = table.soleCopies(on: leavers.filter { !situation.directives.acceptsLoss(of: $0) }, by: roster)
        guard !found.isEmpty else { return }
        let holders = found.flatMap(\.copies.holders).sorted().withoutRepetitions
        preflight.soleHolders = holders.map(roster.name)
        cluster.assume(holders.map { .acceptedLoss(of: $0) })
        let data = NameList(found.flatMap { $0.copies.descriptions(in: $0.id) }).text
        let text = "the repair of \(found.map(\.id).summary) erases \(data)"
        if case .lost = scope {
            preflight.findings.append(.init(.waits, "\(text); without --accept-data-loss, it waits"))
        } else {
            preflight.findings.append(.init(.losesData, text))
        }
    }

    /// Whether a replica that has to go is on a node that is down, or on a failed disk.
    func isRebuilt(_ partition: Diagnosis) -> Bool {
        partition.voters.contains { leavers.contains($0.id) && isUnreadable($0) }
    }

    private func isUnreadable(_ replica: Diagnosis.Replica) -> Bool {
        roster[replica.id].map { $0.isDown || $0.hasFailedDisk && replica.condition != .inSync } ?? false
    }

    /// If the moves began despite a refusal, some replicas would move away, and back again once the operator gives up.
    func shortfall(of changes: [Change], among open: [Diagnosis], after trial: Coordinator.TrialPlan)
        -> [Preflight.Finding]
    {
        let unplaced = cluster.coordinator.shortfall(after: trial).filter {
            covers($0.partition) && situation.diagnosis(of: $0.partition, in: table).map(isLost) != true
        }
        if let first = unplaced.first, case .resized(let resize) = scope {
            let partitions = Set(unplaced.map(\.partition)).sorted().summary
            let text = "\(partitions) cannot have \(resize.replicas) replicas: \(first.reason.text)"
            return [.init(.nowhereToGo(unless: nil), text)]
        }
        let left = unmet(by: changes, among: open)
        // Agents give a node up for good, and repair its partitions once another one joins.
        if case .lost = scope, cluster.agent != nil {
        } else if let first = left.first {
            let reasons = trial.input.basis.refused + unplaced
            let text = obstacle(to: left, because: reasons.first { $0.partition == first.id }?.reason)
            return [.init(.nowhereToGo(unless: request.flagToLeaveReplicas), text)]
        }
        let ids = Set(open.map(\.id))
        let short = unplaced.filter {
            ids.contains($0.partition) || situation.diagnosis(of: $0.partition, in: table) == nil
        }
        let partitions = Set(short.map(\.partition) + left.map(\.id)).sorted()
        guard !partitions.isEmpty else { return [] }
        let cause = short.first?.reason.text ?? "no other node can take a replica"
        return [.init(.underReplicated, "\(partitions.summary) would be under-replicated: \(cause)")]
    }

    /// The partitions that some moves do not bring where the operation wants them.
    private func unmet(by changes: [Change], among open: [Diagnosis]) -> [Diagnosis] {
        open.filter { partition in
            let after =
                changes.element(partition.id, sortedBy: \.reassignment.partition)?.group.target ?? partition.heading
            // Agents move a group that lacks its majority only for a moment, or whose node has just come, later.
            let mayPass =
                !partition.hasQuorum && partition.group.voters.contains(where: situation.isAwaited)
                || leavers.contains { roster[$0].map { $0.owesReport && !$0.isDown } == true }
            if cluster.agent != nil, mayPass { return false }
            if case .resized(let resize) = scope { return cluster.plan != nil && after.count != resize.replicas }
            guard isRebuilt(partition) else { return after.contains(where: leavers.contains) }
            let isShort = partition.voting == .none && after.count < partition.replicationFactor
            return isShort || after.contains(where: leavers.contains)
        }
    }

    private func isDrained(_ partition: Diagnosis) -> Bool {
        if case .drained = scope { !isRebuilt(partition) } else { false }
    }

    private func obstacle(to left: [Diagnosis], because reason: Reason?) -> String {
        let first = left[0]
        guard isDrained(first), let id = first.group.voters.first(where: leavers.contains) else {
            let remedies = first.isLed ? ["add a broker"] + [request.lowering(of: first)].compactMap(\.self) : []
            return "\(left.map(\.id).summary) cannot move"
                + (operation.drainedDisks.isEmpty ? ": " : " to another disk, nor to another broker with capacity: ")
                + (reason?.text ?? "no other broker can take a replica")
                + (remedies.isEmpty ? "" : "; " + remedies.joined(separator: ", or "))
        }
        let (name, own) = (roster.name(of: id), left.filter { $0.group.voters.contains(id) })
        let what =
            own.count == 1
            ? "its replica of \(first.id) cannot be placed elsewhere"
            : "\(own.count) replicas cannot be placed elsewhere, including \(first.id)"
        let tags = situation.requirements.first { $0.partition == first.id }?.tags
        let cause =
            lacksCapacity(for: own)
            ? "the other nodes have no capacity: Muster fills no disk above \(RoomWatch.fullestPercent) % or to its broker's limit"
            : (reason?.text ?? "\(name) keeps its replica: no other node can take it")
                + (tags.map { "; it requires the tags \(NameList($0).text)" } ?? "")
        return "\(cluster.title(name)) cannot be drained: \(what) (\(cause))"
    }

    /// Whether fewer replicas would stay if the other disks were larger.
    private func lacksCapacity(for left: [Diagnosis]) -> Bool {
        guard roster.entries.contains(where: { $0.attributes?.facts.room != nil }),
            let trial = cluster.coordinator.withEndlessDisks.trialPlan(in: table)
        else { return false }
        return unmet(by: changes(in: trial), among: left).count < left.count
    }
}
