/// How many replicas or leaders each node should have: its fair share, exact, rounded down and rounded up.
///
/// The shares are proportional to the weights, as far as the capacities of the domains allow ("water filling"): all
/// shares rise evenly, those in a full domain stop, and the others continue. All arithmetic is exact.
struct Shares {
    /// `ideal` counts in 1/1024.
    static let fraction: Int64 = 1024

    /// The share rounded down.
    private(set) var low: [Int32]
    /// The share rounded up.
    private(set) var high: [Int32]
    /// The share in 1/1024, rounded down.
    private(set) var ideal: [Int64]

    /// The limits for the shares.
    struct Limits {
        /// The parent of each domain, -1 for the root. Parents come before their children.
        var parent: [Int32]
        /// The innermost domain of each node.
        var home: [Int32]
        /// The most that each domain can hold.
        var domainCapacity: [Int64]
        /// The weight of each node. A node without weight holds exactly its capacity.
        var weight: [Int64]
        /// The most that each node can hold.
        var nodeCapacity: [Int64]
        /// The least that each domain holds, as far as its nodes can; empty: nothing.
        var domainFloor: [Int64] = []
    }

    /// Shares for no nodes.
    init() { (low, high, ideal) = ([], [], []) }

    /// Divides `total` among the nodes.
    ///
    /// O(domains that fill up × (nodes + domains)). What does not fit is left over.
    init(of total: Int64, within limits: Limits) {
        var (limits, isRaised) = (limits, [Bool](repeating: false, count: limits.parent.count))
        self = Shares(of: total, within: limits, raised: isRaised)
        guard !limits.domainFloor.isEmpty else { return }
        func sums(_ amounts: [Int64]) -> [Int64] {
            var sums = [Int64](repeating: 0, count: limits.parent.count)
            for node in amounts.indices { sums[Int(limits.home[node])] += amounts[node] }
            for domain in sums.indices.dropFirst().reversed() { sums[Int(limits.parent[domain])] += sums[domain] }
            return sums
        }
        let floors = zip(limits.domainFloor, sums(limits.nodeCapacity)).map { min($0, $1) }
        // A domain below its floor gets exactly that. This lowers the others, which may then be below theirs.
        while true {
            let held = sums(ideal)
            guard
                let domain = floors.indices.dropFirst()
                    .first(where: { !isRaised[$0] && held[$0] < floors[$0] * Self.fraction })
            else { return }
            (isRaised[domain], limits.domainCapacity[domain]) = (true, floors[domain])
            self = Shares(of: total, within: limits, raised: isRaised)
        }
    }

    /// - Parameter raised: the domains that hold exactly their capacity.
    private init(of total: Int64, within limits: Limits, raised: [Bool]) {
        let count = limits.home.count
        low = [Int32](repeating: 0, count: count)
        high = low
        ideal = [Int64](repeating: 0, count: count)
        for node in 0..<count where limits.weight[node] == 0 { set(node, limits.nodeCapacity[node], 1) }
        var filling = Filling(limits, raised: raised)
        // A full domain is filled separately.
        var open: [(domain: Int, budget: Int64)] = [(0, min(total, limits.domainCapacity[0]))]
        while let (domain, budget) = open.popLast() {
            let level = filling.level(of: domain, budget: budget)
            for node in 0..<count where limits.weight[node] > 0 && filling.stop[node] == domain {
                if filling.isFull[node] {
                    set(node, limits.nodeCapacity[node], 1)
                } else {
                    set(node, level.amount * limits.weight[node], level.weight)
                }
            }
            for full in filling.fullDomains { open.append((full, limits.domainCapacity[full])) }
        }
    }

    private mutating func set(_ node: Int, _ amount: Int64, _ parts: Int64) {
        let (whole, rest) = amount.quotientAndRemainder(dividingBy: max(1, parts))
        low[node] = Int32(whole)
        high[node] = Int32(rest > 0 ? whole + 1 : whole)
        ideal[node] = whole * Self.fraction + rest * Self.fraction / max(1, parts)
    }
}

/// The rising level in one domain of a `Shares` computation.
private struct Filling {
    let limits: Shares.Limits
    /// The domains that are full from the beginning.
    let raised: [Bool]
    /// For each node the topmost full domain above it, or else the domain that is being filled; -1 for nodes outside.
    var stop: [Int]
    /// Whether a node holds as much as it can.
    var isFull: [Bool]
    /// The topmost domains that are full.
    var fullDomains: [Int] = []

    init(_ limits: Shares.Limits, raised: [Bool]) {
        self.limits = limits
        self.raised = raised
        stop = [Int](repeating: -1, count: limits.home.count)
        isFull = [Bool](repeating: false, count: limits.home.count)
    }

    /// Raises the level in `top` until `budget` is used up. A node outside the full domains then gets `amount * its
    /// weight / weight`.
    mutating func level(of top: Int, budget: Int64) -> (amount: Int64, weight: Int64) {
        let domains = limits.parent.count
        var inside = [Bool](repeating: false, count: domains)
        var full = raised
        inside[top] = true
        for domain in top + 1..<max(domains, top + 1) { inside[domain] = inside[Int(limits.parent[domain])] }
        for node in limits.home.indices where inside[Int(limits.home[node])] { isFull[node] = limits.weight[node] == 0 }

        while true {
            var settled: Int64 = 0
            var weight: Int64 = 0
            mark(top, inside: inside, full: full)
            for domain in fullDomains { settled += limits.domainCapacity[domain] }
            for node in limits.home.indices where stop[node] == top {
                if isFull[node] { settled += limits.nodeCapacity[node] } else { weight += limits.weight[node] }
            }
            let amount = max(0, budget - settled)
            guard weight > 0 else { return (0, 1) }

            // What each domain would hold at this level, in 1/weight. The level never falls, so a full domain stays
            // full.
            var held = [Int64](repeating: 0, count: domains)
            var changed = false
            for node in limits.home.indices where inside[Int(limits.home[node])] {
                let demand = isFull[node] ? .max : amount * limits.weight[node]
                let capacity = limits.nodeCapacity[node] * weight
                if demand > capacity, !isFull[node], stop[node] == top {
                    isFull[node] = true
                    changed = true
                }
                held[Int(limits.home[node])] += min(demand, capacity)
            }
            for domain in stride(from: domains - 1, to: top, by: -1) where inside[domain] {
                let capacity = limits.domainCapacity[domain] * weight
                if held[domain] > capacity, !full[domain] {
                    full[domain] = true
                    changed = true
                }
                held[Int(limits.parent[domain])] += raised[domain] ? capacity : min(held[domain], capacity)
            }
            if !changed { return (amount, weight) }
        }
    }

    /// Finds the topmost full domain above every node.
    private mutating func mark(_ top: Int, inside: [Bool], full: [Bool]) {
        var stops = [Int](repeating: -1, count: inside.count)
        stops[top] = top
        fullDomains.removeAll(keepingCapacity: true)
        for domain in top + 1..<max(inside.count, top + 1) where inside[domain] {
            let above = stops[Int(limits.parent[domain])]
            stops[domain] = above == top && full[domain] ? domain : above
            if stops[domain] == domain { fullDomains.append(domain) }
        }
        for node in limits.home.indices where inside[Int(limits.home[node])] {
            stop[node] = stops[Int(limits.home[node])]
        }
    }
}
