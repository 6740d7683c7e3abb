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
        guard goal.change.isCreation, let remembered = rememberedCreators, !Mutant.createsUnremembered.isActive else {
            return false
        }
        return !goal.change.target.allSatisfy { id in
            let place = remembered.partitioningIndex { $0 >= id }
            return place < remembered.count && remembered[place] == id
        }
    }

    /// Why a partition that no member reports is not created, if so many of its possible creators are away that they
    /// may have taken writes.
    static func maybeCreated(_ row: ReplicaTable.Row, by away: NameList) -> Refusal? {
        guard away.count > row.replicationFactor / 2, !Mutant.createsAgain.isActive else { return nil }
        return Refusal(
            row.id, "maybe-created",
            "\(row.id) may exist on \(away.text): start these members; if they are lost for good, delete its topic "
                + "everywhere and declare it again")
    }

    /// Why a partition is left alone, if it was created twice: a majority of another group reports that group, and it
    /// shares no member with this one. Any change could overwrite or delete the replicas of one of them.
    func createdTwice(_ row: ReplicaTable.Row, _ group: GroupConfiguration) -> Refusal? {
        let members = group.voters + group.learners
        let others = row.holders.filter { !members.contains($0.owner) && situation.roster.isPresent($0.owner) }
        let rival = others.lazy.map(\.report.group).first { rival in
            !rival.voters.contains(where: members.contains)
                && others.count { $0.report.group == rival && rival.voters.contains($0.owner) } > rival.voters.count / 2
        }
        guard row.voting == .promoted, let rival, !Mutant.mergesIncarnations.isActive else { return nil }
        let sides = [group, rival].map { NameList($0.voters.map(situation.roster.name)).text }
        return Refusal(
            row.id, "created-twice",
            "\(row.id) exists twice, on \(sides[0]) and on \(sides[1]): delete the replicas of one side in the brokers")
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
