/// The rule: of some items, move the one whose step removes the most strain for its price.
extension LoadSearch {
    /// An item that may move, and the most that its step can be worth.
    typealias Offer = (entry: NodeItems.Entry, source: Int32, worth: UInt64)

    /// After how many items in a row without a step the search for a replica's step ends, in a large cluster.
    private static let leastPatience: Int = 48
    /// About 7 % of a worth. Without it, each step would make all equal items be examined again.
    private static let slack: UInt64 = 48
    /// All items are rated again once this part of them, one in so many, was found outdated since the last step.
    private static let outdatedPart: Int = 32
    /// A step that gathers a topic on a node is worth about a fifth less.
    private static let gatheringPenalty: UInt64 = 160

    /// The items of a node whose step may be worth its price.
    ///
    /// - Parameters:
    ///   - target: the node that receives; `nil`: the best one for each item.
    ///   - kept: an item that stays.
    func offers(on source: Int32, to target: Int32?, keeping kept: Int? = nil) -> [Offer] {
        var offers: [Offer] = []
        for entry in items[source] where Int(entry.item) != kept {
            let worth = mostWorth(of: entry, from: source, to: target)
            if worth > 0 { offers.append((entry, source, worth)) }
        }
        return offers
    }

    /// The partitions that a node holds, and whose leadership may be worth handing to it.
    mutating func leaderships(for target: Int32, in draft: borrowing Draft) -> [Offer] {
        var slot = heldPartitions[Int(target)].isEmpty ? draft.lists.first[Int(target)] : Draft.none
        while slot >= 0 {
            heldPartitions[Int(target)].append(draft.slotPartition[Int(slot)])
            slot = draft.lists.next(after: slot)
        }
        var offers: [Offer] = []
        for partition in heldPartitions[Int(target)].lazy.map(Int.init) {
            let source = draft.leader[partition]
            guard source >= 0, source != target, draft.topology.receives[Int(source)], isBalanced(partition, in: draft)
            else { continue }
            let entry = entry(for: partition, in: draft)
            let worth = mostWorth(of: entry, from: source, to: target)
            if worth > 0 { offers.append((entry, source, worth)) }
        }
        return offers
    }

    /// Moves items, the most worthwhile first, while a condition holds.
    ///
    /// A step lowers what the others are worth. So an item is examined again only when it is the best by its old worth.
    /// The longer no step is taken, the more of that worth it may have lost. O(offers × log offers).
    mutating func takeSteps(
        among offers: consuming [Offer], to target: Int32?, in draft: inout Draft,
        while isWanted: (borrowing Self) -> Bool
    ) {
        // Their order depends on earlier changes.
        offers.sort { $0.entry.item < $1.entry.item }
        var candidates = Self.heap(offers)
        // The fewer nodes there are, the more each item matters, and the more time there is.
        let patience = role == .replica ? max(Self.leastPatience, 8_192 / draft.topology.count) : .max
        var (misses, outdated) = (0, 0)
        while let top = candidates.top, misses < patience, isWanted(self) {
            let (entry, source, _) = offers[Int(top.slot)]
            let item = Int(entry.item)
            var worth = mostWorth(of: entry, from: source, to: target)
            if worth > 0, worth + Self.slack >= top.worth {
                let step = target.map { self.step(of: item, to: $0, in: draft) } ?? bestStep(for: item, in: draft)
                worth = step.map { self.worth(of: $0, entry, from: source) } ?? 0
                if let step, worth > 0,
                    worth + Self.slack * UInt64(1 + misses * Self.leastPatience / patience) >= top.worth
                {
                    candidates.removeTop()
                    move(item, to: step.target, in: &draft)
                    (misses, outdated) = (0, 0)
                    continue
                }
                misses += 1
            } else if outdated < candidates.count / Self.outdatedPart {
                outdated += 1
            } else {
                // When a part of the load reaches its limit, all items lose worth. One pass is cheaper than the heap.
                candidates.lowerAll { mostWorth(of: offers[Int($0)].entry, from: offers[Int($0)].source, to: target) }
                outdated = 0
                continue
            }
            if worth > 0 { candidates.updateTop(target: Draft.none, worth: worth) } else { candidates.removeTop() }
        }
    }

    /// The candidates are the positions of the offers.
    private static func heap(_ offers: borrowing [Offer]) -> CandidateHeap {
        var candidates = CandidateHeap()
        for position in offers.indices {
            candidates.append(
                CandidateHeap.Candidate(slot: Int32(position), target: Draft.none, worth: offers[position].worth),
                hash: mix(Int(offers[position].entry.partition), Int(offers[position].source)))
        }
        candidates.order()
        return candidates
    }

    private func worth(of step: Step, _ entry: NodeItems.Entry, from source: Int32) -> UInt64 {
        let worth = worth(relief(of: source, without: load(of: entry)) - step.harm, price: price(of: entry))
        return worth > 0 && step.gathers ? worth - Self.gatheringPenalty : worth
    }

    /// What the step of an item to a node is worth; without a node, a step that does no harm.
    @inline(__always)
    private func mostWorth(of entry: NodeItems.Entry, from source: Int32, to target: Int32?) -> UInt64 {
        var gain = relief(of: source, without: load(of: entry))
        if let target { gain -= harm(to: target, with: load(of: entry)) }
        return worth(gain, price: price(of: entry))
    }

    /// The logarithm of a gain for its price, with 512 steps for a factor of two; 0 if the gain is too small.
    @inline(__always)
    private func worth(_ gain: Int64, price: Int64) -> UInt64 {
        guard isWorth(gain, price) else { return 0 }
        let ratio = UInt64(min(gain, 1 << 42)) << 21 / UInt64(price)
        let exponent = UInt64(63 - ratio.leadingZeroBitCount)
        return exponent << 9 | (ratio << (63 - exponent)) >> 54 & 511
    }
}
