/// The load of the replicas or the leaders on each node, and each node's fair share of it.
///
/// Shares follow the weights, as far as capacities, failure domains and rules allow. A node that has room for a tenth
/// of the bytes also gets at most a tenth of the traffic and of the counts. A node that receives nothing has what it
/// holds as its share. Moves between nodes that receive do not change the shares.
struct NodeLoads {
    let role: Load.Role
    let amounts: [Load]
    let shares: [Load]
    /// The largest share of each part, among the nodes whose share follows their weight.
    let largestShare: Load

    /// Sums up the present state of a draft. O(replicas + classes × nodes).
    init(_ draft: Draft, _ loads: PartitionLoads, _ role: Load.Role) {
        let topology = draft.topology
        let (amounts, most) = role == .replica ? Self.replicas(draft, loads) : Self.leaders(draft, loads)
        let weights = Self.weights(in: topology, role)
        var shares = [Load](repeating: Load(), count: topology.count)
        var largestShare = Load()
        for part in Load.Part.allCases {
            let total = amounts.indices.reduce(0) { $0 + (topology.keeps[$1] ? amounts[$1][part] : 0) }
            guard total > 0 else { continue }
            // `Shares` divides less than 2³¹.
            let scale = total / PartitionLoads.whole + 1
            let nodeCapacity = topology.nodes.indices.map { node in
                guard weights[node] > 0 else { return topology.keeps[node] ? amounts[node][part] / scale : 0 }
                let room = loads.room(topology.capacity[node]) * (total / scale) / PartitionLoads.whole
                return min(most[node][part] / scale, room)
            }
            let domainCapacity = (0..<topology.domains).map { domain in
                guard domain > 0, role == .replica else { return total / scale }
                let most = loads.byClass.indices.reduce(0) {
                    $0 + loads.byClass[$1][part] * Int64(draft.limits.limit($1, domain))
                }
                return min(most, total) / scale
            }
            let divided = Shares(
                of: total / scale,
                within: Shares.Limits(
                    parent: topology.parent, home: topology.home, domainCapacity: domainCapacity, weight: weights,
                    nodeCapacity: nodeCapacity,
                    domainFloor: role == .replica ? draft.limits.floors { loads.byClass[$0][part] / scale } : []))
            for node in shares.indices {
                shares[node][part] = divided.ideal[node] * scale / Shares.fraction
                if weights[node] > 0 { largestShare[part] = max(largestShare[part], shares[node][part]) }
            }
        }
        self.role = role
        self.amounts = amounts
        self.shares = shares
        self.largestShare = largestShare
    }

    /// The weight of each node that has a share. A node in maintenance comes back. Because its share of the replicas
    /// stays, so do the shares of the others.
    static func weights(in topology: Topology, _ role: Load.Role) -> [Int64] {
        topology.nodes.indices.map { node in
            topology.receives[node] || role == .replica && topology.isLeaving[node] ? topology.weight[node] : 0
        }
    }

    /// A node's amount divided by its share, in thousandths.
    func ratio(_ part: Load.Part, on node: Int) -> Int { Self.ratio(amounts[node][part], to: shares[node][part]) }

    /// The ratio that the largest partition alone gives the node with the largest share, in thousandths; 0 if no node
    /// has a share.
    func ratioOfLargest(_ part: Load.Part, in loads: PartitionLoads) -> Int {
        largestShare[part] > 0 ? Self.ratio(loads.largest[part], to: largestShare[part]) : 0
    }

    /// An amount divided by a share, in thousandths. Nothing of nothing is even.
    static func ratio(_ amount: Int64, to share: Int64) -> Int {
        amount == share ? 1000 : Int((amount * 1000 + share / 2) / max(1, share))
    }

    /// What each node holds, and the most that the rules permit it to hold.
    private static func replicas(_ draft: Draft, _ loads: PartitionLoads) -> (amounts: [Load], most: [Load]) {
        var amounts = [Load](repeating: Load(), count: draft.topology.count)
        var most = amounts
        for slot in draft.slots.indices where draft.slots[slot] >= 0 {
            amounts[Int(draft.slots[slot])] += loads[Int(draft.slotPartition[slot]), .replica]
        }
        for (kind, load) in zip(draft.catalog.classes, loads.byClass) {
            for node in most.indices
            where draft.rules.isEmpty || draft.rules.permits[Int(kind.rules) * most.count + node] { most[node] += load }
        }
        return (amounts, most)
    }

    /// What each node leads, and the most that it can lead with its replicas.
    private static func leaders(_ draft: Draft, _ loads: PartitionLoads) -> (amounts: [Load], most: [Load]) {
        var amounts = [Load](repeating: Load(), count: draft.topology.count)
        var most = amounts
        for slot in draft.slots.indices where draft.slots[slot] >= 0 {
            let (partition, node) = (Int(draft.slotPartition[slot]), draft.slots[slot])
            let leads = draft.leader[partition] == node
            if leads { amounts[Int(node)] += loads[partition, .leader] }
            if leads || draft.leaderRank(partition, node) == 2 && !draft.isKept(partition) {
                most[Int(node)] += loads[partition, .leader]
            }
        }
        return (amounts, most)
    }
}
