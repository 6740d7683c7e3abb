import Cluster
import Placement

extension Directive {
    /// The order as an operator has given it, without `muster`.
    var words: String {
        switch self {
        case .drain(let node, _): "drain \(node)"
        case .cordon(let node): "cordon \(node)"
        case .uncordon(let node): "uncordon \(node)"
        case .maintenance(let node, let duration): "maintenance \(node) for \(Quantity.describe(duration: duration))"
        case .replace(let node, let successor): "replace \(node) by \(successor)"
        case .pause: "plan pause"
        case .resume: "plan resume"
        case .cancel(let partition): "plan cancel" + (partition.map { " \($0)" } ?? "")
        case .rollback: "plan rollback"
        case .confirm: "plan confirm"
        }
    }

    /// The nodes that it names.
    var nodes: [String] {
        switch self {
        case .drain(let node, _), .cordon(let node), .uncordon(let node), .maintenance(let node, _): [node]
        case .replace(let node, let successor): [node, successor]
        case .pause, .resume, .cancel, .rollback, .confirm: []
        }
    }
}

extension NodeInput {
    /// The operator's order in it, in words; nil if it has none, or has a directive. Those show in every node's view.
    var orderWords: String? {
        switch self {
        case .command(.leave): "leave"
        case .reconfigure: "reload"
        case .remove(let name, _): "remove \(name)"
        case .declare(let topics): "topics set \(topics.prefix(3).map(\.name).joined(separator: " "))"
        case .withdraw(let topic): "topics delete \(topic)"
        case .approve: "plan approve"
        case .order(.voters(let names, _)): "voters set \(names.joined(separator: " "))"
        case .order(.resize(let resize)): "topics set \(resize.pattern) --replicas \(resize.replicas)"
        case .order(.disk(let order)):
            "\(order.isDrain ? "drain" : "uncordon") \(order.disk.node) --disk \(order.disk.path)"
        case .order(.acceptLoss(let nodes)): "--accept-data-loss for \(nodes.joined(separator: " "))"
        default: nil
        }
    }
}
