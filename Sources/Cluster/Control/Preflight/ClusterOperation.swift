import Placement

/// What an operator asks of a cluster, with agents or without. Without them, nodes have the broker's own names.
package enum ClusterOperation: Hashable, Sendable {
    /// Drains, replacements and other directives, a new replication factor, or new voters.
    case order(OperatorOrder)
    case declare([TopicDeclaration])
    /// Empties some disks of one node.
    case drainDisks(String, paths: [String])
    /// The local node leaves permanently: once it is drained, or as it is now.
    case leave(drainsFirst: Bool)
    /// Rebuilds the replicas of dead nodes.
    case remove([String], isForced: Bool = false)
    case rebalance
    case apply(SavedPlan)

    package static func drain(_ names: [String]) -> Self {
        .order(.directives(names.map { .drain(node: $0, within: nil) }))
    }

    package static func replace(_ name: String, by successor: String) -> Self {
        .order(.directives([.replace(node: name, successor: successor)]))
    }

    package var directives: [Directive] { if case .order(.directives(let list)) = self { list } else { [] } }
    package var resize: Resize? { if case .order(.resize(let resize)) = self { resize } else { nil } }
    package var plan: SavedPlan? { if case .apply(let plan) = self { plan } else { nil } }
    package var isRemoval: Bool { if case .remove = self { true } else { false } }

    package var replacement: (node: String, successor: String)? {
        if case .replace(let node, let successor)? = directives.first { (node, successor) } else { nil }
    }

    /// The disks whose replicas it places elsewhere.
    package var drainedDisks: [DiskName] {
        switch self {
        case .drainDisks(let name, let paths): paths.map { DiskName(node: name, path: $0) }
        case .order(.disk(let order)) where order.isDrain: [order.disk]
        default: []
        }
    }

    /// The nodes that it names, and that hold no replica in the end.
    package var emptied: [String] {
        if case .remove(let names, _) = self { return names }
        if let replacement { return [replacement.node] }
        return plan?.emptied ?? directives.compactMap { if case .drain(let name, _) = $0 { name } else { nil } }
    }

    /// The nodes and disks that have to be empty for it to succeed. A saved plan may lack the moves for that.
    package var purpose: (nodes: [String], disks: [DiskName]) {
        (plan.map { $0.cordons + $0.drains } ?? emptied, plan.map { $0.diskCordons + $0.diskDrains } ?? drainedDisks)
    }

    /// The brokers that a command cordons in the end, if they run.
    package var cordoned: [String] { emptied.filter { plan?.cordons.contains($0) ?? true } }

    /// The brokers whose cordons a command lifts first.
    package var uncordoned: [String] { plan?.uncordons ?? [] }

    /// The records by which a coordinator learns of it, as far as they do not depend on the cluster.
    var records: [DirectiveEntry.Content] { directives.map { .directive($0) } + (resize.map { [.resize($0)] } ?? []) }
}
