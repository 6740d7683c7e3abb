import Cluster
import Placement
import SWIM

/// The brokers of all nodes. They commit steps, copy data in virtual time, elect leaders and report their replicas.
///
/// Each broker enforces its part of the contract and trusts no coordinator, so that no step can damage a group.
/// ``GroupRules`` checks the result independently.
struct SimulatedBrokers {
    /// Whether the brokers of two nodes both run and reach each other.
    typealias Reach = (Int, Int) -> Bool

    /// The state of one node's broker.
    struct Process {
        /// How often it was started.
        var starts: UInt64 = 0
        /// Whether its replicas have yet to call the elections of their start.
        var isCampaigning = false
        /// Whether it is down after a controlled shutdown, in which a broker like Kafka first leaves every ISR.
        var hasShutDown = false
        /// The factor by which it copies slower than usual, in thousandths.
        var slowness: UInt64 = 1_000
        /// How it lies, if it does.
        var lie: BrokerLie?
        /// Since when it has lied.
        var liesSince: UInt64 = 0
        /// By group: the configuration that it claims to have committed. Never iterated.
        var claims: [Int: GroupConfiguration] = [:]
        /// Since when it has been drained: it leads nothing and accepts no replicas. Nil if it is not drained.
        var drainedSince: UInt64?
        var faults: [BrokerFault] = []
        /// Its disk without any replicas; nil if it does not tell its room.
        var disk: BrokerRules.Room?
        /// Unused unless the brokers have several disks.
        var disks: SimulatedDisks = SimulatedDisks()
        /// The most bytes per second that it sends for the copies of some groups. Their order never matters.
        var throttle: (rate: UInt64, groups: Set<Int>) = (.max, [])
        /// Since when its throttled copies have rested.
        var pausedSince: UInt64?
        /// The bytes of all copies that it has sent.
        var sent: UInt64 = 0
        /// The bytes of replicas that have crossed its link in the present window of ``FastForward``.
        var window: (sent: Double, received: Double) = (0, 0)
        /// Whether it has sent so much for copies that its followers are behind.
        var isSwamped = false
        /// The nodes whose copies fill its link, and whether a copy of its own does.
        var flooders: [Int] = []
        var isFlooding: Bool = false
        /// The broker from which it cannot fetch.
        var lostSource: Int?
        var delays: AdapterDelays = AdapterDelays()
        /// Whether the other brokers count it as one of them.
        var hasJoined = true
        /// Whether it has ever been away for so long that its replicas may be placed elsewhere.
        var wasGivenUp = false
        /// ``starts`` when an operator last accepted the loss of what only it holds.
        var forfeitedRun: UInt64?
        /// The groups that have removed its replica while it was away. RabbitMQ keeps such files.
        var leftovers: [Int] = []
        /// When it next goes through all groups, if they are many.
        var surveyAt: UInt64 = 0
        /// When it last did.
        var surveyed = Bookmark()
        /// The groups in which it then waited for an election, in order.
        var awaited: [Int] = []

        /// Whether it reaches no other broker.
        var isAlone: Bool { faults.contains(.cutOff) || faults.contains(.otherCluster) }
    }

    /// An incomplete replica.
    struct Copy {
        var group: Int
        var node: Int
        /// The fraction of a byte that was copied already, in billionths.
        var rest: UInt64 = 0
    }

