import BasicContainers
import Cluster
import Placement
import SWIM

/// One run of a scenario: the nodes, the network, the virtual clock and the observers.
///
/// A single thread handles one event after the other. Nothing depends on a real clock, on memory addresses or on the
/// order of a hash table, so the seed determines the whole run.
struct Engine: ~Copyable {
    private let inPlace = InPlace()

    /// Something that happens at a given time because of the scenario.
    enum Action {
        case start(node: Int)
        case begin(fault: Int)
        case end(fault: Int)
        /// A later step of a line.
        case step(fault: Int, Step)
        /// A broker gets a step that waited until a line of the timeline had begun.
        case apply(ReplicaStep, at: Int)
        /// The quiet phase begins: all faults end.
        case quiet
    }

    /// What a line of the timeline does after its beginning.
    enum Step {
        /// Its nodes are paused again.
        case pause
        /// Its nodes crash again.
        case flap
        case crash(node: Int)
        case restart(node: Int)
        case rotate(node: Int)
        /// The node asks again whether it can stop.
        case askToStop(node: Int)
        /// The command of a rolling restart asks its agent again.
        case roll
        /// The restart command of a roll takes effect.
        case beginRestart(node: Int)
        case stopBroker(node: Int)
        /// The agent of a stopped node starts. Its broker follows some seconds later.
        case startAgent(node: Int)
        /// An operator gives a directive. One that ends another is retried while no agent runs.
        case direct
        /// An operator approves a proposal that they have read.
        case approve(proposal: UInt32)
        /// An operator reads the remedies.
        case followRemedies
        case startBroker(node: Int)
        case begin(SimulatedNetwork.Condition)
        case end(SimulatedNetwork.Condition)
    }

    let scenario: Scenario
    let seed: UInt64
    /// The virtual time in nanoseconds.
    var now: UInt64 = 0
    /// The number of events handled.
    private(set) var events: UInt64 = 0
    var queue: EventQueue
    var pool: PacketPool
    var network: SimulatedNetwork
    var counters = NetworkCounters()
    var nodes: UniqueArray<ClusterNode>
    var hosts: [SimulatedHost]
    var brokers: SimulatedBrokers
    var observer: Observer
    var placement: PlacementWatch
    var promises: PromiseWatch
    var failures: FailureWatch
    /// Nil unless the run has a twin, or is one.
    var ledger: OutageLedger?
    /// The faults of this run so far. In a twin: those that are still to come.
    var script: FaultScript
    /// The line of the timeline that is beginning, and the nodes that it has given a fault.
    var beginning: (line: Int, touched: [Int])?
    /// The figures of the twin, once the run has finished.
    var idleRun: IdleRun?
    /// By node, if the brokers are foreign; else empty.
    var adapters: [SimulatedAdapter]
    /// By node, if there are groups: what its broker has last reported, and the last view that a check has taken.
    var reports: [(last: [ReplicaReport], bookmark: SimulatedBrokers.Bookmark)]
    var views: [ClusterView?]
    /// Nil if there are no groups.
    var impacts: ImpactWatch?
    /// Their figures, once the run has finished.
    var faultImpacts: [FaultImpact] = []
    var settling = SettlingWatch()
    var operations: OperationWatch = OperationWatch()
    var fastForward = FastForward()
    var podStops: [PodStop] = []
    var rolls: [SimulatedRoll] = []
    /// The command that runs without agents.
    var standalone: SimulatedCommand?
    /// The partitions whose throttles a killed command has left; nil if none was killed.
    var commandLeftovers: [PartitionID]?
    /// That of the last command. Its copies may outlast it.
    var lastOperation: ClusterOperation?
    /// The brokers that were down when it started, and from which its plan has shown that it removes replicas.
    var lastRemovals: [String] = []
    /// A command that waits for the brokers to delete old copies before it plans.
    var waitingCommand: (operation: ClusterOperation, since: UInt64)?
    /// The plan that a command has saved last.
    var savedPlan: SavedPlan?
    /// When each deaf node last sent to each other one, as `from * count + to`. Empty while no node has been deaf.
    var askedAt: [UInt64?] = []
    var trace: TraceHash
    /// The hash at the end of each finished simulated second.
    private(set) var secondHashes: [UInt64] = []
    /// The end of the current simulated second.
    private var secondEnd: UInt64 = 1_000_000_000
    var effects = ClusterEffects()
    var actions: [Action] = []
    /// The counters at the end of the warm-up.
    var baseline = Baseline()
    /// The measurements of an experiment; off by default.
    var recording = Recording()
    /// Every handled event, for comparing runs event by event; nil: not recorded.
    var steps: [StepRecord]?
    /// By line of the timeline: the nodes that it picked, if they are needed when it ends.
    var picks: [[Int]]
    /// The lines of the timeline with `when` that have not begun yet.
    var waiting: [Waiting] = []
    /// By line of the timeline with `when`: the nodes and the group that it refers to.
    var moments: [Int: Moment] = [:]
    /// The datagrams that jams hold, in the order in which they were sent.
    var jammed: [(fault: Int, handle: UInt32)] = []
    /// By address: the node that receives datagrams there; −1: none.
    var addresses: [Int]
    /// The active replays of datagrams.
    var replays: [Replay] = []
    /// The channels of the nodes; nil: datagrams are not sealed.
    let sealing: Sealing?

