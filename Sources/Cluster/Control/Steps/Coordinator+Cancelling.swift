import Placement

/// Goals that are given up: their groups keep what they have.
extension Coordinator {
    /// Leaves a partition's group, or every group, as it is: see ``Directive/cancel(partition:)``.
    mutating func cancel(_ partition: PartitionID?) {
        target.backlog.removeAll { partition == nil || $0.partition == partition }
        for index in target.goals.indices {
            guard partition == nil || target.goals[index].partition == partition else { continue }
            var goal = target.goals[index]
            giveUp(&goal)
            target.goals[index] = goal
        }
    }

    /// Asks the planner again for a partition whose new members were second choices, unless one of them has been added.
    mutating func reconsider(_ partition: PartitionID, in table: ReplicaTable) {
        guard let index = target.goals.firstIndex(where: { $0.partition == partition && !$0.isOver }) else { return }
        reconsiderGoal(at: index, in: table)
    }

    /// Ends the goals whose first step the broker refuses. They have copied nothing, and the next plan may have a better node.
    mutating func reconsiderRefusedGoals(in table: ReplicaTable) {
        for index in target.goals.indices where target.goals[index].isActive {
            if case .refused? = target.goals[index].wait { reconsiderGoal(at: index, in: table) }
        }
    }

    private mutating func reconsiderGoal(at index: Int, in table: ReplicaTable) {
        var goal = target.goals[index]
        let voters = situation.diagnosis(of: goal.partition, in: table)?.group.voters ?? []
        guard !goal.isRollback, !goal.receivers.isEmpty, !goal.receivers.contains(where: voters.contains) else {
            return
        }
        end(&goal, as: .cancelled)
        target.goals[index] = goal
    }

    /// Gives up a goal. One that has not started never does.
    private mutating func giveUp(_ goal: inout Goal) {
        guard !goal.isOver, goal.ending == nil else { return }
        // Whatever a creation has created by now stays, and the next plan completes it.
        guard goal.isActive, !goal.change.isCreation else { return end(&goal, as: .cancelled) }
        goal.ending = .cancelled
    }

    /// Whether a goal that is given up has nothing left to take back. The next plan removes a learner that is gone.
    func isBack(_ goal: Goal, _ partition: Diagnosis) -> Bool {
        partition.group.learners.allSatisfy { partition[$0]?.presence == .gone } && partition.upcomingVoters.isEmpty
            && goal.destination(of: partition).target.count == partition.voters.count
    }
}