    /// Every declared partition, in the order of the declarations.
    var groups = GroupTable()
    /// Until when groups may look different without a write to them. Only an engine tells when that ends.
    var unsettledUntil = UInt64.max
    var unsettledGroups: [(group: Int, until: UInt64)] = []
    /// Nodes that must report before the virtual clock advances.
    var changed: [Int] = []
    /// Replicas that were copied to a node that did not hold them.
    var moves: UInt64 = 0
    /// Replicas that were moved to another disk of their broker.
    var diskMoves: UInt64 = 0
    /// For how many nanoseconds followers were behind because of copies, over all senders.
    var swampedTime: UInt64 = 0
    /// The bytes that were copied.
    var copiedBytes: UInt64 = 0
    /// The most incomplete learners at the same time: at one node, and at all nodes together.
    var (learnersInPeak, learnersPeak): (UInt64, UInt64) = (0, 0)
    /// Changes of a partition's leader.
    private(set) var leaderChanges: UInt64 = 0
    /// Steps that were committed.
    private(set) var changes: UInt64 = 0
    /// The numbers of refused steps, by the index of the reason.
    private(set) var refusals = [UInt64](repeating: 0, count: StepRefusal.allCases.count)
    /// The rules that committed changes broke, until ``takeViolations()``.
    var violations: [(invariant: Invariant, text: String)] = []
    /// The committed steps, until ``takeCommits()``.
    private var commits: [Commit] = []
    /// The latest changes of groups, for a replay; nil if there is none.
    var reconfigurations: [Reconfiguration]?
    /// By node: since when it can get replicas; nil: it cannot.
    private(set) var openSince: [UInt64?]
    /// By node: whether the coordinator avoids it for the group that is changing.
    private var isPassedOver: [Bool]
    /// The brokers, by node.
    var processes: [Process]
    /// The node that last gave up the lead of the brokers' own quorum.
    var formerQuorumLeader: Int?
    /// By consumer: its leader, if it was ever transferred. Never iterated.
    var consumerLeaders: [Int: Int] = [:]

    let model: Scenario.BrokerModel
    /// When the replicas that start out of sync begin to catch up.
    let catchUpAt: UInt64
    /// A command never rebalances, and agents do so without approval only with `act: always`.
    private let spreadsUnasked: Bool
    let ids: [MemberID]
    let names: [String]
    let racks: [String?]
    private(set) var indices: [MemberID: Int] = [:]
    private var groupIndices: [PartitionID: Int] = [:]
    /// By topic: the nodes that its constraints allow to hold a replica. Never iterated.
    private var permitted: [String: [Bool]] = [:]
    /// The incomplete replicas. The list is rebuilt after replicas were added or removed.
    var copies: [Copy] = []
    var areCopiesStale = false
    /// The revision of the groups at that time.
    var copiesRevision: UInt64 = 0
    /// The time up to which copying was simulated.
    var copiedUntil: UInt64 = 0
    /// How many times faster than their rates copies proceed; see ``FastForward``.
    var speedup: UInt64 = 1

    /// The groups that applications write to, and the time up to which that was simulated.
    var flows: [Flow] = []
    var flowedUntil: UInt64 = 0
    /// The topics whose backlogs are being consumed, and the time up to which that was simulated.
    var consumption: [(topic: String, rate: UInt64)] = []
    var consumedUntil: UInt64 = 0
    /// The replicas that groups have dropped, until the engine has checked them.
    var dropped: [DroppedReplica] = []

    /// The groups in the order of their partitions.
    private(set) var order: [Int] = []
    /// By group: its place in that order.
    private(set) var places: [Int] = []
    /// When each foreign broker last reached each other one, as `node * count + other`.
    var heardAt: [UInt64?] = []
    /// While a foreign broker begins a change: the look that the agent decided by, and the step behind it.
    var basis: (seen: Look.Group, step: ReplicaStep)?

    /// A step that a group accepted.
    struct Commit {
        var group: Int
        var step: ReplicaStep
        /// The leader that committed it.
        var leader: Int
    }

    /// A change of a group's configuration.
    struct Reconfiguration {
        var partition: PartitionID
        /// The step that caused it; nil: the group made it by itself.
        var step: ReplicaStep?
        /// The node whose broker committed it.
        var node: Int
        var configuration: GroupConfiguration
    }

