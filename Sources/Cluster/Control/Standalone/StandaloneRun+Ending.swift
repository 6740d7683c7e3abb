import Placement
package import SWIM

/// How far a run is, and when it ends.
extension StandaloneRun {
    package struct Progress: Equatable, Sendable {
        /// The partitions that have to change, and those of them that still do.
        package var total: Int = 0
        package var left: Int = 0
        /// The reassignments that the broker is making.
        package var running: Int = 0
        package var bytesLeft: UInt64 = 0
        /// The estimate of the plan, until ``isMeasured`` first is true.
        package var timeLeft: Nanoseconds = 0
        /// Whether the time left follows from how fast the run has advanced lately.
        package var isMeasured: Bool = false
        /// Why nothing has advanced for a while; nil if something has.
        package var obstacle: String?
    }

    /// After how long without progress the cause is shown. If nothing is awaited, the run ends then.
    private static let shortPatience: Nanoseconds = .seconds(15)

    /// Updates the progress after a poll, and ends the run if that is due.
    mutating func review(at now: Instant) {
        let (groups, unelected): ([Look.Group], [Look.Group]) = (unfinished, unelected)
        let busy: Set<PartitionID> = Set(steps.lazy.map(\.partition))
        let diskMoves: Int = diskWork.moves
        let left: Int = busy.union((groups + unelected).map(\.partition)).count + diskMoves
        let own: [ReplicaStep] = (phase == .cancelling ? groups : unelected).compactMap { group in
            guard !busy.contains(group.partition) else { return nil }
            return phase == .cancelling ? cancellation(in: group) : election(in: group)
        }
        steps = (steps + own).sorted { $0.partition < $1.partition }
        if left < awaited || groups.contains(where: isAdvancing) || isPacing { progressAt = now }
        awaited = left
        // After an interrupt the run waits for fewer partitions than have to change.
        let skipped: [Look.Group] = phase == .running ? [] : look.groups.filter(lacksResult)
        measure(
            groups,
            left: busy.union((groups + unelected + skipped).map(\.partition)).count + diskMoves + skippedDiskMoves,
            at: now)
        guard left == 0, !lacksDiskResult else { return giveUpIfStuck(at: now) }
        switch phase {
        case .running:
            if let unmetPurpose { return end(.failed(unmetPurpose)) }
            let running: [String] = operation.cordoned.filter { cluster[$0]?.isPresent == true }
            guard !hasCordoned, !running.isEmpty else { return end(.done) }
            // Earlier, the broker would refuse every list of replicas that keeps one of these nodes. A partition may be
            // created until the cordon is in place, so another poll follows.
            (due, hasCordoned) = (.cordon(running), true)
        case .finishing(let outcome): end(outcome)
        case .cancelling, .over: end(.interrupted)
        }
    }

    /// What the last poll lacks of the operation's purpose, once all that can be done is done; nil if nothing.
    private var unmetPurpose: String? {
        let (nodes, disks) = operation.purpose
        func remainder(_ place: String, _ left: [PartitionID]?, _ words: [String]) -> String? {
            guard let left else { return "\(place) is not reported, so it may not be empty" }
            let command = words.map(ShellWord.quoted).joined(separator: " ")
            let advice =
                left.allSatisfy(skipped.contains) ? ", which cannot be rebuilt" : "; run 'muster drain \(command)'"
            return left.isEmpty ? nil : "\(place) is not empty: it still has \(left.listing)\(advice)"
        }
        var causes = nodes.compactMap { name in
            remainder("broker \(name)", look.groups.filter { $0.member(name) != nil }.map(\.partition), [name])
        }
        causes += disks.compactMap {
            let left = cluster.layout(of: $0.node)?.partitions(on: [$0.path])
            return remainder("\($0.path) of broker \($0.node)", left, [$0.node, "--disk", $0.path])
        }
        if look.heading.hidden > 0, !nodes.isEmpty || !disks.isEmpty {
            causes.append("Muster cannot see all topics, so it cannot tell whether replicas are left")
        }
        if operation.resize != nil, !preflight.skipped.isEmpty {
            causes.append("\(preflight.skipped.listing) cannot be copied, because no replica is left")
        }
        causes += operation.plan?.omission.map { [$0] } ?? []
        return causes.isEmpty ? nil : causes.joined(separator: "; ")
    }

    private mutating func end(_ outcome: Outcome) {
        (phase, due, steps) = (.over, .exit(outcome, isTidy: !hasRunningCopies && diskWork.running == 0), [])
    }

    private mutating func measure(_ groups: [Look.Group], left: Int, at now: Instant) {
        var rest: [Move] = []
        for group in groups {
            guard var move = moves.element(group.partition, sortedBy: \.partition) ?? inheritedMove(of: group) else {
                continue
            }
            if let lags = group.becomes?.compactMap({ group.member($0)?.lag }) { move.bytes = lags.max() ?? 0 }
            rest.append(move)
        }
        progress.total = max(progress.total, left)
        let disks: (moves: Int, bytes: UInt64, running: Int) = diskWork
        (progress.left, progress.running) = (left, groups.count { $0.becomes != nil } + disks.running)
        progress.bytesLeft = rest.reduce(disks.bytes) { $0.addingSaturating($1.copiedBytes) }
        meter.note(bytes: progress.bytesLeft, moves: awaited, at: now)
        progress.isMeasured = meter.timeLeft != nil
        // Kafka lets a throttled copy begin with a burst.
        let rate: UInt64 = coordinator.configuration.maximumBytesPerSecond
        let least: Nanoseconds = rate == 0 ? 0 : (progress.bytesLeft / rate).multipliedSaturating(by: .seconds(1))
        if let time = meter.timeLeft { progress.timeLeft = max(time, least) }
        progress.obstacle = now - progressAt >= Self.shortPatience ? cause(advises: false) : nil
    }

