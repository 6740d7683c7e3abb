import Cluster
import SWIM

/// The invariants for accepted changes of a replication group.
///
/// The simulated brokers accept every step that a real one would accept. These rules also cover steps that a
/// coordinator should not send at all.
struct GroupRules {
    /// Whether a replica votes as soon as it is added, and is removed as soon as it loses its vote.
    var areForeign = false
    var voting = ReplicaReport.Voting.promoted
    let indices: [MemberID: Int]
    let names: [String]
    let racks: [String?]
    /// Whether each node is up.
    let up: [Bool]
    /// Whether the topic's constraints permit each node to hold a replica.
    let permitted: [Bool]
    /// Whether each node could get replicas when the change began.
    let open: [Bool]
    /// The look by which an agent has decided on the change, if it has. No program can know more than that.
    var seen: Look.Group?
    /// Whether the broker can replace a member only by adding the new one first.
    var addsBeforeItDrops = false
    /// Whether Muster spreads a partition that already has two replicas in one rack, without being asked to.
    var spreadsUnasked: Bool = true
    /// Whether an operator has chosen the group's members without Muster.
    var isOperators = false
    /// The voters from before the change that the leader does not reach.
    var cutOff: [MemberID] = []
    /// The nodes that have been away for so long that their replicas may be placed elsewhere.
    var givenUp: [Int] = []

    /// The rules that a change breaks, each with a description.
    ///
    /// - Parameter step: the step that caused the change; nil: the group made it by itself.
    func violations(
        from before: ReplicaGroup, to after: ReplicaGroup, by step: ReplicaStep? = nil
    ) -> [(invariant: Invariant, text: String)] {
        var result: [(invariant: Invariant, text: String)] = []
        let (old, new) = (before.configuration, after.configuration)
        let change = "\(after.partition), index \(new.index), epoch \(new.epoch)"
        if new.epoch < old.epoch || new.index <= old.index {
            result.append((.epochNeverDecreases, "\(change): before it, index \(old.index) and epoch \(old.epoch)"))
        }
        if let step, step.expectedIndex != old.index || step.expectedVoters.sorted() != old.voters.sorted() {
            result.append(
                (
                    .comparedAndSet,
                    "\(change): the step was made for index \(step.expectedIndex) and \(list(step.expectedVoters)), "
                        + "the group had \(old.index) and \(list(old.voters))"
                ))
        }
        if let lost = lostData(before, after) { result.append((.acknowledgedDataKept, "\(change): \(lost)")) }
        let former = old.voters + old.learners
        if let wrong = (new.voters + new.learners).first(where: { id in
            !former.contains(id) && indices[id].map { !permitted[$0] } ?? false
        }) {
            result.append((.constraintsKept, "\(change): the topic's constraints exclude \(list([wrong]))"))
        }
        guard before.exists, old.voters != new.voters || old.learners != new.learners else { return result }
        let added = new.voters.filter { !old.voters.contains($0) }
        let removed = old.voters.filter { !new.voters.contains($0) }
        // Brokers without votes can change several members at once.
        if voting != .none, added.count > 1 || removed.count > 1 || new.learners.count > max(1, old.learners.count) {
            result.append(
                (
                    .oneChangePerPartition,
                    "\(change): voters added \(list(added)), removed \(list(removed)), learners \(list(new.learners))"
                ))
        }
        // A group of one has no other way to grow, and some brokers have no other way to replace a member.
        let isForced = areForeign && removed.isEmpty && (old.voters.count == 1 || addsBeforeItDrops)
        if healthy(after, orSeen: true) < quorum(after), healthy(before) >= quorum(before), !isForced {
            result.append(
                (
                    .quorumKept,
                    "\(change): \(list(old.voters)) become \(list(new.voters)), of which \(healthy(after)) are up and "
                        + "caught up"
                ))
        }
        if let hasty = hastyRemoval(before, after, added: added, removed: removed) {
            result.append((.replacementFirst, "\(change): \(hasty)"))
        }
        let isUrgent = removed.contains { !isAvailable($0, in: before) }
        // A lost member goes first, whatever its rack. Then only the members that have joined for it are a choice.
        let wasLostLater = removed.allSatisfy(before.availableAtJoin.contains)
        let replacements =
            wasLostLater ? [] : old.voters.dropFirst(before.replicationFactor).filter(before.newcomers.contains)
        // If a partition that was crowded before may stay so, only its new members count.
        let planned =
            spreadsUnasked ? new.voters : old.voters.dropFirst(before.replicationFactor).filter(new.voters.contains)
        let chosen = isUrgent ? replacements.filter(new.voters.contains) : planned
        let settled = old.voters.count > before.replicationFactor && !after.isRestoring ? chosen : added
        if !isOperators, let clash = rackClash(after, added: settled, isUrgent: isUrgent) {
            result.append(
                (.replicasInDistinctRacks, "\(change): \(clash), voters \(list(old.voters)) become \(list(new.voters))")
            )
        }
        return result
    }

