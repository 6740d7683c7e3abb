import BasicContainers
import Cluster
import Placement
import SWIM

/// Agents beside foreign brokers. Like the real driver, this only carries looks to the node and changes to the broker.
extension Engine {
    /// The defaults of real agents, in nanoseconds: how long a look and a change may take, and how long after a change
    /// the broker is looked at again.
    static let lookTimeout: UInt64 = 10_000_000_000
    private static let changeTimeout: UInt64 = 30_000_000_000
    private static let lookPause: UInt64 = 200_000_000
    /// How long the next look waits while the rate of a copy follows its progress, in nanoseconds.
    private static let pacedPause: UInt64 = 500_000_000
    /// The longest time that a look or a change takes if the broker answers, in nanoseconds.
    static let adapterTime: UInt64 = 150_000_000

    /// Starts the driver of an agent that has just started.
    mutating func startAdapter(_ node: Int, keepsState: Bool) {
        let former = adapters[node]
        adapters[node] = SimulatedAdapter(lookAt: now, number: former.number)
        adapters[node].isRestarted = former.isRestarted || former.polledStarts != nil
        if keepsState { (adapters[node].memory, adapters[node].epoch) = (former.memory, former.epoch) }
        tell(.attach(adapters[node].memory, changeTimeout: Engine.changeTimeout), node)
        scheduleAdapter(node)
    }

    /// Makes an agent look at its broker soon, or after the look that is under way.
    ///
    /// - Parameter isWhole: whether it has to ask about all groups, also those that do not move.
    mutating func wantLook(_ node: Int, after pause: UInt64 = 0, isWhole: Bool = true) {
        if isWhole { adapters[node].wholeLookAt = min(adapters[node].wholeLookAt, now + pause) }
        guard now + pause < adapters[node].lookAt else { return }
        adapters[node].lookAt = now + pause
        scheduleAdapter(node)
    }

    /// Polls after a change of the node's steps, unless some have only ended.
    mutating func pollForNewSteps(at node: Int) {
        let steps = Set(nodes[node].desiredSteps)
        if !adapters[node].knownSteps.isStrictSuperset(of: steps) { wantLook(node, isWhole: false) }
        adapters[node].knownSteps = steps
    }

    private mutating func scheduleAdapter(_ node: Int) {
        adapters[node].number &+= 1
        let time = max(now, hosts[node].pausedUntil, adapters[node].deadline)
        queue.push(at: time, .adapter, node: node, payload: adapters[node].number)
    }

    /// Does what is due in a node's driver.
    mutating func tickAdapter(_ node: Int, number: UInt32) {
        guard number == adapters[node].number, hosts[node].isUp else { return }
        defer { scheduleAdapter(node) }
        guard hosts[node].pausedUntil <= now else { return }
        if let changing = adapters[node].changing, changing.at <= now { return begin(changing.turns, at: node) }
        if let looking = adapters[node].looking {
            guard looking.endsAt <= now else {
                guard looking.overdueAt ?? .max <= now else { return }
                adapters[node].looking?.overdueAt = nil
                tell(.overdue(beganAt: hosts[node].clock(at: looking.beganAt)), node)
                return
            }
            adapters[node].looking = nil
            // A look that a pause of the whole host has interrupted has timed out.
            if hosts[node].pausedUntil > looking.beganAt {
                (adapters[node].lookAt, adapters[node].wholeLookAt) = (now, now)
                adapters[node].isLookTaken = false
            } else {
                end(looking, at: node)
            }
        } else if adapters[node].lookAt <= now {
            beginLook(at: node)
        }
    }

    private func adapterDelay(of node: Int) -> UInt64 {
        let word = RandomStream.word(key: RandomStream.key(seed: seed, .timer, UInt64(node), .max), at: now)
        return 1 + word % Engine.adapterTime
    }

