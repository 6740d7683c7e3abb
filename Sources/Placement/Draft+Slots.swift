extension Draft {
    /// The slots of a partition.
    @inline(__always)
    func range(_ partition: Int) -> Range<Int> {
        Int(slotStart[partition])..<Int(slotStart[partition + 1])
    }

    /// Whether a node holds a replica of a partition.
    @inline(__always)
    func holds(_ partition: Int, _ node: Int32) -> Bool {
        slots.span.extracting(range(partition)).contains(node)
    }

    /// The first empty slot of a partition, or -1.
    @inline(__always)
    func emptySlot(of partition: Int) -> Int {
        // Without branches, because the position is unpredictable.
        var first = -1
        for slot in range(partition).reversed() { first = slots[slot] < 0 ? slot : first }
        return first
    }

    /// Sets the node of a slot. `none` empties it.
    mutating func set(_ slot: Int, to node: Int32) {
        let old = slots[slot]
        let partition = Int(slotPartition[slot])
        journal.append(partition)
        if old >= 0 {
            lists.unlink(slot, from: old)
            count(partition, Int(old), -1)
        }
        slots[slot] = node
        if node >= 0 {
            lists.link(slot, to: node)
            count(partition, Int(node), 1)
        }
    }

    /// Sets the replicas of a partition, the leader first. Not for use while a plan is made.
    ///
    /// - Returns: Whether there are enough slots. If not, nothing has changed.
    mutating func assign(_ holders: [Int32], to partition: Int) -> Bool {
        let range = range(partition)
        guard holders.count <= range.count else { return false }
        faults -= faults(of: partition)
        for (offset, slot) in range.enumerated() {
            let node = offset < holders.count ? holders[offset] : Self.none
            if slots[slot] != node { set(slot, to: node) }
        }
        setLeader(of: partition, to: holders.first ?? Self.none)
        let found = faults(of: partition)
        faults += found
        if !isFine(partition, found, census(of: partition)) { pending.insert(partition) }
        return true
    }

    /// Updates the lists of replicas if they were paused, in the order in which the replicas came to their nodes. Every
    /// stage after `place` that reads the lists calls this.
    mutating func completeLists() {
        guard lists.isPaused else { return }
        lists.isPaused = false
        for partition in pending.members {
            for slot in range(Int(partition)) where slots[slot] != journal.slots[slot] {
                if journal.slots[slot] >= 0 { lists.unlink(slot, from: journal.slots[slot]) }
                if slots[slot] >= 0 { lists.link(slot, to: slots[slot]) }
            }
        }
    }

    /// Sets the leader. `none` removes it.
    mutating func setLeader(of partition: Int, to node: Int32) {
        let old = leader[partition]
        if old == node { return }
        journal.append(partition)
        if old >= 0 {
            leaderLists.unlink(partition, from: old)
            led[Int(old)] -= 1
        }
        leader[partition] = node
        if node >= 0 {
            leaderLists.link(partition, to: node)
            led[Int(node)] += 1
        }
    }

    /// Puts replicas back that cannot leave, so that the counts are those of the outcome.
    mutating func settle(_ outcome: Outcome) {
        releaseReserved(all: true)
        for (partition, holders) in outcome.short where !frozen.contains(Int(partition)) {
            let partition = Int(partition)
            for node in holders where !holds(partition, node) {
                let slot = emptySlot(of: partition)
                guard slot >= 0 else { break }
                set(slot, to: node)
            }
            if let first = holders.first, leader[partition] < 0 { setLeader(of: partition, to: first) }
        }
    }

    /// Replaces the present state of the plan by an assignment of all partitions.
    mutating func adopt(start: [Int32], holders: [Int32]) {
        releaseReserved(all: true)
        for partition in 0..<catalog.count where !frozen.contains(partition) {
            let planned = holders[Int(start[partition])..<Int(start[partition + 1])]
            let range = range(partition)
            if slots[range].elementsEqual(planned), leader[partition] == planned.first ?? Self.none { continue }
            for slot in range where slots[slot] >= 0 { set(slot, to: Self.none) }
            for (slot, node) in zip(range, planned) {
                guard keepsReplica(partition, Int(node)) || isTolerated(partition, Int(node)) else { continue }
                set(slot, to: node)
                isNew[slot] = !hadReplica(of: partition, on: node)
            }
            setLeader(of: partition, to: planned.first.flatMap { holds(partition, $0) ? $0 : nil } ?? Self.none)
        }
    }

    /// Moves a replica to another node. Its leadership does not move along, unless the new node led the partition
    /// before the plan.
    mutating func move(_ slot: Int, to node: Int32) {
        let partition = Int(slotPartition[slot])
        set(slot, to: node)
        isNew[slot] = !hadReplica(of: partition, on: node)
        if leader[partition] >= 0, !holds(partition, leader[partition]) { setLeader(of: partition, to: Self.none) }
        if leader[partition] < 0, !isNew[slot], node == leaderBefore(partition), leaderRank(partition, node) == 2 {
            setLeader(of: partition, to: node)
        }
    }

    /// The leader of a partition before the plan.
    @inline(__always)
    func leaderBefore(_ partition: Int) -> Int32 { journal.leader[partition] }

    /// Whether a node held a replica of a partition before the plan.
    @inline(__always)
    func hadReplica(of partition: Int, on node: Int32) -> Bool {
        journal.slots.span.extracting(range(partition)).contains(node)
    }

    /// The nodes that held a partition before the plan, the leader first.
    @inline(__always)
    @_lifetime(borrow self)
    func current(_ partition: Int) -> Span<Int32> {
        journal.slots.span.extracting(range(partition)).upToNone
    }

    /// Updates the counts for a replica that arrives (`change` is 1) or leaves (-1).
    @inline(__always)
    mutating func count(_ partition: Int, _ node: Int, _ change: Int32) {
        let before = held[node]
        let after = before + change
        held[node] = after
        if !heldByTopic.isEmpty { heldByTopic[Int(catalog.topic[partition]) * topology.count + node] += change }
        if !used.isEmpty { use(node, for: partition, change) }
        if heldInDomain.isEmpty { return }
        let base = node * topology.depth
        for level in 0..<topology.depth {
            let domain = Int(topology.chain[base + level])
            if domain < 0 { break }
            heldInDomain[domain] += Int64(change) * Shares.fraction
        }
        guard topology.receives[node] else { return }
        let home = Int(topology.home[node])
        let (low, high) = (shares.low[node], shares.high[node])
        let lowChange: Int32 = (after < low ? 1 : 0) - (before < low ? 1 : 0)
        let highChange: Int32 = (after < high ? 1 : 0) - (before < high ? 1 : 0)
        if lowChange != 0 {
            belowLow[home] += lowChange
            totalBelowLow += lowChange
            domainsBelowLow.set(home, belowLow[home] > 0)
        }
        if highChange != 0 {
            belowHigh[home] += highChange
            totalBelowHigh += highChange
            domainsBelowHigh.set(home, belowHigh[home] > 0)
        }
    }

    private mutating func use(_ node: Int, for partition: Int, _ change: Int32) {
        if change > 0 { used[node] += catalog.bytes[partition] } else { used[node] -= catalog.bytes[partition] }
    }

    /// How many replicas of a partition's topic a node holds.
    @inline(__always)
    func heldOfTopic(_ partition: Int, _ node: Int) -> Int32 {
        heldByTopic.isEmpty ? 0 : heldByTopic[Int(catalog.topic[partition]) * topology.count + node]
    }

    /// Whether moving one replica from `a` to `b` makes the counts more even, which is when Σ held² / weight falls.
    ///
    /// If no exchange improves this sum, the counts are as even as the limits permit: Frank and Murota, "Decreasing
    /// minimization on M-convex sets", Mathematical Programming 2021.
    @inline(__always)
    func improves(from a: Int, to b: Int) -> Bool {
        (2 * Int64(held[a]) - 1) * topology.weight[b] > (2 * Int64(held[b]) + 1) * topology.weight[a]
    }
}
