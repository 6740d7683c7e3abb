import BasicContainers
import Cluster
import Placement
import SWIM

/// Holds what an operator is told against the truth: `health`, `ok-to-stop`, and the causes that `status` names.
extension Engine {
    /// How long an update may take to reach all members, in nanoseconds: on a good network, and while packets are lost
    /// or hosts pause. Then a member may hear nothing until it suspects another one.
    private static let spreadTime: (usual: UInt64, hindered: UInt64) = (1_500_000_000, 10_000_000_000)
    /// How long after the last fault everything must be whole, moving, or explained, in nanoseconds.
    static let endingTime: UInt64 = 180_000_000_000

    /// How long ago the brokers must have said something for every agent to know it: two looks, and the way. A slow
    /// look also earns the broker a rest, and the next one twice as much patience.
    var newsTime: UInt64 { newsTime(slowestPoll: promises.slowestPoll) }

    /// A poll that takes longer than its configured timeout is never good news.
    private var greenTime: UInt64 { newsTime(slowestPoll: min(promises.slowestPoll, Engine.lookTimeout)) }

    private func newsTime(slowestPoll: UInt64) -> UInt64 {
        let slowness = 4 * (slowestPoll - Engine.adapterTime)
        let looks = 2 * (scenario.brokers.reportInterval + Engine.adapterTime) + slowness
        let isHindered = promises.hinderedAt.map { now - $0 < looks + Engine.spreadTime.hindered } ?? false
        return looks + (isHindered ? Engine.spreadTime.hindered : Engine.spreadTime.usual)
    }

    /// The checks of each second.
    mutating func watchPromises() {
        guard !brokers.groups.isEmpty else { return }
        if !network.isQuiet || hosts.contains(where: { $0.isHindered(at: now) }) { promises.hinderedAt = now }
        if scenario.brokers.areForeign { noteUnreached() } else { noteIsolated() }
        watchFailures()
        watchGreen()
        watchRoutes()
        followCopies()
        watchBlame()
        watchEnding()
    }

    /// Whether a node says that the cluster is healthy.
    mutating func isGreen(at node: Int) -> Bool {
        let view = view(of: node)
        guard view.creating.isEmpty else { return ClusterHealth(view).isGreen }
        let alive = view.members.filter { $0.member.state == .alive }.map(\.member.id) + view.strangers.map(\.member)
        // While no partition changes, both lists have the same storage, and compare at once.
        if promises.tallies[node].map({ $0.alive != alive || $0.partitions != view.partitions }) ?? true {
            promises.tallies[node] = (PartitionTally(view), view.partitions, alive)
        }
        return ClusterHealth(view, tally: promises.tallies[node]?.tally).isGreen
    }

    /// Nil if a statement is among a node's faults, warnings, holds, refusals, drains, proposal or approval, or the
    /// groups that Muster does not move, or what it knows of its name and of the voters.
    func objection(to statement: Statement, at node: Int) -> String? {
        let view = nodes[node].view(at: hosts[node].clock(at: now))
        let health = ClusterHealth(view)
        var reasons =
            health.faults.map(\.reason) + view.warnings + view.coordination.holds.map(\.reason)
            + (view.plan?.refused.map(\.reason) ?? []) + (view.plan?.moves.compactMap(\.wait) ?? [])
        reasons += [view.rackWarning, view.approval?.ending].compactMap(\.self)
        let advice = view.remedies(for: health).map(\.text)
        let consent = [view.proposal.map { "it proposes \($0.summary.copies) copies" }]
        let drains = view.directives.compactMap { order in
            if case .drain(let name, _) = order.directive { "the drain of \(name) is \(order.state)" } else { nil }
        }
        let traffic = view.partitions.contains { $0.traffic != nil } ? ["the traffic is known"] : []
        let unmoved = view.members.map { $0.attributes?.facts.unmoved }
        let name: [String?] = [nodes[node].membership.nameWinner == nil ? "its name is its own" : "its name is taken"]
        let voters =
            view.nextVoters.map { "the voters change to \($0.joined(separator: " "))" }
            ?? "the voters are \(view.voters.joined(separator: " "))"
        let green = health.isGreen ? ["it is healthy"] : []
        let open = view.plan?.moves.filter { !$0.state.isOver } ?? []
        let idle =
            open.isEmpty
            ? ["no move is open"]
            : open.filter { $0.timeWithoutProgress > 0 }.map { "\($0.move.partition) makes no progress" }
        let said = drains + traffic + green + idle + [voters] + (consent + unmoved + name).compactMap(\.self)
        guard !statement.isMade(by: reasons, remarks: said + advice) else { return nil }
        let codes: String = Set(reasons.map(\.rule)).sorted().joined(separator: " ")
        return "\(hosts[node].name) does not report it" + (codes.isEmpty ? "" : " (it reports \(codes))")
    }

