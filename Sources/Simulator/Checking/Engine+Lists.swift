import BasicContainers
import Cluster
import SWIM

/// Checks that no member list forgets a member, and that a list which is wrong about one says that it is stale.
extension Engine {
    /// A node has started, and has yet to find the members of its last run.
    mutating func startWatchingList(of node: Int, among former: [Member]) {
        guard observer.isEnabled else { return }
        var watch = ListWatch.Node()
        watch.staleness = StalenessWatch(
            former.isEmpty ? .unjoined : .forgotten,
            probeInterval: scenario.configuration.membership.probeInterval, at: hosts[node].clock(at: now))
        watch.lacks = former.compactMap { member in
            observer.index(of: member.id).map {
                .init(subject: $0, incarnation: member.incarnation, unreachableAt: now)
            }
        }
        observer.lists.nodes[node] = watch
    }

    /// Call it before the observer records the event.
    mutating func watchList(for event: MembershipEvent, by node: Int) {
        guard observer.isEnabled, let subject = observer.index(of: event.member.id) else { return }
        let lack = ListWatch.Lack(subject: subject, incarnation: event.member.incarnation, unreachableAt: now)
        if event.kind != .nameConflict { observer.lists.nodes[node].tombstones[subject] = nil }
        switch event.kind {
        case .nameConflict: observer.lists.fates[subject].hasLostName = true
        case .left:
            observer.lists.fates[subject].leftIn = max(
                observer.lists.fates[subject].leftIn ?? lack.incarnation, lack.incarnation)
        case .died:
            observer.lists.fates[subject].diedAt = observer.lists.fates[subject].diedAt ?? now
            if hosts[subject].isUp, !observer.subjects[subject].isReplaced, isLongOutnumbered(node) {
                observer.lists.nodes[node].wronged.append(subject)
            }
            guard observer.isTimer else { break }
            let silence = now - observer.lists.nodes[node].answeredAt
            let isOnlyAccuser = observer.isOnlyAccuser(node, of: subject)
            guard isOnlyAccuser || silence >= 2 * observer.limits.period else { break }
            if hosts[subject].isUp, !observer.subjects[subject].isReplaced,
                silence >= 3 * observer.limits.period || isOnlyAccuser && isAliveElsewhere(subject, than: node)
            {
                observer.lists.nodes[node].wronged.append(subject)
            }
            observer.lists.nodes[node].lacks.append(lack)
            observer.lists.nodes[node].lonelyVerdicts.insert(subject)
            observer.lists.nodes[node].regainedAt = nil
        case .forgotten:
            guard !isExcused(lack) else { break }
            observer.violate(
                .membersKept, "\(hosts[node].name) forgets \(hosts[subject].name), which is \(event.member.state)",
                at: now)
            observer.lists.nodes[node].lacks.append(lack)
        case .joined, .suspected, .refuted, .updated:
            guard event.member.incarnation > observer.views.incarnation(of: subject, at: node) else { break }
            observer.lists.nodes[node].lonelyVerdicts.remove(subject)
        }
    }

    /// A node has told its subscribers of an absent member that it never saw present.
    mutating func noteTombstone(_ event: MembershipEvent, at node: Int) {
        guard observer.isEnabled, let subject = observer.index(of: event.member.id) else { return }
        let isListed = event.kind != .forgotten
        observer.lists.nodes[node].tombstones[subject] = isListed ? event.member.state : nil
        if event.kind == .died { observer.lists.fates[subject].diedAt = observer.lists.fates[subject].diedAt ?? now }
        // One that has left since it was listed has had an event.
        if !isListed { observer.change(subject, nil, Incarnation(rawValue: 0), at: node, now, hosts) }
    }

    /// Brings a node's staleness up to date, and checks its list if that is current.
    mutating func watchList(of node: Int) {
        guard hosts[node].isUp, hosts[node].pausedUntil <= now, var watch = observer.lists.nodes[node].staleness.take()
        else { return }
        _ = watch.noteContact(at: nodes[node].membership.lastContact)
        watch.update(
            nodes[node].membership.stalenessFacts, members: { Array(nodes[node].membership.members.dropFirst()) },
            at: hosts[node].clock(at: now))
        observer.lists.nodes[node].staleness = watch
        let isCurrent = watch.staleness == nil && !nodes[node].membership.isSuperseded
        if !observer.lists.nodes[node].wronged.isEmpty { checkVerdicts(of: node, isCurrent: isCurrent) }
        if observer.lists.nodes[node].hasReturned { noteReturn(of: node) }
        if isCurrent, !observer.lists.nodes[node].longDead.isEmpty { checkMissedDeaths(at: node) }
        guard !observer.lists.nodes[node].lacks.isEmpty else { return }
        var lacks = observer.lists.nodes[node].lacks.filter { lack in
            guard let state = state(of: lack.subject, at: node) else { return true }
            return state == .dead && observer.lists.nodes[node].lonelyVerdicts.contains(lack.subject)
        }
        for place in lacks.indices where !isPlainlyReachable(lacks[place].subject, from: node) {
            lacks[place].unreachableAt = now
        }
        observer.lists.nodes[node].lacks = watch.staleness == nil ? [] : lacks
        guard isCurrent else { return }
        for lack in lacks where !isExcused(lack) { judge(lack, at: node) }
    }

