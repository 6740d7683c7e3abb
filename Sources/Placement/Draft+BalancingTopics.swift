extension Draft {
    /// Spreads each topic evenly over the nodes. It exchanges a replica on a node that has more of the topic for a
    /// replica of another topic on a node that has fewer, as long as this makes the counts by topic and node more even
    /// in sum.
    ///
    /// Replica counts, spread and rules stay as they are. Each exchange lowers Σ count² / weight over topics and nodes,
    /// so the search ends when no single exchange helps.
    ///
    /// O(replicas of a topic on a node + nodes) for most exchanges, and O(replicas of a node) for a pair of nodes
    /// without an exchange.
    mutating func balanceTopics() {
        guard !heldByTopic.isEmpty else { return }
        completeLists()
        var shelves = Shelves(self)
        var hasImproved: Bool
        repeat {
            hasImproved = false
            var first = 0
            while first < catalog.count {
                var end = first + 1
                while end < catalog.count, catalog.topic[end] == catalog.topic[first] { end += 1 }
                if balanceTopic(of: first..<end, &shelves) { hasImproved = true }
                first = end
            }
        } while hasImproved
    }

    /// Makes exchanges for one topic, which has these partitions, until none helps. Returns whether there were any.
    private mutating func balanceTopic(of partitions: Range<Int>, _ shelves: inout Shelves) -> Bool {
        let topic = Int(catalog.topic[partitions.lowerBound])
        var order = topology.members.sorted { hasMore(of: topic, $0, than: $1) }
        var hasImproved = false
        while let exchange = exchange(of: partitions, topic, order, &shelves) {
            let (giver, taker) = (slots[exchange.offer], slots[exchange.answer])
            move(exchange.offer, to: taker)
            move(exchange.answer, to: giver)
            shelves.exchange(exchange.offer, exchange.answer)
            settle(giver, in: &order, of: topic)
            settle(taker, in: &order, of: topic)
            hasImproved = true
        }
        return hasImproved
    }

    /// Whether a node has more of a topic than another one, relative to their weights. Between equal nodes the order of
    /// their ids decides.
    private func hasMore(of topic: Int, _ a: Int32, than b: Int32) -> Bool {
        let (x, y) = (
            Int64(heldByTopic[topic * topology.count + Int(a)]) * topology.weight[Int(b)],
            Int64(heldByTopic[topic * topology.count + Int(b)]) * topology.weight[Int(a)]
        )
        return x != y ? x > y : a < b
    }

    /// Moves a node whose count has changed to its new place in the order.
    private func settle(_ node: Int32, in order: inout [Int32], of topic: Int) {
        guard var position = order.firstIndex(of: node) else { return }
        while position > 0, hasMore(of: topic, node, than: order[position - 1]) {
            order.swapAt(position, position - 1)
            position -= 1
        }
        while position + 1 < order.count, hasMore(of: topic, order[position + 1], than: node) {
            order.swapAt(position, position + 1)
            position += 1
        }
    }

    /// Finds an exchange for one topic, between the two nodes with the largest difference that allow one.
    private func exchange(
        of partitions: Range<Int>, _ topic: Int, _ order: [Int32], _ shelves: inout Shelves
    ) -> (offer: Int, answer: Int)? {
        for giver in order {
            // If the gain is 0 with the node that has least, it is 0 with all others.
            guard let last = order.last, topicGain(topic, from: Int(giver), to: Int(last)) > 0 else { return nil }
            let offers = offers(of: partitions, on: giver, shelves)
            if offers.isEmpty { continue }
            for taker in order.reversed() {
                let gain = topicGain(topic, from: Int(giver), to: Int(taker))
                if gain <= 0 { break }
                if let found = answer(to: offers, of: topic, from: giver, to: taker, gain: gain, &shelves) {
                    return found
                }
            }
        }
        return nil
    }

    /// By how much Σ count² / weight falls if one replica of a topic moves from `a` to `b`, multiplied by both weights.
    func topicGain(_ topic: Int, from a: Int, to b: Int) -> Int64 {
        let (x, y) = (Int64(heldByTopic[topic * topology.count + a]), Int64(heldByTopic[topic * topology.count + b]))
        return (2 * x - 1) * topology.weight[b] - (2 * y + 1) * topology.weight[a]
    }

    /// The replicas of a topic that a node can give up. Those that have to be copied anyway come first.
    private func offers(of partitions: Range<Int>, on giver: Int32, _ shelves: Shelves) -> [Int] {
        var offers: [Int] = []
        if partitions.count < Int(held[Int(giver)]) {
            for partition in partitions {
                guard let slot = range(partition).first(where: { slots[$0] == giver }) else { continue }
                if !isFixed(partition, Int(giver)) { offers.append(slot) }
            }
        } else {
            for slot in shelves.slots[Int(giver)] {
                let partition = Int(slotPartition[Int(slot)])
                if partitions.contains(partition), !isFixed(partition, Int(giver)) { offers.append(Int(slot)) }
            }
            offers.sort()
        }
        return offers.filter { isNew[$0] } + offers.filter { !isNew[$0] }
    }

    /// How many suitable replicas are compared.
    private static let enough = 256

    /// Finds a replica of another topic that can move the other way, and the offer that it is exchanged for.
    private func answer(
        to offers: [Int], of topic: Int, from giver: Int32, to taker: Int32, gain: Int64, _ shelves: inout Shelves
    ) -> (offer: Int, answer: Int)? {
        let shelf = shelves.slots[Int(taker)]
        var best: (gain: Int64, offer: Int, answer: Int, position: Int)?
        var left = Self.enough
        var position = shelves.start[Int(taker)]
        for _ in shelf.indices {
            position = position + 1 < shelf.count ? position + 1 : 0
            let slot = Int(shelf[position])
            let partition = Int(slotPartition[slot])
            if Int(catalog.topic[partition]) == topic || isFixed(partition, Int(taker)) { continue }
            let back = topicGain(Int(catalog.topic[partition]), from: Int(taker), to: Int(giver))
            if gain + back <= 0 { continue }
            if left <= 0, best != nil { break }
            left -= 1
            // A replica that has to be copied anyway is worth as much as the gain for the topic.
            let worth = isNew[slot] ? back + gain : back
            if worth <= best?.gain ?? .min { continue }
            guard let offer = offers.first(where: { isExchangeable($0, slot) }) else { continue }
            best = (worth, offer, slot, position)
        }
        guard let best else { return nil }
        shelves.start[Int(taker)] = best.position
        return (best.offer, best.answer)
    }

    /// The replicas on each node. Unlike `lists`, their order does not depend on earlier plans.
    private struct Shelves {
        private(set) var slots: [[Int32]]
        /// Where the last exchange was found on each node. The next one is mostly near.
        var start: [Int]
        private var position: [Int32]

        init(_ draft: borrowing Draft) {
            slots = draft.held.map { count in
                var shelf: [Int32] = []
                shelf.reserveCapacity(Int(count))
                return shelf
            }
            start = [Int](repeating: 0, count: draft.held.count)
            position = [Int32](repeating: 0, count: draft.slots.count)
            for slot in draft.slots.indices where draft.slots[slot] >= 0 {
                let node = Int(draft.slots[slot])
                position[slot] = Int32(truncatingIfNeeded: slots[node].count)
                slots[node].append(Int32(truncatingIfNeeded: slot))
            }
            owner = draft.slots
        }

        private var owner: [Int32]

        /// Exchanges two replicas.
        mutating func exchange(_ a: Int, _ b: Int) {
            slots[Int(owner[a])][Int(position[a])] = Int32(truncatingIfNeeded: b)
            slots[Int(owner[b])][Int(position[b])] = Int32(truncatingIfNeeded: a)
            owner.swapAt(a, b)
            position.swapAt(a, b)
        }
    }

    /// Whether the replicas in two slots can change places.
    private func isExchangeable(_ a: Int, _ b: Int) -> Bool {
        let (p, q) = (Int(slotPartition[a]), Int(slotPartition[b]))
        guard p != q, !holds(p, slots[b]), !holds(q, slots[a]), permits(p, Int(slots[b])), permits(q, Int(slots[a])),
            hasRoom(p, in: Int(topology.home[Int(slots[b])]), leaving: slots[a]),
            hasRoom(q, in: Int(topology.home[Int(slots[a])]), leaving: slots[b])
        else { return false }
        guard topology.hasCapacities else { return true }
        let (x, y) = (Int(slots[a]), Int(slots[b]))
        return used[x] - catalog.bytes[p] + catalog.bytes[q] <= topology.capacity[x]
            && used[y] - catalog.bytes[q] + catalog.bytes[p] <= topology.capacity[y]
    }
}
