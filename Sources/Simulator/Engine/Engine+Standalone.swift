import Cluster
import Placement
import SWIM

/// Commands in a cluster without agents. Like the real driver, this only carries out the actions of a ``StandaloneRun``.
extension Engine {
    /// After this time the adapter reports a broker as late, in nanoseconds.
    private static let brokerPatience: UInt64 = 4_000_000_000

    /// The monotonic clock of the host on which commands run.
    private var commandClock: Instant { Instant.hostStart + now }

    /// Whether a node lacks no agent that the scenario has for it.
    func isAttended(_ node: Int) -> Bool { hosts[node].isUp || scenario.hasNoAgents }

    /// Whether the last command has a reason to keep replicas off a node: its operation, or a fault of the broker.
    func isPassedOverByCommand(_ node: Int) -> Bool {
        guard let operation = lastOperation else { return false }
        if case .apply = operation { return true }
        if let successor = operation.replacement?.successor, hosts[node].name != successor { return true }
        return operation.emptied.contains(hosts[node].name) || !brokers.processes[node].faults.isEmpty
            || brokers.processes[node].delays.poll > Engine.brokerPatience
    }

    mutating func perform(_ action: SimulatedCommand.Action) {
        switch action {
        case .run(let operation): start(operation)
        case .save(let operation): save(operation)
        case .apply(let isRollback):
            guard let plan = isRollback ? savedPlan?.rollback : savedPlan else { return logExit("no plan is saved") }
            start(.apply(plan))
        case .interrupt:
            waitingCommand = nil
            standalone?.interrupts += 1
            let time: Instant = commandClock
            standalone?.run.interrupt(at: time)
            placement.ordered(.cancel(partition: nil), at: now)
        case .kill:
            waitingCommand = nil
            if let command = standalone.take() { commandLeftovers = command.throttled }
        }
        scheduleCommand(at: now)
    }

    /// A dry run.
    func plan(_ operation: ClusterOperation, after poll: ClusterPoll, at time: Instant) -> StandaloneRun {
        let writes: [(PartitionID, UInt64)] = brokers.flows.map { (brokers.groups[$0.group].partition, $0.rate) }
        return StandaloneRun(
            operation, after: poll, writes: Dictionary(uniqueKeysWithValues: writes),
            configuration: configuration(of: 0),
            at: time)
    }

    private mutating func save(_ operation: ClusterOperation) {
        guard let poll = clusterPoll() else { return logExit("Kafka is not responding") }
        let run: StandaloneRun = plan(operation, after: poll, at: commandClock)
        let refusal = run.preflight.objectionToCommand
        if refusal == nil { savedPlan = run.savedPlan(cordons: run.newCordons(in: poll)) }
        logExit(refusal?.reason.text)
    }

    private mutating func start(_ operation: ClusterOperation) {
        // The adapter refuses a second run.
        guard standalone == nil, rolls.isEmpty else { return logExit("another command is running") }
        guard let poll = clusterPoll() else {
            waitingCommand = nil
            return logExit("Kafka is not responding")
        }
        let since: UInt64 = waitingCommand.take()?.since ?? now
        if let pause = StandaloneRun.settlingTime(of: operation, after: poll), now - since < pause {
            return waitingCommand = (operation, since)
        }
        let time: Instant = commandClock
        var run: StandaloneRun = plan(operation, after: poll, at: time)
        noted(run.preflight, isConfirmed: true)
        if let refusal = run.preflight.objectionToCommand {
            watchAdvice(in: refusal.reason.text, after: poll, at: time)
            return logExit(refusal.reason.text)
        }
        if let resize = operation.resize { brokers.permit(resize.replicas, of: resize.pattern) }
        if case .apply(let plan) = operation {
            for entry in plan.entries where entry.replicas.count != entry.former?.count {
                brokers.permit(entry.replicas.count, of: entry.partition.topic)
            }
        }
        lastOperation = run.operation
        lastRemovals = hosts.filter { host in !host.isBrokerUp && run.moves.contains { $0.remove.contains(host.name) } }
            .map(\.name)
        run.start(resuming: commandLeftovers, at: time)
        standalone = SimulatedCommand(
            operation: operation, isResumed: commandLeftovers != nil, startedAt: now, run: run,
            promise: promise(of: run))
        standalone?.throttled = commandLeftovers ?? []
        standalone?.changed = Set((commandLeftovers.take() ?? []).compactMap { brokers.group(of: $0) })
    }

