import BasicContainers
import Cluster
import SWIM

extension Engine {
    /// Hands an arriving datagram to the node at its address.
    mutating func deliver(_ handle: UInt32, _ time: UInt64) {
        let header = pool.header(of: handle)
        let (from, to) = (Int(header.from), Int(header.to))
        guard hosts[to].isUp else { return drop(handle, .nobody) }
        guard hosts[to].heldUntil <= time else {
            return queue.push(at: hosts[to].heldUntil, .delivery, node: to, payload: handle)
        }
        if !network.isQuiet {
            guard !network.isCut(from: from, to: to) else { return drop(handle, .cut) }
            if let fault = network.jam(from: from, to: to) { return jammed.append((fault, handle)) }
        }
        guard !header.isCorrupted else { return drop(handle, .corrupted) }
        guard hosts[to].pausedUntil <= time, !hosts[to].usesInbox else {
            let (until, backlog) = (hosts[to].pausedUntil, hosts[to].backlog)
            if until > time { hosts[to].backlog = (backlog.until > time ? backlog.count + 1 : 1, until) }
            return putIntoInbox(handle, of: to)
        }
        receive(handle, time)
    }

    /// Lets a node read a datagram.
    mutating func receive(_ handle: UInt32, _ time: UInt64) {
        if let sealing { return open(handle, time, sealing) }
        let header = pool.header(of: handle)
        let (from, to) = (Int(header.from), Int(header.to))
        guard !header.isBound || header.receiver == hosts[to].id else { return drop(handle, .otherReceiver) }
        counters.delivered += 1
        let bytes = pool.bytes(of: handle)
        observer.delivered(bytes.first ?? 0, from: from, to: to, at: time)
        trace.absorb(time)
        trace.absorb(UInt64(header.from) << 32 | UInt64(header.to))
        trace.absorb(bytes)
        let sender = Sender(id: hosts[from].id, incarnation: header.incarnation, endpoint: hosts[from].endpoint)
        nodes[to].receive(bytes.bytes, from: sender, at: hosts[to].clock(at: time), into: &effects)
        pool.release(handle)
        drain(to, afterReading: handle)
    }

    /// The same after a datagram was read. A replay shows the datagram as the cause of what follows.
    mutating func drain(_ node: Int, afterReading handle: UInt32) {
        guard observer.log?.messages != nil else { return drain(node) }
        let message = observer.log?.messages?.ended(handle, .arrived(at: now))
        observer.log?.read = message
        drain(node)
        observer.log?.read = nil
    }

    /// Fires a node's timers.
    mutating func fire(_ node: Int) {
        hosts[node].timerTime = .max
        guard hosts[node].pausedUntil <= now else { return arm(node, at: hosts[node].pausedUntil) }
        // Jobs in the inbox come first.
        guard !hosts[node].usesInbox else { return putTimerIntoInbox(of: node) }
        advance(node)
    }

    /// Fires a node's timers.
    mutating func advance(_ node: Int) {
        if let deadline = nodes[node].nextDeadline, deadline <= hosts[node].clock(at: now) {
            let unread = hosts[node].usesInbox && !isServed(node) ? hosts[node].waitingPackets : 0
            observer.timerFires(at: node, unreadPackets: unread, time: now)
            nodes[node].advance(to: hosts[node].clock(at: now), into: &effects)
            drain(node)
            observer.isTimer = false
            countRepeat(node)
        } else {
            rearm(node)
        }
    }

    /// How long a coordinator's tick takes on its own thread, in nanoseconds.
    private static let tickTime: UInt64 = 50_000_000

    /// Gives a node the result of its coordinator's tick.
    mutating func endTick(_ node: Int) {
        guard hosts[node].isUp else { return }
        guard hosts[node].pausedUntil <= now else {
            return queue.push(at: hosts[node].pausedUntil, .tick, node: node, payload: 0)
        }
        nodes[node].endTick(at: hosts[node].clock(at: now), into: &effects)
        drain(node)
    }

    /// Gives a command to a node, as its host process does.
    mutating func command(_ command: Command, node: Int) {
        nodes[node].command(command, at: hosts[node].clock(at: now), into: &effects)
        drain(node)
    }