    init(_ scenario: Scenario, seed: UInt64 = 0, ids: [MemberID]) {
        model = scenario.brokers
        catchUpAt = scenario.firstFaultAt
        spreadsUnasked =
            scenario.brokers.agentless.count < scenario.nodes.count && scenario.configuration.act == .always
        self.ids = ids
        names = scenario.nodes.map(\.name)
        racks = scenario.nodes.map(\.rack)
        openSince = [UInt64?](repeating: 0, count: ids.count)
        isPassedOver = [Bool](repeating: false, count: ids.count)
        processes = scenario.nodes.map { node in
            guard let size = (node.own.disk ?? scenario.brokers.disk).map({ min($0, 1 << 50) }) else {
                return Process()
            }
            let (used, reserve) = (min(size, node.own.used ?? 0), min(size, node.own.reserve ?? 0))
            return Process(disk: BrokerRules.Room(capacity: size, free: size - used, reserve: reserve))
        }
        for (index, id) in ids.enumerated() {
            indices[id] = index
            processes[index].hasJoined = scenario.nodes[index].isInitial || model.agentless.contains(index)
        }
        let later = scenario.laterTopics
        let nodes = scenario.nodes.map { Node(id: $0.name, domain: $0.domain) }
        for topic in scenario.configuration.topics {
            // In a table, each partition has its own constraints.
            let constraints = model.placed.isEmpty ? topic.constraints : []
            permitted[topic.name] = nodes.map { node in constraints.allSatisfy { $0.permits(node) } }
        }
        for placed in model.placed {
            add(placed.id, replicas: placed.wants, size: placed.bytes, isWanted: !later.contains(placed.id.topic))
            seat(placed, as: groups.count - 1)
        }
        for (topic, size) in zip(scenario.configuration.topics, scenario.brokers.topicBytes) {
            for index in 0..<topic.partitions {
                add(
                    PartitionID(topic: topic.name, index: index), replicas: topic.replicationFactor, size: size,
                    isWanted: !later.contains(topic.name))
            }
            apply(
                model.topicLoads.first { $0.topic == topic.name } ?? TopicLoad(topic: topic.name),
                to: groups.count - topic.partitions..<groups.count, seed: seed)
        }
        if scenario.seatsTopics { seatTopics(of: scenario) }
        order = groups.indices.sorted { groups[$0].partition < groups[$1].partition }
        places = order
        for (place, index) in order.enumerated() { places[index] = place }
    }

    private mutating func add(_ partition: PartitionID, replicas: Int, size: UInt64, isWanted: Bool) {
        var group = ReplicaGroup(partition: partition, replicationFactor: replicas, size: size)
        (group.isWanted, group.isHidden) = (isWanted, model.hiddenTopics.contains(partition.topic))
        group.minimum = model.needs
        group.capsMinimum = model.capsNeeds
        if model.loneConsumerTopics.contains(partition.topic) {
            group.loneConsumers = model.loneConsumerNodes.map { .init(origin: $0, holder: $0) }
        }
        groupIndices[partition] = groups.count
        groups.append(group)
    }

    /// Records whether a node can get replicas.
    ///
    /// - Parameter isPassedOver: whether the coordinator avoids the node for the group that is about to change.
    mutating func setOpen(_ node: Int, _ isOpen: Bool, isPassedOver: Bool, at time: UInt64) {
        openSince[node] = isOpen ? openSince[node] ?? time : nil
        self.isPassedOver[node] = isPassedOver
    }

    /// How long a node must have been open before a change began to be a candidate for it, in nanoseconds.
    private static let notice: UInt64 = 5_000_000_000

    /// By node: whether the constraints of a group permit it to hold a replica.
    private func permittedNodes(for group: ReplicaGroup) -> [Bool] {
        group.confinement.map { names.indices.map(model.confinements[$0].contains) }
            ?? permitted[group.partition.topic] ?? []
    }

