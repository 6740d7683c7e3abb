import Placement
package import SWIM

/// Stops a node on purpose, without any partition losing its leader or its majority in sync.
///
/// A node that is about to stop announces this in its attributes. The coordinator moves its leaders off and gives it no
/// new replicas. If several nodes are about to stop, each counts the earlier ones as gone already. So two of them never
/// stop together if a partition needs one of them. The request ends with the agent's process, or when the node's broker
/// is back.
extension ClusterNode {
    /// Announces that this node is about to stop. Returns whether it can stop now. To be called again and again until
    /// it can.
    ///
    /// - Parameter askedAt: see ``stopAnswer(for:askedAt:at:)``.
    /// - Returns: nil if the node is leaving or was superseded, so that it cannot tell.
    package mutating func prepareStop(
        askedAt: Instant? = nil, at now: Instant, into effects: inout ClusterEffects
    ) -> StopAnswer? {
        if isRecorded { record(.prepareStop(askedAt: askedAt ?? now), at: now) }
        defer { if isRecorded { record(effects) } }
        firstEvent = effects.network.events.count
        anchorDirectives(at: now)
        guard !isSilent else { return nil }
        var request = stopRequest ?? StopRequest(at: now)
        request.until = now + StopRequest.lifetime
        stopRequest = request
        let answer = stopAnswer(for: local, askedAt: askedAt, at: now)
        if answer.isYesIfStallsAreAccepted { request.stage = .agreed }
        stopRequest = request
        describeItself(at: now) { $0.stopping = request.stage }
        settle(at: now, into: &effects)
        updateDeadline()
        return answer
    }

