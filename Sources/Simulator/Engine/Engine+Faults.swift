import BasicContainers
import Cluster
import SWIM

extension Engine {
    /// Begins a line of the timeline.
    mutating func begin(_ index: Int) {
        let fault = scenario.timeline[index]
        var stream = RandomStream(seed: seed, .fault, faultKey(index))
        observer.log?.begin(index, at: now)
        promises.lineAt = now
        standalone?.promise = nil
        if case .command = fault.action {} else { promises.faultLineAt = now }
        settleBrokers()
        switch fault.action {
        case .crash(let selector):
            picks[index] = touch(selector, &stream, index).filter { hosts[$0].isUp }
            for node in picks[index] {
                if hosts[node].isBrokerUp { hosts[node].brokerCrashedAt = now }
                stop(node, as: .crashed)
            }
        case .agentCrash(let selector):
            picks[index] = touch(selector, &stream, index).filter { hosts[$0].isUp }
            for node in picks[index] { stop(node, as: .crashed, keepsBroker: true) }
        case .agentStop(let selector):
            picks[index] = touch(selector, &stream, index).filter { hosts[$0].isUp }
            for node in picks[index] {
                hosts[node].keepsBroker = true
                nodes[node].stop(at: hosts[node].clock(at: now), into: &effects)
                drain(node)
            }
        case .agentLeave(let selector):
            for node in touch(selector, &stream, index) where hosts[node].isUp {
                hosts[node].keepsBroker = true
                command(.leave, node: node)
            }
        case .savesFail(let selector):
            picks[index] = touch(selector, &stream, index).filter { hosts[$0].isUp }
            for node in picks[index] {
                nodes[node].noteSaveFailed("no space left", at: hosts[node].clock(at: now), into: &effects)
                drain(node)
            }
        case .setWeight(let selector, let weight):
            for node in touch(selector, &stream, index) {
                hosts[node].weight = weight
                restartAgent(node)
            }
        case .setVoters(let selector, let voters):
            for node in touch(selector, &stream, index) {
                hosts[node].voters = voters
                restartAgent(node)
            }
        case .setAct(let selector, let act):
            for node in pick(selector, &stream) where !isIdleTwin { set(act, at: node) }
        case .approve(let delay):
            guard let id = operatorsAgent.flatMap({ nodes[$0].proposal?.summary.id }) else {
                observer.evidence.add(.objections)
                break
            }
            act(.step(fault: index, .approve(proposal: id)), at: now + delay)
        case .followRemedies:
            followRemedies(of: index)
        case .command(let action):
            if !isIdleTwin { perform(action) }
        case .direct:
            perform(.direct, of: index)
        case .directCarefully(let directive, let through):
            guard let node = through ?? operatorsAgent, hosts[node].isUp else { break }
            if noted(preflight(.order(.directives([directive])), at: node)).refusal() == nil {
                direct(directive, through: node)
            } else {
                observer.evidence.add(.objections)
            }
        case .order(let order, let through, let isForced):
            if let node = through ?? operatorsAgent, hosts[node].isUp { give(order, through: node, isForced: isForced) }
        case .roll(let selector, let options):
            beginRoll(of: touch(selector, &stream), options, fault: index)
        case .declare(let name, let through):
            guard let node = through ?? operatorsAgent, hosts[node].isUp else { break }
            let topics = scenario.configuration.topics.filter { $0.name == name }
            brokers.expect(name)
            _ = nodes[node].declare(topics, at: hosts[node].clock(at: now), into: &effects)
            drain(node)
        case .withdraw(let topic):
            guard let node = operatorsAgent else { break }
            _ = nodes[node].withdraw(topic: topic, at: hosts[node].clock(at: now), into: &effects)
            drain(node)
            brokers.delete(topic, brokerReach)
            afterBrokers()
        case .remove(let selector, let through, let isCareful):
            for node in pick(selector, &stream) { remove(node, through: through, isCareful: isCareful) }
        case .brokerCrash, .brokerRestart, .brokerSlow, .brokerLie, .append, .createGroups, .deleteGroups,
            .reassign, .grow, .undo, .brokerDrain, .brokerFault, .answersOnly, .adapterSlow, .reload, .consume:
            beginOnBrokers(fault.action, index, &stream)
        case .restart(let selector, let keepsState):
            for node in pick(selector, &stream, index) { start(node, keepsState: keepsState) }
        case .leave(let selector):
            for node in touch(selector, &stream) where hosts[node].isUp { command(.leave, node: node) }
        case .pause(let selector):
            for node in touch(selector, &stream, index) { pause(node, for: fault.duration ?? 0) }
        case .hold(let selector):
            for node in touch(selector, &stream) { hosts[node].heldUntil = now &+ (fault.duration ?? 0) }
        case .comb(let selector, _, _):
            picks[index] = touch(selector, &stream)
            perform(.pause, of: index)
        case .slow(let selector, let factor):
            picks[index] = touch(selector, &stream)
            for node in picks[index] { setSlowness(factor, of: node) }
        case .join(let count):
            let absent = hosts.indices.filter {
                hosts[$0].state == .absent && !scenario.nodes[$0].isInitial && scenario.nodes[$0].origin == .member
            }
            for node in absent.prefix(count) { start(node, keepsState: true) }
        case .clock(let changes):
            for change in changes {
                let nodes = touch(change.nodes, &stream)
                picks[index] += nodes
                for node in nodes { setClock(change.drift, change.wallOffset, of: node) }
            }
        case .rollingRestart(let selector, let every, let down):
            for (place, node) in touch(selector, &stream).enumerated() {
                act(.step(fault: index, .crash(node: node)), at: now + UInt64(place) * every)
                act(.step(fault: index, .restart(node: node)), at: now + UInt64(place) * every + down)
            }
        case .stopWhenSafe(let selector, _, let isPod, _):
            for node in touch(selector, &stream) {
                if isPod { podStops.append(PodStop(node: node, since: now)) }
                askToStop(node, of: index)
            }
        case .flap(let selector, _, _):
            picks[index] = touch(selector, &stream, index)
            perform(.flap, of: index)
        case .substitute(let node, let replaced):
            if let replaced, hosts[replaced].isUp { stop(replaced, as: .crashed) }
            hosts[node].wasTouched = true
            if case .clone(let original) = scenario.nodes[node].origin { copyDisk(of: original, to: node) }
            start(node, keepsState: true)
        case .move(let selector):
            for node in touch(selector, &stream) { move(node) }
        case .rotateKey(let rotation):
            sealing?.handOut(rotation.step, key: rotation.key)
            for (place, node) in pick(rotation.nodes, &stream).enumerated() {
                act(.step(fault: index, .rotate(node: node)), at: now + UInt64(place) * rotation.every)
            }
        case .inject(let injection):
            hosts[injection.from].wasTouched = true
            inject(injection, into: pick(injection.into, &stream), &stream)
        case .replay(let selector, let share, let after):
            replays.append(Replay(fault: index, from: NodeSet(touch(selector, &stream)), share: share, after: after))
        default:
            beginOnNetwork(fault.action, index, &stream)
        }
    }