    /// Whether a node that has no replica of a group could take one.
    func mayReceive(_ node: Int, _ index: Int) -> Bool {
        openSince[node] != nil && !isPassedOver[node] && permittedNodes(for: groups[index])[node]
            && !members(of: groups[index]).contains(names[node]) && !isOverfilled(node, with: index)
            && !lacksTag(node, for: groups[index])
    }

    /// The index of a partition's group.
    func group(of partition: PartitionID) -> Int? { groupIndices[partition] }

    /// The voters of a partition's group.
    func voters(of partition: PartitionID) -> [Int] {
        groupIndices[partition].map { nodes(of: groups[$0].configuration.voters) } ?? []
    }

    /// The nodes of some members.
    func nodes(of members: [MemberID]) -> [Int] { members.compactMap { indices[$0] } }

    /// Steps that were refused because something had changed: the epoch, the index, the voters, or which nodes are
    /// reachable.
    var refusedSteps: UInt64 { count(of: StepRefusal.allCases.filter(\.isRace)) }

    /// Steps that were refused although nothing had changed since they were made: the coordinator should not have sent
    /// them.
    var unlawfulSteps: UInt64 { count(of: StepRefusal.allCases.filter { !$0.isRace }) }

    private func count(of reasons: [StepRefusal]) -> UInt64 {
        reasons.reduce(0) { $0 + refusals[StepRefusal.allCases.firstIndex(of: $1)!] }
    }

    // MARK: - Steps

    /// Whether a node's broker would commit a step now.
    func accepts(_ step: ReplicaStep, at node: Int, reach: Reach) -> Bool {
        guard let index = groupIndices[step.partition], processes[node].lie == nil, reach(node, node) else {
            return false
        }
        guard commits(step, at: node, groups[index], reach) else { return false }
        return refusal(of: step, at: node, groups[index], reach) == nil
    }

    /// Gives a step to a node's broker, which commits it if it is responsible and the group accepts it.
    ///
    /// The other nodes react to the committed configuration, for example by copying or deleting.
    ///
    /// - Parameter trusted: the voters of the group that the node's agent sees as alive.
    mutating func perform(
        _ step: ReplicaStep, at node: Int, time: UInt64, trusting trusted: [Int] = [], reach: Reach
    ) {
        guard let index = groupIndices[step.partition], reach(node, node) else { return }
        let group = groups[index]
        guard commits(step, at: node, group, reach) else { return }
        if let lie = processes[node].lie {
            if lie == .commits { claim(step, index, at: node) }
            return
        }
        copy(to: time, reach)
        if var refusal = refusal(of: step, at: node, groups[index], reach) {
            // When the step was first sent, the coordinator could not know that the majority was gone. It repeats the
            // step as long as it wants it.
            let isUnnoticed = trusted.count > group.configuration.voters.count / 2
            if refusal == .quorum, group.hastyStep == step || isUnnoticed {
                groups[index].hastyStep = step
                refusal = .unreachable
            }
            return note(refusal)
        }
        guard let next = configuration(after: step, group) else { return }
        noteCommit(of: step, index, leader: node)
        commit(next, index, by: step, at: node, reach)
    }

    /// Counts a refusal.
    mutating func note(_ refusal: StepRefusal) { refusals[StepRefusal.allCases.firstIndex(of: refusal)!] += 1 }

    /// Counts a step that a group has accepted.
    mutating func noteCommit(of step: ReplicaStep, _ index: Int, leader: Int) {
        changes += 1
        commits.append(Commit(group: index, step: step, leader: leader))
    }

    /// Whether this node is responsible for committing the step.
    private func commits(_ step: ReplicaStep, at node: Int, _ group: ReplicaGroup, _ reach: Reach) -> Bool {
        switch step.action {
        case .create(let voters):
            return voters.first == ids[node]
        case .transferLeader(let successor):
            guard let leader = group.configuration.leader.flatMap({ indices[$0] }), reach(node, leader) else {
                return successor == ids[node]
            }
            return leader == node
        default:
            return group.configuration.leader == ids[node]
        }
    }