    /// The counters at the end of the warm-up.
    struct Baseline {
        var counters = NetworkCounters()
        var moves: UInt64 = 0
        var changes: UInt64 = 0
        var unlawfulSteps: UInt64 = 0
        var refusedSteps: UInt64 = 0
        var leaderChanges: UInt64 = 0
        var swampedTime: UInt64 = 0
        var sealing: Sealing.Counts?
        /// By group.
        var configurations: [GroupConfiguration] = []
        var replicaLists: [[MemberID]?] = []
    }

    /// Prepares a run.
    ///
    /// - Parameters:
    ///   - scenario: The scenario to run.
    ///   - seed: Determines everything random.
    ///   - isPlainHeap: Whether events are queued in one heap, without the timing wheel. This does not change the run.
    ///   - isLogging: Whether transitions are collected for a replay. This does not change the run.
    init(_ scenario: Scenario, seed: UInt64, isPlainHeap: Bool = false, isLogging: Bool = false) {
        let scenario = scenario.expanded(seed: seed)
        self.scenario = scenario
        queue = EventQueue(nodes: scenario.nodes.count, isPlainHeap: isPlainHeap)
        self.seed = seed
        var hosts = [SimulatedHost](inLargePages: scenario.nodes.count) {
            SimulatedHost(index: $0, name: scenario.nodes[$0].name, seed: seed)
        }
        for index in hosts.indices {
            switch scenario.nodes[index].origin {
            case .member: break
            case .newIdentity(let original): hosts[index].address = original
            case .stranger(let stranger):
                hosts[index].address = stranger.place ?? index
                if let claimed = stranger.claimed { hosts[index].id = hosts[claimed].id }
            case .twin(let original):
                hosts[index].id = hosts[original].id
                hosts[index].original = Int32(original)
            case .clone(let original): hosts[index].id = hosts[original].id
            case .namesake: break
            }
            hosts[index].usesInbox = scenario.service != nil
            hosts[index].weight = scenario.nodes[index].own.weight ?? hosts[index].weight
            hosts[index].voters = scenario.nodes[index].own.voters
        }
        self.hosts = hosts
        sealing = scenario.isSealed ? Sealing(scenario, seed: seed, hosts: hosts) : nil
        pool = PacketPool(isSealed: scenario.isSealed)
        picks = [[Int]](repeating: [], count: scenario.timeline.count)
        addresses = Array(hosts.indices)
        network = SimulatedNetwork(
            seed: seed, nodeCount: hosts.count, link: scenario.link, overrides: scenario.linkOverrides,
            uplink: scenario.uplink, isSealed: scenario.isSealed)
        brokers = SimulatedBrokers(scenario, seed: seed, ids: hosts.map(\.id))
        if isLogging { brokers.reconfigurations = [] }
        brokers.unsettledUntil = 0
        let brokerCount = brokers.groups.isEmpty ? 0 : hosts.count
        reports = Array(repeating: ([], SimulatedBrokers.Bookmark()), count: brokerCount)
        views = Array(repeating: nil, count: brokerCount)
        impacts = brokers.groups.isEmpty ? nil : ImpactWatch(groups: brokers.groups.count)
        placement = PlacementWatch(scenario, groupCount: brokers.groups.count)
        promises = PromiseWatch(groups: brokers.groups.count, nodes: hosts.count)
        failures = FailureWatch(nodes: brokerCount)
        ledger = scenario.hasTwin && brokerCount > 0 ? OutageLedger(groups: brokers.groups.count) : nil
        script = scenario.script ?? FaultScript(lines: scenario.timeline.count)
        adapters = [SimulatedAdapter](
            repeating: SimulatedAdapter(), count: scenario.brokers.areForeign ? hosts.count : 0)
        observer = Observer(scenario, ids: hosts.map(\.id), isLogging: isLogging)
        trace = TraceHash(seed: seed)
        nodes = UniqueArray(minimumCapacity: hosts.count)
        nodes.edit { span in
            span.withUnsafeMutableBufferPointer { memory, _ in LargePages.request(UnsafeRawBufferPointer(memory)) }
        }
        for index in hosts.indices { nodes.append(makeNode(index, restored: PersistedState())) }
        if scenario.startsFormed { seatInitialNodes() }
        schedule()
    }

    /// Handles every event up to a time, and sets ``now`` to it. A run that has settled goes no further.
    mutating func run(until limit: UInt64) {
        while true {
            queue.makeReady()
            fetchAhead()
            guard let event = queue.pop(through: min(limit, settling.endedAt)) else { break }
            closeSeconds(before: event.time)
            now = event.time
            events += 1
            let node = Int(event.node)
            let step = steps == nil ? nil : describe(event)
            switch event.kind {
            case .delivery: deliver(event.payload, event.time)
            case .service: serve(node, number: event.payload)
            case .timer: fire(node)
            case .broker: tickBroker(node, number: event.payload)
            case .adapter where scenario.hasNoAgents: tickCommand(number: event.payload)
            case .adapter: tickAdapter(node, number: event.payload)
            case .tick: endTick(node)
            case .brokerStop: noticeBrokerStop(node, boots: event.payload)
            case .action:
                logAction(actions[Int(event.payload)])
                perform(actions[Int(event.payload)])
            case .check: check(recurring: event.payload == 1)
            }
            if var step {
                step.hash = trace.value
                steps?.append(step)
            }
        }
        now = min(limit, settling.endedAt)
        closeSeconds(before: now)
    }

