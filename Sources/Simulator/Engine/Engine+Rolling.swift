import BasicContainers
import Cluster
import Placement
import SWIM

/// A run of `muster roll`.
struct SimulatedRoll {
    /// Its line of the timeline.
    let fault: Int
    let options: RollOptions
    let beganAt: UInt64
    var conductor: RollConductor
    /// When the restart command ends; nil if none runs.
    var commandEndsAt: UInt64?
    /// Nil with agents.
    var polled: PolledRoll?
}

/// Operators that restart brokers with `muster roll`.
extension Engine {
    /// How often the command asks its agent, in nanoseconds.
    private static let rollInterval: UInt64 = 500_000_000
    /// How long a broker survives its agent when their host shuts down.
    private static let brokerStopTime: UInt64 = 2_000_000_000
    /// How long a process is down if a package upgrade restarts it.
    private static let briefRestart: UInt64 = 1_000_000_000

    mutating func beginRoll(of members: [Int], _ options: RollOptions, fault: Int) {
        let names = members.map { hosts[$0].name }
        var racks: [String: String] = [:]
        for node in members where options.isByRack { racks[hosts[node].name] = brokers.racks[node] }
        let nodes = Roll.order(names, racks: racks)
        guard !scenario.hasNoAgents else { return beginPolledRoll(of: nodes, racks: racks, options, fault: fault) }
        let agent = agent(for: options)
        let former = options.resumes ? agent.flatMap { shownTurn(at: $0) }?.turn : nil
        var plan = RollPlan(nodes: nodes, racks: racks, resuming: former)
        while let question = plan.question {
            guard let agent else { return observer.evidence.add(.objections) }
            let ids = places(of: [question.node] + question.with).map { hosts[$0].id }
            let answer = self.nodes[agent].stopAnswer(
                for: ids[0], with: Array(ids[1...]), at: hosts[agent].clock(at: now))
            plan.answer(conflict: answer.conflict.map { "\($0)" })
        }
        guard let conductor = conductor(of: plan, options, fault: fault) else { return }
        for node in members where options.needsReboot {
            renewStatus(of: node, shutdown: hosts[node].status?.shutdown)
            announceStatus(of: node)
        }
        rolls.append(SimulatedRoll(fault: fault, options: options, beganAt: now, conductor: conductor))
        conductRoll(of: fault)
    }

    func conductor(of plan: RollPlan, _ options: RollOptions, fault: Int) -> RollConductor? {
        RollConductor(
            plan, token: faultKey(fault), accepted: options.acceptsStalls ? [.acceptStalls, .acceptDataLoss] : [],
            needsReboot: options.needsReboot, timeout: options.timeout)
    }

    func places(of names: [String]) -> [Int] { names.compactMap { name in hosts.firstIndex { $0.name == name } } }

    /// The command asks an agent, and does what is due.
    mutating func conductRoll(of fault: Int) {
        guard let place = rolls.firstIndex(where: { $0.fault == fault }) else { return }
        act(.step(fault: fault, .roll), at: now + Engine.rollInterval)
        var roll = rolls.remove(at: place)
        if advance(&roll) { rolls.append(roll) }
    }

    /// Returns whether the roll goes on.
    private mutating func advance(_ roll: inout SimulatedRoll) -> Bool {
        let elapsed = now - roll.beganAt
        if let end = roll.commandEndsAt, end <= now {
            roll.commandEndsAt = nil
            let round = roll.conductor.turn.nodes
            roll.conductor.noteCommandsEnded(
                failed: round.filter { $0 == roll.options.failing.map { hosts[$0].name } },
                disconnected: roll.options.ending == .disconnected ? round : [], at: elapsed)
        }
        if roll.polled != nil { return advancePolled(&roll, at: elapsed) }
        guard let agent = agent(for: roll.options) else { return true }
        switch roll.conductor.next(after: shownTurn(at: agent), at: elapsed) {
        case .wait:
            return true
        case .give:
            guard let refusal = send(.roll(roll.conductor.turn), to: agent) else {
                roll.conductor.noteGiven(at: elapsed)
                return true
            }
            guard ObjectionCode(of: refusal) != .notServing else { return true }
            observer.evidence.add(.objections)
        case .restart:
            startCommand(of: &roll)
            return true
        case .end:
            watchEnd(of: roll)
            send(.endRoll(token: roll.conductor.turn.token, isFinished: true), to: agent)
        case .fail:
            observer.evidence.add(.objections)
            if roll.commandEndsAt != nil { roll.conductor.noteCommandKilled() }
            send(.roll(roll.conductor.lastTurn), to: agent)
            send(.endRoll(token: roll.conductor.turn.token, isFinished: false), to: agent)
        }
        return false
    }

