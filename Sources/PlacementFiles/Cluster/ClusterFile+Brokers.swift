import InputDiagnostics
import Placement

extension ClusterFile {
    /// Replaces nodes by those of the list with the same ids, and adds the others of the list.
    mutating func adopt(_ brokers: KafkaBrokers, file: String) throws(ClusterFileError) {
        let ids = nodes.map(\.id)
        var positions: [String: Int] = [:]
        for (index, id) in ids.enumerated() { positions[id] = index }
        var (added, reset): ([String], [String]) = ([], [])
        for node in brokers.nodes {
            guard let index = positions[node.id] else {
                nodes.append(node)
                if Int(node.id) == nil { added.append(node.id) }
                continue
            }
            let lost = Self.fields(of: nodes[index], missingIn: node)
            if !lost.isEmpty { reset.append("\(node.id) (\(lost.joined(separator: ", ")))") }
            nodes[index] = node
        }
        try ClusterCheck.check(self, file: file)
        warnings += brokers.warnings
        if let first = added.first {
            let meant = NodeName.meant(by: first, among: ids.map { ($0, nil) })
            warnings.append(
                Reason(
                    rule: "node-added",
                    text: "the list of brokers adds nodes that the cluster does not have: \(added.listed())"
                        + (meant.map { "; did you mean '\($0)' for '\(first)'?" } ?? "")))
        }
        if !reset.isEmpty {
            warnings.append(
                Reason(
                    rule: "node-reset",
                    text: "the list of brokers replaces nodes, and drops what the cluster says of \(reset.listed()); "
                        + "to keep that, repeat it in the list"))
        }
    }

    /// What is said of a node, and has its default in the node that replaces it.
    private static func fields(of old: Node, missingIn new: Node) -> [String] {
        let plain = Node(id: old.id)
        return [
            old.state != plain.state && new.state == plain.state ? old.state.rawValue : nil,
            !old.domain.isEmpty && new.domain.isEmpty ? "rack" : nil,
            old.weight != plain.weight && new.weight == plain.weight ? "weight" : nil,
            old.capacity != nil && new.capacity == nil ? "capacity" : nil,
        ].compactMap(\.self)
    }
}
