import BasicContainers
import Cluster
import SWIM

extension Engine {
    /// Carries out an action.
    mutating func perform(_ action: Action) {
        placement.disturb(at: now)
        if case .begin = action { watchImpacts() }
        unsettleBrokers()
        if !adapters.isEmpty { settleBrokers(isChanging: true) }
        if !brokers.groups.isEmpty { noteComplaints() }
        noteLeaders()
        let objections = observer.evidence.counts[Metric.objections.index]
        defer { if observer.evidence.counts[Metric.objections.index] > objections { noteRefusal(of: action) } }
        switch action {
        case .start(let node): start(node, keepsState: true)
        case .begin(let fault):
            if now >= scenario.warmup {
                impacts?.begin(
                    fault, copied: brokers.copiedBytes, isMoving: brokers.movingGroups > 0,
                    hasPartitions: brokers.groups.contains { $0.exists || !$0.isWanted }, at: now)
            }
            script.times[fault] = now
            beginning = (fault, [])
            begin(fault)
        case .end(let fault): end(fault)
        case .step(let fault, let step): perform(step, of: fault)
        case .apply(let step, let node): apply(step, at: node)
        case .quiet: becomeQuiet()
        }
        watchFailures(touching: beginning.take()?.touched ?? [])
    }

    /// Starts a node's process for the first time, or restarts it with the same identity and a higher boot epoch.
    mutating func start(_ node: Int, keepsState: Bool) {
        guard !hosts[node].isUp else { return }
        if !keepsState {
            hosts[node].persisted = PersistedState()
            (hosts[node].remembered, hosts[node].formerMembers) = ([], [])
            let voters = scenario.configuration.voters
            let blank = hosts.count { voters.contains($0.name) && $0.persisted.promisedEpoch == 0 }
            if voters.contains(hosts[node].name) { promises.hasVoterForgotten = true }
            if blank > voters.count / 2 { placement.forgetEpochs() }
            // If the broker has kept running, its data is not lost.
            if hosts[node].startsBroker { brokers.loseData(of: node, at: now, brokerReach) }
        }
        boot(node, keepsState: keepsState)
        let former = FormerMember.recent(
            hosts[node].formerMembers, after: now - hosts[node].stoppedAt,
            retention: scenario.configuration.membership.retention)
        nodes[node].recall(former, at: hosts[node].clock(at: now))
        startWatchingList(of: node, among: former.map(\.member).filter { $0.state != .left })
        announceStatus(of: node)
        joinThroughContacts(node)
        if !adapters.isEmpty, hasBroker(node) { startAdapter(node, keepsState: keepsState) }
        if hosts[node].startsBroker {
            startBroker(node)
        } else {
            // A broker that is down is silent until its agent reports it missing.
            scheduleBroker(node, at: hosts[node].isBrokerUp ? now : now + Engine.reportExpiry)
        }
    }

    /// Copies the state directory of another node to one that has never run.
    mutating func copyDisk(of original: Int, to node: Int) {
        hosts[node].persisted = hosts[original].persisted
        hosts[node].remembered =
            hosts[original].isUp
            ? nodes[original].peersToRemember(at: hosts[original].clock(at: now)) : hosts[original].remembered
        hosts[node].bootEpoch = hosts[original].bootEpoch
        // If the original is down, the new node is not a copy of it, but the same node at another place.
        if !hosts[original].isUp { hosts[node].original = Int32(original) }
    }

    /// Creates a node's process, which knows only itself.
    mutating func boot(_ node: Int, keepsState: Bool = true) {
        var stream = RandomStream(seed: seed, .node, UInt64(node), 1 << 32 | hosts[node].boots)
        // Agents use Unix time in seconds. The date is arbitrary, because only the order matters.
        let wall = UInt64(max(1, 1_700_000_000 + Int(now / 1_000_000_000) + hosts[node].wallOffset))
        // A node without its state can only use the wall clock, which may have been set back.
        hosts[node].bootEpoch = !keepsState ? wall : max(hosts[node].bootEpoch + 1, wall)
        addresses[hosts[node].address] = node
        hosts[node].clockZero = Instant.hostStart.nanoseconds + stream.below(1 << 42)
        bootChannel(of: node)
        // If the broker has kept running, so has the machine. Then its clock tells how long the process was down.
        let wasAway = hosts[node].boots > 0 && !hosts[node].startsBroker ? now - hosts[node].persistedAt : 0
        nodes[node] = makeNode(node, restored: hosts[node].persisted.aged(by: wasAway))
        hosts[node].boots += 1
        hosts[node].startedAt = now
        hosts[node].state = .up
        if !views.isEmpty { views[node] = nil }
        unsettleBrokers()
        hosts[node].keepsBroker = false
        hosts[node].pausedUntil = 0
        hosts[node].heldUntil = 0
        hosts[node].issued = max(hosts[node].issued, Incarnation(bootEpoch: hosts[node].bootEpoch))
        placement.started(node, at: now)
        if case .newIdentity(let original) = scenario.nodes[node].origin { observer.replaced(original) }
        observer.started(node, at: now, hosts: hosts)
    }