    /// A lying broker claims that it has committed a step.
    private mutating func claim(_ step: ReplicaStep, _ index: Int, at node: Int) {
        var group = groups[index]
        group.configuration = processes[node].claims[index] ?? group.configuration
        guard step.expectedIndex == group.configuration.index, let next = configuration(after: step, group) else {
            return
        }
        processes[node].claims[index] = next
        changed.append(node)
    }

    /// Commits a configuration, and tells all members that reach the leader.
    ///
    /// - Parameter step: the step that caused it; nil: the group made it by itself.
    mutating func commit(
        _ next: GroupConfiguration, _ index: Int, by step: ReplicaStep?, at node: Int, _ reach: Reach
    ) {
        let before = groups[index]
        groups[index].configuration = next
        groups[index].nonVoters.removeAll { !next.voters.contains($0) }
        noteDropped(from: before, index, reach)
        moveLoneConsumers(from: before, index, leader: node, reach)
        reconfigurations?.append(
            Reconfiguration(partition: before.partition, step: step ?? basis?.step, node: node, configuration: next))
        if before.exists {
            if before.configuration.leader != next.leader {
                leaderChanges += 1
                groups[index].isLeaderChosen = step != nil || basis != nil
                // Data that only the old leader had is lost. The others follow the new one.
                groups[index].size = groups[index].replica(at: self.node(leading: index) ?? node)?.bytes ?? 0
            }
        } else {
            groups[index].addReplica(at: node)
            let place = groups[index].replicas.firstIndex { $0.node == node }!
            groups[index].replicas[place].bytes = groups[index].size
            groups[index].replicas[place].wasWhole = true
        }
        groups[index].acknowledge(voters: nodes(of: groups[index].electors))
        // A demoted voter becomes a learner, too, but that is the end of a change, not the beginning.
        let former = before.configuration.learners + before.configuration.voters
        if before.exists, next.learners.contains(where: { !former.contains($0) }) {
            groups[index].learnerSince = copiedUntil
        }
        let joiners = (next.voters + next.learners).filter { !former.contains($0) }
        if before.exists, !joiners.isEmpty {
            groups[index].newcomers += joiners
            groups[index].passedOverAtJoin = isPassedOver
        } else if next.voters.count <= before.replicationFactor, next.learners.isEmpty {
            (groups[index].newcomers, groups[index].passedOverAtJoin) = ([], [])
        }
        let changeBegan = groups[index].learnerSince
        let permitted = permittedNodes(for: before)
        var rules = GroupRules(
            areForeign: model.areForeign, voting: model.voting, indices: indices, names: names, racks: racks,
            up: names.indices.map { reach($0, $0) }, permitted: permitted,
            open: openSince.indices.map { node in
                guard let since = openSince[node], !isPassedOver[node], permitted[node] else { return false }
                if joiners.isEmpty, before.passedOverAtJoin.dropFirst(node).first == true { return false }
                if racks[node] != nil, isOverfilled(node, with: index) || isNeededByOthers(node, than: before) {
                    return false
                }
                // These brokers replace a dead replica only with one on another node.
                if model.kind != .rabbitmq, before.replica(at: node)?.isStopped == true { return false }
                return since == 0 || since + SimulatedBrokers.notice <= changeBegan
            })
        (rules.seen, rules.addsBeforeItDrops) = (basis?.seen, model.kind == .nats)
        (rules.spreadsUnasked, rules.givenUp) = (spreadsUnasked, names.indices.filter { processes[$0].wasGivenUp })
        rules.isOperators = model.areForeign && model.kind == .kafka && !groups[index].isMustersChange
        if let leader = self.node(leading: index) {
            rules.cutOff = before.configuration.voters.filter { indices[$0].map { !reach(leader, $0) } ?? false }
        }
        violations += rules.violations(from: before, to: groups[index], by: step)
        if !next.voters.allSatisfy(before.configuration.voters.contains) {
            groups[index].availableAtJoin = rules.seeminglyAvailableVoters(of: before)
        }
        groups[index].committed = min(groups[index].committed, groups[index].size)
        if let step { groups[index].rateLimit = step.bytesPerSecond }
        areCopiesStale = true
        for member in names.indices { propagate(index, to: member, reach) }
    }

