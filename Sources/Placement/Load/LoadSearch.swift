/// Evens out the load of the replicas, or of the leaders, by one rule: take the step that removes the most strain for
/// its price.
///
/// A copy costs its bytes plus one mean replica, so that many tiny copies are not cheaper than a large one. All changes
/// of leader cost the same. The search moves *items*: the slots of replicas, or the partitions of leaders.
///
/// The load comes before the spread of topics. A step for a topic adds no strain, and a step for the load breaks a
/// topic's limits only if no other one helps.
///
/// It ends after a round without a step. That round depends only on which node holds or leads what, so the next plan
/// makes the same round, and is empty.
struct LoadSearch {
    /// A node for an item.
    struct Step {
        let target: Int32
        /// By how much the strain of the target rises.
        let harm: Int64
        /// Whether the target has its part of the item's topic already.
        let gathers: Bool
    }

    let role: Load.Role
    let loads: PartitionLoads
    let limits: [LoadLimits]
    /// The part of which no node should have too little.
    let lifted: Load.Part?
    let topicLimits: TopicLimits
    /// Whether every domain holds as many replicas of each partition as it may, so that none can go to another domain.
    let staysInDomain: Bool
    /// Like `Draft.heldByTopic`, for the leaders; empty in a search for replicas.
    private(set) var ledByTopic: [Int32] = []

    /// Empty until `balance` begins.
    private(set) var items = NodeItems()
    private(set) var amounts: [Load]
    /// The strain of each node that may receive, and the sum.
    private(set) var strains: [Int64]
    private(set) var strain: Int64 = 0
    /// The nodes that may receive replicas, the least full first: the fullness in the upper half, the node in the
    /// lower.
    private(set) var ranking: [Int64] = []
    /// Whether each node may get further replicas; empty if all may.
    var isTaker: [Bool] = []
    /// Whether a replica may go back to a node that is no taker. The next plan cannot do that, so the last rounds don't.
    private(set) var mayReturn = true
    /// Whether an item that the plan has moved costs less to move again.
    var prefersMoved = true
    /// Whether steps have to keep within `topicLimits`.
    private(set) var respectsTopics = false
    /// During `placeAgain`, whether each domain should keep the replicas of its drained nodes; empty if none should.
    var keepingDomains: [Bool] = []
    /// The partitions of the nodes that were offered leaderships. Each round reads them, and linked lists are slow.
    var heldPartitions: [[Int32]]
    /// The steps of an attempt that may be undone.
    var trail: [(item: Int, source: Int32)]?

    /// Prepares a search from the present state of a draft. O(replicas).
    init(
        _ draft: Draft, _ loads: PartitionLoads, _ role: Load.Role, tolerance: UInt32, refinements: Policy.Refinements,
        isCoarse: Bool = false
    ) {
        let nodes = NodeLoads(draft, loads, role)
        let parts: [Load.Part] = role == .replica ? Load.Part.allCases : [.count]
        let lifted = refinements.contains(.lifting) ? parts.first { loads.largest[$0] > 0 } : nil
        self.role = role
        self.loads = loads
        self.lifted = lifted
        limits = nodes.amounts.indices.map {
            LoadLimits(of: $0, in: nodes, loads, tolerance: tolerance, lifting: lifted, isCoarse: isCoarse)
        }
        let spreadsTopics = refinements.contains(.spreadingTopics) && !draft.heldByTopic.isEmpty
        topicLimits = spreadsTopics ? TopicLimits(draft, loads, role) : TopicLimits()
        staysInDomain = draft.catalog.classes.indices.allSatisfy(draft.fillsAllDomains)
        if role == .leader, !topicLimits.topics.isEmpty {
            ledByTopic = [Int32](repeating: 0, count: draft.heldByTopic.count)
            for (topic, leader) in zip(draft.catalog.topic, draft.leader) where leader >= 0 {
                ledByTopic[Int(topic) * draft.topology.count + Int(leader)] += 1
            }
        }
        heldPartitions = Array(repeating: [], count: nodes.amounts.count)
        amounts = nodes.amounts
        strains = [Int64](repeating: 0, count: amounts.count)
        for node in draft.topology.members {
            strains[Int(node)] = limits[Int(node)].strain(amounts[Int(node)])
            strain += strains[Int(node)]
        }
        if role == .replica { ranking = draft.topology.members.map { rank(Int($0)) }.sorted() }
    }

