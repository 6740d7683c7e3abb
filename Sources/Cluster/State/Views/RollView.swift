/// The last turn of a rolling restart, and how far its nodes are.
package struct RollView: Hashable, Sendable {
    /// In the order in which a node passes them.
    package enum Stage: String, CaseIterable, Sendable {
        /// The node gives its leaders away, and waits until no group needs it.
        case handingOver = "handing-over"
        case mayRestart = "may-restart"
        /// The restart command has ended, and the broker runs as before.
        case awaitingRestart = "awaiting-restart"
        /// The node is away or has restarted, and its broker or the cluster is not well yet.
        case recovering
        /// Its leaders are on their way back.
        case returning
        case done
        /// The command has stopped early, or has not renewed the turn.
        case over
        /// The command has ended after its last node.
        case finished
    }

    package struct Node: Hashable, Sendable {
        package let name: String
        package var stage: Stage
        /// Whether its turn has ended with a new agent and the same run of the broker.
        package var isAgentOnly: Bool = false
        /// Whether the turn waits for a shutdown that is scheduled on its host.
        package var isShutdownScheduled: Bool = false
    }

    package let roll: Roll
    /// In the order of ``Roll/nodes``.
    package let nodes: [Node]
    /// ``RestartRecord/faults``
    var oldFaults: FaultCounts = FaultCounts()

    /// The stage of the node that is furthest behind, without regard to the cluster's health. But one node that has restarted
    /// before its command spoils the whole turn.
    var stage: Stage {
        if !roll.isRestarted, nodes.contains(where: { $0.stage == .recovering }) { return .recovering }
        return Stage.allCases.first { stage in nodes.contains { $0.stage == stage } } ?? .over
    }
}