    /// Announces that this node stops now, whatever the answer was. Other nodes count it as gone.
    package mutating func stopAnyway(at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.stopAnyway, at: now) }
        defer { if isRecorded { record(effects) } }
        firstEvent = effects.network.events.count
        anchorDirectives(at: now)
        guard stopRequest != nil, !isSilent else { return }
        stopRequest?.stage = .agreed
        describeItself(at: now) { $0.stopping = .agreed }
        settle(at: now, into: &effects)
        updateDeadline()
    }

    /// Announces that this node does not stop after all.
    package mutating func cancelStop(at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.cancelStop, at: now) }
        defer { if isRecorded { record(effects) } }
        firstEvent = effects.network.events.count
        anchorDirectives(at: now)
        endStopRequest(at: now)
        settle(at: now, into: &effects)
        updateDeadline()
    }

    /// Whether a node can stop without any partition losing its leader or its majority in sync.
    ///
    /// - Parameter askedAt: when the question came, if that was earlier. Beside a broker that does not know Muster, a
    ///   yes needs a look that began after it.
    /// - Complexity: O(replicas)
    package func stopAnswer(for id: MemberID, askedAt: Instant? = nil, at now: Instant) -> StopAnswer {
        let request = id == local ? stopRequest : nil
        var answer = StopAnswer()
        answer.keepsLeaders = act == .never
        let earlier = members(stoppingBefore: request.map { StopTurn($0.stage, of: id) }, besides: id)
        let (nodes, table) = (nodesForReplicas, replication.state.partitions)
        let evidence = memberSigns.withContacts(of: [id], in: table)
        // The broker may be back: only the look can tell.
        let isBrokerGone =
            evidence.signs(of: id).isAbsent && evidence.signs(of: id).isBrokerGone
            && foreign?.allowsAbsence(of: id) ?? true
        var judged: Set<PartitionID> = []
        for row in table.rows {
            guard let group = row.group(isPresent: { evidence.signs(of: $0).isPresent }), group.voters.contains(id)
            else { continue }
            judged.insert(row.id)
            let view = partitionView(row, nodes: nodes, evidence)
            // A group that is being repaired has fewer voters than it should have.
            let unheard = group.voters.count { evidence.signs(of: $0).state == nil }
            let voters = Mutant.overlooksAbsentVoters.isActive ? 0 : group.voters.count
            let count = max(voters, min(view.demand(voters: group.voters.count), nodes + unheard))
            let minimum = foreign?.needs(of: row.id)
            let isStalling = count > 1 && minimum ?? 0 >= count
            if isStalling, !isBrokerGone { answer.stalled.append(row.id) }
            // A group that stalls anyway still keeps all its other replicas.
            let needed = isStalling ? count - 1 : max(minimum ?? 0, view.voting.neededBeside(oneOf: count))
            guard (1..<count).contains(needed) else {
                answer.unprotected.append(row.id)
                continue
            }
            let seen = foreign?.news(of: row.id)
            let staying = view.replicas.count { replica in
                replica.state == .inSync && replica.member != id && !earlier.contains(replica.member)
                    && seen?.inSync.contains(replica.member) ?? true && isCountedOn(replica.member, evidence, at: now)
            }
            // Without its broker the node contributes nothing, and stopping costs the partition nothing. Other replicas
            // take over its leaders where they can.
            guard !isBrokerGone || staying >= needed else { continue }
            if group.leader == id || seen?.leader == id { answer.led.append(row.id) }
            guard staying < needed, !Mutant.stopsWithoutMajority.isActive else { continue }
            answer.endangered.append(row.id)
            for id in earlier where group.voters.contains(id) && !answer.earlier.contains(id) {
                answer.earlier.append(id)
            }
        }
        foreign?.judgeWatched(
            stopOf: id, isBrokerGone: isBrokerGone, isStaying: { !earlier.contains($0) && !hasJustDied($0, at: now) },
            into: &answer)
        if let request {
            answer.isHandingOver = !answer.ledWatched.isEmpty && request.handOvers <= StopRequest.mostHandOvers
            // Two nodes that ask at the same moment must have time to hear of each other.
            let isHeard = now - request.askedAt >= configuration.stabilize || Mutant.stopsAtOnce.isActive
            answer.isEarly = !isHeard
            answer.isShutdown = isShutdown(since: request.askedAt, at: now)
        }
        if catchingUpFor(at: now) > 0 || comparingFor(at: now) > 0 { answer.isEarly = true }
        if !isBrokerGone, !Mutant.takesSilenceForHealth.isActive {
            let troubles = replication.state.attributes(of: id)?.troubles ?? NodeAttributes.Troubles()
            answer.unreported = max(troubles.unreported, foreign?.unjudged(on: id, isKnown: judged.contains) ?? 0)
            // The answer rests on what this node's adapter sees, too.
            answer.unseen = (troubles.complaints + (foreign?.complaints ?? [])).compactMap(\.unseen).first
        }
        guard let foreign, !Mutant.stopsByOldLooks.isActive else { return answer }
        // A broker that does not answer is only known to be gone if another agent can ask its own.
        let isKnownGone = id == local && isBrokerGone && evidence.isAnySpeaking
        // No group can name a member whose broker's name is unknown.
        answer.isBlind = !foreign.isAnswering && !isKnownGone || !knowsBroker(of: id)
        // A look at another cluster shows none of the node's groups.
        if id != local, foreign.look?.heading.isOfOtherCluster == true, !Mutant.answersForOtherClusters.isActive {
            answer.isBlind = true
        }
        answer.needsLook = answer.isClear && foreign.lookedAt.map { $0 < askedAt ?? now } ?? true
        return answer
    }

    func knowsBroker(of id: MemberID) -> Bool {
        foreign?.names.name(of: id) != nil || foreign?.memory.identities.contains { $0.member == id } ?? false
    }

    /// Whether a member's broker counts for a stop. If its agent is missing, others must have seen the broker since. If
    /// the agent has just died, the broker may have died with it, and other brokers may not have noticed yet.
    private func isCountedOn(_ id: MemberID, _ evidence: MemberSigns, at now: Instant) -> Bool {
        let signs = evidence.signs(of: id)
        return signs.isPresent || signs.isSeen && !hasJustDied(id, at: now)
    }

    private func hasJustDied(_ id: MemberID, at now: Instant) -> Bool {
        guard let slot = membership.slot(of: id), membership.standing(of: id)?.state == .dead else { return false }
        return now - membership.stateSince(at: slot) < configuration.reportPatience / 2
            && !Mutant.countsOnTheJustDead.isActive
    }

    /// The watched groups whose lead the broker should give up now, because this node is about to stop. At most once for
    /// each look.
    mutating func takeHandOvers(at now: Instant) -> [WatchedGroup.ID] {
        guard var request = stopRequest, let lookedAt = foreign?.lookedAt, request.handedOverAt != lookedAt,
            foreign?.look?.watched.isEmpty == false, act != .never
        else { return [] }
        let led = stopAnswer(for: local, at: now).ledWatched
        guard !led.isEmpty else { return [] }
        request.handOvers += 1
        request.handedOverAt = lookedAt
        stopRequest = request
        return request.handOvers <= StopRequest.mostHandOvers ? led : []
    }

    /// The members that stop before a node does; if that does not stop, all that are about to stop.
    private func members(stoppingBefore turn: StopTurn?, besides own: MemberID) -> [MemberID] {
        guard !Mutant.stopsTogether.isActive else { return [] }
        return (0..<membership.slotCount).compactMap { slot in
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
            case .alive where replication.state.attributes(of: member.id)?.stopping != nil: continue
            case .alive, .suspect, .dead: return false
            }
        }
        guard let lastLeave, !Mutant.outlastsClusters.isActive else { return false }
        return now - lastLeave >= StopRequest.shutdownPatience
    }

    // MARK: - The end of a request

    /// Ends the request once the broker has stopped and is back: its restart was the reason.
    mutating func noteBroker(isPresent: Bool, at now: Instant) {
        guard let request = stopRequest else { return }
        if !isPresent {
            stopRequest?.hasBrokerStopped = true
        } else if request.hasBrokerStopped {
            endStopRequest(at: now)
        }
    }

    mutating func advanceStopRequest(at now: Instant) {
        if let until = stopRequest?.until, until <= now { endStopRequest(at: now) }
    }

    private mutating func endStopRequest(at now: Instant) {
        guard stopRequest != nil else { return }
        stopRequest = nil
        describeItself(at: now) { $0.stopping = nil }
    }
}
