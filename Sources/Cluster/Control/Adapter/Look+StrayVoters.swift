import Placement

/// A stray voter is a former member that a group still counts for its quorum. The group then needs more than a majority
/// of its members, and the adapter has a `too-few` procedure with its name.
extension Look {
    func hasStrayVoter(_ group: Group) -> Bool {
        group.voting != .none && group.needs ?? 0 > group.members.count.majority && offersReset(nil, group.key)
    }

    func hasStrayVoter(_ group: WatchedGroup) -> Bool {
        group.needs ?? 0 > group.members.count.majority && group.id.kind != WatchedGroup.quorum
            && offersReset(group.id.kind, group.id.key)
    }

    /// The names of the groups with a stray voter.
    ///
    /// - Complexity: O(groups) while there is one.
    var groupsWithStrayVoters: [String] {
        guard rules.recovery?.contains(where: \.mayResetVoters) == true else { return [] }
        return groups.filter(hasStrayVoter).map(\.partition.description)
            + watched.filter(hasStrayVoter).map(\.id.description)
    }

    private func offersReset(_ kind: String?, _ key: [String]) -> Bool {
        rules.recovery?.contains { $0.mayResetVoters && $0.names(kind: kind, key: key) } == true
    }
}

extension RecoveryProcedure {
    fileprivate var mayResetVoters: Bool { damage == .tooFew && name != nil && kind != WatchedGroup.quorum }
}
