import InputDiagnostics
import MusterText
import Placement

/// Finds contradictions in a cluster whose single fields are all valid.
enum ClusterCheck {
    static func check(_ cluster: ClusterFile, file: String) throws(ClusterFileError) {
        func fail(_ place: String, _ message: String) -> ClusterFileError {
            ClusterFileError(file: file, place: place, message: message)
        }
        var nodes: [String: Int] = [:]
        nodes.reserveCapacity(cluster.nodes.count)
        guard cluster.nodes.count <= ClusterFile.nodeLimit else {
            throw fail("nodes", "has \(cluster.nodes.count) nodes; expected \(ClusterFile.nodeLimit) or fewer")
        }
        if let excess = ReplicaTotal.excess(of: cluster) { throw fail("partitions", "has \(excess)") }
        let isLong = { (name: String) in name.utf8.count > ClusterFile.nameLimit }
        for (index, node) in cluster.nodes.enumerated() {
            if isLong(node.id) || node.domain.contains(where: isLong) { throw fail("nodes[\(index)]", tooLong) }
            if !node.id.isPrintable { throw fail("nodes[\(index)].id", control(node.id)) }
            if let name = node.domain.first(where: { !$0.isPrintable }) {
                throw fail("nodes[\(index)].domain", control(name))
            }
            if let first = nodes.updateValue(index, forKey: node.id) {
                throw fail("nodes[\(index)].id", "'\(node.id)' is already the id of nodes[\(first)]")
            }
        }
        if let cycle = cycle(in: cluster.nodes) { throw fail("nodes[\(cycle.node)].domain", cycle.message) }
        var names: [PartitionID: Int] = [:]
        names.reserveCapacity(cluster.partitions.count)
        for (index, partition) in cluster.partitions.enumerated() {
            if isLong(partition.id.topic) { throw fail("partitions[\(index)].topic", tooLong) }
            if !partition.id.topic.isPrintable {
                throw fail("partitions[\(index)].topic", control(partition.id.topic))
            }
            if let first = names.updateValue(index, forKey: partition.id) {
                throw fail("partitions[\(index)]", "\(partition.id) is already partitions[\(first)]")
            }
            for (position, replica) in partition.replicas.enumerated() {
                guard nodes[replica] != nil else {
                    throw fail(
                        "partitions[\(index)].replicas[\(position)]",
                        "'\(replica)' is not among the nodes; if it is gone, add it there with \"state\":\"dead\"")
                }
                if let first = partition.replicas.firstIndex(of: replica), first < position {
                    throw fail(
                        "partitions[\(index)].replicas[\(position)]", "'\(replica)' is already replicas[\(first)]")
                }
            }
        }
        for (id, behind) in cluster.outOfSync.sorted(by: { $0.key < $1.key }) {
            let replicas = names[id].map { cluster.partitions[$0].replicas } ?? []
            if let wrong = behind.first(where: { !replicas.contains($0) }) {
                throw fail("outOfSync", "'\(wrong)' has no replica of \(id)")
            }
        }
    }

    private static let tooLong = "has a name of more than \(ClusterFile.nameLimit) bytes"

    /// Why a name is rejected; nil if it is valid.
    static func problem(with name: String) -> String? {
        name.utf8.count > ClusterFile.nameLimit ? tooLong : name.isPrintable ? nil : control(name)
    }

    /// Why a name with control characters is rejected: it could change the terminal that shows it.
    static func control(_ name: String) -> String { "'\(name)' has a control character" }

    /// Finds the first node whose domains are nested the other way round than those of a node before it.
    ///
    /// Equal names in different places are different domains ("r1" in two zones), so only a cycle is an error. Whole
    /// numbers may be nested in any order: rack 2 of zone 1 and rack 1 of zone 2 have nothing in common.
    static func cycle(in nodes: [Node]) -> (node: Int, message: String)? {
        var inside: [String: Set<String>] = [:]
        var known: Set<[String]> = []
        for (index, node) in nodes.enumerated() where known.insert(node.domain).inserted {
            let names = node.domain.filter { Int($0) == nil }
            for (outer, inner) in zip(names, names.dropFirst()) {
                if outer == inner {
                    return (index, "'\(outer)' is inside itself; remove or rename one")
                }
                guard inside[outer]?.contains(inner) != true else { continue }
                if isReachable(outer, from: inner, inside) {
                    return (
                        index,
                        "'\(inner)' is inside '\(outer)' here, and the other way round elsewhere; "
                            + "put the outermost domain first everywhere, or give different domains different names"
                    )
                }
                inside[outer, default: []].insert(inner)
            }
        }
        return nil
    }

    private static func isReachable(_ target: String, from start: String, _ inside: [String: Set<String>]) -> Bool {
        var stack = [start]
        var seen: Set<String> = [start]
        while let name = stack.popLast() {
            if name == target { return true }
            for next in inside[name] ?? [] where seen.insert(next).inserted { stack.append(next) }
        }
        return false
    }
}