    /// Whether a step lowers a peak, or fills a node that lacks more than a tenth of its share.
    static func findsCoarseStep(in draft: Draft, _ loads: PartitionLoads, _ role: Load.Role, tolerance: UInt32) -> Bool
    {
        var search = LoadSearch(draft, loads, role, tolerance: tolerance, refinements: .lifting, isCoarse: true)
        guard search.strain > 0 else { return false }
        var draft = draft
        search.listItems(in: draft)
        return search.makeRound(&draft)
    }

    /// Takes steps until none is worth its price.
    mutating func balance(_ draft: inout Draft) {
        listItems(in: draft)
        respectsTopics = !topicLimits.topics.isEmpty
        guard !onlyRelieves(draft) else {
            prefersMoved = false
            while improve(&draft) {}
            return
        }
        let before = strain
        // First, while a new node still has room for its share of every topic.
        spreadTopics(&draft)
        while improve(&draft) {}
        if strain < before { returnNeedless(&draft) }
        (prefersMoved, mayReturn) = (false, false)
        while !draft.journal.touched.isEmpty, spreadTopics(&draft) || improve(&draft) {}
    }

    /// With a node away the search would take other paths, and a rolling restart would cause copies.
    private func onlyRelieves(_ draft: borrowing Draft) -> Bool {
        role == .replica && draft.topology.isLeaving.contains(true)
    }

    /// Makes a round within the limits of the topics, and one without them if that finds no step.
    ///
    /// - Returns: Whether anything has moved.
    private mutating func improve(_ draft: inout Draft) -> Bool {
        if makeRound(&draft) { return true }
        guard respectsTopics else { return false }
        respectsTopics = false
        defer { respectsTopics = true }
        return makeRound(&draft)
    }

    private mutating func makeRound(_ draft: inout Draft) -> Bool {
        let before = strain
        relieve(&draft)
        if !onlyRelieves(draft) {
            lift(&draft)
            if strain == before { unblock(&draft) }
        }
        return strain < before
    }

    // MARK: Items

    @inline(__always)
    func partition(of item: Int, in draft: borrowing Draft) -> Int {
        role == .replica ? Int(draft.slotPartition[item]) : item
    }

    @inline(__always)
    func node(of item: Int, in draft: borrowing Draft) -> Int32 {
        role == .replica ? draft.slots[item] : draft.leader[item]
    }

    @inline(__always)
    func load(of item: Int, in draft: borrowing Draft) -> Load { loads[partition(of: item, in: draft), role] }

    /// Whether the plan has put an item on its node.
    @inline(__always)
    func isMoved(_ item: Int, in draft: borrowing Draft) -> Bool {
        role == .replica ? draft.isNew[item] : draft.leader[item] != draft.leaderBefore(item)
    }

    /// Whether an item on a node that may receive can go to another node.
    @inline(__always)
    func isMovable(_ item: Int, in draft: borrowing Draft) -> Bool {
        role == .leader || !draft.isFixed(Int(draft.slotPartition[item]), Int(draft.slots[item]))
    }

    /// Whether an item may move for balance. One of a topic that is left out does not, even if the plan has placed it:
    /// the next plan could not move it, and would search differently.
    @inline(__always)
    func isBalanced(_ item: Int, in draft: borrowing Draft) -> Bool {
        isMovable(item, in: draft) && !draft.isUnbalanced(partition(of: item, in: draft))
    }

    @inline(__always)
    func load(of entry: NodeItems.Entry) -> Load {
        Load(bytes: Int64(entry.bytes), traffic: Int64(entry.traffic), count: loads.mean)
    }

    private mutating func listItems(in draft: borrowing Draft) {
        let count = role == .replica ? draft.slots.count : draft.catalog.count
        items = NodeItems(counts: role == .replica ? draft.held : draft.led, items: count)
        for item in 0..<count { list(item, in: draft) }
    }

    /// Adds an item to those of its node, if it may move for balance.
    @inline(__always)
    private mutating func list(_ item: Int, in draft: borrowing Draft) {
        let node = node(of: item, in: draft)
        guard node >= 0, isBalanced(item, in: draft) else { return }
        items.insert(entry(for: item, in: draft), on: node)
    }

    @inline(__always)
    func entry(for item: Int, in draft: borrowing Draft) -> NodeItems.Entry {
        let load = load(of: item, in: draft)
        return NodeItems.Entry(
            item: Int32(item), partition: Int32(partition(of: item, in: draft)), bytes: Int32(load.bytes),
            traffic: Int32(load.traffic), isMoved: isMoved(item, in: draft))
    }

