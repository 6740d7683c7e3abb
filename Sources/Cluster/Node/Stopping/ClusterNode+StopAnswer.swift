import Placement
package import SWIM

/// Judges whether a node can stop. Every agent gives the same answer, or says that it cannot know.
extension ClusterNode {
    /// What the judgement of one stop rests on.
    private struct Stop {
        let node: MemberID
        /// The members that stop before it, and count as gone already.
        let earlier: [MemberID]
        /// Those of them that the operator has named.
        let named: [MemberID]
        let evidence: NodeStandings
        /// Whether its broker is known to be down, so that the stop costs no group anything.
        let isBrokerDown: Bool
        /// Whether a member has just died, and this node does not know which broker was beside it.
        let isDeadBrokerUnknown: Bool
        /// Whether a poll has begun since the question. Earlier ones may have skipped the groups of other brokers.
        let isPolled: Bool
        let now: Instant
    }

    /// Whether a node can stop without any group losing its leader, or replicas that it needs.
    ///
    /// - Parameters:
    ///   - others: members that would be down at the same time.
    ///   - askedAt: when the question came, if that was earlier. Beside a broker that does not know Muster, a yes needs
    ///     a look that began after it.
    /// - Complexity: O(replicas)
    package func stopAnswer(
        for id: MemberID, with others: [MemberID] = [], terms: StopTerms = StopTerms(), askedAt: Instant? = nil,
        at now: Instant
    ) -> StopAnswer {
        let request = id == local ? stopRequest : nil
        var earlier = members(stoppingBefore: request.map { StopTurn($0.stage, of: id) }, besides: id)
        for other in others where other != id && !earlier.contains(other) { earlier.append(other) }
        let evidence = nodeStandings.noting(replication.state.partitions.contacts, of: [id])
        let stop = Stop(
            node: id, earlier: earlier, named: others, evidence: evidence,
            // The broker may be back: only the look can tell.
            isBrokerDown: evidence.standing(of: id).state == .down && (polledBroker?.allowsAbsence(of: id) ?? true),
            isDeadBrokerUnknown: isDeadBrokerUnknown(at: now),
            isPolled: polledBroker?.hasLooked(since: askedAt ?? now) ?? false, now: now)
        var answer = StopAnswer()
        (answer.keepsLeaders, answer.accepted) = (act == .never, terms.accepted)
        answer.first = earlier.first { !others.contains($0) }
        answer.isCoordinated = coordinationView(at: now).coordinator != nil
        answer.seesOthers = membership.presentCount > 1 || polledBroker != nil
        answer.isLastVoter = isLastVoter(id)
        answer.isVoterTooMany = isVoterTooMany(id, after: others)
        let judged = judgePartitions(stop, into: &answer)
        judgeWatchedGroups(stop, into: &answer)
        if let request {
            answer.isHandingOver = !answer.ledWatched.isEmpty && request.handOvers <= StopRequest.mostHandOvers
            // Two nodes that ask at the same moment must have time to hear of each other.
            answer.isEarly = now - request.askedAt < configuration.stabilize
            answer.isShutdown = isShutdown(since: request.askedAt, at: now)
        }
        if catchingUpFor(at: now) > 0 || comparingFor(at: now) > 0 { answer.isEarly = true }
        noteUnseen(stop, judged: judged, into: &answer)
        guard let polledBroker else { return answer }
        for name in polledBroker.isAnswering ? polledBroker.look?.heading.late ?? [] : [] {
            answer.noteSlow(polledBroker.names[name] ?? BrokerIdentity(stranger: name).member, besides: stop.node)
        }
        answer.isBlind = isBlind(polledBroker, to: stop)
        if terms.isRack {
            answer.unplaced = polledBroker.look?.unplacedQuorum { polledBroker.names[$0] != nil }
        }
        answer.needsLook = answer.isClear && !answer.isBlind && !stop.isPolled
        return answer
    }

    // MARK: - Groups

