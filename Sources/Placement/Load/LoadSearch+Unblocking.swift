/// Steps that pay only together.
///
/// A node with two very large items stays above its limit, because each of them would strain any other node more. But
/// that node could then give up small items. And if the first node is left with too little, it can be filled again.
extension LoadSearch {
    /// How many items are tried for a node, how many other nodes, and how many attempts may fail in one round.
    private static let itemsTried: Int = 4
    private static let nodesTried: Int = 3
    private static let mostFailures: Int = 64
    /// How many of a node's best items are examined for whether they fit on the node that is lifted.
    private static let itemsExamined: Int = 32
    /// The steps of an attempt count at a part of their price, one in so many: nothing cheaper lowers this peak.
    private static let discount: Int64 = 4
    /// A distance from a limit is worth several steps from this many trifles on.
    private static let leastTrifles: Int64 = 4

    /// Tries to relieve and to lift the nodes that no single step helps.
    mutating func unblock(_ draft: inout Draft) {
        var failures = 0
        for node in overloaded(in: draft) where failures < Self.mostFailures {
            guard excess(of: node) > limits[Int(node)].trifle * Self.leastTrifles else { continue }
            failures += attempt(steps(from: node, in: draft), in: &draft)
        }
        // A node that leads too little is no harm that is worth several changes.
        guard role == .replica, let lifted else { return }
        failures = 0
        for node in underloaded(in: draft) where failures < Self.mostFailures {
            guard limits[Int(node)].lack(amounts[Int(node)]) > limits[Int(node)].trifle * Self.leastTrifles else {
                continue
            }
            failures += attempt(steps(to: node, for: lifted, in: draft), in: &draft)
        }
    }

    /// The first steps that may relieve a node.
    private func steps(from source: Int32, in draft: borrowing Draft) -> [(item: Int, target: Int32)] {
        var steps: [(item: Int, target: Int32)] = []
        // The shortfall that a large item leaves behind does not count, because the attempt fills it.
        let rated = rated(on: source, removing: excess(of: source)) {
            excess(of: source) - limits[Int(source)].excess(amounts[Int(source)] - $0)
        }
        for item in rated.prefix(Self.itemsTried) {
            var targets: [Int32] = []
            while targets.count < Self.nodesTried, let step = bestStep(for: item, in: draft, barred: targets) {
                targets.append(step.target)
                steps.append((item, step.target))
            }
        }
        return steps
    }

    /// The first steps that may lift a node, from the nodes that have most.
    private func steps(to target: Int32, for part: Load.Part, in draft: borrowing Draft) -> [(item: Int, target: Int32)]
    {
        var steps: [(item: Int, target: Int32)] = []
        for source in givers(of: part, to: target, in: draft).prefix(Self.mostIdleGivers)
        where steps.count < Self.itemsTried * Self.nodesTried {
            let rated = rated(on: source, removing: shortfall(of: target)) {
                lift(of: target, with: $0) + relief(of: source, without: $0)
            }
            var found = 0
            for item in rated.prefix(Self.itemsExamined)
            where found < Self.itemsTried && step(of: item, to: target, in: draft) != nil {
                steps.append((item, target))
                found += 1
            }
        }
        return steps
    }

    /// The items of a node by their gain for their size. One that removes all of a strain is better than many small
    /// ones.
    private func rated(on source: Int32, removing strain: Int64, gain: (Load) -> Int64) -> [Int] {
        var rated: [(rating: Int64, item: Int)] = []
        for entry in items[source] {
            let (gain, size) = (gain(load(of: entry)), load(of: entry).sum)
            if gain > 0 { rated.append((min(gain, 1 << 42) << 20 / (size + strain), Int(entry.item))) }
        }
        return rated.sorted { ($1.rating, $0.item) < ($0.rating, $1.item) }.map(\.item)
    }

    /// Tries first steps until one succeeds.
    ///
    /// - Returns: How many have failed, and at least 1 if none has succeeded.
    private mutating func attempt(_ steps: [(item: Int, target: Int32)], in draft: inout Draft) -> Int {
        steps.firstIndex { attempt($0.item, to: $0.target, in: &draft) } ?? max(1, steps.count)
    }

    /// Takes a step, relieves its target, and fills its source if the step has left that short. Undoes everything
    /// unless all steps together are worth their price.
    private mutating func attempt(_ item: Int, to target: Int32, in draft: inout Draft) -> Bool {
        let source = node(of: item, in: draft)
        let (before, shortfallBefore) = (strain, shortfall(of: source))
        let (outer, preferred) = (trail, prefersMoved)
        // The next plan does not know what this one has moved, and has to fail at the same attempts.
        (trail, prefersMoved) = ([], false)
        move(item, to: target, in: &draft)
        relieve(target, keeping: item, in: &draft)
        if role == .replica, let lifted, shortfall(of: source) > shortfallBefore {
            fill(source, with: lifted, in: &draft)
        }
        // The target may be blocked as well: it has to pass on a large item, or the room is two nodes away.
        if outer == nil, !trailPays(since: before, in: draft) {
            _ = attempt(self.steps(from: target, in: draft).filter { $0.item != item }, in: &draft)
        }
        let pays = trailPays(since: before, in: draft)
        let steps = trail.take() ?? []
        for (item, source) in steps.reversed() where !pays { move(item, to: source, in: &draft) }
        (trail, prefersMoved) = (outer.map { pays ? $0 + steps : $0 }, preferred)
        return pays
    }

    /// Takes a step, relieves its target and fills its source. Undoes everything if the strain has risen.
    mutating func attemptWithoutStrain(_ item: Int, to target: Int32, in draft: inout Draft) -> Bool {
        let source = node(of: item, in: draft)
        let (before, excessBefore, shortfallBefore) = (strain, excess(of: target), shortfall(of: source))
        trail = []
        move(item, to: target, in: &draft)
        if excess(of: target) > excessBefore {
            takeSteps(among: offers(on: target, to: nil, keeping: item), to: nil, in: &draft) {
                $0.strain > before && $0.excess(of: target) > 0
            }
        }
        if strain > before, shortfall(of: source) > shortfallBefore { lift(source, in: &draft) }
        let steps = trail.take() ?? []
        guard strain > before else { return true }
        for (item, source) in steps.reversed() { move(item, to: source, in: &draft) }
        return false
    }

    /// Whether the steps of an attempt have lowered the strain enough for their price.
    private func trailPays(since before: Int64, in draft: borrowing Draft) -> Bool {
        var price: Int64 = 0
        for (item, _) in trail ?? [] { price += loads.mean + load(of: item, in: draft).bytes }
        return isWorth(before - strain, price / Self.discount)
    }
}
