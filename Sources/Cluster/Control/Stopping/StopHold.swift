package import SWIM

/// What waiting is good for, for a node that has been asked to stop.
package enum StopOutlook: Sendable {
    /// The node can stop, or no waiting can make the stop safe.
    case mayStop
    /// A group is known to stop working without the node.
    case hurts
    /// Other members are taking over its leaders.
    case handsOver
    /// No agent answers, or the agent cannot judge.
    case unknown
}

/// How long a Pod's broker keeps running after Kubernetes has asked it to stop.
///
/// Unlike an operator's question, it does not wait for what is unknown: a failure of Muster must not hold a broker.
package struct StopHold: Sendable {
    /// How long to wait without a reason. In this time an agent restarts, or hears which others are about to stop.
    private static let patience: Nanoseconds = .seconds(5)
    /// How long a known harm counts without being confirmed. A look at the broker may fail, or the agent may restart.
    private static let harmMemory: Nanoseconds = .seconds(30)
    /// How long to wait for a coordinator that moves no leader.
    private static let handOverPatience: Nanoseconds = .seconds(20)
    /// The longest wait, unless an option says otherwise.
    package static let usualLimit: Nanoseconds = .seconds(55 * 60)

    private let limit: Nanoseconds
    private var deadline = StopHold.patience
    private var fewestLeaders = Int.max
    private var progressAt: Nanoseconds = 0

    /// - Parameter limit: the longest wait.
    package init(limit: Nanoseconds = StopHold.usualLimit) {
        self.limit = limit
    }

    /// Whether to ask again.
    ///
    /// - Parameters:
    ///   - leaders: how many partitions the node still leads; nil if no agent has answered.
    ///   - now: the time since the first question.
    package mutating func continues(after outlook: StopOutlook, leaders: Int?, at now: Nanoseconds) -> Bool {
        if let leaders, leaders < fewestLeaders { (fewestLeaders, progressAt) = (leaders, now) }
        switch outlook {
        case .mayStop:
            return false
        case .hurts:
            // Leaders may be unable to move until the other replicas are in sync.
            (progressAt, deadline) = (now, now + Self.harmMemory)
        case .handsOver where now - progressAt < Self.handOverPatience:
            deadline = max(deadline, now + Self.patience)
        case .handsOver, .unknown:
            break
        }
        return now < min(deadline, limit)
    }
}