    /// The node that leads a group.
    func node(leading index: Int) -> Int? { groups[index].configuration.leader.flatMap { indices[$0] } }

    /// Tells a node the committed configuration of a group, if the node is concerned and reaches the leader.
    mutating func propagate(_ index: Int, to node: Int, _ reach: Reach) {
        let configuration = groups[index].configuration
        let isMember = configuration.voters.contains(ids[node]) || configuration.learners.contains(ids[node])
        let place = groups[index].replicas.firstIndex { $0.node == node }
        guard isMember || place != nil, let leader = self.node(leading: index), reach(node, leader) else { return }
        guard isMember else {
            if let place {
                let removed = groups[index].replicas.remove(at: place)
                let needed = groups[index].committed
                if removed.bytes >= needed, !groups[index].replicas.contains(where: { $0.bytes >= needed }) {
                    violations.append(
                        (.nothingLost, "\(names[node]) deletes the last complete replica of \(groups[index].partition)")
                    )
                }
                areCopiesStale = true
                changed.append(node)
            }
            return
        }
        guard let place else {
            groups[index].addReplica(at: node)
            areCopiesStale = true
            changed.append(node)
            return
        }
        if groups[index].replicas[place].bytes > groups[index].size {
            groups[index].replicas[place].bytes = groups[index].size
        }
        // A foreign broker that has lost its disk copies its replicas again by itself.
        let isUnknown = groups[index].replicas[place].isUnknown
        if groups[index].replicas[place].known != configuration, !isUnknown || model.areForeign {
            if isUnknown { areCopiesStale = true }
            groups[index].replicas[place].known = configuration
            changed.append(node)
        }
    }

    // MARK: - What has happened

    /// Empties ``changed``, in order and without repetitions.
    mutating func takeChanged() -> [Int] {
        guard !changed.isEmpty else { return [] }
        defer { changed.removeAll(keepingCapacity: true) }
        return changed.sorted().withoutRepetitions
    }

    /// The rules that committed changes broke since the last call.
    mutating func takeViolations() -> [(invariant: Invariant, text: String)] {
        guard !violations.isEmpty else { return [] }
        defer { violations = [] }
        return violations
    }

    /// The steps that were committed since the last call.
    mutating func takeCommits() -> [Commit] {
        guard !commits.isEmpty else { return [] }
        defer { commits = [] }
        return commits
    }

    /// Whether every group could be repaired if a node were lost for good.
    func canSpare(_ node: Int) -> Bool {
        groups.allSatisfy { group in
            // Partitions are not created before all expected members were seen.
            guard group.exists else { return !group.isWanted }
            let others = nodes(of: group.electors).filter { $0 != node }
            let count = group.electors.count
            return others.count == count
                || others.count >= model.voting.votes(among: count)
                    && others.contains { group.replica(at: $0)?.bytes ?? 0 >= group.committed }
        }
    }

    /// Whether a group has all its replicas, caught up on nodes that are up, a live leader and no change under way.
    /// True for groups that should not exist.
    func isReplicated(_ group: ReplicaGroup, surplus: Int = 0, isUp: (Int) -> Bool) -> Bool {
        let configuration = group.configuration
        guard group.isWanted else { return true }
        guard group.exists, (0...surplus).contains(configuration.voters.count - group.replicationFactor),
            configuration.learners.isEmpty,
            let leader = configuration.leader, configuration.voters.contains(leader)
        else { return false }
        return configuration.voters.allSatisfy { id in
            indices[id].map { isUp($0) && group.isServing($0) } ?? false
        }
    }
}
