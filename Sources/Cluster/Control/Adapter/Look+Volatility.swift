import Placement

extension Look {
    /// The groups whose messages a restart can lose. A group is left out if others in its state have all its nodes.
    ///
    /// - Parameter agent: the name of a broker's agent.
    /// - Complexity: O(groups)
    func volatileGroups(agent: (String) -> String?) -> [VolatileGroup] {
        var found: [VolatileGroup] = []
        for place in groups.indices where groups[place].isVolatile == true {
            let group = groups[place]
            let standing = self.standing(of: group)
            guard standing.spareReplicas <= 0 || !standing.isLed else { continue }
            // Without a leader, nobody knows which members have the messages.
            let holders = standing.voters.filter { !standing.isLed || $0.condition == .inSync }.map(\.node)
            let volatile = VolatileGroup(
                partition: group.partition, nodes: holders.map { agent($0) ?? $0 }, isLed: standing.isLed,
                hasProcedure: !standing.isLed
                    && rules.recovery?.contains { $0.names(kind: nil, key: group.key) } == true
            )
            let alike = found.filter { ($0.isLed, $0.hasProcedure) == (volatile.isLed, volatile.hasProcedure) }
            if volatile.nodes.contains(where: { node in !alike.contains { $0.nodes.contains(node) } }) {
                found.append(volatile)
            }
        }
        return found
    }
}
