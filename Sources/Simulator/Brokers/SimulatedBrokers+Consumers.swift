import Cluster

/// Consumers as NATS has them: watched groups whose leaders stay where they were last put.
extension SimulatedBrokers {
    /// How many consumers do not have their first leader.
    var displacedConsumers: Int { model.consumers.count { leader(ofConsumer: $0) != $0 } }

    /// The consumers, as the broker of `node` sees them, in order.
    func consumers(from node: Int, at time: UInt64, _ reach: Reach) -> [WatchedGroup] {
        let heard = model.consumers.filter { hears(node, $0, at: time, reach) }
        let hasMajority = 2 * heard.count > model.consumers.count
        let members = model.consumers.map {
            Look.Member(name: names[$0], lag: hasMajority && heard.contains($0) ? 0 : nil)
        }
        let groups = model.consumers.map { consumer in
            let leading = heard.first { $0 == leader(ofConsumer: consumer) } ?? heard.first
            var group = WatchedGroup(
                id(ofConsumer: consumer), leader: hasMajority ? leading.map { names[$0] } : nil,
                members: members.sorted { $0.name < $1.name })
            group.isRelayed = true
            group.handsOver = true
            return group
        }
        return groups.sorted { $0.id < $1.id }
    }

    /// The broker of `node` gives up the lead of watched groups. The next member gets its consumers.
    mutating func handOver(_ groups: [WatchedGroup.ID], at node: Int) {
        if groups.contains(where: { $0.kind == WatchedGroup.quorum }) { formerQuorumLeader = node }
        for consumer in consumers(among: groups) where leader(ofConsumer: consumer) == node {
            consumerLeaders[consumer] = model.consumers.first { $0 > node } ?? model.consumers.first
        }
    }

    mutating func takeOver(_ groups: [WatchedGroup.ID], at node: Int) {
        for consumer in consumers(among: groups) { consumerLeaders[consumer] = node }
    }

    private func consumers(among groups: [WatchedGroup.ID]) -> [Int] {
        model.consumers.filter { groups.contains(id(ofConsumer: $0)) }
    }

    /// A consumer has the number and the name of the node that led it first.
    private func id(ofConsumer consumer: Int) -> WatchedGroup.ID {
        WatchedGroup.ID(kind: "consumer", key: [names[consumer]], name: names[consumer])
    }

    private func leader(ofConsumer consumer: Int) -> Int { consumerLeaders[consumer] ?? consumer }
}
