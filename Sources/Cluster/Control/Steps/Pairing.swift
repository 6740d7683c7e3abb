import SWIM

/// A member that joins a group, and the one that it replaces.
struct Swap: Equatable {
    var joiner: MemberID
    /// Nil if the group is short of a member, or grows.
    var leaver: MemberID?
}

/// Decides who replaces whom, so that the replicas stay in different failure domains at every moment of a change.
struct Pairing {
    let partition: Diagnosis
    var rack: (MemberID) -> [String] = { _ in [] }
    var isEmptied: (MemberID) -> Bool = { _ in false }
    /// The members that cover failure domains, if those are not the present voters.
    var remaining: [MemberID]?

    /// The swap to make first: the one that crowds least, and among equals the one that is most urgent.
    func firstSwap(joining: [MemberID], leaving: [MemberID]) -> Swap? {
        let swaps: [Swap] = joining.map { Swap(joiner: $0, leaver: leaver(for: $0, among: leaving)) }
        return swaps.min(byRank: { rank(of: $0.joiner, replacing: $0.leaver) })
    }

    /// The voter that a new member replaces, or that goes first if there is none.
    ///
    /// A new member replaces a voter in its own failure domain before a dead one, which the next new member replaces.
    /// But the dead one comes first if the group would lose its quorum otherwise. Among equals, the leader goes last.
    /// Kafka elects in the order of its list, so there the end of the list goes first.
    func leaver(for joiner: MemberID?, among leaving: [MemberID]) -> MemberID? {
        (partition.voting == .none ? leaving.reversed() : leaving).min(byRank: { id in
            let rest: [MemberID] = members(with: joiner).filter { $0 != id }
            let isNeeded: Bool = joiner != nil && partition.hasQuorum && !partition.standing(with: rest).canDecide
            return [isNeeded ? 1 : 0] + rank(of: joiner, replacing: id) + [id == partition.group.leader ? 1 : 0]
        })
    }

    /// How many failure domains, from the outermost inwards, a new member shares with the nearest voter that stays.
    ///
    /// A lost replica covers no rack. So its replacement may stand beside one that is about to be drained.
    func crowding(by joiner: MemberID, replacing leaver: MemberID?) -> Int {
        let isRepair: Bool = leaver.flatMap { partition[$0] }?.isLost == true
        return closeness(of: joiner, to: partition.group.voters.filter { $0 != leaver && !(isRepair && isEmptied($0)) })
    }

    private func members(with joiner: MemberID?) -> [MemberID] {
        (remaining ?? partition.group.voters).filter { $0 != joiner } + (joiner.map { [$0] } ?? [])
    }

    /// After the crowding: a voter that is gone, one that shares its failure domain, and one that is drained.
    private func rank(of joiner: MemberID?, replacing leaver: MemberID?) -> [Int] {
        let crowding: Int = joiner.map { self.crowding(by: $0, replacing: leaver) } ?? 0
        guard let leaver else { return [crowding] }
        let rest: [MemberID] = members(with: joiner).filter { $0 != leaver }
        let remaining: Int = rest.reduce(0) { $0 + closeness(of: $1, to: rest) }
        return [crowding, worth(of: leaver), remaining, isEmptied(leaver) ? 0 : 1]
    }

    /// How much is left of a replica: lost ones sort first.
    private func worth(of id: MemberID) -> Int {
        guard let replica = partition[id], replica.presence != .gone else { return 0 }
        return replica.isLost ? 1 : replica.condition == .unreached ? 2 : 3
    }

    private func closeness(of id: MemberID, to others: [MemberID]) -> Int {
        others.filter { $0 != id }.map { rack(id).sharedDomains(with: rack($0)) }.max() ?? 0
    }
}

extension Array {
    /// The first element with the lowest rank.
    fileprivate func min(byRank rank: (Element) -> [Int]) -> Element? {
        guard count > 1 else { return first }
        return map { (element: $0, rank: rank($0)) }.min { $0.rank.lexicographicallyPrecedes($1.rank) }?.element
    }
}
