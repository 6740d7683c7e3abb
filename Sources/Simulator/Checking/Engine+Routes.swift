import BasicContainers
import Cluster
import Placement
import SWIM

/// Checks `routes-follow-leaders` for one subscriber. The seed chooses its node, and it moves on when that agent ends.
extension Engine {
    /// Among more groups, following every view would slow the run down.
    private static let mostRoutedGroups = 128

    /// How long a route may lag, in nanoseconds: the brokers notice a loss, a poll that hangs times out, and the news spreads.
    var routeTime: UInt64 { scenario.brokers.notice + Engine.lookTimeout + newsTime }

    /// The check of each second.
    mutating func watchRoutes() {
        guard observer.isEnabled, brokers.groups.count <= Engine.mostRoutedGroups else { return }
        if subscribedNode == nil { subscribe() }
        guard let node = subscribedNode else { return }
        if !hosts.indices.allSatisfy({ isListedCorrectly($0, at: node) }) { promises.subscriber?.unsureAt = now }
        if promises.subscriber?.delay.deadline != nil { deliverRoutes() }
        checkRoutes(haveChanged: false)
        checkBrokerStates()
    }

    /// Gives the subscriber its node's present view, as an agent does.
    mutating func deliverRoutes() {
        guard let node = subscribedNode, var subscriber = promises.subscriber else { return }
        let survey = nodes[node].partitionSurvey
        guard !survey.isShown(by: subscriber.told) || subscriber.delay.deadline != nil else { return }
        subscriber.newest = survey.views(after: subscriber.newest)
        let awaitsReports = subscriber.newest.awaitsReports(since: subscriber.told)
        if !subscriber.delay.holds(awaitsReports: awaitsReports, at: hosts[node].clock(at: now)) {
            subscriber.told = subscriber.newest
        }
        promises.subscriber = subscriber
        checkRoutes(haveChanged: true)
    }

    /// Notes how the groups really are. Call before each line of the timeline, too: a fault may last less than a second.
    mutating func noteLeaders() {
        guard var subscriber = promises.subscriber.take() else { return }
        if isMisleading {
            subscriber.misledAt = now
            for index in subscriber.watches.indices { subscriber.watches[index].excuse(at: now) }
        }
        for index in brokers.news(since: &subscriber.bookmark, at: now) {
            subscriber.watches[index].note(truth(of: index), at: now)
        }
        promises.subscriber = subscriber
    }

    // MARK: - The subscriber

    private var subscribedNode: Int? {
        guard let node = promises.subscriber?.node, hosts[node].isUp else { return nil }
        return hosts[node].boots == promises.subscriber?.boots ? node : nil
    }

    private mutating func subscribe() {
        let running = hosts.indices.filter { hosts[$0].isUp }
        guard !running.isEmpty else { return }
        let node = running[Int(seed % UInt64(running.count))]
        promises.subscriber = SimulatedSubscriber(
            node: node, boots: hosts[node].boots, watches: Array(repeating: RouteWatch(), count: brokers.groups.count),
            unsureAt: now)
        deliverRoutes()
    }

    private mutating func checkRoutes(haveChanged: Bool) {
        noteLeaders()
        guard var subscriber = promises.subscriber.take() else { return }
        let horizon = now - min(now, routeTime)
        let isInformed = subscriber.unsureAt < horizon && !haveChanged
        for index in subscriber.watches.indices
        where haveChanged || (isInformed && !subscriber.watches[index].isSettled) {
            guard let route = subscriber.told.route(of: brokers.groups[index].partition) else {
                subscriber.watches[index].excuse(at: now)
                continue
            }
            let announced = route.leader.flatMap { brokers.indices[$0] }
            guard let fault = subscriber.watches[index].check(announced, knowing: isInformed ? horizon : nil) else {
                continue
            }
            if hasEvidence(against: fault, in: index, subscriber) {
                observer.violate(
                    .routesFollowLeaders,
                    "the route of \(brokers.groups[index].partition) at \(hosts[subscriber.node].name) "
                        + "\(fault.rawValue): it points to \(announced.map { hosts[$0].name } ?? "no leader")", at: now)
            }
            subscriber.watches[index].excuse(at: now)
        }
        promises.subscriber = subscriber
    }