    /// The reassignments that are running already, and that the run waits for.
    var inheritedMoves: [Move] {
        // A rebalance learns only at its start whether they are those of an earlier run.
        (operation == .rebalance ? look.groups : unfinished)
            .filter { $0.becomes != nil && moves.element($0.partition, sortedBy: \.partition) == nil }
            .compactMap(inheritedMove(of:))
    }

    /// A reassignment that the first plan does not have.
    func inheritedMove(of group: Look.Group) -> Move? {
        group.becomes.map { names in
            Move(
                partition: group.partition, class: .drain, add: names.filter { group.member($0)?.lag != 0 }, remove: [],
                leaderBefore: group.leader, leaderAfter: names.first,
                bytes: names.compactMap { group.member($0)?.lag }.max() ?? group.bytes, reasons: [])
        }
    }

    private func isAdvancing(_ group: Look.Group) -> Bool {
        guard let partition = coordinator.situation.diagnosis(of: group.partition, in: cluster.table) else {
            return false
        }
        return partition.progress.contains { $0.state == .advancing }
    }

    /// Whether a copy waits only so that the rate stays below the operator's limit.
    private var isPacing: Bool {
        phase == .running && coordinator.target.goals.contains { if case .bytes? = $0.wait { true } else { false } }
    }

    // MARK: - Giving up

    mutating func giveUpIfStuck(at now: Instant) {
        guard now - progressAt >= patience else { return }
        end(.failed(cause(advises: true)))
    }

    /// How long the run goes on without progress.
    private var patience: Nanoseconds {
        let configuration: ClusterConfiguration = coordinator.configuration
        // Long enough for a restart, and for the coordinator to choose another target.
        let usual: Nanoseconds = 2 * configuration.reportPatience
        guard pollFailure == nil, phase != .cancelling else { return usual }
        if progress.running > 0 { return usual + configuration.stallAfter }
        if diskWork.moves > 0 { return usual + (cluster.layouts.map(\.deletionTime).max() ?? 0) }
        let isAwaiting: Bool =
            !steps.isEmpty || !unelected.isEmpty || !coordinator.target.isReached
            || cluster.members.contains { !$0.isPresent && $0.hasReported }
        return isAwaiting ? usual : Self.shortPatience
    }

    /// The most likely reason why nothing advances.
    ///
    /// - Parameter advises: whether to look for a command that helps, which takes as long as a plan.
    private func cause(advises: Bool) -> String {
        if let pollFailure { return pollFailure }
        let groups: [Look.Group] = unfinished
        if groups.isEmpty, let diskObstacle { return diskObstacle }
        let isMassLoss: Bool = coordinator.holds.contains(where: \.isMassLoss)
        let affected = (isMassLoss || operation == .rebalance ? look.groups : groups)
            .compactMap { coordinator.situation.diagnosis(of: $0.partition, in: cluster.table) }
        let trial = OperationTrial(operation: operation, cluster: snapshot, advises: advises)
        if let text = trial.absence(among: affected) { return text }
        if groups.isEmpty, !unelected.isEmpty {
            return "the preferred leader of \(unelected.map(\.partition).summary) was not elected"
        }
        let open: Set<PartitionID> = Set(groups.map(\.partition) + steps.map(\.partition))
        let explained: [Hold] = coordinator.situation.stalls + coordinator.situation.refusals
        let refusal: Refusal? = coordinator.target.refused.first { open.contains($0.partition) }
        let waiting: PlacementTarget.Goal? = coordinator.target.goals.first {
            !$0.isOver && $0.wait != nil && open.contains($0.partition)
        }
        let reason: Reason? =
            explained.first?.reason ?? refusal?.reason ?? waiting?.wait?.reason(coordinator.situation.roster)
        let unfit: [String] = cluster.members.compactMap { entry in
            guard !operation.emptied.contains(entry.name) else { return nil }
            if !entry.isPresent { return entry.hasReported ? "broker \(entry.name) is down" : nil }
            return entry.isFull || entry.hasFailedDisk ? "broker \(entry.name) has a full or failed disk" : nil
        }
        let subject: String = (groups.isEmpty ? steps.map(\.partition) : groups.map(\.partition)).summary
        let foreign: [String] =
            groups.first { $0.becomes != nil && !changed.contains($0.partition) }
            .map { ["\($0.partition) has a reassignment that this command did not start"] } ?? []
        let causes: [String] = (reason.map { [$0.text] } ?? []) + unfit + foreign
        return "\(subject) did not move: "
            + (causes.isEmpty ? "the cause is unknown; see 'muster inspect'" : causes.joined(separator: "; "))
    }
}