    /// Carries out the effects of the last call of a node, and arms its timer.
    mutating func drain(_ node: Int) {
        if let persisted = effects.persisted, nodes[node].canSave {
            hosts[node].persisted = persisted
            hosts[node].persistedAt = now
        }
        let count = effects.network.datagrams.count
        if count > 0 || effects.network.hasListChanges || observer.isEnabled {
            let incarnation = nodes[node].membership.localIncarnation
            if incarnation > hosts[node].issued {
                if incarnation.bootEpoch == hosts[node].bootEpoch { observer.raised(node, at: now) }
                hosts[node].issued = incarnation
            }
            if let original = hosts[node].original {
                hosts[Int(original)].issued = max(hosts[Int(original)].issued, incarnation)
            }
            sealing?.raiseIncarnation(of: node, to: incarnation)
            for index in 0..<count { send(effects.network.datagrams[index], from: node, incarnation) }
            if effects.network.hasListChanges {
                for (event, isNews) in effects.network.listChanges {
                    if isNews { publish(event, by: node) } else { noteTombstone(event, at: node) }
                }
                watchList(of: node)
            }
            for accusation in effects.network.accusations { observer.observe(accusation, by: node, at: now) }
        }
        if !recording.cuts.isEmpty { feedCutDetector(of: node) }
        // The plan is checked before the steps that follow from it.
        if effects.viewChanged {
            watchPlan(of: node)
            logHolds(of: node)
            if node == promises.subscriber?.node { deliverRoutes() }
        }
        if !adapters.isEmpty {
            if effects.desiredChanged {
                tellScheduler(of: node) { [steps = nodes[node].desiredSteps] in $0.stepsChanged(to: steps, at: $1) }
            }
        } else if !effects.steps.isEmpty {
            for step in effects.steps { perform(step, at: node) }
        }
        for move in effects.endedMoves where move.state == .failed || move.state == .stalled {
            observer.evidence.add(.failedMoves)
            watch(abandoned: move, by: node)
        }
        if effects.tick != nil { queue.push(at: now + Engine.tickTime, .tick, node: node, payload: 0) }
        let hasLeft = effects.leaveCompleted
        effects.removeAll()
        if hasLeft {
            stop(node, as: .left, keepsBroker: hosts[node].keepsBroker)
        } else if hosts[node].isUp {
            rearm(node)
        }
    }

    private mutating func send(_ datagram: Datagram, from: Int, _ incarnation: Incarnation) {
        counters.sent += 1
        counters.sentBytes += UInt64(datagram.count)
        guard datagram.count <= PacketWriter.limit else {
            observer.violate(.datagramFitsMTU, "\(hosts[from].name) sent \(datagram.count) bytes", at: now)
            return counters.drop(.oversized)
        }
        guard let address = SimulatedHost.index(of: datagram.endpoint, count: addresses.count), addresses[address] >= 0
        else { return counters.drop(.nobody) }
        let to = addresses[address]
        if recording.isEnabled { record(datagram, from: from, to: to) }
        let backlog = now < hosts[from].backlog.until + 1_000_000_000 ? hosts[from].backlog.count : 0
        observer.sent(
            effects.network.arena[datagram.offset], bytes: datagram.count, from: from, to: to, backlog: backlog, at: now
        )
        let plaintext = UnsafeRawBufferPointer(
            rebasing: effects.network.arena[datagram.offset..<datagram.offset + datagram.count])
        if observer.log?.messages != nil {
            observer.log?.messages?.kind = MessageKind(rawValue: effects.network.arena[datagram.offset])
        }
        let copies = sealing?.copies(of: datagram, by: from) ?? 1
        counters.sent += UInt64(copies - 1)
        for _ in 0..<copies {
            let bytes =
                sealing?.seal(
                    plaintext, by: from, to: datagram.receiver, incarnation: datagram.incarnation,
                    at: hosts[from].clock(at: now)) ?? plaintext
            let header = PacketPool.Header(
                from: UInt32(from), to: UInt32(to), count: UInt32(bytes.count), isBound: datagram.receiver != nil,
                receiver: datagram.receiver ?? MemberID(high: 0, low: 0), incarnation: incarnation)
            transmit(bytes, header, kind: plaintext.first)
        }
    }

