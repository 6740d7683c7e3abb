/// The nodes, numbered from 0, and the tree of their failure domains.
///
/// The numbers follow the order of the ids.
///
/// Domain 0 is the root. The number of a domain is higher than its parent's. A domain is identified by its path, so
/// `["eu", "r1"]` and `["us", "r1"]` are two domains. A node without a domain is directly under the root.
struct Topology {
    private struct DomainKey: Hashable {
        var parent: Int32
        var name: String
    }

    /// The nodes by their numbers.
    let nodes: [Node]
    /// The number of each node, by id.
    let numbers: [String: Int32]
    /// Weights, reduced so that their sum times any number of replicas fits into 62 bits.
    let weight: [Int64]
    /// Whether a node may receive replicas of its own: it is up, has a weight, and is not replacing another node.
    let receives: [Bool]
    /// Whether the present replicas of a node may stay there for good.
    let keeps: [Bool]

    /// Whether the replicas of a node are lost.
    let isDead: [Bool]
    /// Whether a node is in maintenance, and so will be away.
    let isLeaving: [Bool]
    /// The node that replaces each node; -1: none. Empty if no node is replaced.
    let successor: [Int32]
    /// `Policy.lastResorts` and `Policy.expected`, as far as they are cordoned or in maintenance.
    let lastResorts: [Int32]
    let expected: [Int32]

    /// The most bytes each node can hold.
    private(set) var capacity: [UInt64]
    /// Whether any node has a capacity.
    private(set) var hasCapacities: Bool

    /// The number of levels of named domains above the deepest node.
    let depth: Int
    /// `chain[node * depth + level]` is the domain of a node at a level, the outermost first; -1 below its innermost
    /// domain.
    let chain: [Int32]
    /// The census of each node, at its number + 1. The first entry, for the empty slot -1, counts nothing.
    let census: [Census]
    /// The innermost domain of each node.
    let home: [Int32]
    /// The same as a bit, in the layout of `census`. Valid if there is only one level.
    let homeBit: [UInt64]
    /// The parent of each domain; -1 for the root.
    let parent: [Int32]
    /// How many domains are above each domain, the root included.
    let levels: [Int32]
    /// `domainChain[domain * depth + level]`: like `chain`, for a domain.
    let domainChain: [Int32]
    /// The name of each domain, joined with `/`; empty for the root.
    let path: [String]
    /// How many nodes in each domain, at any level below it, keep or receive replicas.
    let live: [Int32]

    /// The domains that directly contain a node that may receive replicas.
    let groups: [Int32]
    /// Whether there is one level with less than 64 domains, and all `groups` are on it.
    let isFlat: Bool
    /// `groups` as bits. Valid if there is only one level.
    let groupBits: UInt64
    /// `members[memberStart[domain]..<memberStart[domain + 1]]` are the nodes directly in a domain that may receive
    /// replicas.
    let members: [Int32]
    /// See `members`.
    let memberStart: [Int32]

    /// The number of nodes.
    var count: Int { nodes.count }
    /// The number of domains, the root included.
    var domains: Int { parent.count }

    /// Whether a node is in a domain, at any level below it. The empty slot -1 is nowhere.
    @inline(__always)
    func contains(_ node: Int32, in domain: Int) -> Bool {
        node >= 0 && (domain == 0 || Int(chain[Int(node) * depth + Int(levels[domain]) - 1]) == domain)
    }

    /// How many named domains two nodes share, counted from the outermost.
    func sharedLevels(_ a: Int32, _ b: Int32) -> Int {
        (0..<depth).prefix { level in
            let domain = chain[Int(a) * depth + level]
            return domain >= 0 && domain == chain[Int(b) * depth + level]
        }.count
    }

