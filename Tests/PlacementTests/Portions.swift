import Placement

/// What each node that is up has of a load, in thousandths of its share by weight. It shares no code with the planner.
struct Portions {
    let bytes, traffic, leaderTraffic, replicas, leaders: [Int]

    /// The largest portion of the three loads.
    var largest: Int { (bytes + traffic + leaderTraffic).max() ?? 0 }

    init(_ cluster: Cluster) {
        let nodes = cluster.nodes.filter { $0.state == .up }
        let weight = nodes.reduce(0) { $0 + Int($1.weight) }
        func portions(of holders: Int, _ amount: (Partition) -> UInt64) -> [Int] {
            let sums = nodes.map { node in
                cluster.partitions.reduce(0) {
                    $0 + ($1.replicas.prefix(holders).contains(node.id) ? Int(amount($1)) : 0)
                }
            }
            let total = max(1, sums.reduce(0, +))
            return zip(nodes, sums).map { $1 * 1000 * weight / (total * Int($0.weight)) }
        }
        bytes = portions(of: .max) { $0.bytes }
        traffic = portions(of: .max) { $0.load ?? 0 }
        leaderTraffic = portions(of: 1) { $0.load ?? 0 }
        replicas = portions(of: .max) { _ in 1 }
        leaders = portions(of: 1) { _ in 1 }
    }
}
