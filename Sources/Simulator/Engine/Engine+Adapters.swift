import BasicContainers
import Cluster
import Placement
import SWIM

/// Agents beside foreign brokers. Like the real driver, this only runs the ``PollScheduler``, and carries polls to the
/// node and changes to the broker.
extension Engine {
    /// The default of real agents for how long a poll may take, in nanoseconds.
    static let lookTimeout: UInt64 = 10_000_000_000
    /// The longest time that a look or a change takes if the broker answers, in nanoseconds.
    static let adapterTime: UInt64 = 150_000_000

    private var pollSettings: PollScheduler.Settings {
        PollScheduler.Settings(
            interval: scenario.brokers.reportInterval, pollTimeout: Engine.lookTimeout, changeTimeout: .seconds(30),
            expireAfter: max(Engine.reportExpiry, scenario.brokers.reportInterval.multipliedSaturating(by: 2)))
    }

    /// Starts the driver of an agent that has just started.
    mutating func startAdapter(_ node: Int, keepsState: Bool) {
        let former = adapters[node]
        adapters[node] = SimulatedAdapter(number: former.number)
        adapters[node].scheduler = PollScheduler(pollSettings, at: hosts[node].clock(at: now))
        adapters[node].isRestarted = former.isRestarted || former.polledStarts != nil
        if keepsState { (adapters[node].memory, adapters[node].epoch) = (former.memory, former.epoch) }
        tell(.attach(adapters[node].memory, changeTimeout: pollSettings.changeTimeout), node)
        scheduleAdapter(node, at: now)
    }

    /// Ends the driver of an agent that stops gracefully. Its running requests get no time to end.
    mutating func stopAdapter(_ node: Int) {
        let time = hosts[node].clock(at: now)
        adapters[node].scheduler?.stop(at: time)
        if adapters[node].looking.take() != nil { adapters[node].scheduler?.pollEnded(.failed, at: time) }
        if adapters[node].changing.take() != nil { adapters[node].scheduler?.changeEnded(.notBegun, at: time) }
        runScheduler(of: node)
    }

    /// An operator reloads an agent's settings. The running adapter polls until its successor has responded.
    mutating func reload(_ node: Int) {
        let delays = brokers.processes[node].delays
        guard delays.start + delays.poll < PollScheduler.longestStart else { return observer.evidence.add(.objections) }
        adapters[node].successorAt = now + delays.start + delays.poll
        scheduleAdapter(node, at: now)
    }

    /// Gives an input to a node's scheduler. Its actions follow in an event of their own.
    mutating func tellScheduler(of node: Int, _ input: (inout PollScheduler, Instant) -> Void) {
        guard var scheduler = adapters[node].scheduler.take() else { return }
        input(&scheduler, hosts[node].clock(at: now))
        adapters[node].scheduler = scheduler
        scheduleAdapter(node, at: now)
    }

    private mutating func scheduleAdapter(_ node: Int, at time: UInt64) {
        adapters[node].number &+= 1
        queue.push(at: max(now, hosts[node].pausedUntil, time), .adapter, node: node, payload: adapters[node].number)
    }

    /// Does what is due in a node's driver.
    mutating func tickAdapter(_ node: Int, number: UInt32) {
        guard number == adapters[node].number, hosts[node].isUp else { return }
        if hosts[node].pausedUntil <= now {
            if let changing = adapters[node].changing, changing.at <= now { begin(changing, at: node) }
            if let looking = adapters[node].looking, looking.endsAt <= now, isRunning(node) { end(looking, at: node) }
            if adapters[node].successorAt ?? .max <= now {
                adapters[node].successorAt = nil
                tellScheduler(of: node) { $0.reload(at: $1) }
            }
            if isRunning(node) { runScheduler(of: node) }
        }
        let deadline = adapters[node].scheduler?.deadline.map(hosts[node].time(of:))
        let ends = min(
            adapters[node].looking?.endsAt ?? .max, adapters[node].changing?.at ?? .max,
            adapters[node].successorAt ?? .max)
        if hosts[node].isUp { scheduleAdapter(node, at: min(deadline ?? .max, ends)) }
    }

    private func isRunning(_ node: Int) -> Bool { hosts[node].isUp && hosts[node].pausedUntil <= now }

    private mutating func runScheduler(of node: Int) {
        let time = hosts[node].clock(at: now)
        while hosts[node].isUp, let action = adapters[node].scheduler?.next(at: time) {
            switch action {
            case .poll(let poll): begin(poll, at: node)
            case .change(let timeout): takeTurns(at: node, timeout: timeout)
            case .reportOverdue(let beganAt): tell(.overdue(beganAt: beganAt), node)
            case .expire: command(.brokerAbsent, node: node)
            case .replaceAdapter(let removesThrottles):
                if removesThrottles { removeThrottles(at: node) }
                adapters[node].scheduler?.adapterReplaced()
            case .stop(let removesThrottles): if removesThrottles { removeThrottles(at: node) }
            case .cancelRequests: break
            }
        }
    }