    /// - Parameter failure: nil if the command exits with 0.
    private mutating func logExit(_ failure: String?) {
        if failure != nil { observer.evidence.add(.objections) }
        observer.log?.append(Transition(time: now, node: nil, kind: .fault("the command exits: \(failure ?? "done")")))
    }

    private mutating func scheduleCommand(at time: UInt64) {
        adapters[0].number &+= 1
        queue.push(at: max(now, time), .adapter, payload: adapters[0].number)
    }

    /// Ends the adapter's request if that is due, and begins the next one.
    mutating func tickCommand(number: UInt32) {
        guard number == adapters[0].number, standalone != nil || waitingCommand != nil else { return }
        settleBrokers()
        if let operation = waitingCommand?.operation {
            start(operation)
            if waitingCommand != nil { scheduleCommand(at: now + 1_000_000_000) }
        }
        guard var command = standalone.take() else { return }
        if let (request, endsAt) = command.request, endsAt <= now {
            command.request = nil
            end(request, of: &command)
        }
        while command.request == nil, let action = command.run.next(at: commandClock) {
            guard case .exit(let outcome, let isTidy) = action else {
                begin(action, of: &command)
                continue
            }
            watchPromise(of: command, endingAs: outcome)
            if !isTidy { commandLeftovers = command.throttled }
            for node in hosts.indices where isTidy { brokers.removeThrottles(at: node) }
            switch outcome {
            case .done:
                watchSuccess(of: command)
                return logExit(nil)
            case .interrupted: return logExit("interrupted")
            case .failed(let cause): return logExit(cause)
            }
        }
        watchEnding(of: command)
        watchRate(of: &command)
        if let time = command.request?.endsAt ?? command.run.deadline.map({ $0 - Instant.hostStart }) {
            scheduleCommand(at: time)
        }
        standalone = command
    }

    private mutating func begin(_ action: StandaloneRun.Action, of command: inout SimulatedCommand) {
        let limits: [StandaloneRun.Limit] = command.run.limits
        watch(limits)
        // The adapter keeps the throttle of a running reassignment.
        let moving: [PartitionID] = command.throttled.filter { partition in
            brokers.group(of: partition).map { !brokers.groups[$0].upcoming.isEmpty } ?? false
        }
        command.throttled = Set(moving + limits.flatMap { $0.throttle.groups.map(\.partition) }).sorted()
        for node in hosts.indices where hosts[node].isBrokerUp {
            brokers.set(limits.first { $0.broker == hosts[node].name }?.throttle, at: node)
        }
        let delays: AdapterDelays = bootstrapServer.map { brokers.processes[$0].delays } ?? AdapterDelays()
        switch action {
        case .poll(let poll):
            let request: SimulatedCommand.Request = .poll(
                clusterPoll()?.changes(since: command.run.look), poll, unmet: unmetResult(of: command))
            command.request = (request, now + adapterDelay(of: 0) + delays.poll)
        case .change(let turns, let timeout):
            for turn in turns { watch(turn, of: &command) }
            command.request = (.change(turns), now + min(timeout, adapterDelay(of: 0) + delays.change))
        case .cordon(let names): setCordon(true, on: names)
        case .uncordon(let names): setCordon(false, on: names)
        case .disks(let change):
            if let refusal = brokers.change(change, time: now, brokerReach) {
                command.run.diskChangeRefused(change, because: refusal)
            }
            afterBrokers()
        case .exit: break
        }
    }

    private mutating func setCordon(_ isCordoned: Bool, on names: [String]) {
        for node in hosts.indices where names.contains(hosts[node].name) {
            brokers.setDrained(isCordoned, node, at: now, brokerReach)
        }
        afterBrokers()
    }

