import SWIM

extension ReplicaStep {
    /// The member whose late answers keep this step from being taken; nil if there is none.
    ///
    /// A late answer is unknown, so no move may rest on it. But a step that adds a missing replica, or removes one that
    /// is out of sync, costs no redundancy: repairs and cancellations go on. And a slow broker may give up its replica
    /// or its leadership, because that may be what cures it.
    func slowMember(isInSync: (MemberID) -> Bool, isInDoubt: (MemberID) -> Bool) -> MemberID? {
        guard let voters = goal?.voters else { return nil }
        let isRepair =
            expectedVoters.count < voters.count || expectedVoters.contains { !voters.contains($0) && !isInSync($0) }
        guard !isRepair else { return nil }
        let isTransfer = if case .transferLeader = action { true } else { false }
        return voters.first { isInDoubt($0) && !(isTransfer && $0 == leader) }
    }
}
