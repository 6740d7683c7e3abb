extension Draft {
    /// Chooses the leaders. A leader stays unless it is gone, or evenness needs the change.
    ///
    /// No data moves: leaders can always be as even as if each partition divided its leadership among its replicas,
    /// because the assignment problem has integral solutions. A cordoned node keeps its leaders and gets no more,
    /// unless no other node can lead.
    mutating func lead() {
        replaceLeaders()
        guard purposes.leads, canImproveLeaders() else { return }
        // If the leader changes anyway, another change costs nothing.
        for changedOnly in [true, false] {
            passDirectly(above: leaderShares.high, below: leaderShares.low, changedOnly: changedOnly)
            passDirectly(above: leaderShares.high, below: leaderShares.high, changedOnly: changedOnly)
            passDirectly(above: leaderShares.low, below: leaderShares.low, changedOnly: changedOnly)
        }
        passAlongPaths()
    }

    /// Gives a leader to each partition whose leader is gone or unsuitable.
    mutating func replaceLeaders() {
        var leaderless: [Int32] = []
        for partition in pending.members {
            if frozen.contains(Int(partition)) { continue }
            if purposes.leads { dropUnfitLeader(of: Int(partition)) }
            if leader[Int(partition)] < 0 { leaderless.append(partition) }
        }
        for partition in journal.touched {
            if !pending.contains(Int(partition)), leader[Int(partition)] < 0 { leaderless.append(partition) }
        }
        leaderless.sort()
        var partitions: Int64 = 0
        for node in topology.members { partitions += Int64(led[Int(node)]) }
        for partition in leaderless where hasReceiver(Int(partition)) { partitions += 1 }
        leaderShares = Self.leaderShares(topology, of: partitions, held: held)
        for partition in leaderless {
            let partition = Int(partition)
            let node = bestLeader(of: partition, leaderShares)
            if node >= 0 { setLeader(of: partition, to: node) }
        }
    }

    /// Removes an unsuitable leader if there is a better one.
    @inline(__always)
    private mutating func dropUnfitLeader(of partition: Int) {
        let node = leader[partition]
        guard node >= 0 else { return }
        let rank = leaderRank(partition, node)
        guard rank < 2, hasLeader(partition, above: rank) else { return }
        setLeader(of: partition, to: Self.none)
    }

    @inline(__always)
    private func hasLeader(_ partition: Int, above rank: Int) -> Bool {
        for slot in range(partition) where slots[slot] >= 0 && leaderRank(partition, slots[slot]) > rank { return true }
        return false
    }

    @inline(__always)
    private func hasReceiver(_ partition: Int) -> Bool {
        for slot in range(partition) where slots[slot] >= 0 && mayLead(partition, Int(slots[slot])) { return true }
        return false
    }

    @inline(__always)
    private func bestLeader(of partition: Int, _ shares: Shares) -> Int32 {
        var best = Self.none
        var bestLack = Int64.min
        var bestMix: UInt64 = 0
        for slot in range(partition) where slots[slot] >= 0 {
            let node = Int(slots[slot])
            let rank = Int64(leaderRank(partition, slots[slot]))
            let lack =
                mayLead(partition, node)
                ? shares.ideal[node] - Int64(led[node]) * Shares.fraction : Int64.min / 2 + rank
            let mixed = mix(partition, node)
            // The better one is unpredictable, so nothing branches on it.
            let isBetter = (lack > bestLack ? 1 : 0) | (lack == bestLack ? 1 : 0) & (mixed > bestMix ? 1 : 0) != 0
            best = isBetter ? slots[slot] : best
            bestLack = isBetter ? lack : bestLack
            bestMix = isBetter ? mixed : bestMix
        }
        return best
    }

    /// Whether moving a leader from `a` to `b` makes the counts more even.
    @inline(__always)
    func improvesLeaders(from a: Int, to b: Int) -> Bool {
        (2 * Int64(led[a]) - 1) * topology.weight[b] > (2 * Int64(led[b]) + 1) * topology.weight[a]
    }

    private func leadsMore(_ a: Int, than b: Int) -> Bool {
        (2 * Int64(led[a]) - 1) * topology.weight[b] > (2 * Int64(led[b]) - 1) * topology.weight[a]
    }

    func heaviestLeader(except exhausted: [Bool]) -> Int? {
        var best: Int?
        for node in topology.members where led[Int(node)] > 0 && !exhausted[Int(node)] {
            if let other = best, !leadsMore(Int(node), than: other) { continue }
            best = Int(node)
        }
        return best
    }

    func canImproveLeaders(from source: Int) -> Bool {
        for node in topology.members where improvesLeaders(from: source, to: Int(node)) { return true }
        return false
    }

    private func canImproveLeaders() -> Bool {
        guard let source = heaviestLeader(except: [Bool](repeating: false, count: topology.count)) else { return false }
        return canImproveLeaders(from: source)
    }

    private mutating func passDirectly(
        above upper: [Int32], below bound: [Int32], changedOnly: Bool
    ) {
        // No node falls below the bound here. When all have reached it, there is nothing left to do.
        var below = topology.members.count { led[Int($0)] < bound[Int($0)] }
        for source in topology.members {
            if below == 0 { return }
            let source = Int(source)
            var next = led[source] > upper[source] ? leaderLists.first[source] : Self.none
            while next >= 0, below > 0, led[source] > upper[source] {
                let partition = Int(next)
                next = leaderLists.next(after: Int32(truncatingIfNeeded: partition))
                if changedOnly {
                    // Partitions that have changed come first in the list.
                    if !journal.contains(partition) { break }
                    if leader[partition] == leaderBefore(partition) { continue }
                }
                var best = Self.none
                for slot in range(partition) where slots[slot] >= 0 {
                    let node = Int(slots[slot])
                    guard mayLead(partition, node), led[node] < bound[node], improvesLeaders(from: source, to: node)
                    else { continue }
                    if best >= 0, bound[Int(best)] - led[Int(best)] >= bound[node] - led[node] { continue }
                    best = slots[slot]
                }
                guard best >= 0 else { continue }
                setLeader(of: partition, to: best)
                if led[Int(best)] >= bound[Int(best)] { below -= 1 }
            }
        }
    }
}
