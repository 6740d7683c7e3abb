/// The nodes that a line of a scenario names.
struct Selector: Hashable, Sendable {
    /// One word of it.
    enum Term: Hashable, Sendable {
        /// Nodes by index.
        case nodes([Int])
        /// Every node, up or not.
        case all
        /// This number of random nodes that are up. The line's own random stream picks them.
        case random(Int)
        /// A random share of the nodes that are up, rounded up. The line's own random stream picks them.
        case share(Probability)
        /// This node, if every group could be repaired without it at that time.
        case spare(Int)
        /// The coordinator at that time.
        case coordinator
        /// The node that is added, promoted, demoted, removed or made leader by the step that the line waited for.
        case target
        /// The node that led the group of that step.
        case leader
        /// The nodes that have crashed and are still down.
        case crashed
        /// The nodes that a cut has named so far. `*` does not count.
        case cutOff
        /// The nodes that are up and that no crash, leave, pause, cut or split has touched so far.
        case healthy
    }

    var terms: [Term]
    /// As it was written.
    var text: String

    /// The nodes, if they are known before the run.
    var fixedNodes: [Int]? {
        var result: [Int] = []
        for term in terms {
            guard case .nodes(let nodes) = term else { return nil }
            result += nodes
        }
        return result
    }
}