    /// Hands a datagram to the network.
    ///
    /// - Parameter kind: the first byte of the packet before it was sealed, if an agent has made it.
    mutating func transmit(_ bytes: UnsafeRawBufferPointer, _ header: PacketPool.Header, kind: UInt8? = nil) {
        let (from, to) = (Int(header.from), Int(header.to))
        guard askedAt.isEmpty || isAnswer(kind, from: from, to: to) else { return counters.drop(.cut) }
        let fate = network.fate(from: from, to: to, at: now, bytes: bytes.count)
        if case .dropped(let reason) = fate {
            observer.log?.messages?.sent(header, at: now, handle: nil, failure: reason)
            return counters.drop(reason)
        }
        if !replays.isEmpty { capture(header, bytes) }
        let leavesAt = max(now, hosts[from].heldUntil)
        switch fate {
        case .delivered(let latency, let copyLatency):
            fetchNode(to)
            queue.push(at: leavesAt &+ latency, .delivery, node: to, payload: take(header, bytes))
            guard let copyLatency else { return }
            counters.duplicated += 1
            queue.push(at: leavesAt &+ copyLatency, .delivery, node: to, payload: take(header, bytes))
        case .corrupted(let latency):
            var header = header
            header.isCorrupted = sealing == nil
            let handle = take(header, bytes)
            if sealing != nil { flipBit(of: handle) }
            queue.push(at: leavesAt &+ latency, .delivery, node: to, payload: handle)
        case .held(let fault):
            jammed.append((fault, take(header, bytes)))
        case .dropped:
            break
        }
    }

    /// Whether a datagram gets past the firewall of a deaf node: it is no probe, and that node has just sent one the
    /// other way.
    private mutating func isAnswer(_ kind: UInt8?, from: Int, to: Int) -> Bool {
        askedAt[from * hosts.count + to] = now
        guard hosts[to].isDeaf else { return true }
        guard kind != MessageKind.ping.rawValue, kind != MessageKind.pingRequest.rawValue else { return false }
        return askedAt[to * hosts.count + from].map { now - $0 < 50_000_000 } ?? false
    }

    /// Takes a slot of the pool for a datagram that a node sends.
    @inline(__always)
    private mutating func take(_ header: PacketPool.Header, _ bytes: UnsafeRawBufferPointer) -> UInt32 {
        let handle = pool.take(header, bytes: bytes)
        observer.log?.messages?.sent(header, at: now, handle: handle)
        return handle
    }

    /// Counts a datagram as dropped and gives its slot back.
    mutating func drop(_ handle: UInt32, _ reason: DeliveryFailure) {
        observer.log?.messages?.ended(handle, .failed(reason))
        counters.drop(reason)
        pool.release(handle)
    }

    private mutating func publish(_ event: MembershipEvent, by node: Int) {
        trace.absorb(now)
        trace.absorb(UInt64(node) << 32 | 0xE000_0000 | UInt64(event.member.state.rawValue))
        trace.absorb(event.kind.rawValue)
        trace.absorb(event.member.id)
        trace.absorb(event.member.incarnation.rawValue)
        if event.kind == .died || event.kind == .joined || event.kind == .left { placement.disturb(at: now) }
        watchList(for: event, by: node)
        observer.observe(event, by: node, at: now, hosts: hosts)
        if recording.isEnabled { record(event, by: node) }
    }

    /// Arms the timer for the node's next deadline. Inlined, because a call would copy the engine.
    @inline(__always)
    mutating func rearm(_ node: Int) {
        guard !hosts[node].isTimerWaiting, let deadline = nodes[node].nextDeadline else { return }
        let (time, armed) = (max(now, hosts[node].time(of: deadline)), hosts[node].timerTime)
        // An overdue deadline keeps its timer, which may fire late.
        if time < armed || time > max(now, armed) { arm(node, at: time) }
    }

    private mutating func arm(_ node: Int, at time: UInt64) {
        hosts[node].timerTime = time
        var fires = time
        if let lateness = scenario.timerLateness {
            let key = RandomStream.key(seed: seed, .timer, UInt64(node), hosts[node].boots)
            fires += lateness.sample(RandomStream.word(key: key, at: time))
        }
        queue.setTimer(of: node, at: fires)
    }

    /// Stops a node that sets its timer to the same time again and again.
    private mutating func countRepeat(_ node: Int) {
        guard hosts[node].timerTime == now else {
            hosts[node].timerRepeats = 0
            return
        }
        hosts[node].timerRepeats += 1
        guard hosts[node].timerRepeats > 1_000 else { return }
        observer.violate(.timeAdvances, "\(hosts[node].name) sets its timer to the same time again and again", at: now)
        stop(node, as: .crashed)
    }
}