    /// The voters that are available, or that the agent's last poll has shown in sync.
    func seeminglyAvailableVoters(of group: ReplicaGroup) -> [MemberID] {
        group.configuration.voters.filter { isAvailable($0, in: group) || wasSeenInSync($0) == true }
    }

    /// Whether a voter's node and replica run, and the leader reaches it.
    private func isAvailable(_ id: MemberID, in group: ReplicaGroup) -> Bool {
        isUp(id) && !cutOff.contains(id) && indices[id].flatMap { group.replica(at: $0) }?.isStopped != true
    }

    /// The acknowledged data that the leader of a group lacks; nil: none.
    private func lostData(_ before: ReplicaGroup, _ after: ReplicaGroup) -> String? {
        guard before.exists, after.size < before.committed, let leader = after.configuration.leader else { return nil }
        return "\(list([leader])) leads with \(after.size) of \(before.committed) acknowledged bytes"
    }

    /// A vote that was given or taken too early; nil: none.
    private func hastyRemoval(
        _ before: ReplicaGroup, _ after: ReplicaGroup, added: [MemberID], removed: [MemberID]
    ) -> String? {
        func isWhole(_ id: MemberID) -> Bool { indices[id].map { before.isCaughtUp($0) } ?? false }
        if !areForeign, let early = added.first(where: { !isWhole($0) }) {
            return "\(list([early])) gets a vote before it has caught up"
        }
        let kept = after.configuration
        if removed.count > added.count, kept.voters.count < before.replicationFactor,
            let whole = removed.first(where: { isWhole($0) && (!areForeign || isUp($0) && wasSeenInSync($0) != false) })
        {
            return "\(list([whole])) loses its vote before its replacement gets one"
        }
        if !areForeign, let dropped = removed.first(where: { !kept.learners.contains($0) }) {
            return "\(list([dropped])) is removed without being demoted first"
        }
        return nil
    }

    private func quorum(_ group: ReplicaGroup) -> Int {
        voting.votes(among: group.electors.count)
    }

    /// - Parameter orSeen: whether a member also counts that the agent's look has shown in sync.
    private func healthy(_ group: ReplicaGroup, orSeen: Bool = false) -> Int {
        group.electors.count { id in
            orSeen && wasSeenInSync(id) == true || indices[id].map { up[$0] && group.isServing($0) } ?? false
        }
    }

    /// Whether the agent's look has shown a member in sync; nil if no agent has decided on the change.
    private func wasSeenInSync(_ id: MemberID) -> Bool? {
        seen.map { look in
            indices[id].map { node in look.members.contains { $0.name == names[node] && $0.lag == 0 } } ?? false
        }
    }

    private func isUp(_ id: MemberID) -> Bool { indices[id].map { up[$0] } ?? false }

    /// A new voter in the same rack as another one while another rack is free; nil: none.
    ///
    /// - Parameter isUrgent: whether it replaces a voter that is down. Then it may share a rack for a while with one
    ///   that is about to be removed.
    private func rackClash(_ group: ReplicaGroup, added: [MemberID], isUrgent: Bool) -> String? {
        // A node that is down for a short time still counts for its rack.
        let all = group.configuration.voters.compactMap { indices[$0] }
        let voters = all.filter { up[$0] || !givenUp.contains($0) }
        // A leader gives up its vote only after its successor has one. So there is one voter too many for a while.
        guard group.configuration.voters.count <= group.replicationFactor else { return nil }
        for joiner in added.compactMap({ indices[$0] }) {
            guard let rack = racks[joiner],
                let neighbour = voters.first(where: {
                    $0 != joiner && racks[$0] == rack && !(isUrgent && up[$0] && !open[$0])
                })
            else { continue }
            let free = names.indices.first { node in
                up[node] && open[node] && racks[node] != nil && !all.contains { racks[$0] == racks[node] }
            }
            if let free {
                return "\(names[joiner]) joins \(names[neighbour]) in \(rack), but \(racks[free] ?? "") is free"
            }
        }
        return nil
    }

    private func list(_ members: [MemberID]) -> String {
        "[" + members.map { indices[$0].map { names[$0] } ?? $0.description }.joined(separator: ", ") + "]"
    }
}