    // MARK: - Green is true

    /// Notes what the brokers complain of now, and returns the oldest complaint. Call before each fault, too: a group may
    /// be whole for less than a second.
    @discardableResult
    mutating func noteComplaints() -> (since: UInt64, place: Int)? {
        let (reach, count) = (brokerReach, brokers.groups.count)
        for place in brokers.news(since: &promises.complaintsNoted, at: now) + (count..<promises.complaints.count) {
            let index = place < count ? brokers.groups[place].configuration.index : 0
            let isComplaining = place < count ? isShort(place, reach) : isUnwell(place - count)
            let former = promises.complaints[place].flatMap { $0.index == index ? $0 : nil }
            promises.complaints[place] = isComplaining ? former ?? .init(since: now, index: index) : nil
        }
        var oldest: (since: UInt64, place: Int)?
        for place in promises.complaints.indices {
            if let since = promises.complaints[place]?.since, since < oldest?.since ?? .max { oldest = (since, place) }
        }
        return oldest
    }

    private mutating func watchGreen() {
        // One node each second, in turn. A node that is alone or has just started says that it is not ready.
        let (node, count) = (Int(now / 1_000_000_000) % hosts.count, brokers.groups.count)
        guard let (since, place) = noteComplaints(), hosts[node].isUp, hosts[node].pausedUntil <= now,
            now - max(since, hosts[node].startedAt) > greenTime, nodes[node].membership.presentCount > 1,
            isGreen(at: node)
        else { return }
        let complaint =
            place < count
            ? "\(brokers.groups[place].partition) has been under-replicated"
            : "the broker on \(hosts[place - count].name) has been unhealthy"
        observer.violate(
            .greenIsTrue, "\(hosts[node].name) reports healthy, but \(complaint) since \(Quantity.seconds(since))",
            at: now
        )
    }

    /// Whether a broker refuses the connections of its adapter, has an alarm, a failed or a full disk, is only partly
    /// seen, or has left its cluster.
    private func isUnwell(_ node: Int) -> Bool {
        guard scenario.brokers.areForeign, hasBroker(node), hosts[node].isUp, hosts[node].pausedUntil <= now else {
            return false
        }
        // An agent that has said that it leaves tells of its broker no more than one that has ended.
        guard nodes[node].membership.standing(of: hosts[node].id)?.state != .left else { return false }
        // A broker that runs again is asked only after the look at which it hung has timed out.
        guard adapters[node].looking?.isHung != true || !hosts[node].isBrokerUp else { return false }
        let faults = brokers.processes[node].faults
        // Only other agents can tell one that its broker's cluster is not theirs.
        if faults.contains(.otherCluster), nodes[node].membership.presentCount > 1 { return true }
        return !hosts[node].isBrokerUp || faults.contains { [.alarm, .diskFails, .partlySeen].contains($0) }
            || brokers.disks(of: node)?.list.contains { $0.freeShare < 0.04 } == true
    }

