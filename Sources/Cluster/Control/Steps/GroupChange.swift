import SWIM

/// What one partition's group should become. ``StepRules`` finds the next step towards it.
struct GroupChange: Hashable, Codable {
    /// The members that should have the replicas.
    var target: [MemberID]
    /// The member that should lead; nil: any.
    var leader: MemberID?
    /// The group is being created: the change is done only when all members have caught up.
    var isCreation = false

    /// The members and the leader that the change leads to, for the brokers.
    ///
    /// - Parameter voters: the present voters.
    func goal(of voters: [MemberID]) -> ReplicaStep.Goal {
        let staying = voters.filter(target.contains)
        return ReplicaStep.Goal(
            voters: staying + target.filter { !staying.contains($0) },
            leader: leader.flatMap { target.contains($0) ? $0 : nil })
    }
}
