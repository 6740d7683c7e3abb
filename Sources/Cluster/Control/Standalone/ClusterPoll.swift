/// A poll of all brokers of a cluster, from a host that need not have one.
package struct ClusterPoll: Sendable {
    /// A node of the broker's cluster.
    package struct Broker: Sendable {
        package var name: String
        /// What it says of itself; nil if it is down.
        package var rules: BrokerRules?
        /// With Kafka: whether all of its disks are cordoned.
        package var isDrained: Bool
        /// The rack that it had, if it is down and the others still know that.
        package var lastRack: String?
        /// The host that it advertises.
        package var host: String?
        /// Nil unless it has just responded to a probe.
        package var mark: RollMark?

        package init(name: String, rules: BrokerRules?, isDrained: Bool, lastRack: String? = nil) {
            (self.name, self.rules, self.isDrained, self.lastRack) = (name, rules, isDrained, lastRack)
        }
    }

    /// What differs from the polls before. It omits idle partitions, so it is never judged by itself.
    package struct Changes: Sendable {
        let look: LookChanges
        /// All of them, as in a whole poll.
        var brokers: [Broker]

        package init(_ look: LookChanges, brokers: [Broker]) { (self.look, self.brokers) = (look, brokers) }
    }

    /// It has every partition.
    package let look: Look
    /// A broker that is not listed is down.
    package let brokers: [Broker]

    package init(_ look: Look, brokers: [Broker]) { (self.look, self.brokers) = (look, brokers) }

    /// - Parameter former: what the earlier polls add up to; nil if there were none.
    package func changes(since former: Look?) -> Changes {
        Changes(LookChanges(from: former, to: look), brokers: brokers)
    }

    /// The later poll.
    package func applying(_ changes: Changes) -> ClusterPoll {
        ClusterPoll(changes.look.applied(to: look), brokers: changes.brokers)
    }
}

extension [ClusterPoll.Broker] {
    /// Those of the running brokers that have several disks.
    var diskReports: [(node: String, report: BrokerDisks)] {
        compactMap { broker in broker.rules?.disks.map { (broker.name, $0) } }
    }
}