    /// Returns the partitions that it has judged.
    private func judgePartitions(_ stop: Stop, into answer: inout StopAnswer) -> Set<PartitionID> {
        let nodes = nodesForReplicas
        let survey = PartitionSurvey(table: replication.state.partitions, evidence: stop.evidence, nodes: nodes)
        var judged: Set<PartitionID> = []
        for row in replication.state.partitions.rows {
            guard let group = stop.evidence.group(of: row), group.voters.contains(stop.node) else { continue }
            judged.insert(row.id)
            for id in group.voters where stop.evidence.standing(of: id).isInDoubt {
                answer.noteSlow(id, besides: stop.node)
            }
            var standing = survey.view(of: row).standing
            // No group can have more replicas than there are nodes, known or not.
            let unheard = group.voters.count { stop.evidence.standing(of: $0).agent == nil }
            standing.replicationFactor = min(standing.replicationFactor, nodes + unheard)
            var (leads, isVolatile) = (group.leader == stop.node, false)
            if let polledBroker, polledBroker.isAnswering, let look = polledBroker.look {
                guard let seen = look.place(of: row.id).map({ look.groups[$0] }) else {
                    // The group was deleted, or only other agents see it.
                    if look.heading.showsAll == true { continue }
                    answer.unshown += 1
                    if stop.named.contains(where: group.voters.contains) { answer.shared.append(row.id) }
                    continue
                }
                let fresh = look.standing(of: seen)
                (standing.minInSync, isVolatile) = (fresh.minInSync, seen.isVolatile ?? false)
                // The reports may be from before a single replica got others.
                standing.replicationFactor = max(standing.replicationFactor, min(seen.wants, seen.members.count))
                if look.knowsMembers(of: seen), stop.isPolled || seen.member(look.heading.node) != nil {
                    standing = standing.limited { id in
                        polledBroker.names.name(of: id).flatMap { fresh[$0] } ?? .unknown
                    }
                    leads = leads || seen.leader.flatMap { polledBroker.names[$0] } == stop.node
                }
            }
            standing = standing.limited { isCountedOn($0, stop) ? .inSync : .unknown }
            answer.judge(
                standing, of: row.id, stopping: stop.node, after: stop.earlier, named: stop.named,
                isDown: stop.isBrokerDown,
                isVolatile: isVolatile, leads: leads, member: \.self)
        }
        return judged
    }

    private func judgeWatchedGroups(_ stop: Stop, into answer: inout StopAnswer) {
        polledBroker?.judgeWatched(stopOf: stop.node, with: stop.named, isBrokerGone: stop.isBrokerDown, into: &answer)
        { id in
            !stop.earlier.contains(id) && !mayHaveJustDied(id, stop)
                && stop.evidence.standing(of: id).agent != .suspect
        }
    }

    /// Whether a member's broker counts for a stop. If its agent is missing, others must have seen the broker since. If
    /// the agent has just died, the broker may have died with it, and other brokers may not have noticed yet.
    private func isCountedOn(_ id: MemberID, _ stop: Stop) -> Bool {
        switch stop.evidence.standing(of: id).state {
        case .away: false
        case .agentless: !mayHaveJustDied(id, stop)
        case .serving, .cutOff, .unasked, .down: true
        }
    }

    /// Any broker without a known agent may be the one that has died.
    private func mayHaveJustDied(_ id: MemberID, _ stop: Stop) -> Bool {
        membership.slot(of: id) == nil ? stop.isDeadBrokerUnknown : hasJustDied(id, at: stop.now)
    }

    /// A new agent learns which members are dead, but not what they had published.
    private func isDeadBrokerUnknown(at now: Instant) -> Bool {
        guard polledBroker != nil else { return false }
        return (0..<membership.slotCount).contains { slot in
            guard let id = membership.member(at: slot)?.id, hasJustDied(id, at: now) else { return false }
            return replication.state.attributes(of: id) == nil && !knowsBroker(of: id)
        }
    }

    private func hasJustDied(_ id: MemberID, at now: Instant) -> Bool {
        guard let slot = membership.slot(of: id), membership.standing(of: id)?.state == .dead else { return false }
        return now - membership.stateSince(at: slot) < configuration.reportPatience / 2
    }

    // MARK: - What is not known

    private func noteUnseen(_ stop: Stop, judged: Set<PartitionID>, into answer: inout StopAnswer) {
        guard !stop.isBrokerDown else { return answer.unshown = 0 }
        let attributes = replication.state.attributes(of: stop.node)
        let troubles = attributes?.troubles ?? NodeAttributes.Troubles()
        let unjudged = polledBroker?.unjudged(on: stop.node, isFresh: stop.isPolled, isKnown: judged.contains)
        answer.unreported = max(troubles.unreported, unjudged ?? 0)
        // The answer rests on what this node's adapter sees, too.
        answer.unseen = (troubles.complaints + (polledBroker?.complaints ?? [])).compactMap(\.unseen).first
        // Only the node's own look is sure to show all its watched groups.
        guard stop.node != local, let look = polledBroker?.look, look.heading.showsAll != true else { return }
        if attributes?.facts.unmoved != nil { answer.unshown += 1 }
    }