    /// The items that the plan has put on their nodes and that can move again, the largest first.
    func movedItems(in draft: borrowing Draft) -> [Int] {
        var found: [(size: Int64, item: Int)] = []
        for partition in draft.journal.touched.lazy.map(Int.init) {
            for item in role == .replica ? draft.range(partition) : partition..<partition + 1 {
                let node = Int(node(of: item, in: draft))
                guard node >= 0, draft.topology.receives[node], isMoved(item, in: draft), isMovable(item, in: draft)
                else { continue }
                found.append((loads[partition, role].sum, item))
            }
        }
        return found.sorted { $0.size != $1.size ? $0.size > $1.size : $0.item < $1.item }.map(\.item)
    }

    // MARK: Prices

    /// What it costs to move an item.
    @inline(__always)
    func price(of entry: NodeItems.Entry) -> Int64 {
        prefersMoved && entry.isMoved ? loads.mean / 2 + 1 : loads.mean + Int64(entry.bytes)
    }

    /// Whether a fall of the strain is worth a price. A copy has to achieve more than a change of leader.
    @inline(__always)
    func isWorth(_ gain: Int64, _ price: Int64) -> Bool { gain > price &>> (role == .replica ? 5 : 8) }

    /// The strain of a node's parts that are above their limits.
    @inline(__always)
    func excess(of node: Int32) -> Int64 { limits[Int(node)].excess(amounts[Int(node)]) }

    /// The strain of a node's part that is below its limit.
    @inline(__always)
    func shortfall(of node: Int32) -> Int64 { limits[Int(node)].shortfall(amounts[Int(node)]) }

    /// By how much the shortfall of a node falls if it receives a load.
    @inline(__always)
    func lift(of node: Int32, with load: Load) -> Int64 {
        shortfall(of: node) - limits[Int(node)].shortfall(amounts[Int(node)] + load)
    }

    /// By how much the strain of a node falls if it gives up a load.
    @inline(__always)
    func relief(of node: Int32, without load: Load) -> Int64 {
        strains[Int(node)] - limits[Int(node)].strain(amounts[Int(node)] - load)
    }

    /// By how much the strain of a node rises if it receives a load.
    @inline(__always)
    func harm(to node: Int32, with load: Load) -> Int64 {
        limits[Int(node)].strain(amounts[Int(node)] + load) - strains[Int(node)]
    }

    // MARK: Moving

    /// Moves an item to another node.
    mutating func move(_ item: Int, to target: Int32, in draft: inout Draft) {
        let (source, load) = (node(of: item, in: draft), load(of: item, in: draft))
        trail?.append((item, source))
        add(Load() - load, to: source)
        add(load, to: target)
        items.remove(item, from: source)
        assign(item, to: target, in: &draft)
        list(item, in: draft)
    }

    /// Changes the node of an item in the draft, but not the amounts.
    mutating func assign(_ item: Int, to target: Int32, in draft: inout Draft) {
        if !ledByTopic.isEmpty {
            let row = Int(draft.catalog.topic[item]) * draft.topology.count
            ledByTopic[row + Int(draft.leader[item])] -= 1
            ledByTopic[row + Int(target)] += 1
        }
        guard role == .replica else { return draft.setLeader(of: item, to: target) }
        // The leader stays for now, because the replica may come back.
        draft.set(item, to: target)
        draft.isNew[item] = !draft.hadReplica(of: Int(draft.slotPartition[item]), on: target)
    }

    /// Changes the amounts of a node.
    mutating func add(_ load: Load, to node: Int32) {
        let node = Int(node)
        if role == .replica { ranking.remove(at: position(of: rank(node))) }
        amounts[node] += load
        let new = limits[node].strain(amounts[node])
        strain += new - strains[node]
        strains[node] = new
        if role == .replica { ranking.insert(rank(node), at: position(of: rank(node))) }
    }

    private func rank(_ node: Int) -> Int64 { limits[node].fullness(amounts[node]) << 32 | Int64(node) }

    /// The first position in `ranking` that has no lower rank.
    private func position(of rank: Int64) -> Int {
        var (low, high) = (0, ranking.count)
        while low < high {
            let middle = (low + high) / 2
            if ranking[middle] < rank { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
