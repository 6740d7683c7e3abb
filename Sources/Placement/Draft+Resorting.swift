/// Where a replica goes if no node can take it without harm: beside another replica, to a node that is avoided, or
/// nowhere until a better node is back.
///
/// A partition that needs an avoided node needs all nodes that are less avoided, too. So those replicas are bound, and
/// the others can be exchanged among the equally avoided nodes like any replica.
extension Draft {
    /// The node for a replica that `bestNode` cannot place, or `none`.
    ///
    /// - Parameter former: see `leastHarmfulNode`.
    mutating func lastResort(for partition: Int, former: [Int32]) -> Int32 {
        var node = leastHarmfulNodeOrHeir(for: partition, former: former)
        if !topology.expected.isEmpty, waits(partition, insteadOf: node) { return Self.none }
        guard node < 0, !accepted.isEmpty else { return node }
        for reluctance in Reluctance.allCases where node < 0 {
            accepted[partition] = reluctance.rawValue
            node = leastHarmfulNodeOrHeir(for: partition, former: former)
        }
        if node < 0 { accepted[partition] = 0 }
        return node
    }

    private func leastHarmfulNodeOrHeir(for partition: Int, former: [Int32]) -> Int32 {
        let node = leastHarmfulNode(for: partition, former: former)
        // If the replica has to be beside another one anyway, the successor may as well have it.
        let heir = heir(of: partition)
        return heir >= 0 && (node < 0 || harm(partition, on: heir) <= harm(partition, on: node)) ? heir : node
    }

    /// Whether a replica that has to leave stays for now, because a node that is expected back is a better place than
    /// this one. Notes that node. A lost replica never waits.
    private mutating func waits(_ partition: Int, insteadOf node: Int32) -> Bool {
        awaited[partition] = Self.none
        guard node < 0 || !hadReplica(of: partition, on: node) else { return false }
        let leaving = journal.slots[range(partition)].count { holder in
            holder >= 0 && !topology.isDead[Int(holder)] && !keepsReplica(partition, Int(holder))
                && !holds(partition, holder)
        }
        guard Int(census(of: partition).all) + leaving >= wantedReadable(partition) else { return false }
        var least = node < 0 ? Int.max : harm(partition, on: node)
        for other in topology.expected where !holds(partition, other) && isOpen(partition, Int(other)) {
            let harm = harm(partition, on: other)
            if harm < least { (least, awaited[partition]) = (harm, other) }
        }
        return awaited[partition] >= 0
    }

    /// The raw value of the `Reluctance` to put a replica on a node; 0 if there is none, or no copy is needed.
    @inline(__always)
    func reluctance(_ partition: Int, _ node: Int) -> UInt8 {
        guard !rules.reluctance.isEmpty else { return 0 }
        let reluctance = rules.reluctance[ruleSet(partition) * topology.count + node]
        return reluctance == 0 || hadReplica(of: partition, on: Int32(truncatingIfNeeded: node)) ? 0 : reluctance
    }

    /// Whether a partition avoids a node more than it can afford to.
    @inline(__always)
    func avoids(_ partition: Int, _ node: Int) -> Bool {
        !accepted.isEmpty && reluctance(partition, node) > accepted[partition]
    }

    /// Whether a replica has to stay because its partition has had to use a worse node already, or waits for a node.
    @inline(__always)
    func isIndispensable(_ partition: Int, _ node: Int) -> Bool {
        if !accepted.isEmpty, accepted[partition] > 0, reluctance(partition, node) < accepted[partition] { return true }
        return !awaited.isEmpty && awaited[partition] >= 0
            && hadReplica(of: partition, on: Int32(truncatingIfNeeded: node))
    }

    /// The nodes of `Policy.lastResorts` that may get a replica of a partition now.
    func openLastResorts(_ partition: Int) -> [Int32] {
        !accepted.isEmpty && accepted[partition] >= Reluctance.doubtful.rawValue ? topology.lastResorts : []
    }

    /// How many nodes of `Policy.lastResorts` could still take a replica of a partition.
    @inline(__always)
    func spareNodes(_ partition: Int) -> Int32 {
        var count: Int32 = 0
        for node in topology.lastResorts where !holds(partition, node) && permits(partition, Int(node)) { count += 1 }
        return count
    }
}