    /// Whether the brokers say that a group lacks its leader or a replica in sync.
    private func isShort(_ index: Int, _ reach: SimulatedBrokers.Reach) -> Bool {
        let group = brokers.groups[index]
        let voters = brokers.nodes(of: group.configuration.voters)
        guard group.exists, voters.allSatisfy({ brokers.processes[$0].lie == nil }) else { return false }
        let wanted = min(group.replicationFactor, voters.count)
        guard scenario.brokers.areForeign else {
            guard let leader = brokers.node(leading: index), reach(leader, leader) else { return false }
            return voters.count { $0 != leader && reach(leader, $0) && group.isCaughtUp($0) } < wanted - 1
        }
        if group.isHidden { return voters.contains { hosts[$0].isUp } }
        guard !voters.allSatisfy({ reach(voters[0], $0) && group.isServing($0) }) else { return false }
        return brokers.account(of: index, from: nil, at: now, reach).members.count { $0.lag == 0 } < wanted
    }

    /// How many groups have fewer replicas in sync than their writes need.
    var unwritableGroups: UInt64 {
        let count = brokers.groups.count { group in
            let voters = brokers.nodes(of: group.electors)
            let needed = max(group.needs ?? 0, scenario.brokers.voting.votes(among: voters.count))
            return group.exists && voters.count { hosts[$0].isBrokerUp && group.isServing($0) } < needed
        }
        return UInt64(count)
    }

    /// Records which brokers a leader does not reach. Their replicas may be placed elsewhere after `recover_after`.
    private mutating func noteUnreached() {
        let reach = brokerReach
        if brokers.hasNews(since: &promises.unreached.bookmark, at: now) {
            promises.unreached.nodes = unreachedBrokers(reach)
        }
        let isUnreached = promises.unreached.nodes
        for node in hosts.indices
        where isUnreached[node] || !reach(node, node) || !brokers.processes[node].faults.isEmpty {
            promises.wasBrokerHit[node] = true
        }
        placement.note(unreached: isUnreached, at: now)
    }

    private func unreachedBrokers(_ reach: SimulatedBrokers.Reach) -> [Bool] {
        var isUnreached = [Bool](repeating: false, count: hosts.count)
        for (index, group) in brokers.groups.enumerated() {
            guard let leader = brokers.node(leading: index) else { continue }
            for voter in brokers.nodes(of: group.configuration.voters)
            where !reach(leader, voter) || group.replica(at: voter)?.isStopped == true {
                isUnreached[voter] = true
            }
        }
        return isUnreached
    }

    /// A node that reaches no other one is away, also while agents restart and forget since when they have missed it.
    private mutating func noteIsolated() {
        let reach = brokerReach
        let isAlone = hosts.indices.map { node in !hosts.indices.contains { $0 != node && reach(node, $0) } }
        placement.note(unreached: isAlone, at: now)
    }

    /// Two elections that one agent meets in a row cannot be told from one that lasts.
    mutating func watchLacks(in look: Look, at node: Int) {
        let leaderless = Set(look.groups.lazy.filter { $0.leader == nil }.map(\.partition))
        if !leaderless.isDisjoint(with: adapters[node].leaderless) { promises.lackShownAt = now }
        adapters[node].leaderless = leaderless
    }

    /// A stream really lacks a replica while it moves, because NATS has dropped the old one.
    mutating func watchMovingStreams(in look: Look) {
        guard scenario.brokers.likeness == .nats else { return }
        let isShort = look.groups.contains { shown in
            guard shown.members.count == shown.wants, shown.members.contains(where: { $0.lag != 0 }),
                let index = brokers.group(of: shown.partition)
            else { return false }
            return !receivers(of: brokers.groups[index]).isEmpty
        }
        if isShort { promises.lackShownAt = now }
    }

    // MARK: - "Can stop" is true

