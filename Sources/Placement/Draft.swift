/// An assignment, and its state while a plan is made: the replicas and leaders, with the counts that every decision
/// needs.
///
/// Each replica has a *slot*. Slots are numbered through all partitions: partition `p` has `slotStart[p]..<slotStart[p
/// + 1]`, one for each replica that it can have. Everything is a flat array of integers, and no step uses names.
///
/// At first the slots contain the present assignment, the leader first. A plan changes them in stages: `begin`, `keep`,
/// `place`, `relieve`, `balance`, `lead`. Each stage respects the results of those before. The journal has the
/// assignment before the plan. Only partitions with something wrong, or with a move, are examined again.
struct Draft {
    /// No node.
    static let none: Int32 = -1

    var topology: Topology
    let catalog: Catalog
    var rules: RuleSets
    let purposes: Purposes
    var limits: SpreadLimits

    let slotStart: [Int32]
    let slotPartition: [Int32]
    /// The node in each slot, or `none`.
    var slots: [Int32]
    /// Whether the replica in a slot has to be copied anyway, so that moving it elsewhere costs nothing.
    var isNew: [Bool]
    /// How many replicas each node holds.
    var held: [Int32]
    /// How many bytes each node holds; empty if no node has a capacity.
    var used: [UInt64]
    /// `heldByTopic[topic * topology.count + node]`; empty if this would be too large. Topics are ignored then.
    ///
    /// Partitions are mostly examined in the order of their names, so the counts of one topic are used together.
    var heldByTopic: [Int32]
    /// The slots of each node.
    var lists: NodeLists
    /// The leader of each partition, or `none`.
    var leader: [Int32]
    /// How many partitions each node leads.
    var led: [Int32]
    /// The partitions each node leads.
    var leaderLists: NodeLists
    /// What is wrong with all partitions, summed up.
    var faults = Faults()
    /// The partitions with something wrong, apart from the balance between nodes.
    var pending: PartitionSet

    // MARK: While a plan is made

    var journal: Journal
    /// The fair number of replicas of each node.
    var shares = Shares()
    /// The fair number of leaders of each node.
    var leaderShares = Shares()
    /// How many replicas, leaders and bytes each node had at the start.
    var heldBefore: [Int32] = []
    var ledBefore: [Int32] = []
    var usedBefore: [UInt64] = []
    /// Replicas that a rule forbids, on nodes with a capacity. Their bytes still count there.
    var reserved: [(partition: Int32, node: Int32)] = []
    /// Replicas that were removed for the spread from partitions which lack some, in order. Their bytes still count on
    /// their nodes until `place` reaches the partition, because there may be no room elsewhere.
    var returning: [(partition: Int32, node: Int32)] = []
    /// Partitions that are left alone, because they have replicas but none that can be read, or because a rule keeps
    /// them as they are.
    var frozen: PartitionSet
    /// Partitions that cannot respect the limits, because of pins, or of replicas on nodes that cannot give them up.
    var isOverfull: [Bool]
    /// The raw value of the highest `Reluctance` that each partition has had to accept, or 0. Empty if no node is
    /// avoided.
    var accepted: [UInt8] = []
    /// The node of `Policy.expected` for which each partition waits, or `none`. Empty if no node is expected.
    var awaited: [Int32] = []
    /// How many replicas have to be copied for any balance: the missing ones, and those that exceed the limits.
    var forced = 0
    /// How many replicas are copied to successors. The rest of the plan treats them as if they were there already.
    var succeeded = 0
    /// Whether some nodes may be unable to take some partitions.
    var isConstrained = false
    /// How many replicas each domain holds, and how many it should, in 1/1024.
    var heldInDomain: [Int64] = []
    var idealInDomain: [Int64] = []
    /// How many nodes directly in each domain may receive replicas and hold less than their share, rounded down or up.
    var belowLow: [Int32] = []
    var belowHigh: [Int32] = []
    /// The domains with such nodes, as bits. Valid only if `topology.isFlat`.
    var domainsBelowLow: UInt64 = 0
    var domainsBelowHigh: UInt64 = 0
    var totalBelowLow: Int32 = 0
    var totalBelowHigh: Int32 = 0
    /// The nodes that are short of replicas, in the layout of `topology.members`, and how many are listed for each
    /// group.
    var short: [Int32] = []
    var shortCount: [Int32] = []
    /// The listed nodes of each group that are best for a replica of `frontTopic`, as bits; 0: not known. Used only in
    /// `place`, where nodes only receive.
    var front: [UInt64] = []
    var frontTopic = Self.none
    /// The figures for the reasons of a plan by load; `nil` in a plan by counts.
    var loadReasons: LoadReasons?

    /// The largest table of replicas by topic and node: 128 MiB.
    private static let topicTableLimit = 1 << 25

    /// Up to this number of nodes, the fast solver tries to close a gap to the lower bound.
    static let fewNodes = 256