    /// Lets a node join through its seeds.
    mutating func joinThroughContacts(_ node: Int) {
        let contacts = (scenario.nodes[node].own.seeds ?? scenario.joinThrough).filter { $0 != node }
        command(
            .join(seeds: contacts.map { hosts[$0].endpoint }, remembered: hosts[node].remembered), node: node)
    }

    /// Stops a node's process and, unless `keepsBroker` is set, its broker.
    mutating func stop(_ node: Int, as state: SimulatedHost.State, keepsBroker: Bool = false) {
        if state == .left, !adapters.isEmpty { stopAdapter(node) }
        if !keepsBroker {
            stopBroker(node, isControlled: state == .left)
            hosts[node].startsBroker = true
        }
        let peers = nodes[node].peersToRemember(at: hosts[node].clock(at: now))
        if !peers.isEmpty { hosts[node].remembered = peers }
        hosts[node].formerMembers = nodes[node].membership.membersToRecall(at: hosts[node].clock(at: now))
        hosts[node].stoppedAt = now
        hosts[node].state = state
        unsettleBrokers()
        hosts[node].timerTime = .max
        queue.cancelTimer(of: node)
        emptyInbox(of: node)
        placement.stopped(node, at: now)
        observer.stopped(node, crashed: state == .crashed, at: now, hosts: hosts)
    }

    /// The nodes that a selector picks. They no longer count as healthy.
    mutating func touch(_ selector: Selector, _ stream: inout RandomStream, _ index: Int? = nil) -> [Int] {
        let result = pick(selector, &stream, index)
        for node in result { hosts[node].wasTouched = true }
        beginning?.touched += result
        return result
    }

    /// The nodes at one end of a cut. Nodes that only `*` names still count as healthy.
    mutating func cutOff(_ selector: Selector, _ stream: inout RandomStream) -> [Int] {
        guard selector.text != "*" else { return pick(selector, &stream) }
        let result = touch(selector, &stream)
        for node in result { hosts[node].wasCutOff = true }
        return result
    }

    /// The nodes that a selector picks, in order and without duplicates.
    ///
    /// - Parameter index: the line of the timeline; needed if it may have `when`.
    mutating func pick(_ selector: Selector, _ stream: inout RandomStream, _ index: Int? = nil) -> [Int] {
        var result: [Int] = []
        for term in selector.terms {
            switch term {
            case .nodes(let members): result += members
            case .all: result += Array(hosts.indices)
            case .crashed: result += hosts.indices.filter { hosts[$0].state == .crashed }
            case .healthy: result += hosts.indices.filter { hosts[$0].isUp && !hosts[$0].wasTouched }
            case .cutOff: result += hosts.indices.filter { hosts[$0].wasCutOff }
            case .spare(let node): if brokers.canSpare(node) { result.append(node) }
            case .coordinator: if let node = actingCoordinator { result.append(node) }
            case .target: if let node = index.flatMap({ moments[$0]?.target }) { result.append(node) }
            case .leader: if let node = index.flatMap({ moments[$0]?.leader }) { result.append(node) }
            case .random(let count):
                draw(count, into: &result, &stream)
            case .share(let share):
                draw(share.count(of: hosts.count { $0.isUp }), into: &result, &stream)
            }
        }
        var seen = NodeSet()
        result = result.filter { node in
            defer { seen.insert(node) }
            return !seen.contains(node)
        }.sorted()
        if let line = beginning?.line {
            if !isIdleTwin {
                script.picks[line].append(result)
            } else if !script.picks[line].isEmpty {
                result = script.picks[line].removeFirst()
            }
        }
        observer.log?.pick(result)
        // `*` at one end of a way names no particular node.
        if selector.text != "*" { impacts?.pick(result, at: now) }
        return result
    }

    private func draw(_ count: Int, into result: inout [Int], _ stream: inout RandomStream) {
        var candidates = hosts.indices.filter { hosts[$0].isUp && !result.contains($0) }
        for _ in 0..<min(count, candidates.count) {
            result.append(candidates.remove(at: Int(stream.below(UInt64(candidates.count)))))
        }
    }
}