    /// Asks a node whether the others can stop, as if the question had come just before its look began.
    mutating func watchStopAnswers(after look: Look, askedAt: UInt64, at node: Int) {
        guard observer.isEnabled else { return }
        // An agent has to know that its adapter shows only some groups.
        var whole = look
        if !scenario.brokers.showsAll {
            let shown = Set(look.groups.map(\.partition))
            whole.groups += brokers.groups.indices.filter {
                brokers.groups[$0].exists && !shown.contains(brokers.groups[$0].partition)
            }
            .map { brokers.account(of: $0, from: nil, at: now, brokerReach) }
        }
        // Only a node that leads nothing can get a yes.
        for other in hosts.indices
        where hosts[other].isUp && !whole.groups.contains(where: { $0.leader == hosts[other].name }) {
            guard let objection = stopObjection(to: other, by: whole, askedThrough: node), loss(without: other) != nil
            else { continue }
            let answer = nodes[node].stopAnswer(
                for: hosts[other].id, askedAt: hosts[node].clock(at: askedAt), at: hosts[node].clock(at: now))
            guard answer.isYes else { continue }
            observer.violate(
                .stopsUnnoticed, "\(hosts[node].name) says that \(hosts[other].name) can stop, but \(objection)",
                at: now)
        }
    }

    /// Why a node cannot stop, by what a look shows and by the hosts that the asked agent knows to be dead.
    func stopObjection(to node: Int, by look: Look, askedThrough asked: Int) -> String? {
        let name = hosts[node].name
        guard look.heading.hidden == 0 || node != asked else { return "it has hidden partitions" }
        let dead = hosts.indices.filter { other in
            !hosts[other].isBrokerUp && hosts[other].startsBroker
                && nodes[asked].membership.standing(of: hosts[other].id)?.state == .dead
        }.map { hosts[$0].name }
        for group in look.groups where group.members.contains(where: { $0.name == name }) {
            // A replica that its leader does not reach contributes nothing.
            if group.leader != nil, group.members.contains(where: { $0.name == name && $0.lag == nil }) { continue }
            if group.members.count == 1 { return "only it holds \(group.partition)" }
            let count = min(group.members.count, group.wants)
            guard let needed = scenario.brokers.inSyncBesideStop(among: count, needs: group.needs) else { continue }
            let staying = group.members.count { $0.name != name && $0.lag == 0 && !dead.contains($0.name) }
            if group.leader == name || staying < needed {
                return "\(group.partition) needs it: \(staying) others are in sync"
            }
        }
        for quorum in look.watched where quorum.members.contains(where: { $0.name == name && $0.lag != nil }) {
            let staying = quorum.members.count { $0.name != name && $0.lag == 0 && !dead.contains($0.name) }
            if 2 * staying <= quorum.members.count { return "the metadata quorum needs it" }
        }
        return nil
    }

    // MARK: - It ends

    private mutating func watchEnding() {
        let changes = brokers.changes + brokers.leaderChanges
        if (changes, brokers.copiedBytes) != (promises.progress.changes, promises.progress.bytes) {
            promises.progress = (now, changes, brokers.copiedBytes)
        }
        let isFaulty = brokers.processes.contains { $0.lie != nil || $0.slowness > 1_000 }
        let since = max(placement.disturbedAt, promises.progress.at, promises.hinderedAt ?? 0)
        guard now - since > Engine.endingTime, !isFaulty, let node = actingCoordinator else { return }
        // A replica that the scenario holds out of sync is a fault that has not ended.
        if now <= brokers.catchUpAt, scenario.brokers.placed.contains(where: { !$0.behind.isEmpty }) { return }
        let open = brokers.groups.filter { group in
            group.isWanted
                && (!group.upcoming.isEmpty
                    || !brokers.isReplicated(group, surplus: group.grownBy) { hosts[$0].isBrokerUp })
        }
        guard !open.isEmpty else { return }
        promises.progress.at = now
        let causes = NamedCauses(view(of: node), isLasting: true)
        let unexplained = open.first { !causes.explain($0.partition, on: brokers.members(of: $0)) }
        guard let unexplained else { return }
        observer.violate(
            .itEnds,
            "\(unexplained.partition) is under-replicated, nothing has moved since \(Quantity.seconds(since)), and "
                + "\(hosts[node].name) reports no cause for it", at: now)
    }
}

extension SimulatedHost {
    /// Whether the host delays or loses what it is sent.
    func isHindered(at now: UInt64) -> Bool {
        max(pausedUntil, heldUntil) + 1_000_000_000 > now && max(pausedUntil, heldUntil) > 0 || slowness > 1_000
            || isDeaf
    }
}
