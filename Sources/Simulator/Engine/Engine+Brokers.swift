import BasicContainers
import Cluster
import SWIM

extension Engine {
    /// Tells whether the brokers of two nodes both run, are not paused and reach each other at this moment.
    var brokerReach: SimulatedBrokers.Reach {
        let (network, now, processes) = (network, now, brokers.processes)
        // 0: it does not run; 1: it runs, and reaches no other one; 2: it reaches those that the network lets it.
        let states = hosts.indices.map { node -> UInt8 in
            let faults = processes[node].faults
            guard hosts[node].isBrokerUp, hosts[node].pausedUntil <= now else { return 0 }
            return faults.isEmpty ? 2 : faults.contains(.hung) ? 0 : processes[node].isAlone ? 1 : 2
        }
        guard !network.isQuiet else { return { $0 == $1 ? states[$0] > 0 : states[$0] & states[$1] == 2 } }
        return { lhs, rhs in
            guard lhs != rhs else { return states[lhs] > 0 }
            return states[lhs] & states[rhs] == 2 && network.passes(from: lhs, to: rhs)
                && network.passes(from: rhs, to: lhs)
        }
    }

    /// Simulates all copying up to now. Call before anything changes that copying depends on.
    ///
    /// - Parameter isChanging: whether brokers may stop reaching each other now.
    mutating func settleBrokers(isChanging: Bool = false) {
        guard !brokers.groups.isEmpty else { return }
        let reach = brokerReach
        brokers.copy(to: now, reach)
        if isChanging, !adapters.isEmpty { brokers.noteContacts(at: now, reach) }
    }

    /// Notes that all groups may look different until the brokers have noticed what happens now.
    mutating func unsettleBrokers() { brokers.unsettle(until: now + min(scenario.brokers.notice, .max - now)) }

    /// How long a broker is silent before its agent reports it missing, in nanoseconds. This is the default of real
    /// agents.
    static let reportExpiry: UInt64 = 30_000_000_000

    func hasBroker(_ node: Int) -> Bool { scenario.nodes[node].own.hasBroker ?? true }

    /// Starts a node's broker, with its data or with an empty disk.
    mutating func startBroker(_ node: Int, keepsDisk: Bool = true) {
        guard !brokers.groups.isEmpty, hasBroker(node) else { return }
        if !keepsDisk { brokers.loseData(of: node, at: now, brokerReach) }
        settleBrokers()
        if !hosts[node].isBrokerUp {
            brokers.processes[node].starts += 1
            hosts[node].brokerChange = (now, false)
            brokers.processes[node].isCampaigning = scenario.brokers.campaigns && now > 0
            placement.noteReturn(of: node, observer.views, at: now)
        }
        (hosts[node].isBrokerUp, hosts[node].brokerCrashedAt) = (true, nil)
        brokers.processes[node].hasJoined = true
        brokers.processes[node].hasShutDown = false
        unsettleBrokers()
        placement.brokerChanged(at: node, isUp: true, at: now)
        hosts[node].startsBroker = false
        scheduleBroker(node, at: now)
        afterBrokers()
    }

    /// Stops a node's broker.
    mutating func stopBroker(_ node: Int, isControlled: Bool = false) {
        guard hosts[node].isBrokerUp else { return }
        settleBrokers(isChanging: true)
        hosts[node].isBrokerUp = false
        brokers.processes[node].hasShutDown = isControlled
        unsettleBrokers()
        placement.brokerChanged(at: node, isUp: false, at: now)
        hosts[node].brokerNumber &+= 1
        hosts[node].brokerChange = (now, isWatchingBroker(node))
        if hosts[node].brokerChange.isSeen {
            let boots = UInt32(truncatingIfNeeded: hosts[node].boots)
            queue.push(at: now + Engine.stopNoticeTime, .brokerStop, node: node, payload: boots)
        }
        // Other stops are part of a line of the timeline, which may stop further brokers.
        if isControlled { watchFailures() }
    }

