/// Keeps the replicas and the leaders of each topic within their `TopicLimits`, as far as this adds no strain.
extension LoadSearch {
    /// How a node misses the limits of a topic.
    private enum Miss {
        case tooFew, tooMany
    }

    /// How many exchanges may fail for a node and a topic, and in one round.
    private static let exchangesTried: Int = 6
    private static let mostFailedExchanges: Int = 256

    /// Whether a node has too many items of a partition's topic.
    @inline(__always)
    func gathers(_ partition: Int, on node: Int32, adding added: Int32 = 0, in draft: borrowing Draft) -> Bool {
        distance(of: node, from: { $0.most }, partition, in: draft).map { $0 + added > 0 } ?? false
    }

    /// Whether an item has to stay, because its node would have too few of its topic.
    @inline(__always)
    func isNeededForTopic(_ item: Int, in draft: borrowing Draft) -> Bool {
        guard respectsTopics else { return false }
        let spare = distance(
            of: node(of: item, in: draft), from: { $0.least }, partition(of: item, in: draft), in: draft)
        return spare.map { $0 <= 0 } ?? false
    }

    /// Whether a step takes both nodes farther from their shares of a partition's topic.
    func skewsTopic(_ partition: Int, from source: Int32, to target: Int32, in draft: borrowing Draft) -> Bool {
        guard let spare = distance(of: source, from: { $0.low }, partition, in: draft),
            let surplus = distance(of: target, from: { $0.high }, partition, in: draft)
        else { return false }
        return spare <= 0 && surplus >= 0
    }

    /// By how many items of a partition's topic a node is above a limit; `nil` if the topic has none.
    @inline(__always)
    private func distance(
        of node: Int32, from limit: (TopicLimits.Band) -> Int32, _ partition: Int, in draft: borrowing Draft
    ) -> Int32? {
        guard let band = topicLimits[draft.catalog.topic[partition], node] else { return nil }
        return itemsOfTopic(partition, on: node, in: draft) - limit(band)
    }

    @inline(__always)
    private func itemsOfTopic(_ partition: Int, on node: Int32, in draft: borrowing Draft) -> Int32 {
        role == .replica
            ? draft.heldOfTopic(partition, Int(node))
            : ledByTopic[Int(draft.catalog.topic[partition]) * draft.topology.count + Int(node)]
    }

    @inline(__always)
    private func has(_ miss: Miss, of partition: Int, on node: Int32, in draft: borrowing Draft) -> Bool {
        miss == .tooMany
            ? gathers(partition, on: node, in: draft)
            : distance(of: node, from: { $0.least }, partition, in: draft) ?? 0 < 0
    }

    /// How many items a node can give to one with too few, or take from one with too many, until it has its share.
    private func leeway(of node: Int32, for miss: Miss, _ partition: Int, in draft: borrowing Draft) -> Int32 {
        miss == .tooFew
            ? distance(of: node, from: { $0.low }, partition, in: draft) ?? 0
            : -(distance(of: node, from: { $0.high }, partition, in: draft) ?? 0)
    }

    /// Makes one round over all topics. O(topics × nodes) if all are within their limits.
    ///
    /// - Returns: Whether anything has moved.
    @discardableResult
    mutating func spreadTopics(_ draft: inout Draft) -> Bool {
        var (hasMoved, failures) = (false, 0)
        for partitions in topicLimits.topics where !draft.isUnbalanced(partitions.lowerBound) {
            let first = partitions.lowerBound
            for miss in [Miss.tooFew, .tooMany] {
                let nodes = draft.topology.members.filter { has(miss, of: first, on: $0, in: draft) }
                guard !nodes.isEmpty else { continue }
                var items = items(of: partitions, for: miss, in: draft)
                for node in nodes {
                    if correct(miss, of: first, on: node, &items, in: &draft) { hasMoved = true }
                    while has(miss, of: first, on: node, in: draft), failures < Self.mostFailedExchanges,
                        exchange(for: miss, of: first, on: node, &items, &failures, in: &draft)
                    {
                        hasMoved = true
                    }
                }
            }
        }
        return hasMoved
    }