    // MARK: - The truth

    private func truth(of index: Int) -> RouteWatch.Truth {
        let group = brokers.groups[index]
        let voters = brokers.nodes(of: group.configuration.voters)
        var truth = RouteWatch.Truth(
            leader: brokers.node(leading: index).flatMap { hosts[$0].isBrokerUp ? $0 : nil },
            index: group.configuration.index, serving: voters.filter { hosts[$0].isBrokerUp && group.isServing($0) })
        truth.starts = voters.reduce(0) { $0 + brokers.processes[$1].starts }
        guard group.exists, !group.isHidden, group.electedAt <= now else { return truth }
        if let leader = truth.leader {
            let electors = brokers.nodes(of: group.electors)
            truth.isClear =
                truth.serving.contains(leader)
                && truth.serving.count(where: electors.contains) >= scenario.brokers.voting.votes(among: electors.count)
        } else {
            // Other brokers report the last leader until they have a new one.
            truth.isClear = scenario.brokers.areForeign
        }
        return truth
    }

    // MARK: - The premises

    /// Whether a fault keeps news from spreading, or makes brokers contradict each other.
    var isMisleading: Bool {
        !network.isQuiet || hosts.contains { $0.isHindered(at: now) }
            || brokers.processes.contains { $0.lie != nil || !$0.faults.isEmpty }
    }

    /// Whether a node knows if another agent runs. One that has just started may not have polled its broker yet.
    private func isListedCorrectly(_ other: Int, at node: Int) -> Bool {
        let state = nodes[node].membership.standing(of: hosts[other].id)?.state
        guard hosts[other].isUp else { return state?.isPresent != true }
        return state == .alive && now - hosts[other].startedAt > 1_000_000_000
    }

    /// Whether the subscriber's node could know better.
    private func hasEvidence(against fault: RouteWatch.Fault, in index: Int, _ subscriber: SimulatedSubscriber) -> Bool
    {
        let node = subscriber.node
        let truth = subscriber.watches[index].truth
        let voters = brokers.nodes(of: brokers.groups[index].configuration.voters)
        let witnesses = truth.serving.filter {
            hosts[$0].isUp && isListedCorrectly($0, at: node) && subscriber.told.showsReport(of: hosts[$0].id)
        }
        // An agent does not report a group with a member that it has never heard of.
        guard voters.allSatisfy({ voter in (witnesses + [node]).allSatisfy { isMember(voter, at: $0) } }) else {
            return false
        }
        let isWitnessed = witnesses.contains { scenario.brokers.areForeign || $0 == truth.leader }
        switch fault {
        case .late:
            // `green-is-true` limits the time for gossip.
            let digest = stateDigest(of: node)
            return isWitnessed && voters.allSatisfy { !hosts[$0].isUp || stateDigest(of: $0) == digest }
        case .dropped:
            let agent = truth.leader.flatMap { nodes[node].membership.standing(of: hosts[$0].id)?.state }
            return isWitnessed || agent == .left || agent == .suspect
        case .outdated:
            // While several replicas are away or have just returned, the remaining reports may all be old.
            return witnesses.count { hosts[$0].startedAt + routeTime < now } >= max(2, voters.count - 1)
        }
    }

    private func isMember(_ other: Int, at node: Int) -> Bool {
        guard let slot = nodes[node].membership.slot(of: hosts[other].id) else { return false }
        return !nodes[node].membership.isRemoved(at: slot)
    }

    private func stateDigest(of node: Int) -> UInt64 {
        nodes[node].view(at: hosts[node].clock(at: now), showing: PartitionViews()).stateDigest
    }
}