    /// How long an agent takes to conclude from a closed connection that its broker has stopped, in nanoseconds.
    static let stopNoticeTime: UInt64 = 100_000_000

    /// Whether a node's agent has a connection to the last process of its broker.
    private func isWatchingBroker(_ node: Int) -> Bool {
        let starts = brokers.processes[node].starts
        guard hosts[node].isUp, !scenario.hasNoAgents, scenario.brokers.tellsStops else { return false }
        return adapters.isEmpty
            ? hosts[node].session == hosts[node].boots + starts : adapters[node].polledStarts == starts
    }

    mutating func noticeBrokerStop(_ node: Int, boots: UInt32) {
        guard hosts[node].isUp, !hosts[node].isBrokerUp, boots == UInt32(truncatingIfNeeded: hosts[node].boots) else {
            return
        }
        guard hosts[node].pausedUntil <= now else {
            return queue.push(at: hosts[node].pausedUntil, .brokerStop, node: node, payload: boots)
        }
        if adapters.isEmpty {
            var rules = BrokerRules()
            rules.isStopped = true
            nodes[node].announce(rules, at: hosts[node].clock(at: now), into: &effects)
            drain(node)
        } else {
            tell(.stopped, node)
        }
    }

    /// Lets the brokers whose groups have changed report at once.
    mutating func afterBrokers() {
        for node in brokers.takeChanged() where hosts[node].isBrokerUp { scheduleBroker(node, at: now) }
        watchDroppedReplicas()
        let commits = brokers.takeCommits()
        if !commits.isEmpty {
            watch(commits)
            noteCommits(commits)
        }
        logReconfigurations()
        for violation in brokers.takeViolations() { observer.violate(violation.invariant, violation.text, at: now) }
    }

    /// A broker copies, reads the state of its groups and reports it. Then it schedules the next time. A foreign broker
    /// reports nothing: its adapter looks at it.
    ///
    /// A broker that is down reports nothing. Its agent keeps the last report and, after ``reportExpiry``, reports
    /// the broker missing.
    mutating func tickBroker(_ node: Int, number: UInt32) {
        guard number == hosts[node].brokerNumber, hasBroker(node) else { return }
        guard hosts[node].isBrokerUp else {
            if hosts[node].isUp, adapters.isEmpty { command(.brokerAbsent, node: node) }
            return
        }
        guard hosts[node].pausedUntil <= now else { return scheduleBroker(node, at: hosts[node].pausedUntil) }
        let isCopying = brokers.advance(node, to: now, reach: brokerReach)
        let pause = adapters.isEmpty ? scenario.brokers.reportInterval : 1_000_000_000
        scheduleBroker(node, at: now + (isCopying ? 200_000_000 : pause))
        let others = brokers.takeChanged().filter { $0 != node }
        for other in others where hosts[other].isBrokerUp { scheduleBroker(other, at: now) }
        noteCopies()
        afterBrokers()
        guard hosts[node].isUp, adapters.isEmpty else { return }
        if brokers.hasNews(since: &reports[node].bookmark, at: now) || brokers.processes[node].lie != nil {
            reports[node].last = brokers.reports(of: node, at: now, reach: brokerReach)
        }
        command(.report(reports[node].last), node: node)
        announceSession(of: node)
    }

