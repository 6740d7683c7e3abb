import Placement
import SWIM

/// Leaders are replaced at once, without a plan. How many each node leads is balanced later.
extension Coordinator {
    /// Gives another leader to every group whose leader is gone or has to hand over, unless it is on its way to a goal anyway.
    ///
    /// - Complexity: O(partitions + goals); while a survey is due, which will find the others, O(steps + goals).
    mutating func replaceLeaders(in table: ReplicaTable) {
        let relieved = Set(situation.roster.entries.lazy.filter(situation.isRelieved).map(\.id))
        let active = target.active
        // If the target names a leader, that one is preferred: then the lead changes only once.
        var wanted: [PartitionID: MemberID] = [:]
        for index in target.goals.indices where target.goals[index].isWaiting {
            wanted[target.goals[index].partition] = target.goals[index].change.leader
        }
        var present = leaderSteps[...]
        var steps: [ReplicaStep] = []
        for number in survey.isDue ? leaderSteps.compactMap({ table.numbers[$0.partition] }) : table.order {
            let row = table.rows[Int(number)]
            guard !row.holders.isEmpty, let group = situation.group(of: row), !group.voters.isEmpty else { continue }
            if let leader = group.leader, !relieved.contains(leader), situation.isServing(leader, row) { continue }
            let health = situation.health(of: group.voters, in: group, row: row)
            let takeover = GroupChange.takeover(group, health)
            while let first = present.first, first.partition < row.id { present.removeFirst() }
            let former = present.first.flatMap { $0.partition == row.id ? $0 : nil }
            if let former {
                let refusal = row.holder(former.leader)?.report.refusal
                _ = situation.refusedTargets.note(former, refusal: refusal, configuration, at: situation.now)
            }
            // Any other heir than the broker's preferred leader would take its place in the replica list.
            let listed = Mutant.reordersFollowers.isActive ? nil : health.preferredLeader
            let preferred = ([wanted[row.id], listed].compactMap(\.self) + group.voters).first { id in
                group.voters.contains(id) && health[id] == .caughtUp && !health.lastToLead.contains(id)
                    && !situation.refusedTargets.refusesLead(of: row.id, to: id)
            }
            let change = GroupChange(target: group.voters, leader: preferred)
            guard case .step(.transferLeader(let heir), _)? = takeover ?? change.relief(group, health),
                active[row.id] == nil
            else { continue }
            steps.append(
                step(
                    .transferLeader(to: heir), keeping: former, of: row.id, group: group, isLed: takeover == nil,
                    to: GroupChange(target: group.voters, leader: heir)))
        }
        if steps != leaderSteps { haveStepsChanged = true }
        if survey.isDue, steps.count < leaderSteps.count { survey.changed += leaderSteps.map(\.partition) }
        leaderSteps = steps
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
