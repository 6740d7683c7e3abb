/// Keeps the replicas of drained nodes in their failure domain if it has room for them, as when nodes are replaced by
/// new ones. Traffic between zones costs money, and clients may read from the replica in their own.
extension Draft {
    /// Places the drained replicas of each domain whose share has room for at least three quarters of them. The others
    /// are left to `place`. O(pending replicas + classes × domains).
    ///
    /// - Returns: Whether each domain is such a one; empty if none is.
    @discardableResult
    mutating func placeInOwnDomains() -> [Bool] {
        guard (0..<Int32(topology.count)).contains(where: { isDrained($0) }) else { return [] }
        let hasChoice = catalog.classes.indices.map { !fillsAllDomains($0) }
        var room = [Int64](repeating: 0, count: topology.domains)
        for node in topology.members.lazy.map(Int.init) {
            room[Int(topology.home[node])] += shares.ideal[node] - Int64(held[node]) * Shares.fraction
        }
        var drained = [Int64](repeating: 0, count: topology.domains)
        var replicas: [(partition: Int, home: Int)] = []
        for partition in pending.members.lazy.map(Int.init) where !frozen.contains(partition) {
            let former = journal.slots[range(partition)].filter { isDrained($0) && !holds(partition, $0) }
            for node in former.sorted() where topology.successor.isEmpty || topology.successor[Int(node)] < 0 {
                let home = Int(topology.home[Int(node)])
                if hasChoice[Int(catalog.class[partition])] {
                    drained[home] += 1
                    replicas.append((partition, home))
                } else {
                    room[home] -= Shares.fraction
                }
            }
        }
        let keeps = room.indices.map { drained[$0] > 0 && room[$0] * 4 >= drained[$0] * Shares.fraction * 3 }
        guard keeps.contains(true) else { return [] }
        // Those without room are skipped at even intervals, so that they are not all of one topic.
        var credit = [Int64](repeating: 0, count: topology.domains)
        replicas = replicas.filter { _, home in
            credit[home] += (room[home] + Shares.fraction - 1) / Shares.fraction
            guard keeps[home], credit[home] >= drained[home] else { return false }
            credit[home] -= drained[home]
            return true
        }
        for bound in [Bound.low, .high] {
            listShort(below: bound)
            replicas = replicas.filter { !place($0.partition, in: $0.home, below: bound) }
        }
        return keeps
    }

    /// Whether every domain holds as many replicas of a class as it may, so that none can go to another domain.
    func fillsAllDomains(_ kind: Int) -> Bool {
        var isHome = [Bool](repeating: false, count: topology.domains)
        for node in 0..<topology.count where topology.keeps[node] { isHome[Int(topology.home[node])] = true }
        return isHome.indices.reduce(0) { $0 + (isHome[$1] ? limits.limit(kind, $1) : 0) }
            <= catalog.classes[kind].factor
    }

    /// Whether a drained node in a domain held a partition before the plan.
    func isDrained(_ partition: Int, from domain: Int32) -> Bool {
        journal.slots[range(partition)].contains { isDrained($0) && topology.home[Int($0)] == domain }
    }

    private func isDrained(_ node: Int32) -> Bool {
        node >= 0 && !topology.keeps[Int(node)] && !topology.isDead[Int(node)]
    }

    private mutating func place(_ partition: Int, in domain: Int, below bound: Bound) -> Bool {
        let (slot, staying) = (emptySlot(of: partition), permitted(census(of: partition), of: partition))
        guard slot >= 0, staying.keeping < wantedReplicas(partition, staying),
            hasRoom(partition, in: domain, leaving: Self.none)
        else { return false }
        let node = bestNode(in: domain, for: partition, below: bound)
        guard node >= 0, !hadReplica(of: partition, on: node) else { return false }
        set(slot, to: node)
        isNew[slot] = true
        forced += 1
        return true
    }
}
