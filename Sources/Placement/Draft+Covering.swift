/// The floors of the failure domains, for the classes of partitions whose limits alone would leave a domain out.
///
/// With four replicas in three racks, each rack has the floor 1 and the limit 2. Replicas in the racks a, a and b are
/// within the limits. But the floors of a, b and c then *demand* 2 + 1 + 1 replicas, so the last one has to go to c.
///
/// The sets of replicas that can be completed between floors and limits form a matroid, as those within limits alone
/// do. So the greedy stages stay optimal, and so do the exchanges.
extension Draft {
    /// Whether the floors of a partition say more than its limits.
    @inline(__always)
    func hasFloors(_ partition: Int) -> Bool { limits.hasFloors[Int(catalog.class[partition])] }

    /// `hasRoom` for a partition with floors. O(replicas² × levels).
    func hasRoomAboveFloors(_ partition: Int, in group: Int, leaving: Int32) -> Bool {
        let holders = slots.span.extracting(range(partition))
        let kind = Int(catalog.class[partition])
        // Not all floors can be reached, and `leastHarmfulNode` knows which matter most.
        if leaving < 0, isOverfull[partition] { return false }
        if leaving >= 0, census(of: holders).all >= limits.limit(kind, 0) {
            return harm(kind, holders, from: Int(topology.home[Int(leaving)]), to: group) <= 0
        }
        if leaving >= 0, Int(topology.home[Int(leaving)]) == group { return true }
        var domain = group
        while domain > 0 {
            if count(holders, in: domain, without: leaving) >= limits.limit(kind, domain) { return false }
            domain = Int(topology.parent[domain])
        }
        return sparesFloors(kind, holders, adding: group, without: leaving)
    }

    /// Whether enough replicas are left for all floors after one more has gone to `group`.
    func sparesFloors(_ kind: Int, _ holders: Span<Int32>, adding group: Int, without leaving: Int32) -> Bool {
        var domain = group
        while domain >= 0 {
            let demand = demand(kind, holders, in: domain, without: leaving)
            if demand < limits.floor(kind, domain) { return true }
            if demand >= limits.limit(kind, domain) { return false }
            domain = Int(topology.parent[domain])
        }
        return true
    }

    /// By how much a partition misses its floors with these replicas. Those that it still lacks are assumed to go where
    /// they are needed. O(domains × replicas²).
    func shortfall(_ partition: Int, _ holders: Span<Int32>) -> Int {
        var isKept = true
        for position in holders.indices where holders[position] >= 0 {
            if !keepsReplica(partition, Int(holders[position])) { isKept = false }
        }
        let kind = Int(catalog.class[partition])
        if isKept { return shortfall(kind: kind, holders) }
        let kept = holders.indices.map { holders[$0] }.filter { $0 >= 0 && keepsReplica(partition, Int($0)) }
        return shortfall(kind: kind, kept.span)
    }

    private func shortfall(kind: Int, _ holders: Span<Int32>) -> Int {
        let isComplete = census(of: holders).all >= limits.limit(kind, 0)
        var sum: Int32 = 0
        for domain in 0..<topology.domains {
            let count = count(holders, in: domain, without: Self.none)
            sum +=
                isComplete
                ? max(0, limits.floor(kind, domain) - count)
                : max(0, demand(kind, holders, in: domain, without: Self.none) - max(count, limits.limit(kind, domain)))
        }
        return Int(sum)
    }

    /// By how much the excess of a complete partition grows if a replica moves from one domain to another.
    private func harm(_ kind: Int, _ holders: Span<Int32>, from source: Int, to target: Int) -> Int {
        var (source, target, harm) = (source, target, 0)
        // Parents have lower numbers, so both reach the innermost domain that they share.
        while source != target {
            let domain = max(source, target)
            let others = count(holders, in: domain, without: Self.none) - (domain == source ? 1 : 0)
            let price = others >= limits.limit(kind, domain) ? 1 : others < limits.floor(kind, domain) ? -1 : 0
            if domain == source {
                (source, harm) = (Int(topology.parent[domain]), harm - price)
            } else {
                (target, harm) = (Int(topology.parent[domain]), harm + price)
            }
        }
        return harm
    }

    /// How many replicas a domain holds once every domain below it has reached its floor.
    private func demand(_ kind: Int, _ holders: Span<Int32>, in domain: Int, without leaving: Int32) -> Int32 {
        var sum = limits.floorsBelow(kind, domain)
        let level = Int(topology.levels[domain])
        for position in holders.indices {
            let node = holders[position]
            guard node != leaving, topology.contains(node, in: domain) else { continue }
            guard Int(topology.home[Int(node)]) != domain else {
                sum += 1
                continue
            }
            let child = Int(topology.chain[Int(node) * topology.depth + level])
            // The first replica in a child counts for all.
            guard count(holders.extracting(..<position), in: child, without: leaving) == 0 else { continue }
            sum += max(0, demand(kind, holders, in: child, without: leaving) - limits.floor(kind, child))
        }
        return sum
    }

    @inline(__always)
    private func count(_ holders: Span<Int32>, in domain: Int, without leaving: Int32) -> Int32 {
        var count: Int32 = 0
        for position in holders.indices
        where holders[position] != leaving && topology.contains(holders[position], in: domain) { count += 1 }
        return count
    }
}
