extension Draft {
    /// Spreads each topic evenly over the nodes. It exchanges a replica on a node that has more of the topic for a
    /// replica of another topic on a node that has fewer, as long as this makes the counts by topic and node more even
    /// in sum.
    ///
    /// Replica counts, spread and rules stay as they are. Each exchange lowers Σ count² / weight over topics and nodes,
    /// so the search ends when no single exchange helps.
    ///
    /// O(nodes) for most exchanges, and O(replicas + topics × nodes) for each pass over the topics.
    mutating func balanceTopics() {
        guard !heldByTopic.isEmpty else { return }
        completeLists()
        var shelves = Shelves(self)
        let topics = catalog.partitionsByTopic
        var hasImproved: Bool
        repeat {
            hasImproved = false
            for partitions in topics where balanceTopic(of: partitions, &shelves) { hasImproved = true }
        } while hasImproved
    }

    /// Makes exchanges for one topic, which has these partitions, until none helps. Returns whether there were any.
    private mutating func balanceTopic(of partitions: Range<Int>, _ shelves: inout Shelves) -> Bool {
        let topic = Int(catalog.topic[partitions.lowerBound])
        guard let most = topology.members.min(by: { hasMore(of: topic, $0, than: $1) }),
            let least = topology.members.max(by: { hasMore(of: topic, $0, than: $1) }),
            topicGain(topic, from: Int(most), to: Int(least)) > 0
        else { return false }
        var order = topology.members.sorted { hasMore(of: topic, $0, than: $1) }
        var offers = Offers(of: partitions, self)
        var hasImproved = false
        while let exchange = exchange(of: topic, order, &offers, &shelves) {
            let (giver, taker) = (slots[exchange.offer], slots[exchange.answer])
            move(exchange.offer, to: taker)
            move(exchange.answer, to: giver)
            shelves.exchange(exchange.offer, exchange.answer)
            offers.items.append(exchange.offer, on: taker)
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
        of topic: Int, _ order: [Int32], _ offers: inout Offers, _ shelves: inout Shelves
    ) -> (offer: Int, answer: Int)? {
        for giver in order where !offers.isSpent[Int(giver)] {
            // If the gain is 0 with the node that has least, it is 0 with all others.
            guard let last = order.last, topicGain(topic, from: Int(giver), to: Int(last)) > 0 else { return nil }
            for taker in order.reversed() where !offers.isRefused(from: giver, by: taker) {
                let gain = topicGain(topic, from: Int(giver), to: Int(taker))
                if gain <= 0 { break }
                if let found = answer(to: &offers.items, of: topic, from: giver, to: taker, gain: gain, &shelves) {
                    return found
                }
                offers.noteRefusal(from: giver, by: taker)
            }
            offers.isSpent[Int(giver)] = true
        }
        return nil
    }

    /// By how much Σ count² / weight falls if one replica of a topic moves from `a` to `b`, multiplied by both weights.
    func topicGain(_ topic: Int, from a: Int, to b: Int) -> Int64 {
        let (x, y) = (Int64(heldByTopic[topic * topology.count + a]), Int64(heldByTopic[topic * topology.count + b]))
        return (2 * x - 1) * topology.weight[b] - (2 * y + 1) * topology.weight[a]
    }

    /// The replicas of a topic that each node can give up, and the searches that have failed. Those are not repeated
    /// until the next pass.
    private struct Offers {
        /// Those that have to be copied anyway come first.
        var items: TopicItems
        /// Whether each node has found no exchange with any other.
        var isSpent: [Bool]
        /// By giver and taker; empty for a giver without a refusal.
        private var refusals: [[Bool]]

        init(of partitions: Range<Int>, _ draft: borrowing Draft) {
            items = TopicItems(nodes: draft.topology.count)
            isSpent = Array(repeating: false, count: draft.topology.count)
            refusals = Array(repeating: [], count: draft.topology.count)
            for isNew in [true, false] {
                for slot in draft.range(of: partitions) where draft.slots[slot] >= 0 && draft.isNew[slot] == isNew {
                    items.append(slot, on: draft.slots[slot])
                }
            }
        }

        func isRefused(from giver: Int32, by taker: Int32) -> Bool {
            !refusals[Int(giver)].isEmpty && refusals[Int(giver)][Int(taker)]
        }

        mutating func noteRefusal(from giver: Int32, by taker: Int32) {
            if refusals[Int(giver)].isEmpty { refusals[Int(giver)] = Array(repeating: false, count: refusals.count) }
            refusals[Int(giver)][Int(taker)] = true
        }
    }

    /// How many replicas are compared, from the first suitable one on.
    private static let enough = 256

    /// Finds a replica of another topic that can move the other way, and the offer that it is exchanged for.
    private func answer(
        to offers: inout TopicItems, of topic: Int, from giver: Int32, to taker: Int32, gain: Int64,
        _ shelves: inout Shelves
    ) -> (offer: Int, answer: Int)? {
        func isOffered(_ slot: Int) -> Bool { slots[slot] == giver && canMove(slot, to: taker) }
        // Between two racks often no replica can move at all.
        guard let first = offers.next(on: giver, where: isOffered) else { return nil }
        let shelf = shelves.entries[Int(taker)]
        var best: (gain: Int64, offer: Int, answer: Int, position: Int)?
        var left = Self.enough
        var position = shelves.start[Int(taker)]
        for _ in shelf.indices {
            if best != nil { left -= 1 }
            if left == 0 { break }
            position = position + 1 < shelf.count ? position + 1 : 0
            let (slot, other) = (Int(shelf[position].slot), Int(shelf[position].topic))
            if other == topic { continue }
            let back = topicGain(other, from: Int(taker), to: Int(giver))
            if gain + back <= 0 { continue }
            // A replica that has to be copied anyway is worth as much as the gain for the topic.
            let worth = isNew[slot] ? back + gain : back
            guard worth > best?.gain ?? .min, canMove(slot, to: giver) else { continue }
            let offer =
                haveCapacity(first, slot) ? first : offers.next(on: giver) { isOffered($0) && haveCapacity($0, slot) }
            if let offer { best = (worth, offer, slot, position) }
        }
        guard let best else { return nil }
        shelves.start[Int(taker)] = best.position
        return (best.offer, best.answer)
    }

    /// The replicas on each node. Unlike `lists`, their order does not depend on earlier plans. They are shuffled, so
    /// that a search need not pass a whole topic to reach the next one.
    private struct Shelves {
        private(set) var entries: [[(slot: Int32, topic: Int32)]]
        /// Where the last exchange was found on each node. The next search begins there.
        var start: [Int]
        private var position: [Int32]
        private var owner: [Int32]

        init(_ draft: borrowing Draft) {
            entries = Array(repeating: [], count: draft.held.count)
            start = [Int](repeating: 0, count: draft.held.count)
            position = [Int32](repeating: 0, count: draft.slots.count)
            owner = draft.slots
            for slot in draft.slots.indices where draft.slots[slot] >= 0 {
                let (node, partition) = (Int(draft.slots[slot]), Int(draft.slotPartition[slot]))
                let last = entries[node].count
                entries[node].append((Int32(slot), draft.catalog.topic[partition]))
                entries[node].swapAt(last, Int(mix(partition, node) % UInt64(last + 1)))
            }
            for shelf in entries {
                for (place, entry) in shelf.enumerated() { position[Int(entry.slot)] = Int32(place) }
            }
        }

        /// Exchanges two replicas.
        mutating func exchange(_ a: Int, _ b: Int) {
            let entry = entries[Int(owner[a])][Int(position[a])]
            entries[Int(owner[a])][Int(position[a])] = entries[Int(owner[b])][Int(position[b])]
            entries[Int(owner[b])][Int(position[b])] = entry
            owner.swapAt(a, b)
            position.swapAt(a, b)
        }
    }

    /// Whether a replica can move to a node, whatever its size.
    @inline(__always)
    private func canMove(_ slot: Int, to node: Int32) -> Bool {
        let partition = Int(slotPartition[slot])
        return hasRoom(partition, in: Int(topology.home[Int(node)]), leaving: slots[slot]) && !holds(partition, node)
            && permits(partition, Int(node)) && !avoids(partition, Int(node))
            && !isFixed(partition, Int(slots[slot]))
    }

    /// Whether the nodes of two slots have the capacity to exchange their replicas.
    private func haveCapacity(_ a: Int, _ b: Int) -> Bool {
        guard topology.hasCapacities else { return true }
        let (p, q) = (Int(slotPartition[a]), Int(slotPartition[b]))
        let (x, y) = (Int(slots[a]), Int(slots[b]))
        return used[x] - catalog.bytes[p] + catalog.bytes[q] <= topology.capacity[x]
            && used[y] - catalog.bytes[q] + catalog.bytes[p] <= topology.capacity[y]
    }
}