    private mutating func beginLook(at node: Int) {
        settleBrokers()
        if brokers.model.throttles == true, hosts[node].isBrokerUp {
            let throttle = tell(.throttle, node).throttle
            if throttle != nil { observer.evidence.add(.throttles) }
            if let throttle, throttle.isPaused { watchPause(throttle, at: node) }
            brokers.set(throttle, at: node)
        }
        // Like the real one, only Kafka's adapter can be asked about some groups.
        let isNarrow = brokers.model.kind == .kafka && now < adapters[node].wholeLookAt && adapters[node].isLookTaken
        let focus = isNarrow ? tell(.focus, node).focus?.map(\.partition) : nil
        let isHung = hosts[node].isBrokerUp && brokers.processes[node].faults.contains(.hung)
        let reach = brokerReach
        var look =
            hosts[node].isBrokerUp && !isHung
            ? brokers.look(from: node, about: focus, after: &adapters[node].accounts, at: now, reach) : nil
        if brokers.model.infersRacks, !adapters[node].isRestarted { look?.rules.rack = nil }
        adapters[node].looking = SimulatedAdapter.Looking(
            look: look,
            focus: focus, beganAt: now, endsAt: now + (isHung ? Engine.lookTimeout : adapterDelay(of: node)),
            overdueAt: adapters[node].patience.map { now + $0 }, isHung: isHung,
            brokerStarts: brokers.processes[node].starts)
        if focus == nil { adapters[node].wholeLookAt = now + scenario.brokers.reportInterval }
        adapters[node].lookAt = adapters[node].wholeLookAt
    }

    /// What the driver tells its node of a look.
    private func input(after looking: SimulatedAdapter.Looking, at node: Int) -> AdapterInput {
        let clock = UInt64(max(1, (1_700_000_000 + hosts[node].wallOffset) * 1_000 + Int(now / 1_000_000)))
        let beganAt = hosts[node].clock(at: looking.beganAt)
        let changed = adapters[node].isLookTaken ? adapters[node].accounts.changed : nil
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
        let output = tell(input(after: looking, at: node), node)
        (adapters[node].isLookTaken, adapters[node].patience) = (output.isLookTaken, output.patience)
        if looking.look != nil { adapters[node].polledStarts = looking.brokerStarts }
        if output.isPaced { wantLook(node, after: Engine.pacedPause, isWhole: false) }
        if output.needsFreshLook { wantLook(node) }
        adapters[node].unseen.removeAll { $0.at <= looking.beganAt }
        if let look = looking.look, looking.focus == nil {
            watchStopAnswers(after: look, askedAt: looking.beganAt, at: node)
            if observer.wants(.falseAlarms) { watchLacks(in: look, at: node) }
            if scenario.brokers.getsStraySteps { watchStraySteps(after: look, at: node) }
        }
        if let question = adapters[node].question, question.askedAt <= looking.beganAt, looking.focus == nil {
            adapters[node].question = nil
            answerStop(node, of: question.fault, askedAt: question.askedAt, objection: question.objection)
        }
        if looking.look != nil, hosts[node].isUp { takeTurns(at: node) }
    }

    /// Asks the node for changes, unless the adapter is busy.
    private mutating func takeTurns(at node: Int) {
        guard adapters[node].changing == nil else { return }
        let output = tell(.ready, node)
        if !output.handOvers.isEmpty { brokers.handOver(output.handOvers, at: node) }
        if !output.takeOvers.isEmpty { brokers.takeOver(output.takeOvers, at: node) }
        if !output.leftovers.isEmpty { deleteLeftovers(of: output.leftovers, at: node) }
        let turns = output.turns.filter { if case .change = $0.outcome { true } else { false } }
        guard !turns.isEmpty else { return }
        for turn in turns { watch(turn, at: node) }
        if output.throttle != nil { observer.evidence.add(.throttles) }
        brokers.set(output.throttle, at: node)
        adapters[node].changing = (turns, now + adapterDelay(of: node))
    }

    private mutating func deleteLeftovers(of groups: [Look.Group], at node: Int) {
        if configuration(of: node).act == .never {
            observer.violate(.noHarm, "\(hosts[node].name) deletes leftovers, although it may only monitor", at: now)
        }
        let deleted = groups.compactMap { brokers.group(of: $0.partition) }
        brokers.processes[node].leftovers.removeAll(where: deleted.contains)
    }

    private mutating func begin(_ turns: [Turn], at node: Int) {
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
        tell(.answers(turns.map(\.step), answers), node)
        if answers.contains(.begun) { adapters[node].hasBegun = true }
        takeTurns(at: node)
        if adapters[node].hasBegun, adapters[node].changing == nil {
            adapters[node].hasBegun = false
            wantLook(node, after: Engine.lookPause, isWhole: false)
        }
    }

    @discardableResult
    private mutating func tell(_ input: AdapterInput, _ node: Int) -> AdapterOutput {
        let output = nodes[node].take(input, at: hosts[node].clock(at: now), into: &effects)
        if let memory = output.memory { adapters[node].memory = memory }
        drain(node)
        return output
    }
}