    /// Whether no look of this node can tell how the groups of the stopping node are.
    private func isBlind(_ polledBroker: PolledBroker, to stop: Stop) -> Bool {
        // No group can name a member whose broker's name is unknown.
        guard knowsBroker(of: stop.node) else { return true }
        let isOwn = stop.node == local
        // A look at another cluster shows none of the node's groups.
        if !isOwn, polledBroker.look?.heading.isOfOtherCluster == true { return true }
        // A broker that does not answer is only known to be gone if another agent can ask its own.
        let isKnownDown = isOwn && stop.isBrokerDown && stop.evidence.isAnySpeaking
        return !polledBroker.isAnswering && !isKnownDown
    }

    func knowsBroker(of id: MemberID) -> Bool {
        polledBroker?.names.name(of: id) != nil || polledBroker?.memory.identities.contains { $0.member == id } ?? false
    }

    // MARK: - Other stops

    /// The members that stop before a node does; if that does not stop, all that are about to stop.
    private func members(stoppingBefore turn: StopTurn?, besides own: MemberID) -> [MemberID] {
        (0..<membership.slotCount).compactMap { slot in
            guard let member = membership.member(at: slot), member.id != own, member.state.isPresent,
                let stage = replication.state.attributes(of: member.id)?.stopping
            else { return nil }
            return turn.map { StopTurn(stage, of: member.id) < $0 } ?? true ? member.id : nil
        }
    }

    /// Whether the whole cluster is being stopped: since this node asked, all other members have announced that they
    /// stop or have stopped, and none came back in five minutes. Otherwise the node would wait for them for ever.
    private func isShutdown(since askedAt: Instant, at now: Instant) -> Bool {
        var lastLeave: Instant?
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot), member.id != local else { continue }
            switch member.state {
            case .left where membership.stateSince(at: slot) < askedAt: continue
            case .left: lastLeave = max(lastLeave ?? askedAt, membership.stateSince(at: slot))
            case .alive where replication.state.attributes(of: member.id)?.stopping ?? .scheduled != .scheduled:
                continue
            case .alive, .suspect, .dead: return false
            }
        }
        guard let lastLeave else { return false }
        return now - lastLeave >= StopRequest.shutdownPatience
    }

    /// Whether a member and some of the others are voters, and the rest of the voters have no majority.
    private func isVoterTooMany(_ id: MemberID, after others: [MemberID]) -> Bool {
        let voters = election.electorate
        let stopping = voters.count { $0.map { $0 == id || others.contains($0) } ?? false }
        return stopping > 1 && voters.contains(id) && voters.count { $0 != nil } - stopping < voters.count.majority
    }

    /// Whether voters are missing, so that the others have no majority without a member.
    func isLastVoter(_ id: MemberID) -> Bool {
        let voters = election.electorate
        let present = voters.compactMap(\.self)
        return present.count < voters.count && present.count == voters.count.majority && present.contains(id)
    }
}

extension PolledBroker {
    /// Holds the stop of a member against the watched groups of the last look.
    ///
    /// - Parameter isStaying: whether a member counts as the look shows it.
    func judgeWatched(
        stopOf node: MemberID, with others: [MemberID] = [], isBrokerGone: Bool = false, into answer: inout StopAnswer,
        isStaying: (MemberID) -> Bool
    ) {
        guard isAnswering, let look, let name = names.name(of: node) else { return }
        let hasOtherNodes: Bool =
            names.known.count > 1 || look.namedNodes.contains { $0 != name }
        for group in look.watched where group.members.contains(where: { $0.name == name }) {
            // Some members have no agent, such as dedicated controllers.
            let standing = look.standing(of: group).limited {
                isStaying(names[$0] ?? BrokerIdentity(stranger: $0).member) ? .inSync : .unknown
            }
            let leads = group.leader == name && group.handsOver
            answer.judge(
                standing, of: group.id, stopping: name, named: others.compactMap(names.name(of:)), isDown: isBrokerGone,
                hasOtherNodes: hasOtherNodes,
                leads: leads, member: { names[$0] })
        }
    }
}
