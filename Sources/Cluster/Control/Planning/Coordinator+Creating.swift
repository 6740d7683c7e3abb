import Placement
import SWIM

/// A partition is created once. Its first replicas may take writes before any voter has heard of them, so the voters
/// remember the members that create partitions before these begin.
extension Coordinator {
    /// The members that have to create partitions for the present target, sorted.
    var creators: [MemberID] {
        var seen: Set<MemberID> = []
        let open = target.goals.lazy.filter { $0.change.isCreation && !$0.isOver }
        return Array(open.flatMap(\.change.target)).filter { seen.insert($0).inserted }.sorted()
    }

    /// Whether a goal creates a partition on a member that too few voters remember.
    func isUnremembered(_ goal: Goal) -> Bool {
        guard goal.change.isCreation, let remembered = situation.rememberedCreators else { return false }
        return !goal.change.target.allSatisfy { remembered.element($0, sortedBy: \.self) != nil }
    }

    /// Why a declared partition that no member reports is not created; nil if it is.
    ///
    /// - Parameter away: the members that may have created it, and have taken writes.
    func objection(toCreating row: ReplicaTable.Row, away: NameList) -> Refusal? {
        let restart = "delete its topic everywhere and declare it again"
        if row.hasExisted {
            let text = "\(row.id) exists, but no live member has a replica: start one that does"
            return Refusal(
                row.id, .replicasLost, "\(text); if its data is permanently lost, \(restart) to recreate it empty")
        }
        if situation.usesAdapter {
            let text = "\(row.id) is declared, but the broker does not have it: create it with the broker's own tools"
            return Refusal(row.id, .notCreated, text)
        }
        guard away.count > row.replicationFactor / 2 else { return nil }
        let text = "\(row.id) may exist on \(away.text): start these members"
        return Refusal(row.id, .maybeCreated, "\(text); if they are permanently lost, \(restart)")
    }
}

extension Situation {
    /// The members that may have created partitions, and that have not said since what they hold.
    var absentCreators: NameList {
        let away = creators.filter { id in
            guard let entry = roster[id] else { return !directives.isConfirmed(id) }
            return !(entry.isPresent && entry.hasReported) && !entry.isRemoved && !directives.isConfirmed(id)
        }
        return NameList(away.map(roster.name))
    }
}

extension ReplicatedState {
    /// The members that a voter remembers as creators of partitions, sorted.
    func creators(rememberedBy id: MemberID) -> [MemberID] {
        guard let pages = owner(id)?.pages(.existencePages) else { return [] }
        return pages.flatMap { entry -> [MemberID] in
            if case .existencePages(_, let creators) = entry.payload { creators } else { [] }
        }
    }

    /// The members that at least `count` of some voters remember as creators, sorted.
    func creators(rememberedBy count: Int, of voters: [MemberID]) -> [MemberID] {
        let all = voters.flatMap(creators(rememberedBy:)).sorted()
        return all.indices.filter { index in
            (index == 0 || all[index - 1] != all[index]) && index + count <= all.count
                && all[index + count - 1] == all[index]
        }.map { all[$0] }
    }
}
