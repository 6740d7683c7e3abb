extension Draft {
    /// A partition that cannot keep all its replicas.
    struct Reduction {
        let partition: Int32
        /// How many replicas it can have.
        let wanted: Int32
        /// Whether nothing is wrong with the replicas that may stay.
        let isSound: Bool
    }

    /// Finds the partitions that need attention, and calculates the shares.
    ///
    /// O(pending partitions + partitions led by nodes in maintenance + nodes × domains).
    ///
    /// - Returns: The partitions for `keep`.
    mutating func begin() -> [Reduction] {
        isConstrained = !rules.isEmpty || topology.hasCapacities || !catalog.isUnbalanced.isEmpty
        if !rules.reluctance.isEmpty || !topology.lastResorts.isEmpty {
            accepted = [UInt8](repeating: 0, count: catalog.count)
        }
        if !topology.expected.isEmpty {
            (awaited, isConstrained) = ([Int32](repeating: Self.none, count: catalog.count), true)
        }
        ledBefore = led
        for node in 0..<topology.count where topology.nodes[node].state == .maintenance {
            var partition = leaderLists.first[node]
            while partition >= 0 {
                pending.insert(Int(partition))
                partition = leaderLists.next(after: partition)
            }
        }
        pending.sort()
        journal = Journal(slots: slots, leader: leader)
        succeed()
        heldBefore = held
        usedBefore = used
        // Every partition with a replica on one of these nodes is pending.
        for node in 0..<topology.count where !topology.keeps[node] { heldBefore[node] = 0 }
        let survey = survey()
        frozen.removeAll()
        for partition in survey.frozen { frozen.insert(Int(partition)) }
        shareOut(survey)
        forced = 0
        return survey.reductions
    }

    /// A summary of the pending partitions, before any of them changes.
    private struct Survey {
        /// How many replicas they should have beyond those that nodes keep.
        var growth: Int64 = 0
        /// How many partitions of each class have data, or never had any.
        var active: [Int64]
        /// The partitions that are left alone.
        var frozen: [Int32] = []
        var reductions: [Reduction] = []
    }

    /// Examines all pending partitions in one call, for the same reason as `examine`.
    private func survey() -> Survey {
        var survey = Survey(active: catalog.sizes)
        survey.reductions.reserveCapacity(pending.members.count)
        for member in pending.members {
            let partition = Int(member)
            if isKept(partition) {
                survey.frozen.append(member)
                continue
            }
            let census = census(of: partition)
            let staying = permitted(census, of: partition)
            survey.growth -= Int64(census.keeping)
            guard census.readable > 0 || census.all == 0 else {
                survey.frozen.append(member)
                survey.active[Int(catalog.class[partition])] -= 1
                continue
            }
            let wanted = wantedReplicas(partition, staying)
            survey.growth += Int64(wanted)
            let isSound =
                staying.keeping <= wanted && !hasPins(partition)
                && (!staying.mayShareDomain || !purposes.spreads || excess(partition) == 0)
            if !isSound || staying.keeping < census.all {
                survey.reductions.append(Reduction(partition: member, wanted: wanted, isSound: isSound))
            }
        }
        return survey
    }

    private mutating func shareOut(_ survey: Survey) {
        let active = survey.active
        var wanted = survey.growth
        for node in 0..<topology.count where topology.keeps[node] { wanted += Int64(held[node]) }
        let partitions = active.reduce(0, +)
        var capacities = [Int64](repeating: 0, count: topology.domains)
        for domain in 0..<topology.domains {
            for (number, size) in active.enumerated() {
                capacities[domain] += size * Int64(limits.limit(number, domain))
            }
        }
        shares = Shares(
            of: wanted,
            within: Shares.Limits(
                parent: topology.parent, home: topology.home, domainCapacity: capacities,
                weight: (0..<topology.count).map { topology.receives[$0] ? topology.weight[$0] : 0 },
                nodeCapacity: (0..<topology.count).map { node in
                    guard topology.receives[node] else { return Int64(heldBefore[node]) }
                    guard !rules.isEmpty else { return partitions }
                    var most: Int64 = 0
                    var isAvoided = false
                    for (number, kind) in catalog.classes.enumerated() {
                        let place = Int(kind.rules) * topology.count + node
                        if !rules.reluctance.isEmpty, rules.reluctance[place] > 0 {
                            isAvoided = true
                        } else if rules.permits[place] {
                            most += active[number]
                        }
                    }
                    return isAvoided ? min(partitions, most + Int64(heldBefore[node])) : most
                }, domainFloor: limits.floors { active[$0] }))
        leaderShares = Self.leaderShares(topology, of: partitions, held: shares.high)
    }

    /// How many replicas a partition can have on nodes that keep theirs: its replication factor, or fewer if there are
    /// fewer nodes.
    ///
    /// - Parameter permitted: counts the nodes that hold it and that the rules permit.
    @inline(__always)
    func wantedReplicas(_ partition: Int, _ permitted: Census) -> Int32 {
        var possible = min(catalog.factor[partition], limits.receivers[Int(catalog.class[partition])] + permitted.fixed)
        if possible < catalog.factor[partition] {
            possible = min(catalog.factor[partition], possible + spareNodes(partition))
        }
        if purposes.isEverything { return possible }
        return wantedForPurposes(partition, possible: possible, staying: permitted.keeping)
    }

    /// The fair number of leaders of each node, by weight, and at most the number of its replicas.
    static func leaderShares(_ topology: Topology, of partitions: Int64, held: [Int32]) -> Shares {
        let nodes = topology.nodes.indices
        return Shares(
            of: partitions,
            within: Shares.Limits(
                parent: [-1], home: [Int32](repeating: 0, count: nodes.count), domainCapacity: [partitions],
                weight: nodes.map { topology.receives[$0] ? topology.weight[$0] : 0 },
                nodeCapacity: nodes.map { topology.receives[$0] ? Int64(held[$0]) : 0 }))
    }

    private mutating func startCounting() {
        heldInDomain = [Int64](repeating: 0, count: topology.domains)
        idealInDomain = heldInDomain
        belowLow = [Int32](repeating: 0, count: topology.domains)
        belowHigh = belowLow
        shortCount = belowLow
        (totalBelowLow, totalBelowHigh) = (0, 0)
        (domainsBelowLow, domainsBelowHigh) = (0, 0)
        for node in 0..<topology.count {
            for level in 0..<topology.depth where topology.chain[node * topology.depth + level] >= 0 {
                let domain = Int(topology.chain[node * topology.depth + level])
                idealInDomain[domain] += shares.ideal[node]
                heldInDomain[domain] += Int64(held[node]) * Shares.fraction
            }
            guard topology.receives[node] else { continue }
            let home = Int(topology.home[node])
            if held[node] < shares.low[node] {
                belowLow[home] += 1
                totalBelowLow += 1
                domainsBelowLow.set(home, true)
            }
            if held[node] < shares.high[node] {
                belowHigh[home] += 1
                totalBelowHigh += 1
                domainsBelowHigh.set(home, true)
            }
        }
    }

    // MARK: What stays

    /// Removes the replicas that may not stay: those on nodes that do not keep theirs, those that a rule forbids, and
    /// those beyond the limits of the domains or the wanted number.
    ///
    /// Any set of replicas that `hasRoom` admits can be completed. So nothing that is kept here has to move later for
    /// the sake of the spread.
    ///
    /// - Parameter reductions: the partitions that cannot keep all their replicas, from `begin`.
    mutating func keep(_ reductions: [Reduction]) {
        for partition in pending.members { isOverfull[Int(partition)] = false }
        // After a loss that can be replaced evenly, no stage reads the lists.
        lists.isPaused = reductions.allSatisfy(\.isSound)
        var (leaving, staying, tolerated): ([Int32], [Int32], [Int32]) = ([], [], [])
        for reduction in reductions {
            let partition = Int(reduction.partition)
            for slot in range(partition) where slots[slot] >= 0 {
                let node = Int(slots[slot])
                if !reduction.isSound || !keepsReplica(partition, node) && !isTolerated(partition, node) {
                    leaving.append(Int32(truncatingIfNeeded: slot))
                }
            }
            if reduction.isSound { continue }
            staying.removeAll(keepingCapacity: true)
            tolerated.removeAll(keepingCapacity: true)
            for slot in range(partition) where slots[slot] >= 0 {
                if keepsReplica(partition, Int(slots[slot])) {
                    staying.append(slots[slot])
                } else if isTolerated(partition, Int(slots[slot])) {
                    tolerated.append(slots[slot])
                }
            }
            vacate(leaving)
            leaving.removeAll(keepingCapacity: true)
            let pins = hasPins(partition) ? rules.pinned[ruleSet(partition)].filter { canHavePin(partition, $0) } : []
            rebuild(partition, staying: &staying, pins: pins, wanted: Int(reduction.wanted))
            putBack(tolerated, into: partition)
        }
        vacate(leaving)
        for reduction in reductions {
            let partition = Int(reduction.partition)
            if leader[partition] >= 0, !holds(partition, leader[partition]) { setLeader(of: partition, to: Self.none) }
        }
        startCounting()
    }

    /// Whether a rule pins a partition to a node that can hold it, and the plan has to respect this.
    @inline(__always)
    private func hasPins(_ partition: Int) -> Bool {
        !rules.isEmpty && purposes.drains
            && rules.pinned[ruleSet(partition)].contains { canHavePin(partition, $0) }
    }

    private func canHavePin(_ partition: Int, _ node: Int32) -> Bool {
        topology.receives[Int(node)] && isPinned(partition, Int(node))
    }

    /// Empties slots. A replica that a rule forbids still uses its node's capacity, because it may have to stay.
    ///
    /// All slots at once, and in several loops: if a loop only writes to an array, Swift checks once whether the array
    /// is shared, and not each time.
    private mutating func vacate(_ leaving: [Int32]) {
        for slot in leaving { journal.append(Int(slotPartition[Int(slot)])) }
        if topology.hasCapacities, !rules.isEmpty {
            for slot in leaving { reserve(Int(slotPartition[Int(slot)]), on: Int(slots[Int(slot)])) }
        }
        for slot in leaving {
            let (slot, node) = (Int(slot), slots[Int(slot)])
            lists.unlink(slot, from: node)
            count(Int(slotPartition[slot]), Int(node), -1)
            slots[slot] = Self.none
        }
    }

    private mutating func reserve(_ partition: Int, on node: Int) {
        let mayReceive = topology.receives[node] || topology.lastResorts.contains(Int32(truncatingIfNeeded: node))
        guard mayReceive, !permits(partition, node), !isTolerated(partition, node) else { return }
        used[node] += catalog.bytes[partition]
        reserved.append((Int32(truncatingIfNeeded: partition), Int32(truncatingIfNeeded: node)))
    }

    /// Frees the capacity of replicas that a rule forbids: of those that have been replaced, or of all.
    mutating func releaseReserved(all: Bool) {
        if reserved.isEmpty { return }
        let waiting = reserved
        reserved.removeAll()
        for entry in waiting {
            if all || census(of: Int(entry.partition)).all == catalog.factor[Int(entry.partition)] {
                used[Int(entry.node)] -= catalog.bytes[Int(entry.partition)]
            } else {
                reserved.append(entry)
            }
        }
    }

    /// Puts the replicas that may stay back into an empty partition: first those that cannot move, then pins, then the
    /// others by worth.
    ///
    /// If there are more than wanted, those on nodes that receive nothing go first, because such a node may soon be
    /// away.
    private mutating func rebuild(_ partition: Int, staying: inout [Int32], pins: [Int32], wanted: Int) {
        let range = range(partition)
        orderByWorth(&staying, leading: leader[partition])
        var slot = range.lowerBound
        let end = min(range.upperBound, range.lowerBound + wanted)
        let fixed = staying.prefix { !topology.receives[Int($0)] }
        let spare = min(fixed.count, max(0, staying.count - wanted))
        for node in fixed.dropLast(spare) where slot < end {
            set(slot, to: node)
            slot += 1
        }
        for node in pins where slot < end {
            let wasHere = staying.contains(node)
            guard !holds(partition, node), wasHere || isOpen(partition, Int(node)) else { continue }
            set(slot, to: node)
            isNew[slot] = !wasHere
            if !wasHere { forced += 1 }
            slot += 1
        }
        if excess(partition) > 0 { isOverfull[partition] = true }
        for node in staying where slot < end && topology.receives[Int(node)] && !holds(partition, node) {
            guard !purposes.spreads || hasRoom(partition, in: Int(topology.home[Int(node)]), leaving: Self.none) else {
                continue
            }
            set(slot, to: node)
            slot += 1
        }
        // These replicas are better than a copy.
        for node in fixed.suffix(spare) where slot < end {
            guard hasRoom(partition, in: Int(topology.home[Int(node)]), leaving: Self.none) else { continue }
            set(slot, to: node)
            slot += 1
        }
        guard topology.hasCapacities, slot < end else { return }
        for node in staying where topology.receives[Int(node)] && !holds(partition, node) {
            used[Int(node)] += catalog.bytes[partition]
            returning.append((Int32(truncatingIfNeeded: partition), node))
        }
    }

    /// Puts the replicas first that should rather stay: those on nodes that do not receive, with nodes that will be
    /// away last; then the leader; then those on nodes that hold too little.
    private func orderByWorth(_ nodes: inout [Int32], leading: Int32) {
        nodes.sort { a, b in
            let (ra, rb) = (topology.receives[Int(a)], topology.receives[Int(b)])
            if ra != rb { return rb }
            let (la, lb) = (topology.isLeaving[Int(a)], topology.isLeaving[Int(b)])
            if la != lb { return lb }
            if (a == leading) != (b == leading) { return a == leading }
            let sa = Int64(heldBefore[Int(a)]) * Shares.fraction - shares.ideal[Int(a)]
            let sb = Int64(heldBefore[Int(b)]) * Shares.fraction - shares.ideal[Int(b)]
            return sa != sb ? sa < sb : a < b
        }
    }
}