    /// Ends a line of the timeline.
    mutating func end(_ index: Int) {
        observer.log?.end(index, at: now)
        (promises.lineAt, promises.faultLineAt) = (now, now)
        standalone?.promise = nil
        settleBrokers()
        network.end(fault: index)
        releaseJam(of: index)
        switch scenario.timeline[index].action {
        case .brokerCrash, .brokerSlow, .brokerLie, .brokerDrain, .brokerFault, .answersOnly, .adapterSlow, .consume:
            endOnBrokers(scenario.timeline[index].action, index)
        case .crash, .agentCrash, .agentStop:
            for node in picks[index] where !hosts[node].isUp { start(node, keepsState: true) }
        case .savesFail: for node in picks[index] { resumeSaves(at: node) }
        case .slow: for node in picks[index] { setSlowness(1_000, of: node) }
        case .clock: for node in picks[index] { setClock(0, 0, of: node) }
        case .replay: replays.removeAll { $0.fault == index }
        case .roll: rolls.removeAll { $0.fault == index }
        default: break
        }
    }

    /// Does a later step of a line.
    mutating func perform(_ step: Step, of index: Int) {
        // No fault begins in the quiet phase, but nodes that are down restart.
        let isQuiet = scenario.quietAt.map { now >= $0 } ?? false
        switch step {
        case .pause:
            guard case .comb(_, let blocked, let open) = scenario.timeline[index].action, !isQuiet else { return }
            let end = scenario.timeline[index].at &+ (scenario.timeline[index].duration ?? 0)
            guard now < end else { return }
            for node in picks[index] { pause(node, for: min(blocked, end - now)) }
            act(.step(fault: index, .pause), at: now + blocked + open)
        case .flap:
            guard case .flap(_, let down, let up) = scenario.timeline[index].action, !isQuiet else { return }
            let end = scenario.timeline[index].at &+ (scenario.timeline[index].duration ?? 0)
            guard now < end else { return }
            for node in picks[index] where hosts[node].isUp {
                stop(node, as: .crashed)
                act(.step(fault: index, .restart(node: node)), at: min(now &+ down, end))
            }
            act(.step(fault: index, .flap), at: now &+ down &+ up)
        case .crash(let node):
            if !isQuiet, hosts[node].isUp { stop(node, as: .crashed) }
        case .restart(let node):
            if hosts[node].state == .crashed { start(node, keepsState: true) }
        case .rotate(let node):
            if case .rotateKey(let rotation) = scenario.timeline[index].action { rotate(node, rotation) }
        case .direct:
            guard case .direct(let directive, let through) = scenario.timeline[index].action else { return }
            if let node = through ?? operatorsAgent { return direct(directive, through: node) }
            switch directive {
            case .resume, .uncordon: act(.step(fault: index, step), at: now + 1_000_000_000)
            default: break
            }
        case .approve(let proposal):
            guard let node = operatorsAgent else { return }
            if nodes[node].approve(proposal, at: hosts[node].clock(at: now), into: &effects) != nil {
                observer.evidence.add(.objections)
            }
            drain(node)
        case .followRemedies:
            followRemedies(of: index)
        case .askToStop(let node):
            askToStop(node, of: index)
        case .roll:
            conductRoll(of: index)
        case .beginRestart(let node):
            if !isQuiet { beginRestart(of: node, fault: index) }
        case .stopBroker(let node):
            stopBroker(node, isControlled: true)
        case .startAgent(let node) where hosts[node].isUp && nodes[node].isLeaving:
            // A pause has delayed the end of the former process.
            act(.step(fault: index, step), at: now + 1_000_000_000)
        case .startAgent(let node):
            hosts[node].startsBroker = false
            start(node, keepsState: true)
            act(.step(fault: index, .startBroker(node: node)), at: now + Engine.brokerStartTime)
        case .startBroker(let node):
            // A host that has crashed meanwhile starts its broker when it returns.
            if hosts[node].state != .crashed || !hosts[node].startsBroker { startBroker(node) }
        case .begin(let condition):
            if !isQuiet { network.begin(condition, fault: index) }
        case .end(let condition):
            network.end(condition, fault: index)
        }
    }

