import Placement
import SWIM

/// The moves for which the local broker adds a voter before it removes the old one.
///
/// The agent saves them, and reports the voters that are still to be removed. So any coordinator completes such a move
/// unasked, even if all agents have lost the plan. Any other extra voter may be an operator's wish.
struct OpenMoves: Codable {
    struct Entry: Equatable, Codable {
        var partition: PartitionID
        var joiners: [MemberID]
        /// The voters after the move.
        var goal: [MemberID]
        /// Until when a new member may still join, because the broker may have the step already. Nil while the
        /// step is still wanted, and after a restart.
        var until: Instant?
        /// Whether the local replica is one that the move removes. Not saved.
        var removesLocal: Bool = false
        /// The voters that the move still has to remove; nil after a restart. Not saved.
        var leavers: [MemberID]?
        /// The members for which an earlier step has asked in vain. They may still join. Not saved.
        var lateJoiners: [MemberID] = []
        /// Whether the last report has one of the joiners. Not saved.
        var hasJoined: Bool = false

        /// A voter that is neither in the goal nor still to be removed has been added by an operator, and stays.
        fileprivate mutating func note(_ voters: [MemberID]) {
            guard let leavers = leavers?.filter(voters.contains) else { return }
            goal += voters.filter { !(goal + leavers + lateJoiners).contains($0) }
            self.leavers = leavers
        }

        /// A member that joins later than this has been added by an operator.
        func isExpired(at now: Instant) -> Bool { !hasJoined && until.map { $0 <= now } == true }
    }

    /// In the order of their partitions, one for each.
    private(set) var entries: [Entry] = []

    /// Notes the steps that are new to the local broker, and forgets the moves that are over. Returns whether that has to
    /// be saved.
    ///
    /// - Parameters:
    ///   - isWanted: whether the coordinator still has a step for a partition.
    ///   - isReporting: whether the broker answers. Otherwise a missing report ends no move.
    mutating func update(
        _ steps: [ReplicaStep], own report: (PartitionID) -> ReplicaReport?,
        isWanted: (PartitionID) -> Bool = { _ in false }, isReporting: Bool = true, patience: Nanoseconds,
        at now: Instant
    ) -> Bool {
        let goals = entries.map(\.goal)
        for index in entries.indices {
            let isWaiting = isWanted(entries[index].partition)
            entries[index].until = isWaiting || !isReporting ? nil : entries[index].until ?? now + patience
        }
        entries = entries.compactMap { former in
            guard isReporting else { return former }
            var entry = former
            let voters = report(entry.partition)?.group.voters ?? []
            entry.hasJoined = !former.isExpired(at: now) && voters.contains(where: entry.joiners.contains)
            if entry.hasJoined {
                entry.note(voters)
                return voters.count <= entry.goal.count ? nil : entry
            }
            // A broker does not report the replica that it has given up.
            let hasLeft = former.hasJoined && former.removesLocal
            return hasLeft || entry.isExpired(at: now) ? nil : entry
        }
        var hasChanged = entries.map(\.goal) != goals
        for step in steps {
            guard let goal = step.goal?.voters, step.expectedVoters.count >= goal.count,
                let joiner = step.extraVoter(voting: report(step.partition)?.voting)
            else { continue }
            let place = entries.partitioningIndex { $0.partition >= step.partition }
            let isOpen = place < entries.count && entries[place].partition == step.partition
            // A move of two replicas stays open even if its second new member never joins.
            let former = isOpen ? entries.remove(at: place) : nil
            let joined = former?.joiners.filter(step.expectedVoters.contains) ?? []
            let late = former.map { $0.lateJoiners + $0.joiners }?.filter { !goal.contains($0) } ?? []
            let entry = Entry(
                partition: step.partition, joiners: joined + [joiner], goal: goal, until: now + patience,
                removesLocal: !goal.contains(step.leader), leavers: step.expectedVoters.filter { !goal.contains($0) },
                lateJoiners: late.sorted().withoutRepetitions, hasJoined: !joined.isEmpty)
            entries.insert(entry, at: place)
            hasChanged = true
        }
        return hasChanged
    }

    /// Adds ``ReplicaReport/surplusVoters`` to the local broker's reports.
    func labelled(_ reports: [ReplicaReport], at now: Instant) -> [ReplicaReport] {
        guard !entries.isEmpty else { return reports }
        return reports.map { report in
            let place = entries.partitioningIndex { $0.partition >= report.partition }
            guard place < entries.count, entries[place].partition == report.partition else { return report }
            let (voters, goal) = (report.group.voters, entries[place].goal)
            guard voters.count > goal.count, voters.contains(where: entries[place].joiners.contains),
                !entries[place].isExpired(at: now)
            else {
                return report
            }
            var labelled = report
            labelled.surplusVoters = Array(voters.filter { !goal.contains($0) }.prefix(voters.count - goal.count))
            return labelled
        }
    }
}

extension ReplicaStep {
    /// The member that gets a vote by this step while no other loses one. A broker without votes ends a move by itself.
    fileprivate func extraVoter(voting: ReplicaReport.Voting?) -> MemberID? {
        switch (action, voting) {
        case (.addLearner(let id), .atOnce?), (.promote(let id, demoting: nil), .promoted?): id
        // The agent adds the new member first if the old one is back in sync.
        case (.demote, .atOnce?): goal?.voters.first { !expectedVoters.contains($0) }
        default: nil
        }
    }
}

extension OpenMoves {
    /// Reads what was saved.
    init(from reader: inout PacketReader) throws(WireError) {
        for _ in 0..<(try reader.readNumber(upTo: reader.remaining)) {
            let partition = try reader.readPartition()
            guard entries.last.map({ $0.partition < partition }) ?? true else { throw .badValue }
            let (joiners, goal) = (try reader.readMemberIDs(upTo: 255), try reader.readMemberIDs(upTo: 255))
            entries.append(Entry(partition: partition, joiners: joiners, goal: goal))
        }
    }

    /// their number · for each: partition · the new members · the goal
    var bytes: [UInt8] {
        var writer = ValueWriter()
        writer.write(number: entries.count)
        for entry in entries {
            writer.write(entry.partition)
            writer.write(entry.joiners)
            writer.write(entry.goal)
        }
        return writer.bytes
    }
}