    private mutating func removeThrottles(at node: Int) {
        settleBrokers()
        brokers.removeThrottles(at: node)
    }

    func adapterDelay(of node: Int) -> UInt64 {
        let word = RandomStream.word(key: RandomStream.key(seed: seed, .timer, UInt64(node), .max), at: now)
        return 1 + word % Engine.adapterTime
    }

    // MARK: - Polls

    private mutating func begin(_ poll: Poll, at node: Int) {
        settleBrokers()
        if brokers.model.throttles == true, hosts[node].isBrokerUp {
            let throttle = tell(.throttle, node).throttle
            if let throttle, throttle.isPaused { watchPause(throttle, at: node) }
            set(throttle, at: node)
        }
        // Like the real one, only Kafka's adapter can be asked about some groups.
        let isNarrow = brokers.model.kind == .kafka && poll.scope == .narrow && adapters[node].isLookTaken
        let focus = isNarrow ? tell(.focus, node).focus?.map(\.partition) : nil
        let isHung = hosts[node].isBrokerUp && brokers.processes[node].faults.contains(.hung)
        let reach = brokerReach
        var look =
            hosts[node].isBrokerUp && !isHung
            ? brokers.look(from: node, about: focus, after: &adapters[node].accounts, at: now, reach) : nil
        if brokers.model.infersRacks, !adapters[node].isRestarted { look?.rules.rack = nil }
        if let answered = look, brokers.hasLateLeaders {
            look = adapters[node].lateLeaders.apply(to: answered, at: node, of: brokers)
        }
        let duration = isHung ? Engine.lookTimeout : pollDuration(at: node)
        var looking = SimulatedAdapter.Looking(
            poll: poll, look: look, focus: focus, beganAt: now, endsAt: now + min(duration, poll.timeout),
            isHung: isHung, brokerStarts: brokers.processes[node].starts)
        if duration > poll.timeout { (looking.look, looking.timesOut) = (nil, true) }
        adapters[node].looking = looking
        adapters[node].hasStarted = !looking.timesOut
        if looking.look != nil { promises.slowestPoll = max(promises.slowestPoll, duration) }
    }

    private func pollDuration(at node: Int) -> UInt64 {
        let process = brokers.processes[node]
        let isQueued = (process.isFlooding || !process.flooders.isEmpty) && !brokers.hasLateLeaders
        return adapterDelay(of: node) + process.delays.poll + (adapters[node].hasStarted ? 0 : process.delays.start)
            + (isQueued ? min(brokers.model.queueing ?? 0, 3_600_000_000_000) : 0)
    }

    private mutating func set(_ throttle: Throttle?, at node: Int) {
        if throttle != nil {
            observer.evidence.add(.throttles)
            adapters[node].scheduler?.willThrottle()
        }
        brokers.set(throttle, at: node)
    }

    /// What the driver tells its node of a look.
    private func input(after looking: SimulatedAdapter.Looking, at node: Int) -> AdapterInput {
        let clock = UInt64(max(1, (1_700_000_000 + hosts[node].wallOffset) * 1_000 + Int(now / 1_000_000)))
        let beganAt = looking.poll.beganAt
        let changed = adapters[node].isLookTaken && !brokers.hasLateLeaders ? adapters[node].accounts.changed : nil
        guard let look = looking.look, changed != nil || looking.focus != nil else {
            return .look(looking.look, beganAt: beganAt, clock: clock)
        }
        var removed: [PartitionID] = []
        if changed == nil, let focus = looking.focus {
            let shown = Set(look.groups.map(\.partition))
            removed = focus.filter { !shown.contains($0) }
        }
        var changes = LookChanges(
            look.heading, rules: look.rules, groups: .init(changed: changed ?? look.groups, removed: removed),
            watched: .init(changed: look.watched))
        changes.isNarrow = looking.focus != nil
        return .changes(changes, beganAt: beganAt, clock: clock)
    }

