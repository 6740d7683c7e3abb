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