    /// The first address that answers, even if its agent has just started.
    private func agent(for options: RollOptions) -> Int? {
        let addresses = options.through.map { $0..<$0 + 1 } ?? hosts.indices
        return addresses.first { hosts[$0].isUp && hosts[$0].pausedUntil <= now }
    }

    private func shownTurn(at agent: Int) -> RollConductor.Shown? {
        let view = nodes[agent].view(at: hosts[agent].clock(at: now))
        return view.roll.flatMap { last in view.rollStage.map { RollConductor.Shown(last, stage: $0) } }
    }

    /// Returns the refusal.
    @discardableResult
    private mutating func send(_ order: OperatorOrder, to agent: Int) -> Reason? {
        defer { drain(agent) }
        return nodes[agent].accept(order, at: hosts[agent].clock(at: now), into: &effects)
    }

    // MARK: - The restart command

    mutating func startCommand(of roll: inout SimulatedRoll) {
        let options = roll.options
        switch options.ending {
        case .atOnce: roll.commandEndsAt = now
        case .disconnected: roll.commandEndsAt = now + options.delay
        case .whenUp: roll.commandEndsAt = now + options.delay + options.down
        case .never: roll.commandEndsAt = .max
        }
        let round = places(of: roll.conductor.turn.nodes)
        watchCommands(for: round, of: roll)
        for node in round where node != options.failing { runCommand(for: node, options, fault: roll.fault) }
    }

    private mutating func runCommand(for node: Int, _ options: RollOptions, fault: Int) {
        restart(options.first, of: node, down: Engine.briefRestart, fault: fault)
        if options.isScheduled, options.target == .host {
            renewStatus(of: node, shutdown: .imminent)
            announceStatus(of: node)
        }
        guard options.delay > 0 else { return beginRestart(of: node, fault: fault) }
        act(.step(fault: fault, .beginRestart(node: node)), at: now + options.delay)
    }

    mutating func beginRestart(of node: Int, fault: Int) {
        guard case .roll(_, let options) = scenario.timeline[fault].action else { return }
        restart(options.target, of: node, down: options.down, fault: fault)
    }

    private mutating func restart(_ target: RollOptions.Target, of node: Int, down: UInt64, fault: Int) {
        switch target {
        case .nothing:
            break
        case .logging:
            hosts[node].rollMark.mark = .unmarked
        case .broker:
            // Kafka's controlled shutdown does that. Agents must not rely on it, because their other brokers have none.
            if scenario.hasNoAgents, brokerReach(node, node) {
                settleBrokers(isChanging: true)
                brokers.transferLeaders(from: node, brokerReach)
            }
            stopBroker(node, isControlled: true)
            act(.step(fault: fault, .startBroker(node: node)), at: now + down)
        case .agent, .host:
            guard hosts[node].isUp else { return }
            hosts[node].keepsBroker = true
            nodes[node].stop(at: hosts[node].clock(at: now), into: &effects)
            drain(node)
            if target == .host {
                act(.step(fault: fault, .stopBroker(node: node)), at: now + Engine.brokerStopTime)
                hosts[node].reboots += 1
                if hosts[node].status != nil { renewStatus(of: node, shutdown: nil) }
            }
            act(.step(fault: fault, .startAgent(node: node)), at: now + Engine.brokerStopTime + down)
        }
    }

    private mutating func renewStatus(of node: Int, shutdown: HostStatus.Shutdown?) {
        hosts[node].status = HostStatus(bootID: "boot \(hosts[node].reboots)", shutdown: shutdown)
    }

    /// The agent reads the status of its host.
    mutating func announceStatus(of node: Int) {
        guard hosts[node].isUp, let status = hosts[node].status else { return }
        nodes[node].announce(status, at: hosts[node].clock(at: now), into: &effects)
        drain(node)
    }

    /// A broker that was written for Muster opens a new session after its own start, and after its agent's.
    mutating func announceSession(of node: Int) {
        let session = hosts[node].boots + brokers.processes[node].starts
        guard hosts[node].isUp, hosts[node].session != session else { return }
        hosts[node].session = session
        var rules = BrokerRules()
        rules.run = "\(session)"
        nodes[node].announce(rules, at: hosts[node].clock(at: now), into: &effects)
        drain(node)
    }
}
