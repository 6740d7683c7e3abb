extension Draft {
    /// Counts the nodes that hold a partition.
    @inline(__always)
    func census(of partition: Int) -> Census { census(of: slots.span.extracting(range(partition))) }

    /// Counts some nodes; -1 stands for no node.
    @inline(__always)
    func census(of holders: Span<Int32>) -> Census {
        var census = Census()
        for position in holders.indices { census.add(topology.census[Int(holders[position] + 1)]) }
        return census
    }

    /// Counts the nodes that hold a partition and that the rules permit. `census` counts all nodes that hold it.
    @inline(__always)
    func permitted(_ census: Census, of partition: Int) -> Census {
        rules.isEmpty ? census : permitted(of: partition, slots.span.extracting(range(partition)))
    }

    @inline(__always)
    private func permitted(of partition: Int, _ holders: Span<Int32>) -> Census {
        var census = Census()
        for position in holders.indices where holders[position] >= 0 && permits(partition, Int(holders[position])) {
            census.add(topology.census[Int(holders[position] + 1)])
        }
        return census
    }

    /// What is wrong with a partition. O(replicas² × levels).
    @inline(__always)
    func faults(of partition: Int) -> Faults {
        let holders = slots.span.extracting(range(partition))
        return faults(of: partition, holders, census(of: holders))
    }

    /// What would be wrong with a partition if these nodes held it; -1 stands for no node. `census` counts them.
    @inline(__always)
    func faults(of partition: Int, _ holders: Span<Int32>, _ census: Census) -> Faults {
        var faults = Faults()
        faults.missing = Int(max(0, catalog.factor[partition] - census.readable))
        if census.readable == 0 { faults.leaderless = 1 }
        if census.mayShareDomain, sharesOutermost(holders) {
            faults.spreadExcess = excess(partition, holders)
            if sharesHome(holders) { faults.underSpread = 1 }
        }
        if !rules.isEmpty, census.readable > 0 {
            faults.ruleViolations = Int(census.readable - permitted(of: partition, holders).readable)
            for node in rules.pinned[ruleSet(partition)]
            where topology.isDead[Int(node)] || !holders.contains(node) { faults.ruleViolations += 1 }
        }
        return faults
    }

    /// By how much a partition exceeds its limits and misses its floors, over all domains. A node that holds it twice
    /// counts as well. Replicas that cannot stay do not count.
    func excess(_ partition: Int) -> Int { excess(partition, slots.span.extracting(range(partition))) }

    /// The same if these nodes held it; -1 stands for no node.
    func excess(_ partition: Int, _ holders: Span<Int32>) -> Int {
        let depth = topology.depth
        let kind = Int(catalog.class[partition])
        var excess = 0
        for position in holders.indices {
            let node = holders[position]
            guard node >= 0, keepsReplica(partition, Int(node)) else { continue }
            for other in 0..<position where holders[other] == node { excess += 1 }
            for level in 0..<depth {
                let domain = topology.chain[Int(node) * depth + level]
                if domain < 0 { break }
                var rank: Int32 = 1
                for other in 0..<position where holders[other] >= 0 {
                    let other = Int(holders[other])
                    if topology.chain[other * depth + level] == domain, keepsReplica(partition, other) { rank += 1 }
                }
                if rank > limits.limit(kind, Int(domain)) { excess += 1 }
            }
        }
        return limits.hasFloors[kind] ? excess + shortfall(partition, holders) : excess
    }

    /// Whether two of these nodes are in the same outermost domain.
    func sharesOutermost(_ holders: Span<Int32>) -> Bool {
        let depth = topology.depth
        for position in holders.indices where holders[position] >= 0 {
            let domain = topology.chain[Int(holders[position]) * depth]
            for other in 0..<position where holders[other] >= 0 {
                if domain >= 0, topology.chain[Int(holders[other]) * depth] == domain { return true }
            }
        }
        return false
    }

    /// Whether two nodes that keep their replicas are in the same innermost domain.
    private func sharesHome(_ holders: Span<Int32>) -> Bool {
        for position in holders.indices where holders[position] >= 0 && topology.keeps[Int(holders[position])] {
            let home = topology.home[Int(holders[position])]
            if home == 0 { continue }
            for other in 0..<position where holders[other] >= 0 {
                let other = Int(holders[other])
                if topology.home[other] == home, topology.keeps[other] { return true }
            }
        }
        return false
    }

    /// Whether nothing is wrong with a partition itself.
    @inline(__always)
    func isFine(_ partition: Int, _ faults: Faults, _ census: Census) -> Bool {
        faults.missing == 0 && faults.spreadExcess == 0 && faults.ruleViolations == 0
            && census.all == catalog.factor[partition] && census.keeping == census.all
            && leaderRank(partition, leader[partition]) == 2
    }

    /// Examines every partition. O(replicas).
    mutating func examineAll() {
        let found = examine(0..<Int32(catalog.count))
        faults = found.faults
        pending.replaceAll(with: found.notFine)
    }

    /// Sums up what is wrong with some partitions, and finds those with something wrong. O(their replicas).
    ///
    /// One call examines all of them: if a mutating method calls a method that is not, the latter may get a copy of the
    /// fields each time.
    func examine(_ partitions: some Collection<Int32>) -> (faults: Faults, notFine: [Int32]) {
        var faults = Faults()
        var notFine: [Int32] = []
        for partition in partitions {
            let holders = slots.span.extracting(range(Int(partition)))
            let census = census(of: holders)
            // A quick check, which most partitions pass.
            if rules.isEmpty, !census.mayShareDomain, isFine(Int(partition), Faults(), census) { continue }
            let found = self.faults(of: Int(partition), holders, census)
            faults += found
            if !isFine(Int(partition), found, census) { notFine.append(partition) }
        }
        return (faults, notFine)
    }

    // MARK: Which node may hold or lead what

    /// The number of a partition's set of rules.
    @inline(__always)
    func ruleSet(_ partition: Int) -> Int { Int(catalog.classes[Int(catalog.class[partition])].rules) }

    /// Whether the rules permit a replica of a partition on a node.
    @inline(__always)
    func permits(_ partition: Int, _ node: Int) -> Bool {
        rules.isEmpty || rules.permits[ruleSet(partition) * topology.count + node]
    }

    /// Whether a replica of a partition may stay on a node.
    @inline(__always)
    func keepsReplica(_ partition: Int, _ node: Int) -> Bool { topology.keeps[node] && permits(partition, node) }

    /// Whether the rules and its capacity permit a node that receives replicas to receive one of this partition.
    @inline(__always)
    func isOpen(_ partition: Int, _ node: Int) -> Bool {
        if !isConstrained { return true }
        return permits(partition, node) && !avoids(partition, node)
            && (used.isEmpty || used[node] + catalog.bytes[partition] <= topology.capacity[node])
    }

    /// Whether a replica has to stay: it is pinned, its node gives up none, or the plan is for something else.
    @inline(__always)
    func isBound(_ partition: Int, _ node: Int) -> Bool {
        !topology.receives[node]
            || (isConstrained
                && (isPinned(partition, node) || isKept(partition) || isTolerated(partition, node)
                    || isIndispensable(partition, node)))
    }

    /// Whether a replica does not move for balance: it has to stay, or it exists and its topic is left out of
    /// balancing.
    @inline(__always)
    func isFixed(_ partition: Int, _ node: Int) -> Bool {
        isBound(partition, node)
            || isUnbalanced(partition) && hadReplica(of: partition, on: Int32(truncatingIfNeeded: node))
    }

    /// Whether a partition's topic is left out of balancing.
    @inline(__always)
    func isUnbalanced(_ partition: Int) -> Bool {
        !catalog.isUnbalanced.isEmpty && catalog.isUnbalanced[Int(catalog.topic[partition])]
    }

    /// Whether a rule keeps a partition as it is.
    @inline(__always)
    func isKept(_ partition: Int) -> Bool { !rules.isEmpty && rules.keeps[ruleSet(partition)] }

    /// Whether a partition is pinned to a node.
    @inline(__always)
    func isPinned(_ partition: Int, _ node: Int) -> Bool {
        !rules.isEmpty && rules.pins[ruleSet(partition) * topology.count + node]
    }

    /// Whether a change brings a replica to a node to which the partition is pinned.
    @inline(__always)
    func bringsPin(_ partition: Int, _ change: borrowing Change) -> Bool {
        if rules.isEmpty { return false }
        var isThere = false
        change.forEachArriving { if isPinned(partition, Int(change.planned[$0])) { isThere = true } }
        return isThere
    }

    /// How suitable a node with a replica is to lead the partition: 2, suitable; 1, only if no other is; 0, not at all.
    @inline(__always)
    func leaderRank(_ partition: Int, _ node: Int32) -> Int {
        guard node >= 0, topology.keeps[Int(node)] else { return 0 }
        if topology.isLeaving[Int(node)] { return 1 }
        return rules.isEmpty || rules.permitsLeader[ruleSet(partition) * topology.count + Int(node)] ? 2 : 1
    }

    /// Whether a node that holds a replica of a partition may be made its leader.
    @inline(__always)
    func mayLead(_ partition: Int, _ node: Int) -> Bool {
        topology.receives[node]
            && (rules.isEmpty || rules.permitsLeader[ruleSet(partition) * topology.count + node] && !isKept(partition))
            && !(isUnbalanced(partition) && hasSuitableLeader(partition, otherThan: node))
    }

    /// Whether the leader from before the plan is another node, and can stay the leader.
    private func hasSuitableLeader(_ partition: Int, otherThan node: Int) -> Bool {
        let former = leaderBefore(partition)
        return Int(former) != node && leaderRank(partition, former) == 2 && holds(partition, former)
    }
}
