/// How many replicas of one partition each failure domain may hold, and how many it has to.
///
/// The replicas of a domain are divided among its live children as evenly as their sizes allow. Rounded up, this is a
/// child's limit, and rounded down its floor. With replication factor 3 over two zones of two racks each, a zone holds
/// 1 or 2, and a rack 0 or 1. If a child is too small for an even share, the shares of the others rise. Where only some
/// children get one more, those come first that have a free rack for it. Nodes that the rules forbid do not count.
///
/// Any set of replicas that `Draft.hasRoom` has admitted can be completed, so every later stage can be greedy.
struct SpreadLimits: Equatable {
    private let domains: Int
    private var limits: [Int32]
    private var floors: [Int32]
    /// The sum of the floors of each domain's children.
    private var sums: [Int32]
    /// How many nodes may receive a replica of each class.
    private(set) var receivers: [Int32] = []
    /// For each class, whether no domain but the root may hold more than one replica of a partition.
    private(set) var areOne: [Bool] = []
    /// For each class, whether replicas within the limits can miss a floor, as 2, 2 and 0 in three racks do. In most
    /// classes they cannot. Their floors are 0.
    private(set) var hasFloors: [Bool] = []

    /// Calculates the limits for every class of partitions. O(classes × domains + sets of rules × nodes).
    init(_ topology: Topology, _ classes: [Catalog.Class], _ rules: RuleSets) {
        domains = topology.domains
        limits = [Int32](repeating: 0, count: classes.count * domains)
        (floors, sums) = (limits, limits)
        var trees: [Tree?] = [Tree?](repeating: nil, count: rules.sets.count)
        for (number, kind) in classes.enumerated() {
            let tree = trees[Int(kind.rules)] ?? Tree(topology, rules, set: Int(kind.rules))
            trees[Int(kind.rules)] = tree
            receivers.append(tree.receivers)
            let row = number * domains..<(number + 1) * domains
            limits[row.lowerBound] = min(kind.factor, tree.live[0])
            floors[row.lowerBound] = limits[row.lowerBound]
            var isNeeded = false
            for domain in 0..<domains where !tree.children[domain].isEmpty {
                if divide(domain, of: tree, base: row.lowerBound) { isNeeded = true }
            }
            if !isNeeded { for place in row { (floors[place], sums[place]) = (0, 0) } }
            hasFloors.append(isNeeded)
            areOne.append(limits[row].dropFirst().allSatisfy { $0 <= 1 })
        }
    }

    /// The limit of a domain for a class of partitions.
    @inline(__always)
    func limit(_ class: Int, _ domain: Int) -> Int32 { limits[`class` * domains + domain] }

    /// The floor of a domain for a class of partitions.
    @inline(__always)
    func floor(_ class: Int, _ domain: Int) -> Int32 { floors[`class` * domains + domain] }

    /// The sum of the floors of a domain's children.
    @inline(__always)
    func floorsBelow(_ class: Int, _ domain: Int) -> Int32 { sums[`class` * domains + domain] }

    /// The floor of each domain for all partitions together; empty if no class has floors.
    ///
    /// - Parameter amount: how much one replica of every partition of a class is.
    func floors(of amount: (_ class: Int) -> Int64) -> [Int64] {
        guard hasFloors.contains(true) else { return [] }
        var total = [Int64](repeating: 0, count: domains)
        for kind in hasFloors.indices where hasFloors[kind] {
            let amount = amount(kind)
            for domain in 0..<domains { total[domain] += amount * Int64(floor(kind, domain)) }
        }
        return total
    }

    /// Sets the limits and floors of a domain's children.
    ///
    /// - Returns: Whether a floor says more than the limits of the other children.
    private mutating func divide(_ domain: Int, of tree: Tree, base: Int) -> Bool {
        let (children, total) = (tree.children[domain], limits[base + domain])
        guard total > 0 else { return false }
        // A node directly in the domain is a child of size 1, and has no floor.
        let sizes = children.map { tree.live[$0] } + repeatElement(1, count: Int(tree.direct[domain]))
        let share = Self.share(total, among: sizes)
        // So many children get the whole share, and the others one less.
        let whole = total - sizes.reduce(0) { $0 + min($1, share - 1) }
        let roomy = Int32(children.count { tree.racks[$0] >= share })
        var most = tree.direct[domain]
        for child in children {
            let isPassedOver = tree.racks[child] < share && roomy >= whole
            limits[base + child] = min(tree.live[child], isPassedOver ? share - 1 : share)
            most += limits[base + child]
        }
        var isNeeded = false
        for child in children {
            let isPreferred = share > 1 && tree.racks[child] >= share && roomy < whole
            let fair = min(tree.live[child], isPreferred ? share : share - 1)
            let implied = floors[base + domain] - (most - limits[base + child])
            floors[base + child] = max(fair, implied)
            sums[base + domain] += floors[base + child]
            if fair > max(0, implied) { isNeeded = true }
        }
        return isNeeded
    }

    /// The smallest number per child with which all children together hold `total`.
    private static func share(_ total: Int32, among sizes: [Int32]) -> Int32 {
        var (low, high): (Int32, Int32) = (0, total)
        while low < high {
            let middle = (low + high) / 2
            let held = sizes.reduce(Int64(0)) { $0 + Int64(min($1, middle)) }
            if held >= Int64(total) { high = middle } else { low = middle + 1 }
        }
        return low
    }

    /// The live nodes that one set of rules permits.
    private struct Tree {
        /// How many of them are in each domain, at any level below it.
        var live: [Int32]
        /// How many of them are directly in each domain.
        var direct: [Int32]
        /// How many domains directly contain some, among each domain and those below it.
        var racks: [Int32]
        /// The live domains directly below each domain.
        var children: [[Int]]
        /// How many of them may receive replicas.
        var receivers: Int32 = 0

        init(_ topology: Topology, _ rules: RuleSets, set: Int) {
            direct = [Int32](repeating: 0, count: topology.domains)
            children = [[Int]](repeating: [], count: topology.domains)
            for node in 0..<topology.count where topology.keeps[node] {
                guard rules.isEmpty || rules.permits[set * topology.count + node] else { continue }
                direct[Int(topology.home[node])] += 1
                if topology.receives[node] { receivers += 1 }
            }
            live = direct
            racks = direct.map { min($0, 1) }
            for domain in stride(from: topology.domains - 1, to: 0, by: -1) where live[domain] > 0 {
                let parent = Int(topology.parent[domain])
                live[parent] += live[domain]
                racks[parent] += racks[domain]
                children[parent].append(domain)
            }
        }
    }
}
