import Placement
import SWIM

/// Leaders are replaced at once, without a plan. How many each node leads is balanced later.
extension Coordinator {
    /// How long it can take until a poll shows a leader that the broker was asked for.
    private static let longestTransfer: Nanoseconds = .seconds(15)

    /// Gives another leader to every partition that needs one, unless it is on its way to a goal anyway.
    ///
    /// - Parameter areMovesAhead: whether a plan is being carried out.
    /// - Complexity: O(such partitions + goals)
    mutating func replaceLeaders(in table: ReplicaTable, areMovesAhead: Bool) {
        let needy = situation.diagnoses.needingLeaders(areMovesAhead ? .now : .withMove).sorted { $0.id < $1.id }
        guard !needy.isEmpty || !leaderSteps.isEmpty else { return }
        let active = target.active
        // If the target names a leader, that one is preferred: then the leader changes only once.
        var wanted: [PartitionID: MemberID] = [:]
        for index in target.goals.indices where target.goals[index].isWaiting {
            wanted[target.goals[index].partition] = target.goals[index].change.leader
        }
        var present = leaderSteps[...]
        var steps: [ReplicaStep] = []
        for partition in needy where active[partition.id] == nil {
            present = present.drop { $0.partition < partition.id }
            let former = present.first.flatMap { $0.partition == partition.id ? $0 : nil }
            if let former {
                let refusal = table.row(of: partition.id)?.holder(former.leader)?.report.refusal
                _ = situation.refusedTargets.note(former, refusal: refusal, configuration, at: situation.now)
            }
            guard let heir = heir(of: partition, preferring: wanted[partition.id]) else { continue }
            let change = GroupChange(target: partition.group.voters, leader: heir)
            steps.append(step(.transferLeader(to: heir), keeping: former, of: partition, to: change))
        }
        let isWithdrawn = leaderSteps.contains { step in
            steps.element(step.partition, sortedBy: \.partition) == nil && active[step.partition] == nil
                && situation.diagnosis(of: step.partition, in: table)?.group.leader == step.leader
                && step.action != .transferLeader(to: step.leader)
        }
        if isWithdrawn { lateLeadersUntil = situation.now + Self.longestTransfer }
        setLeaderSteps(steps)
    }

    private func heir(of partition: Diagnosis, preferring wanted: MemberID?) -> MemberID? {
        let (voters, lastToLead) = (partition.group.voters, situation.lastToLead(of: partition))
        // Any other heir than the broker's preferred leader would take its place in the replica list.
        let listed = partition.preferredLeader
        let preferred = ([wanted, listed, situation.displacedLeader(of: partition)].compactMap(\.self) + voters).first {
            id in
            voters.contains(id) && partition.isInSync(id) && !lastToLead.contains(id)
                && !situation.refusedTargets.refusesLead(of: partition.id, to: id)
        }
        let change = GroupChange(target: voters, leader: preferred)
        let rules = StepRules(change: change, pairing: Pairing(partition: partition), lastToLead: lastToLead)
        guard case .step(.transferLeader(let heir), _)? = rules.election ?? rules.relief else { return nil }
        return heir
    }
}

extension Situation {
    /// Whether a node is to lead nothing: it is in maintenance, about to stop or being emptied, or its broker is
    /// drained.
    func isRelieved(_ entry: Roster.Entry) -> Bool {
        if entry.isSteppingAside { return true }
        return switch directives.order(for: entry.name, at: now) {
        case .maintenance?, .drain?: true
        case .replace?: successor(of: entry) != nil
        default: false
        }
    }
}