    private mutating func end(_ looking: SimulatedAdapter.Looking, at node: Int) {
        adapters[node].looking = nil
        // The broker responds only after a pause of the whole host.
        if hosts[node].pausedUntil > looking.beganAt {
            adapters[node].isLookTaken = false
            return begin(looking.poll, at: node)
        }
        let output = tell(input(after: looking, at: node), node)
        let answer = Poll.Answer(output, isNarrow: looking.focus != nil)
        let time = hosts[node].clock(at: now)
        let hasFailed = looking.look == nil || output.rival != nil
        adapters[node].scheduler?.pollEnded(
            looking.timesOut ? .timedOut : hasFailed ? .failed : .answered(answer), at: time)
        adapters[node].isLookTaken = output.isLookTaken
        if looking.look != nil { adapters[node].polledStarts = looking.brokerStarts }
        adapters[node].unseen.removeAll { $0.at <= looking.beganAt }
        if let look = looking.look, observer.wants(.falseAlarms) { watchMovingStreams(in: look) }
        if let look = looking.look, looking.focus == nil {
            watchStopAnswers(after: look, askedAt: looking.beganAt, at: node)
            if observer.wants(.falseAlarms) { watchLacks(in: look, at: node) }
            if scenario.brokers.getsStraySteps { watchStraySteps(after: look, at: node) }
        }
        if let question = adapters[node].question, question.askedAt <= looking.beganAt, looking.focus == nil {
            adapters[node].question = nil
            answerStop(node, of: question.fault, askedAt: question.askedAt, objection: question.objection)
        }
    }

    // MARK: - Changes

    /// Asks the node for changes.
    private mutating func takeTurns(at node: Int, timeout: UInt64) {
        let output = tell(.ready, node)
        if !output.handOvers.isEmpty { brokers.handOver(output.handOvers, at: node) }
        if !output.takeOvers.isEmpty { brokers.takeOver(output.takeOvers, at: node) }
        if !output.leftovers.isEmpty { deleteLeftovers(of: output.leftovers, at: node) }
        if let change = output.diskChange { changeDisks(change, at: node) }
        let turns = output.turns.filter { if case .change = $0.outcome { true } else { false } }
        guard !turns.isEmpty else { return endChange(output.turns.isEmpty ? .nothingToDo : .notBegun, at: node) }
        for turn in turns { watch(turn, at: node) }
        set(output.throttle, at: node)
        let duration = adapterDelay(of: node) + brokers.processes[node].delays.change
        promises.slowestChange = max(promises.slowestChange, min(duration, timeout))
        adapters[node].changing = SimulatedAdapter.Changing(
            turns: turns, at: now + min(duration, timeout), timesOut: duration > timeout)
    }

    private mutating func changeDisks(_ change: DiskChange, at node: Int) {
        if configuration(of: node).act == .never, !change.moves.isEmpty {
            observer.violate(.noHarm, "\(hosts[node].name) moves between disks, although it may only monitor", at: now)
        }
        if change.rate != nil { adapters[node].scheduler?.willThrottle() }
        let refusal = brokers.change(change, time: now, brokerReach)
        afterBrokers()
        if let refusal { tell(.disksRefused(refusal), node) }
    }

    private mutating func deleteLeftovers(of groups: [Look.Group], at node: Int) {
        if configuration(of: node).act == .never {
            observer.violate(.noHarm, "\(hosts[node].name) deletes leftovers, although it may only monitor", at: now)
        }
        let deleted = groups.compactMap { brokers.group(of: $0.partition) }
        brokers.processes[node].leftovers.removeAll(where: deleted.contains)
    }

    /// The broker gets the changes, even if the agent has just given up waiting for its answer.
    private mutating func begin(_ changing: SimulatedAdapter.Changing, at node: Int) {
        let turns = changing.turns
        // A line of the timeline that waits for one of these steps comes first.
        if !waiting.isEmpty, turns.contains(where: { trigger(before: $0.step, at: node) }) { return }
        adapters[node].changing = nil
        noteOpenNodes()
        var answers: [ChangeAnswer] = []
        for turn in turns {
            guard case .change(let change) = turn.outcome else { continue }
            trace.absorb(now)
            turn.step.absorb(into: &trace)
            answers.append(brokers.begin(change, for: turn.step, at: node, time: now, brokerReach))
            if answers.last == .begun { adapters[node].unseen.append((change, now)) }
        }
        afterBrokers()
        tell(.answers(turns.map(\.step), changing.timesOut ? answers.map { _ in .begun } : answers), node)
        endChange(changing.timesOut ? .timedOut : answers.contains(.begun) ? .begun : .notBegun, at: node)
    }

    private mutating func endChange(_ outcome: ChangeOutcome, at node: Int) {
        let time = hosts[node].clock(at: now)
        adapters[node].scheduler?.changeEnded(outcome, at: time)
    }

    @discardableResult
    mutating func tell(_ input: AdapterInput, _ node: Int) -> AdapterOutput {
        let output = nodes[node].take(input, at: hosts[node].clock(at: now), into: &effects)
        if let memory = output.memory, nodes[node].canSave { adapters[node].memory = memory }
        drain(node)
        return output
    }
}