    /// Begins a line of the timeline about brokers.
    mutating func beginOnBrokers(_ action: Fault.Action, _ index: Int, _ stream: inout RandomStream) {
        switch action {
        case .brokerCrash(let selector):
            picks[index] = touch(selector, &stream, index).filter { hosts[$0].isBrokerUp }
            for node in picks[index] {
                stopBroker(node)
                hosts[node].brokerCrashedAt = now
                scheduleBroker(node, at: now + Engine.reportExpiry)
            }
        case .brokerRestart(let selector, let keepsDisk):
            for node in touch(selector, &stream, index) where isAttended(node) {
                stopBroker(node)
                startBroker(node, keepsDisk: keepsDisk)
            }
        case .brokerSlow(let selector, let factor):
            picks[index] = touch(selector, &stream, index)
            for node in picks[index] { brokers.processes[node].slowness = factor }
        case .brokerLie(let selector, let lie):
            picks[index] = touch(selector, &stream, index)
            for node in picks[index] { brokers.setLie(lie, of: node, at: now, brokerReach) }
            afterBrokers()
        case .brokerFault(let selector, let fault):
            picks[index] = touch(selector, &stream, index)
            for node in picks[index] { brokers.set(fault, true, at: node, brokerReach) }
        case .adapterSlow(let selector, let delays):
            picks[index] = pick(selector, &stream, index)
            for node in picks[index] { brokers.processes[node].delays = delays }
        case .reload(let selector):
            for node in pick(selector, &stream, index) where hosts[node].isUp { reload(node) }
        case .consume(let topic, let rate):
            brokers.consumption.append((topic, rate))
        case .answersOnly(let selector):
            picks[index] = touch(selector, &stream, index)
            if askedAt.isEmpty { askedAt = [UInt64?](repeating: nil, count: hosts.count * hosts.count) }
            for node in picks[index] { hosts[node].isDeaf = true }
        case .append(let topic, let bytes):
            brokers.append(bytes, to: topic, at: now, brokerReach)
            promises.burst = (topic, now)
            // For a moment no follower is in sync.
            noteComplaints()
            afterBrokers()
        case .createGroups(let topic):
            brokers.create(topic, at: now, brokerReach)
            afterBrokers()
        case .deleteGroups(let topic):
            brokers.delete(topic, brokerReach)
            afterBrokers()
        case .reassign(let topic):
            brokers.reassign(topic, brokerReach)
            afterBrokers()
        case .grow(let topic):
            brokers.grow(topic, brokerReach)
            afterBrokers()
        case .undo(let topic):
            brokers.undo(topic, brokerReach)
            afterBrokers()
        case .brokerDrain(let selector):
            picks[index] = touch(selector, &stream, index)
            for node in picks[index] { setDrained(true, node) }
        default:
            preconditionFailure("not about brokers")
        }
    }

    /// Ends a line of the timeline about brokers.
    mutating func endOnBrokers(_ action: Fault.Action, _ index: Int) {
        switch action {
        case .brokerCrash:
            for node in picks[index] where !hosts[node].isBrokerUp {
                if isAttended(node) { startBroker(node) } else { hosts[node].startsBroker = true }
            }
        case .brokerSlow:
            for node in picks[index] { brokers.processes[node].slowness = 1_000 }
        case .brokerLie:
            for node in picks[index] { brokers.setLie(nil, of: node, at: now, brokerReach) }
            afterBrokers()
        case .brokerFault(_, let fault):
            for node in picks[index] { brokers.set(fault, false, at: node, brokerReach) }
        case .adapterSlow:
            for node in picks[index] { brokers.processes[node].delays = AdapterDelays() }
        case .consume(let topic, let rate):
            brokers.consumption.removeAll { $0 == (topic, rate) }
        case .answersOnly:
            for node in picks[index] { hosts[node].isDeaf = false }
        case .brokerDrain:
            for node in picks[index] { setDrained(false, node) }
        default:
            break
        }
    }

    /// Drains a broker, or ends that. Its agent tells the other members.
    private mutating func setDrained(_ isDrained: Bool, _ node: Int) {
        brokers.setDrained(isDrained, node, at: now, brokerReach)
        afterBrokers()
        guard hosts[node].isUp, adapters.isEmpty else { return }
        nodes[node].announce(
            brokerName: hosts[node].name, isDrained: isDrained, at: hosts[node].clock(at: now), into: &effects)
        drain(node)
    }

    /// Schedules the next time at which a broker copies and reports. This replaces the former one.
    mutating func scheduleBroker(_ node: Int, at time: UInt64) {
        hosts[node].brokerNumber &+= 1
        queue.push(at: time, .broker, node: node, payload: hosts[node].brokerNumber)
    }
}