    /// The items of a topic that can move. A node with too many gives up the smallest. One with too few gets a random
    /// sample, and so its share of the topic's load as well.
    private func items(of partitions: Range<Int>, for miss: Miss, in draft: borrowing Draft) -> TopicItems {
        var found: [(order: UInt64, item: Int)] = []
        for item in role == .replica ? draft.range(of: partitions) : partitions {
            let (partition, node) = (partition(of: item, in: draft), Int(node(of: item, in: draft)))
            guard node >= 0, isBalanced(item, in: draft) else { continue }
            let order = miss == .tooFew ? mix(partition, node) >> 1 : UInt64(loads[partition, role].sum)
            found.append((prefersMoved && isMoved(item, in: draft) ? order : order | 1 << 63, item))
        }
        var items = TopicItems(nodes: draft.topology.count)
        for (_, item) in found.sorted(by: <) { items.append(item, on: node(of: item, in: draft)) }
        return items
    }

    /// The nodes that can make up for a miss. Those with most leeway come first, and then those whose load gains most.
    private func partners(of node: Int32, for miss: Miss, _ partition: Int, in draft: borrowing Draft) -> [Int32] {
        let home = draft.topology.home
        var found: [(Int32, Int64, node: Int32)] = []
        for other in draft.topology.members
        where role == .leader || !staysInDomain || home[Int(other)] == home[Int(node)] {
            let leeway = leeway(of: other, for: miss, partition, in: draft)
            guard leeway > 0 else { continue }
            let fullness = limits[Int(other)].fullness(amounts[Int(other)], adding: loads[partition, role])
            found.append((-leeway, miss == .tooFew ? -fullness : fullness, other))
        }
        return found.sorted(by: <).map(\.node)
    }

    /// Takes single steps that strain neither node, with each partner in turn. A node with too few gets its share.
    private mutating func correct(
        _ miss: Miss, of partition: Int, on node: Int32, _ items: inout TopicItems, in draft: inout Draft
    ) -> Bool {
        var partners = partners(of: node, for: miss, partition, in: draft)[...]
        var hasMoved = false
        while miss == .tooFew
            ? leeway(of: node, for: miss, partition, in: draft) < 0 : gathers(partition, on: node, in: draft),
            let partner = partners.popFirst()
        {
            let (source, target) = miss == .tooFew ? (partner, node) : (node, partner)
            let item = items.next(on: source) { item in
                self.node(of: item, in: draft) == source
                    && limits[Int(source)].canSpare(load(of: item, in: draft), of: amounts[Int(source)])
                    && limits[Int(target)].canAdd(load(of: item, in: draft), to: amounts[Int(target)])
                    && step(of: item, to: target, in: draft) != nil
            }
            guard let item else { continue }
            move(item, to: target, in: &draft)
            noteSpreading(item, from: source, in: &draft)
            hasMoved = true
            if leeway(of: partner, for: miss, partition, in: draft) > 0 { partners.append(partner) }
        }
        return hasMoved
    }

    /// Takes one step that strains a node, if the other node or steps of other items make up for it.
    private mutating func exchange(
        for miss: Miss, of partition: Int, on node: Int32, _ items: inout TopicItems, _ failures: inout Int,
        in draft: inout Draft
    ) -> Bool {
        var partners = partners(of: node, for: miss, partition, in: draft)[...]
        let limit = failures + Self.exchangesTried
        while failures < limit, let partner = partners.popFirst() {
            let (source, target) = miss == .tooFew ? (partner, node) : (node, partner)
            let item = items.next(on: source) {
                self.node(of: $0, in: draft) == source && step(of: $0, to: target, in: draft) != nil
            }
            guard let item else { continue }
            if attemptWithoutStrain(item, to: target, in: &draft) {
                noteSpreading(item, from: source, in: &draft)
                return true
            }
            failures += 1
            partners.append(partner)
        }
        return false
    }

    private func noteSpreading(_ item: Int, from source: Int32, in draft: inout Draft) {
        let partition = partition(of: item, in: draft)
        let count = itemsOfTopic(partition, on: source, in: draft) + 1
        draft.loadReasons?.noteGathering(role, of: partition, on: source, count: count)
    }
}
