import Cluster

/// What operators have asked for, as the timeline has it. A request counts even if no coordinator has heard of it.
struct OperatorRequests {
    /// The nodes that have ever been drained or replaced.
    private(set) var emptied: [String] = []
    /// The nodes whose drain has not been taken back.
    private(set) var draining: [String] = []
    /// Whether a proposal or a loss has been confirmed.
    private(set) var hasConfirmed: Bool = false

    mutating func note(_ directive: Directive) {
        switch directive {
        case .drain(let node, _): (emptied, draining) = (emptied + [node], draining + [node])
        case .replace(let node, _): emptied.append(node)
        case .uncordon(let node), .cordon(let node), .maintenance(let node, _): draining.removeAll { $0 == node }
        case .confirm: hasConfirmed = true
        default: break
        }
    }
}