    /// Creates a draft. `holders[start[p]..<start[p + 1]]` are the nodes that hold partition `p`, the leader first.
    init(
        _ topology: Topology, _ catalog: Catalog, _ rules: RuleSets, _ purposes: Purposes, start: [Int32],
        holders: [Int32]
    ) {
        self.topology = topology
        self.catalog = catalog
        self.rules = rules
        self.purposes = purposes
        limits = SpreadLimits(topology, catalog.classes, rules)
        var slotStart: [Int32] = [0]
        slotStart.reserveCapacity(catalog.count + 1)
        var slotPartition: [Int32] = []
        slotPartition.reserveCapacity(holders.count)
        for partition in 0..<catalog.count {
            let current = start[partition + 1] - start[partition]
            let width = max(current, catalog.classes[Int(catalog.class[partition])].factor)
            slotStart.append(slotStart[partition] + width)
            for _ in 0..<width { slotPartition.append(Int32(partition)) }
        }
        self.slotStart = slotStart
        self.slotPartition = slotPartition
        slots = [Int32](repeating: Self.none, count: slotPartition.count)
        isNew = [Bool](repeating: false, count: slotPartition.count)
        held = [Int32](repeating: 0, count: topology.count)
        used = topology.hasCapacities ? [UInt64](repeating: 0, count: topology.count) : []
        led = held
        leader = [Int32](repeating: Self.none, count: catalog.count)
        lists = NodeLists(nodes: topology.count, things: slotPartition.count)
        leaderLists = NodeLists(nodes: topology.count, things: catalog.count)
        let (table, overflow) = catalog.topics.multipliedReportingOverflow(by: topology.count)
        heldByTopic = overflow || table > Self.topicTableLimit ? [] : [Int32](repeating: 0, count: table)
        journal = Journal(slots: [], leader: [])
        pending = PartitionSet(partitions: catalog.count)
        frozen = PartitionSet(partitions: catalog.count)
        isOverfull = [Bool](repeating: false, count: catalog.count)

        // In reverse order, so that the lists begin with the first partition.
        for partition in (0..<catalog.count).reversed() {
            let current = Int(start[partition])..<Int(start[partition + 1])
            for position in current.reversed() {
                let slot = Int(slotStart[partition]) + position - current.lowerBound
                slots[slot] = holders[position]
                lists.link(slot, to: holders[position])
                count(partition, Int(holders[position]), 1)
            }
            if let first = current.first {
                leader[partition] = holders[first]
                led[Int(holders[first])] += 1
                leaderLists.link(partition, to: holders[first])
            }
        }
        journal = Journal(slots: slots, leader: leader)
        examineAll()
    }

    /// Makes a plan. Afterwards the slots contain the planned assignment.
    ///
    /// - Returns: Whether it is proved that no plan copies fewer replicas.
    mutating func solve(_ policy: Policy) -> Bool {
        if let tolerance = policy.loadTolerance {
            solveByLoad(policy, tolerance: tolerance)
            return false
        }
        let isProved = solveWithinCapacities(policy)
        if policy.solver == .exact, purposes.balances, !policy.balancesTopics { lighten(isLed: true) }
        return isProved
    }

    private mutating func solveWithinCapacities(_ policy: Policy) -> Bool {
        guard policy.solver == .exact, topology.hasCapacities else { return solveOnce(policy) }
        // With capacities this is bin packing. But if the best plan without capacities respects them, it is also the
        // best with them.
        let untouched = self
        topology = topology.withoutCapacities
        let isProved = solveOnce(policy)
        topology = untouched.topology
        if isProved, isWithinCapacities(reserving: policy.balanceReserve) { return true }
        self = untouched
        _ = solveOnce(policy)
        return !policy.balancesTopics && copies() == Plan.lowerBound(self)
    }

    private mutating func solveOnce(_ policy: Policy) -> Bool {
        keep(begin())
        placeInOwnDomains()
        var placed = place()
        guard purposes.balances else {
            lead()
            if policy.solver == .exact, purposes.leads { minimiseLeaderChanges() }
            // Without balancing, the plan copies only the replicas that any plan has to copy.
            return policy.solver == .exact && !topology.hasCapacities
        }
        let stepsUntilPlaced = journal.steps
        relieve()
        reserving(policy.balanceReserve) { $0.balance() }
        // Moves may have made room for replicas that had no place before.
        while topology.hasCapacities, placed > 0 {
            placed = place()
            relieve()
            reserving(policy.balanceReserve) { $0.balance() }
        }
        let isExact = policy.solver == .exact
        let isUnlimited = !topology.hasCapacities
        // Until then only missing replicas were placed, which any plan has to copy.
        let hasMoved = journal.steps > stepsUntilPlaced
        let isProved = isUnlimited && (isExact || hasMoved && shouldMinimise()) ? minimiseMoves() : false
        if isExact, !policy.balancesTopics {
            lightenAndLead(isProved: isProved)
            return isProved
        }
        if policy.balancesTopics { balanceTopics() }
        lead()
        if isExact, purposes.leads { minimiseLeaderChanges() }
        if policy.balancesTopics, purposes.leads { balanceTopicLeaders() }
        return false
    }

    /// Runs a stage that keeps a part of each capacity free, in thousandths.
    mutating func reserving(_ part: UInt32, _ stage: (inout Draft) -> Void) {
        guard part > 0, topology.hasCapacities else { return stage(&self) }
        let whole = topology
        topology = whole.reserving(part)
        stage(&self)
        topology = whole
    }

    /// Whether every replica has a place and no node exceeds its capacity. A node that has received something also
    /// keeps a part of its capacity free, in thousandths.
    private func isWithinCapacities(reserving part: UInt32) -> Bool {
        let reserved = topology.reserving(part).capacity
        return (topology.members + topology.lastResorts).map(Int.init)
            .allSatisfy { used[$0] <= (used[$0] > usedBefore[$0] ? reserved[$0] : topology.capacity[$0]) }
            && pending.members.allSatisfy { census(of: Int($0)).all >= wantedReadable(Int($0)) }
    }

    /// How many replicas of the plan have to be copied.
    func copies() -> Int {
        var copies = 0
        for partition in journal.touched {
            for slot in range(Int(partition)) where isNew[slot] { copies += 1 }
        }
        return copies
    }

    /// Whether the fast solver should look for a cheaper plan too. This is useful if there is a gap to the lower bound,
    /// and fast with few nodes.
    private func shouldMinimise() -> Bool {
        topology.members.count <= Self.fewNodes && copies() > Plan.lowerBound(self)
    }
}