    /// What a node says now. Only the partitions that have changed since its last view cost time.
    mutating func view(of node: Int) -> ClusterView {
        guard !views.isEmpty else { return nodes[node].view(at: hosts[node].clock(at: now)) }
        let view = nodes[node].view(at: hosts[node].clock(at: now), after: views[node])
        views[node] = view
        return view
    }

    /// Tells whether two nodes are both up, are not paused and reach each other at this moment.
    var reach: (Int, Int) -> Bool {
        let (hosts, network, now) = (hosts, network, now)
        return { lhs, rhs in
            hosts[lhs].isUp && hosts[rhs].isUp && hosts[lhs].pausedUntil <= now && hosts[rhs].pausedUntil <= now
                && (lhs == rhs || (network.passes(from: lhs, to: rhs) && network.passes(from: rhs, to: lhs)))
        }
    }

    /// The settings in a node's file.
    func configuration(of index: Int) -> ClusterConfiguration {
        let host = hosts[index]
        var configuration = scenario.configuration
        configuration.attributes.weight = host.weight
        configuration.attributes.isBrokerless = !hasBroker(index)
        configuration.act = host.act ?? configuration.act
        configuration.membership.provesSenders = scenario.isSealed && scenario.hasIdentities
        configuration.attributes.capacity = scenario.nodes[index].own.capacity
        configuration.voters = host.voters ?? configuration.voters
        let declared = scenario.nodes[index]
        configuration.attributes.domain =
            declared.own.domain.map { [$0] } ?? (scenario.brokers.tellsRacks ? [] : declared.domain)
        let agreed = scenario.agreedTopics
        if !agreed.isEmpty { configuration.topics.removeAll { agreed.contains($0.name) } }
        if scenario.brokers.areForeign {
            configuration.topics = scenario.brokers.declaredTopics
            configuration.managedPatterns = ["*"]
            configuration.brokerTopics = BrokerTopics(
                ownsReplicas: scenario.brokers.kind != .rabbitmq, create: "create")
        }
        return configuration
    }

    /// A new node that has not done anything yet.
    func makeNode(_ index: Int, restored: PersistedState) -> ClusterNode {
        let (host, configuration) = (hosts[index], configuration(of: index))
        let local = LocalMember(
            id: host.id, name: processName(of: index), endpoint: host.endpoint, bootEpoch: host.bootEpoch)
        let stream = RandomStream.key(seed: seed, .node, UInt64(index), host.boots + 1)
        var node = ClusterNode(local: local, configuration: configuration, seed: stream, restored: restored)
        node.defersTicks = true
        return node
    }

    /// The name that a node uses: its own, or that of the node that it replaces or imitates.
    func processName(of index: Int) -> String {
        switch scenario.nodes[index].origin {
        case .stranger(let stranger): hosts[stranger.claimed ?? index].name
        case .member, .clone: hosts[index].name
        case .newIdentity(let original), .twin(let original), .namesake(let original): hosts[original].name
        }
    }

    private mutating func closeSeconds(before time: UInt64) {
        while secondEnd <= time {
            secondHashes.append(trace.value)
            secondEnd += 1_000_000_000
        }
    }

    private mutating func schedule() {
        for index in hosts.indices where scenario.nodes[index].isInitial && !scenario.startsFormed {
            var stream = RandomStream(seed: seed, .node, UInt64(index), .max)
            let isContact = scenario.joinThrough.contains(index)
            act(.start(node: index), at: isContact ? 0 : stream.below(scenario.joinOver + 1))
        }
        for node in scenario.brokers.agentless { act(.step(fault: 0, .startBroker(node: node)), at: 0) }
        for (index, fault) in scenario.timeline.enumerated() {
            guard let time = fault.trigger == nil ? fault.at : script.times[index] else {
                if !isIdleTwin { waiting.append(Waiting(fault: index)) }
                continue
            }
            act(.begin(fault: index), at: time)
            if let duration = fault.duration { act(.end(fault: index), at: time &+ duration) }
        }
        if let quietAt = scenario.quietAt { act(.quiet, at: quietAt) }
        guard observer.isEnabled else { return }
        queue.push(at: 0, .check, payload: 1)
        queue.push(at: scenario.warmup, .check)
        for expectation in scenario.expectations {
            if let window = expectation.claim.window { queue.push(at: window.to, .check) }
        }
    }

    /// Schedules an action.
    mutating func act(_ action: Action, at time: UInt64) {
        queue.push(at: time, .action, payload: UInt32(actions.count))
        actions.append(action)
        settling.lastActionAt = max(settling.lastActionAt, time)
    }
}