    /// Numbers the nodes, which may be in any order, and builds the tree.
    ///
    /// - Throws: `PlacementError.duplicateNode`.
    init(_ nodes: [Node], _ policy: Policy) throws(PlacementError) {
        let sorted = nodes.sorted { $0.id.utf8.lexicographicallyPrecedes($1.id.utf8) }
        var numbers = [String: Int32](minimumCapacity: sorted.count)
        for (number, node) in sorted.enumerated() {
            guard numbers.updateValue(Int32(number), forKey: node.id) == nil else { throw .duplicateNode(node.id) }
        }
        let depth = sorted.reduce(0) { max($0, $1.domain.count) }
        var chain = [Int32](repeating: -1, count: sorted.count * depth)
        var home: [Int32] = []
        var parent: [Int32] = [-1]
        var levels: [Int32] = [0]
        var path = [""]
        var known: [DomainKey: Int32] = [:]
        for (number, node) in sorted.enumerated() {
            var domain: Int32 = 0
            for (level, name) in node.domain.enumerated() {
                let key = DomainKey(parent: domain, name: name)
                if let found = known[key] {
                    domain = found
                } else {
                    path.append(domain == 0 ? name : path[Int(domain)] + "/" + name)
                    parent.append(domain)
                    levels.append(Int32(level + 1))
                    domain = Int32(parent.count - 1)
                    known[key] = domain
                }
                chain[number * depth + level] = domain
            }
            home.append(domain)
        }

        self.nodes = sorted
        self.numbers = numbers
        self.weight = Self.reduced(sorted)
        // A node that replaces another one does nothing else until this is done.
        let successors = Set(sorted.compactMap(\.successor))
        self.receives = sorted.map { $0.state == .up && $0.weight > 0 && !successors.contains($0.id) }
        self.keeps = sorted.map {
            $0.state == .cordoned || $0.state == .maintenance || ($0.state == .up && $0.weight > 0)
        }
        self.isDead = sorted.map { $0.state == .dead }
        self.isLeaving = sorted.map { $0.state == .maintenance }
        let hasSuccessors = sorted.contains { $0.successor != nil }
        self.successor = hasSuccessors ? sorted.map { $0.successor.flatMap { numbers[$0] } ?? -1 } : []
        func cordoned(_ names: [String]) -> [Int32] {
            names.compactMap { numbers[$0] }.sorted().filter {
                let node = sorted[Int($0)]
                return [.cordoned, .maintenance].contains(node.state) && node.weight > 0
                    && !successors.contains(node.id)
            }
        }
        self.lastResorts = cordoned(policy.lastResorts)
        self.expected = cordoned(policy.expected)
        self.capacity = sorted.map { $0.capacity ?? .max }
        self.hasCapacities = sorted.contains { $0.capacity != nil }
        self.depth = depth
        self.chain = chain
        self.census =
            [Census()]
            + sorted.indices.map { [isDead, keeps, receives] node in
                Census(
                    isDead: isDead[node], keeps: keeps[node], receives: receives[node],
                    domain: depth == 0 ? -1 : chain[node * depth])
            }
        self.home = home
        self.homeBit = [0] + home.map { 1 &<< UInt64($0) }
        self.parent = parent
        self.levels = levels
        self.path = path
        self.domainChain = Self.chains(parent: parent, levels: levels, depth: depth)

        var live = [Int32](repeating: 0, count: parent.count)
        var memberStart = [Int32](repeating: 0, count: parent.count + 1)
        for node in sorted.indices {
            if keeps[node] { live[Int(home[node])] += 1 }
            if receives[node] { memberStart[Int(home[node]) + 1] += 1 }
        }
        for domain in stride(from: parent.count - 1, to: 0, by: -1) { live[Int(parent[domain])] += live[domain] }
        for domain in parent.indices { memberStart[domain + 1] += memberStart[domain] }
        var free = memberStart
        var members = [Int32](repeating: 0, count: Int(memberStart[parent.count]))
        for node in sorted.indices where receives[node] {
            members[Int(free[Int(home[node])])] = Int32(node)
            free[Int(home[node])] += 1
        }
        self.live = live
        self.members = members
        self.memberStart = memberStart
        self.groups = parent.indices.filter { memberStart[$0] < memberStart[$0 + 1] }.map(Int32.init)
        self.groupBits = groups.reduce(into: 0) { $0.set(Int($1), true) }
        self.isFlat = depth == 1 && groups.first != 0 && parent.count <= 64
    }

    /// The same nodes without capacities.
    var withoutCapacities: Topology {
        var copy = self
        copy.capacity = [UInt64](repeating: .max, count: count)
        copy.hasCapacities = false
        return copy
    }

    /// The same nodes, with a part of each capacity kept free, in thousandths.
    func reserving(_ part: UInt32) -> Topology {
        var copy = self
        let kept = UInt64(1000 - min(part, 1000))
        copy.capacity = capacity.map { $0 == .max ? .max : $0 / 1000 * kept + $0 % 1000 * kept / 1000 }
        return copy
    }

    /// Divides the weights by their greatest common divisor. If their sum is still above 31 bits, halves them until it
    /// fits.
    private static func reduced(_ nodes: [Node]) -> [Int64] {
        var common: Int64 = 0
        for node in nodes {
            var (a, b) = (common, Int64(node.weight))
            while b != 0 { (a, b) = (b, a % b) }
            common = a
        }
        var weights = nodes.map { common == 0 ? 0 : Int64($0.weight) / common }
        while weights.reduce(0, +) >= 1 << 31 { weights = weights.map { $0 > 1 ? $0 / 2 : $0 } }
        return weights
    }

    private static func chains(parent: [Int32], levels: [Int32], depth: Int) -> [Int32] {
        var chains = [Int32](repeating: -1, count: parent.count * depth)
        for domain in parent.indices.dropFirst() {
            let (above, last) = (Int(parent[domain]), Int(levels[domain]) - 1)
            for level in 0..<last { chains[domain * depth + level] = chains[above * depth + level] }
            chains[domain * depth + last] = Int32(domain)
        }
        return chains
    }
}
