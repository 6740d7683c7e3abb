extension Draft {
    /// The nodes that count as short of replicas.
    enum Bound {
        /// Nodes below their share rounded down.
        case low
        /// Nodes below their share rounded up.
        case high
        /// All nodes.
        case none
    }

    /// Whether the domains of `group` have room for a replica of a partition, after the replica on `leaving` is gone.
    @inline(__always)
    func hasRoom(_ partition: Int, in group: Int, leaving: Int32) -> Bool {
        if hasFloors(partition) { return hasRoomAboveFloors(partition, in: group, leaving: leaving) }
        let depth = topology.depth
        var harm = 0
        for level in 0..<depth {
            let domain = topology.domainChain[group * depth + level]
            if domain < 0 { break }
            // A move within a domain does not change its count.
            if leaving >= 0, topology.chain[Int(leaving) * depth + level] == domain { continue }
            if count(of: partition, in: domain, level) < limit(partition, domain) { continue }
            if leaving < 0 || !isOverfull[partition] { return false }
            harm += 1
        }
        return harm == 0 || harm <= relief(partition, leaving: leaving, for: group)
    }

    /// In how many domains the partition has one replica too many, which ends when the replica on `leaving` moves to
    /// `group`.
    @inline(__always)
    private func relief(_ partition: Int, leaving: Int32, for group: Int) -> Int {
        let depth = topology.depth
        var relief = 0
        for level in 0..<depth {
            let domain = topology.chain[Int(leaving) * depth + level]
            if domain < 0 { break }
            if topology.domainChain[group * depth + level] == domain { continue }
            if count(of: partition, in: domain, level) > limit(partition, domain) { relief += 1 }
        }
        return relief
    }

    /// How many replicas of a partition are in a domain, which is on this level.
    @inline(__always)
    private func count(of partition: Int, in domain: Int32, _ level: Int) -> Int32 {
        var count: Int32 = 0
        // Without branches, because the positions are unpredictable.
        for slot in range(partition) {
            let node = slots[slot]
            let isThere: Int32 = topology.chain[Int(max(node, 0)) * topology.depth + level] == domain ? 1 : 0
            count += node >= 0 ? isThere : 0
        }
        return count
    }

    @inline(__always)
    private func limit(_ partition: Int, _ domain: Int32) -> Int32 {
        limits.limit(Int(catalog.class[partition]), Int(domain))
    }

    /// Whether a node can hold a replica of a partition, after the replica on `leaving` is gone.
    func fits(_ partition: Int, on node: Int32, leaving: Int32) -> Bool {
        !holds(partition, node) && isOpen(partition, Int(node))
            && hasRoom(partition, in: Int(topology.home[Int(node)]), leaving: leaving)
    }

    /// The best node for a replica of a partition that does no harm to the spread, or `none`.
    ///
    /// The domain that lacks most comes first, and within it the node with the fewest replicas of the topic. O(domains
    /// × replication factor + nodes in the domain that are short). Call `listShort` first.
    mutating func bestNode(for partition: Int, leaving: Int32, below bound: Bound) -> Int32 {
        let first = bestGroup(for: partition, leaving: leaving, below: bound)
        guard first >= 0 else { return Self.none }
        let node = bestNode(in: first, for: partition, below: bound)
        if node >= 0 { return node }
        // Rare: every node of the best domain has a replica already, or cannot take one.
        var best = Self.none
        var bestGroup = -1
        for group in topology.groups where group != first {
            let group = Int(group)
            guard isShort(group: group, bound) else { continue }
            if best >= 0, !lacksMore(group, than: bestGroup, for: partition) { continue }
            guard hasRoom(partition, in: group, leaving: leaving) else { continue }
            let node = bestNode(in: group, for: partition, below: bound)
            if node >= 0 { (best, bestGroup) = (node, group) }
        }
        // Several nodes were taken out of the front, but only one receives the replica.
        frontTopic = Self.none
        return best
    }

    /// The domain with room that lacks most, even if none of its nodes can take the replica; -1: none.
    @inline(__always)
    private func bestGroup(for partition: Int, leaving: Int32, below bound: Bound) -> Int {
        if topology.isFlat, rules.isEmpty, !hasFloors(partition), leaving < 0 || !isOverfull[partition] {
            return bestFlatGroup(for: partition, leaving: leaving, below: bound)
        }
        var best = -1
        for group in topology.groups {
            let group = Int(group)
            guard isShort(group: group, bound) else { continue }
            if best >= 0, !lacksMore(group, than: best, for: partition) { continue }
            if hasRoom(partition, in: group, leaving: leaving) { best = group }
        }
        return best
    }

    /// The same for clusters with only one level, no rules and no floors, which most are.
    ///
    /// The better domain is unpredictable, so nothing branches on it. The short ones are predictable.
    @inline(__always)
    private func bestFlatGroup(for partition: Int, leaving: Int32, below bound: Bound) -> Int {
        var full = fullDomains(of: partition)
        // A move within a domain does not change its count.
        if leaving >= 0 { full &= ~(1 &<< UInt64(truncatingIfNeeded: topology.home[Int(leaving)])) }
        var open = shortDomains(bound) & ~full
        // Often there is no choice. With as few domains as replicas, each replica stays in its own domain.
        if open & (open &- 1) == 0 { return open == 0 ? -1 : open.trailingZeroBitCount }
        let (ideal, held) = (idealInDomain.span, heldInDomain.span)
        var best = -1
        var (bestLack, bestMix): (Int64, UInt64) = (.min, 0)
        while open != 0 {
            let group = open.trailingZeroBitCount
            open &= open - 1
            let lack = ideal[group] &- held[group]
            let mixed = mix(partition, ~group)
            let isBetter = (lack > bestLack ? 1 : 0) | (lack == bestLack ? 1 : 0) & (mixed > bestMix ? 1 : 0) != 0
            best = isBetter ? group : best
            bestLack = isBetter ? lack : bestLack
            bestMix = isBetter ? mixed : bestMix
        }
        return best
    }

    /// The domains that are full of a partition, as bits. All domains are on one level.
    @inline(__always)
    private func fullDomains(of partition: Int) -> UInt64 {
        let holders = slots.span.extracting(range(partition))
        var full: UInt64 = 0
        if limits.areOne[Int(catalog.class[partition])] {
            for position in holders.indices { full |= topology.homeBit[Int(holders[position] + 1)] }
            return full
        }
        if holders.count > Self.many { return fullDomains(ofMany: holders, partition) }
        for position in holders.indices {
            // An empty slot counts for the root, which is never asked for. Calling the root full avoids an
            // unpredictable branch.
            let node = holders[position]
            let isHeld = ~(node >> 31)
            let domain = topology.home[Int(node & isHeld)] & isHeld
            let limit = limit(partition, domain) & isHeld
            let isFull = limit <= 1 || count(of: partition, in: domain, 0) >= limit
            full |= (isFull ? 1 : 0) &<< UInt64(truncatingIfNeeded: domain)
        }
        return full
    }

    /// Above this number of replicas, one pass counts all domains. Below, each replica's domain is counted separately.
    private static let many = 16

    /// The same in one pass.
    private func fullDomains(ofMany holders: Span<Int32>, _ partition: Int) -> UInt64 {
        var counts = [Int32](repeating: 0, count: topology.domains)
        for position in holders.indices where holders[position] >= 0 {
            counts[Int(topology.home[Int(holders[position])])] += 1
        }
        var full: UInt64 = 0
        for domain in counts.indices where counts[domain] > 0 && counts[domain] >= limit(partition, Int32(domain)) {
            full.set(domain, true)
        }
        return full
    }

    /// The domains with a node that is short, as bits. All domains are on one level.
    @inline(__always)
    private func shortDomains(_ bound: Bound) -> UInt64 {
        switch bound {
        case .low: domainsBelowLow
        case .high: domainsBelowHigh
        case .none: topology.groupBits
        }
    }

    /// Whether a domain directly contains a node that is short.
    @inline(__always)
    private func isShort(group: Int, _ bound: Bound) -> Bool {
        switch bound {
        case .low: belowLow[group] > 0
        case .high: belowHigh[group] > 0
        case .none: true
        }
    }

    /// Whether a domain lacks more replicas than another, at the outermost level where they differ.
    @inline(__always)
    private func lacksMore(_ a: Int, than b: Int, for partition: Int) -> Bool {
        for level in 0..<topology.depth {
            let (x, y) = (
                topology.domainChain[a * topology.depth + level], topology.domainChain[b * topology.depth + level]
            )
            if x == y { continue }
            let (lackX, lackY) = (lack(x, group: a), lack(y, group: b))
            if lackX != lackY { return lackX > lackY }
        }
        let (mixA, mixB) = (mix(partition, ~a), mix(partition, ~b))
        return mixA != mixB ? mixA > mixB : a < b
    }

    /// How many replicas a domain lacks. If a group has no domain at this level, its nodes are domains of their own,
    /// and their average counts.
    @inline(__always)
    private func lack(_ domain: Int32, group: Int) -> Int64 {
        if domain >= 0 { return idealInDomain[Int(domain)] - heldInDomain[Int(domain)] }
        let members = Int(topology.memberStart[group])..<Int(topology.memberStart[group + 1])
        var sum: Int64 = 0
        for position in members {
            sum += lack(Int(topology.members[position]))
        }
        return sum / Int64(max(1, members.count))
    }

    /// How many replicas a node lacks to reach its share, in 1/1024.
    @inline(__always)
    private func lack(_ node: Int) -> Int64 { shares.ideal[node] - Int64(held[node]) * Shares.fraction }

    /// Lists the nodes that are short of replicas, for `bestNode`. Call it before a stage in which no node becomes
    /// short.
    mutating func listShort(below bound: Bound) {
        short = topology.members
        frontTopic = Self.none
        for group in topology.groups {
            let group = Int(group)
            let start = Int(topology.memberStart[group])
            var count = 0
            for position in start..<Int(topology.memberStart[group + 1])
            where isShort(topology.members[position], bound) {
                short[start + count] = topology.members[position]
                count += 1
            }
            shortCount[group] = Int32(count)
        }
    }

    @inline(__always)
    private func isShort(_ node: Int32, _ bound: Bound) -> Bool {
        switch bound {
        case .low: held[Int(node)] < shares.low[Int(node)]
        case .high: held[Int(node)] < shares.high[Int(node)]
        case .none: true
        }
    }

    /// How many nodes of a domain are compared.
    private static let enough = 16

    /// The same within one domain, whether or not it has room.
    mutating func bestNode(in group: Int, for partition: Int, below bound: Bound) -> Int32 {
        let start = Int(topology.memberStart[group])
        let listed = Int(shortCount[group])
        if bound == .none { return best(of: start..<start + listed, for: partition, below: bound) }
        // Of many nodes, only some are compared. The partition decides which. Each node has to be compared about
        // equally often: one that seldom is would get all that is left at the end, which is mostly of one topic.
        var skipped = 0
        if listed > Self.enough {
            let steps = (listed - 1) / Self.enough
            skipped = Int(mix(partition, group) % UInt64(steps + 1)) * (listed - Self.enough) / steps
        }
        let first = stillShort(in: group, from: start + skipped, atMost: Self.enough, below: bound)
        let node =
            front.isEmpty || listed > UInt64.bitWidth
            ? best(of: first, for: partition, below: bound)
            : bestInFront(of: first, in: group, for: partition, below: bound)
        if node >= 0 { return node }
        if !front.isEmpty { front[group] = 0 }
        let rest = stillShort(in: group, from: first.upperBound, atMost: .max, below: bound)
        return best(of: rest, for: partition, below: bound)
    }

    /// Removes the nodes from a group's list that have received enough since it was made, as far as the list is read.
    ///
    /// - Returns: The positions of the nodes that are still short.
    @inline(__always)
    private mutating func stillShort(
        in group: Int, from first: Int, atMost most: Int, below bound: Bound
    ) -> Range<Int> {
        let start = Int(topology.memberStart[group])
        var (next, end, seen) = (first, start + Int(shortCount[group]), 0)
        // No node becomes short in this stage. So if as many nodes are short as are listed, these are the same.
        if (bound == .low ? belowLow : belowHigh)[group] == shortCount[group] {
            return first..<(end - first > most ? first + most : end)
        }
        while next < end, seen < most {
            seen += 1
            if isShort(short[next], bound) {
                next += 1
            } else {
                end -= 1
                short.swapAt(next, end)
            }
        }
        shortCount[group] = Int32(truncatingIfNeeded: end - start)
        if !front.isEmpty { front[group] = 0 }
        return first..<next
    }

    /// Like `best(of:for:below:)`, while nodes only receive. It remembers the best nodes for a topic, and searches
    /// again only when none of them is left.
    @inline(__always)
    private mutating func bestInFront(
        of positions: Range<Int>, in group: Int, for partition: Int, below bound: Bound
    ) -> Int32 {
        let start = Int(topology.memberStart[group])
        if frontTopic != catalog.topic[partition] {
            frontTopic = catalog.topic[partition]
            for group in topology.groups { front[Int(group)] = 0 }
        }
        if front[group] == 0 {
            front[group] = mostWorth(of: start..<start + Int(shortCount[group]), for: partition).positions
        }
        let offset = UInt64(truncatingIfNeeded: positions.lowerBound - start)
        let inFront = front[group] &>> offset & ((1 &<< UInt64(truncatingIfNeeded: positions.count)) &- 1)
        // The nodes in front are worth more than these, and these never become worth more.
        if inFront == 0 { return best(of: positions, for: partition, below: bound) }
        let (position, node, _) = mostMixed(inFront, from: positions.lowerBound, for: partition)
        guard !holds(partition, node), isOpen(partition, Int(node)) else {
            front[group] = 0
            return bestOpen(of: positions, for: partition, below: bound)
        }
        front[group].set(position - start, false)
        return node
    }

    /// Which of up to 64 listed nodes are worth most for a partition's topic, as bits, and how much.
    @inline(__always)
    private func mostWorth(of positions: Range<Int>, for partition: Int) -> (positions: UInt64, worth: Int64) {
        let nodes = short.span.extracting(positions)
        let (ideal, held) = (shares.ideal.span, held.span)
        let row = Int(catalog.topic[partition]) * topology.count
        let heldOfTopic = heldByTopic.span.extracting(row..<row + topology.count)
        var (equals, most) = (UInt64(0), Int64.min)
        // The better node is unpredictable, so nothing branches on it.
        for position in nodes.indices {
            let node = Int(nodes[position])
            let lack = ideal[node] &- Int64(held[node]) &* Shares.fraction
            let worth = Self.worth(heldOfTopic: heldOfTopic[node], lack: lack)
            equals = worth > most ? 0 : equals
            most = max(most, worth)
            equals |= (worth == most ? 1 : 0) &<< UInt64(truncatingIfNeeded: position)
        }
        return (equals, most)
    }

    /// The listed node that the hash prefers. `positions` are bits, counted from `first`, with at least one set.
    ///
    /// The preference does not depend on the other nodes. So another plan, by another coordinator or after another
    /// event, mostly makes the same choice.
    @inline(__always)
    private func mostMixed(
        _ positions: UInt64, from first: Int, for partition: Int
    ) -> (position: Int, node: Int32, mixed: UInt64) {
        let nodes = short.span
        var (best, bestMix, rest) = (first, UInt64(0), positions)
        while rest != 0 {
            let position = first + rest.trailingZeroBitCount
            rest &= rest - 1
            let mixed = mix(partition, Int(nodes[position]))
            best = mixed >= bestMix ? position : best
            bestMix = max(bestMix, mixed)
        }
        return (best, nodes[best], bestMix)
    }

    /// The best listed node for a replica of a partition, or `none` if no node can take it. Between equal nodes a hash
    /// decides.
    ///
    /// This changes nothing, but a method that is not `mutating` would be called on a copy.
    private mutating func best(of positions: Range<Int>, for partition: Int, below bound: Bound) -> Int32 {
        if bound != .none, !heldByTopic.isEmpty {
            // With one new node there is often no choice.
            let best =
                positions.count == 1 ? short[positions.lowerBound] : bestWhetherOpen(of: positions, for: partition)
            if best < 0 || !holds(partition, best) && isOpen(partition, Int(best)) { return best }
        }
        return bestOpen(of: positions, for: partition, below: bound)
    }

    /// The same, including nodes that cannot take the replica. The topic comes first.
    @inline(__always)
    private func bestWhetherOpen(of positions: Range<Int>, for partition: Int) -> Int32 {
        var (best, most, bestMix) = (Self.none, Int64.min, UInt64(0))
        var first = positions.lowerBound
        while first < positions.upperBound {
            let end = min(first + UInt64.bitWidth, positions.upperBound)
            let (equals, worth) = mostWorth(of: first..<end, for: partition)
            let (_, node, mixed) = mostMixed(equals, from: first, for: partition)
            if worth > most || worth == most && mixed > bestMix { (best, most, bestMix) = (node, worth, mixed) }
            first = end
        }
        return best
    }

    /// First the replicas that a node has of the topic, then what it lacks, in one number. The second part takes 42
    /// bits, because there are less than 2^30 replicas. The rest is enough for 2 million replicas of one topic on one
    /// node.
    @inline(__always)
    private static func worth(heldOfTopic: Int32, lack: Int64) -> Int64 { lack &- Int64(heldOfTopic) &<< 42 }

    /// The same without nodes that cannot take the replica. If all nodes are compared, what they lack comes first.
    private mutating func bestOpen(of positions: Range<Int>, for partition: Int, below bound: Bound) -> Int32 {
        var (best, most, bestMix) = (Self.none, Int64.min, UInt64(0))
        for position in positions {
            let node = short[position]
            let (held, lack) = (heldOfTopic(partition, Int(node)), lack(Int(node)))
            let worth = bound == .none ? lack &<< 21 &- Int64(held) : Self.worth(heldOfTopic: held, lack: lack)
            if worth < most || holds(partition, node) || !isOpen(partition, Int(node)) { continue }
            let mixed = mix(partition, Int(node))
            if worth == most, mixed < bestMix { continue }
            (best, most, bestMix) = (node, worth, mixed)
        }
        return best
    }

    /// The node that can take a replica with the least harm to the spread, or `none`. It is used if every node would do
    /// harm.
    ///
    /// Adding replicas one by one with the least harm gives the least harm in total, because the harm is a sum of
    /// convex functions of the counts in nested sets. Among equal nodes, one that held the replica before comes first,
    /// so that a second plan finds nothing to do.
    ///
    /// - Parameter former: the nodes whose room was kept. They may have the replica back even if they are above their
    ///   capacity, which is no reason to delete data.
    func leastHarmfulNode(for partition: Int, former: [Int32]) -> Int32 {
        var best = Self.none
        var bestHarm = Int.max
        var bestIsOld = false
        let others = openLastResorts(partition)
        for node in others.isEmpty ? topology.members : topology.members + others
        where !holds(partition, node) && (isOpen(partition, Int(node)) || former.contains(node)) {
            let harm = harm(partition, on: node)
            let isOld = hadReplica(of: partition, on: node)
            if best >= 0 {
                if harm > bestHarm || (harm == bestHarm && bestIsOld && !isOld) { continue }
                let (a, b) = (Int(node), Int(best))
                let (x, y) = (Int64(held[a] + 1) * topology.weight[b], Int64(held[b] + 1) * topology.weight[a])
                if harm == bestHarm, isOld == bestIsOld, x >= y { continue }
            }
            (best, bestHarm, bestIsOld) = (node, harm, isOld)
        }
        return best
    }

    /// How many domains of a node are already full of a partition, less those that are below their floor.
    func harm(_ partition: Int, on node: Int32) -> Int {
        let depth = topology.depth
        var harm = 0
        for level in 0..<depth {
            let domain = topology.chain[Int(node) * depth + level]
            if domain < 0 { break }
            let count = count(of: partition, in: domain, level)
            if count >= limit(partition, domain) { harm += 1 }
            if count < limits.floor(Int(catalog.class[partition]), Int(domain)) { harm -= 1 }
        }
        return harm
    }
}