    /// Ends all faults, except crashes without a duration.
    mutating func becomeQuiet() {
        observer.log?.end(nil, at: now)
        settleBrokers()
        network.endAll()
        replays.removeAll()
        releaseJam(of: nil)
        for node in hosts.indices {
            resume(node)
            resumeSaves(at: node)
            setSlowness(1_000, of: node)
            setClock(0, 0, of: node)
        }
        for (index, fault) in scenario.timeline.enumerated() where fault.duration != nil {
            endOnBrokers(fault.action, index)
            switch fault.action {
            case .crash, .agentCrash, .agentStop: break
            default: continue
            }
            for node in picks[index] where !hosts[node].isUp { start(node, keepsState: true) }
        }
    }

    /// Delivers the datagrams that jams hold: all of them, or those of one line of the timeline.
    mutating func releaseJam(of fault: Int?) {
        guard !jammed.isEmpty else { return }
        let all = jammed
        jammed = []
        for held in all {
            guard fault == nil || held.fault == fault else {
                jammed.append(held)
                continue
            }
            queue.push(
                at: now, .delivery, node: Int(pool.header(of: held.handle).to), payload: held.handle)
        }
    }

    /// The key of a fault's random stream. It depends on the text of the line and on the number of equal lines before
    /// it, not on its position.
    func faultKey(_ index: Int) -> UInt64 {
        let text = scenario.timeline[index].text
        var hash = TraceHash()
        hash.absorb(text)
        hash.absorb(UInt64(scenario.timeline[..<index].count { $0.text == text }))
        return hash.value
    }

    private mutating func pause(_ node: Int, for duration: UInt64) {
        hosts[node].pausedUntil = max(hosts[node].pausedUntil, now &+ duration)
        brokers.unsettle(until: hosts[node].pausedUntil)
    }