    private mutating func end(_ request: SimulatedCommand.Request, of command: inout SimulatedCommand) {
        let time: Instant = commandClock
        switch request {
        case .poll(let result?, let poll, let unmet):
            command.unmet = unmet
            promises.slowestPoll = max(promises.slowestPoll, time - poll.beganAt)
            command.run.pollEnded(result, beganAt: poll.beganAt, at: time)
        case .poll(nil, _, _): command.run.pollFailed("Kafka is not responding", at: time)
        case .change(let turns):
            noteOpenNodes()
            var answers: [ChangeAnswer] = []
            for turn in turns {
                guard case .change(let change) = turn.outcome, let server = bootstrapServer else { break }
                trace.absorb(now)
                turn.step.absorb(into: &trace)
                answers.append(
                    brokers.begin(change, for: translated(turn.step, of: command), at: server, time: now, brokerReach))
            }
            afterBrokers()
            command.run.changesEnded(
                turns, answers.count == turns.count ? answers : turns.map { _ in .begun }, at: time)
        }
    }

    /// A step with the identities that the simulated brokers have. A run makes up its own.
    func translated(_ step: ReplicaStep, of command: SimulatedCommand) -> ReplicaStep {
        func id(_ own: MemberID) -> MemberID { hosts.first { $0.name == command.run.name(of: own) }?.id ?? own }
        var result: ReplicaStep = step
        (result.leader, result.expectedVoters) = (id(step.leader), step.expectedVoters.map(id))
        result.goal = step.goal.map { ReplicaStep.Goal(voters: $0.voters.map(id), leader: $0.leader.map(id)) }
        switch step.action {
        case .addLearner(let member): result.action = .addLearner(id(member))
        case .demote(let member): result.action = .demote(id(member))
        case .transferLeader(let member): result.action = .transferLeader(to: id(member))
        case .create, .promote, .removeLearner: break
        }
        return result
    }

    // MARK: - Polls

    /// The broker that answers the command: the first one that reaches most of those that run.
    private var bootstrapServer: Int? {
        let reach: SimulatedBrokers.Reach = brokerReach
        let running: Int = hosts.indices.count { reach($0, $0) }
        return hosts.indices.first { node in 2 * hosts.indices.count { reach(node, $0) } > running }
    }

    /// A command asks each broker about its disks.
    private func showFailedReplicas(in group: inout Look.Group) {
        guard let index = brokers.group(of: group.partition) else { return }
        group.failed = brokers.groups[index].replicas.filter { replica in
            replica.disk.map { brokers.hasFailed($0, at: replica.node) } == true
        }.map { hosts[$0.node].name }.sorted()
        for place in group.members.indices where group.failed.contains(group.members[place].name) {
            group.members[place].lag = nil
        }
    }

    func clusterPoll() -> ClusterPoll? {
        let reach: SimulatedBrokers.Reach = brokerReach
        guard let server = bootstrapServer, var look = brokers.look(from: server, at: now, reach) else { return nil }
        for place in look.groups.indices {
            look.groups[place].stored = nil
            if brokers.model.disks != nil { showFailedReplicas(in: &look.groups[place]) }
        }
        let listed: [Int] = hosts.indices.filter { brokers.hears(server, $0, at: now, reach) }
        let late: [Int] = listed.filter { !reach($0, $0) || brokers.processes[$0].delays.poll > Engine.brokerPatience }
        look.heading.late = late.isEmpty ? nil : late.map { hosts[$0].name }.sorted()
        let polled: [ClusterPoll.Broker] = hosts.indices.map { node in
            var rules: BrokerRules = brokers.rules(of: node)
            rules.rack = brokers.racks[node]
            return ClusterPoll.Broker(
                name: hosts[node].name, rules: listed.contains(node) ? rules : nil,
                isDrained: brokers.processes[node].drainedSince != nil, lastRack: brokers.racks[node])
        }
        return ClusterPoll(look, brokers: polled)
    }
}
