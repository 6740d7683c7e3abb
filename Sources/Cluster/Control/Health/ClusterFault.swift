package import Placement

/// Something that is wrong, or not known. A cluster is healthy while there is none.
package struct ClusterFault: Hashable, Sendable {
    /// What is at fault.
    package enum Subject: String, Sendable {
        /// The agent that judges.
        case agent
        /// A broker, or the way to it.
        case broker
        /// A member of the gossip.
        case member
        /// A group that Muster moves or watches.
        case group
        /// The coordinator or its plan.
        case plan
    }

    package var subject: Subject
    package var reason: Reason
    /// Whether no waiting ends it.
    package var needsOperator = false
    /// The names of the nodes that it is about.
    package var nodes: [String] = []
    /// Whether it is told nowhere else: the counts of members and partitions and the holds tell the others.
    package var isWarning = false

    package init(_ subject: Subject, _ rule: String, _ text: String) {
        (self.subject, reason) = (subject, Reason(rule: rule, text: text))
    }
}

/// The words of the broker that messages are about.
package struct BrokerWords: Hashable, Sendable {
    /// What it calls a group.
    package var group: String
    /// What it calls the number of replicas that must be in sync for writes, if that is more than their majority.
    package var minimum: String

    package init(group: String = "partition", minimum: String = "the broker's minimum") {
        (self.group, self.minimum) = (group, minimum)
    }

    /// `1 queue`, `3 queues`
    package func groups(_ count: Int) -> String { "\(count) \(group)\(count == 1 ? "" : "s")" }
}