    private mutating func set(_ act: ClusterConfiguration.Act, at node: Int) {
        hosts[node].act = act
        guard hosts[node].isUp else { return }
        nodes[node].reconfigure(configuration(of: node), at: hosts[node].clock(at: now), into: &effects)
        drain(node)
    }

    private mutating func resumeSaves(at node: Int) {
        guard hosts[node].isUp, !nodes[node].canSave else { return }
        let time = hosts[node].clock(at: now)
        (hosts[node].persisted, hosts[node].persistedAt) = (nodes[node].stateToSave(at: time), now)
        nodes[node].noteSaved(at: time, into: &effects)
        drain(node)
    }

    /// Restarts an agent after a change of its configuration. The broker runs on.
    private mutating func restartAgent(_ node: Int) {
        guard hosts[node].isUp else { return }
        stop(node, as: .crashed, keepsBroker: true)
        start(node, keepsState: true)
    }

    /// The node that receives orders of operators by default: the first one that is up. Nodes that have just started
    /// and are still catching up are avoided, and so are those that are leaving.
    var operatorsAgent: Int? {
        let up = hosts.indices.filter { hosts[$0].isUp }
        return up.first { !nodes[$0].isCatchingUp && !nodes[$0].isLeaving } ?? up.first
    }

    /// An operator gives a directive to a node. Objections of the node are counted.
    mutating func direct(_ directive: Directive, through node: Int) {
        guard hosts[node].isUp else { return }
        if nodes[node].objection(to: directive) != nil { observer.evidence.add(.objections) }
        placement.ordered(directive, at: now)
        if case .uncordon(let name) = directive { noteUncordon(of: name) }
        command(.direct(directive), node: node)
    }

    func preflight(_ operation: ClusterOperation, at node: Int) -> Preflight {
        nodes[node].trial(of: operation, at: hosts[node].clock(at: now)).preflight
    }

    /// An operator gives an order to a node, unless its preflight refuses it. Returns whether the node has taken it.
    @discardableResult
    mutating func give(_ order: OperatorOrder, through node: Int, isForced: Bool = false) -> Bool {
        let time = hosts[node].clock(at: now)
        let isConfirmed = if case .resize(let resize) = order { resize.mayLower } else { false }
        let answer = noted(preflight(.order(order), at: node), isConfirmed: isConfirmed)
        guard answer.refusal(despite: (isConfirmed ? [.yes] : []) + (isForced ? [.force] : [])) == nil,
            nodes[node].accept(order, at: time, into: &effects) == nil
        else {
            observer.evidence.add(.objections)
            return false
        }
        if case .directives(let directives) = order {
            for directive in directives { placement.requests.note(directive) }
        }
        if case .resize(let resize) = order { brokers.permit(resize.replicas, of: resize.pattern) }
        if case .acceptLoss(let names) = order { brokers.acceptLoss(on: names) }
        drain(node)
        return true
    }

    /// An operator removes a member that is gone for good.
    private mutating func remove(_ removed: Int, through: Int?, isCareful: Bool) {
        guard let node = through ?? operatorsAgent, hosts[node].isUp else { return }
        let name = scenario.nodes[removed].name
        if isCareful, noted(preflight(.remove([name]), at: node)).objectionToCommand != nil {
            return observer.evidence.add(.objections)
        }
        placement.ordered(.confirm, at: now)
        _ = nodes[node].remove(name, isForced: !isCareful, at: hosts[node].clock(at: now), into: &effects)
        drain(node)
    }

    /// The machine gets another address, and the process restarts there.
    private mutating func move(_ node: Int) {
        let keepsRunning = hosts[node].isUp
        if keepsRunning { stop(node, as: .crashed) }
        if addresses[hosts[node].address] == node { addresses[hosts[node].address] = -1 }
        hosts[node].address = addresses.count
        addresses.append(node)
        start(node, keepsState: true)
    }

    private mutating func setClock(_ drift: Int?, _ wallOffset: Int?, of node: Int) {
        if let wallOffset { hosts[node].wallOffset = wallOffset }
        guard let drift, drift != hosts[node].drift else { return }
        hosts[node].setDrift(drift, at: now)
        if hosts[node].isUp { restartTimer(of: node) }
    }
}
