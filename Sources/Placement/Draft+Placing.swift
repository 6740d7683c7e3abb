extension Draft {
    /// Fills the empty slots.
    ///
    /// A slot stays empty only if every node that may receive a replica of the partition has one, or has no free
    /// capacity, or if the replica waits for a better node.
    ///
    /// - Returns: The number of slots that were filled.
    @discardableResult
    mutating func place() -> Int {
        var count = 0
        var former: [Int32] = []
        var returning = self.returning[...]
        self.returning = []
        var bound = Bound.low
        listShort(below: bound)
        front = [UInt64](repeating: 0, count: heldByTopic.isEmpty ? 0 : topology.domains)
        defer { front = [] }
        for partition in pending.members where !frozen.contains(Int(partition)) {
            let partition = Int(partition)
            let census = census(of: partition)
            let staying = permitted(census, of: partition)
            var lacking = wantedReplicas(partition, staying) - staying.keeping
            if !former.isEmpty { former.removeAll() }
            while let first = returning.first, first.partition == partition {
                used[Int(first.node)] -= catalog.bytes[partition]
                former.append(first.node)
                returning.removeFirst()
            }
            while lacking > 0 {
                let slot = emptySlot(of: partition)
                guard slot >= 0 else { break }
                if bound == .low, totalBelowLow == 0 {
                    bound = .high
                    listShort(below: bound)
                }
                let node = nodeForMissing(partition, below: bound, former: former)
                guard node >= 0 else { break }
                lacking -= 1
                count += 1
                set(slot, to: node)
                isNew[slot] = !hadReplica(of: partition, on: node)
                if isNew[slot] { forced += 1 }
                if node == leaderBefore(partition), leader[partition] < 0 { setLeader(of: partition, to: node) }
            }
        }
        releaseReserved(all: false)
        return count
    }

    private mutating func nodeForMissing(_ partition: Int, below bound: Bound, former: [Int32]) -> Int32 {
        // With capacities, a better node may have got room since the partition's last replica was placed.
        let reached = accepted.isEmpty ? 0 : accepted[partition]
        if reached > 0 { accepted[partition] = 0 }
        defer { if reached > 0 { accepted[partition] = max(accepted[partition], reached) } }
        let usual = bestNode(for: partition, leaving: Self.none, below: bound)
        if usual >= 0 { return usual }
        // Rare: no node that is short may hold this replica.
        defer { listShort(below: bound) }
        for bound in bound == .low ? [Bound.high, .none] : [.none] {
            listShort(below: bound)
            let node = bestNode(for: partition, leaving: Self.none, below: bound)
            if node >= 0 { return node }
        }
        let node = lastResort(for: partition, former: former)
        // Without capacities, the cause is replicas that cannot move.
        if node >= 0 { isOverfull[partition] = true }
        return node
    }

    /// Moves replicas from nodes above their capacity to nodes with room, the largest first.
    mutating func relieve() {
        guard topology.hasCapacities else { return }
        completeLists()
        listShort(below: .none)
        for node in 0..<topology.count where topology.receives[node] && used[node] > topology.capacity[node] {
            var candidates: [(bytes: UInt64, slot: Int32)] = []
            var next = lists.first[node]
            while next >= 0 {
                let partition = Int(slotPartition[Int(next)])
                if !isBound(partition, node) { candidates.append((catalog.bytes[partition], next)) }
                next = lists.next(after: next)
            }
            candidates.sort { $0.bytes != $1.bytes ? $0.bytes > $1.bytes : $0.slot < $1.slot }
            for candidate in candidates where used[node] > topology.capacity[node] {
                let partition = Int(slotPartition[Int(candidate.slot)])
                let target = bestNode(for: partition, leaving: Int32(node), below: .none)
                guard target >= 0 else { continue }
                move(Int(candidate.slot), to: target)
            }
        }
    }
}