    /// Whether another node lists a member as alive, and none has it in any other state.
    private func isAliveElsewhere(_ subject: Int, than node: Int) -> Bool {
        observer.views.holders(of: subject, .alive) > 1 && observer.views.holders(of: subject, .suspect) == 1
            && observer.views.holders(of: subject, .dead) == 0 && observer.views.presentCount(at: node) > 2
    }

    private mutating func checkVerdicts(of node: Int, isCurrent: Bool) {
        for subject in observer.lists.nodes[node].wronged where isCurrent {
            observer.violate(
                .currentListsComplete,
                "\(hosts[node].name) calls its list current, but has declared \(hosts[subject].name) dead without a "
                    + "witness or in a minority, although that is running", at: now)
        }
        observer.lists.nodes[node].wronged = []
    }

    private mutating func noteReturn(of node: Int) {
        observer.lists.nodes[node].hasReturned = false
        guard observer.limits.hasWitnesses else { return }
        let others = hosts.indices.filter { $0 != node && hosts[$0].isUp }
        observer.lists.nodes[node].longDead = hosts.indices.filter { subject in
            !hosts[subject].isUp && !others.isEmpty
                && others.allSatisfy {
                    observer.views.state(of: subject, at: $0) == .dead
                        && now >= observer.views.since(of: subject, at: $0) + 5 * observer.limits.period
                        && !observer.lists.nodes[$0].lonelyVerdicts.contains(subject)
                }
        }
    }

    private mutating func checkMissedDeaths(at node: Int) {
        for subject in observer.lists.nodes[node].longDead
        where !hosts[subject].isUp && state(of: subject, at: node)?.isPresent == true {
            observer.violate(
                .currentListsComplete,
                "\(hosts[node].name) calls its list current, but has missed the death of \(hosts[subject].name)",
                at: now)
        }
        observer.lists.nodes[node].longDead = []
    }

    private func state(of subject: Int, at node: Int) -> MemberState? {
        nodes[node].membership.standing(of: hosts[subject].id)?.state
    }

    private func isPlainlyReachable(_ subject: Int, from node: Int) -> Bool {
        network.isQuiet && hosts[subject].isUp && !hosts[subject].isHindered(at: now)
            && !hosts[node].isHindered(at: now) && canOpenPackets(of: subject, at: node)
            && canOpenPackets(of: node, at: subject)
    }

    private func canOpenPackets(of sender: Int, at receiver: Int) -> Bool {
        guard let key = sealing?.ring(of: sender)?.primary, let ring = sealing?.ring(of: receiver) else { return true }
        return ring.keys.contains(key)
    }

    private mutating func judge(_ lack: ListWatch.Lack, at node: Int) {
        let state = state(of: lack.subject, at: node)
        let text =
            "\(hosts[node].name) calls its list current, but \(state == nil ? "lacks" : "has given up") "
            + hosts[lack.subject].name
        let regainedAt = observer.lists.nodes[node].regainedAt ?? 0
        if max(lack.unreachableAt, hosts[lack.subject].startedAt) <= regainedAt, hosts[lack.subject].isUp {
            observer.violate(.currentListsComplete, text + ", which is running and reachable", at: now)
        } else if state == nil {
            observer.violate(.membersKept, text, at: now)
        }
    }

    private func isExcused(_ lack: ListWatch.Lack) -> Bool {
        let (fate, settings) = (observer.lists.fates[lack.subject], scenario.configuration.membership)
        // Fast clocks measure less than the true time.
        let hasExpired = fate.diedAt.map { now - $0 >= settings.retention / 10 * 9 } ?? false
        let mayBeFull = min(settings.maximumMembers - 1, settings.maximumTombstones) < hosts.count - 1
        return fate.leftIn.map { $0 >= lack.incarnation } == true || hasExpired || mayBeFull || fate.hasLostName
            || observer.subjects[lack.subject].isReplaced
    }
}

extension Observer {
    /// Whether a node knows of no accuser of a member but itself, although there are others that could confirm.
    func isOnlyAccuser(_ node: Int, of subject: Int) -> Bool {
        limits.hasWitnesses && accusers[key(subject, node)] == [UInt32(node)]
    }
}
