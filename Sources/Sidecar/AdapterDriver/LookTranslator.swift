import Cluster
import Placement
import SidecarConfiguration

/// Checks an adapter's answer, and turns it into the look that the node takes.
///
/// A broker may have a hundred thousand groups, and usually few of them change. Only those are translated again.
struct LookTranslator {
    private var groups: [Look.Group] = []
    /// By group of the answer: its place in ``groups``.
    private var places: [Int] = []

    /// - Parameter changed: the indices of the groups that differ from the last answer; nil: there may be other groups
    ///   than before.
    mutating func translate(_ answer: BrokerLook, changed: [Int]?) throws(ContractViolation) -> Look {
        if let changed {
            try answer.check(changed)
            for index in changed {
                groups[places[index]] = Look.Group(answer.groups[index], of: groups[places[index]].partition)
            }
        } else {
            try answer.check()
            try replace(with: answer.groups)
        }
        var heading = Look.Heading(node: answer.node)
        (heading.isDrained, heading.hidden, heading.batch) = (answer.isDrained, answer.hidden, answer.batch)
        (heading.cancels, heading.relays) = (answer.cancels, answer.relays)
        return Look(heading, groups: groups)
    }

    private mutating func replace(with answered: [BrokerLook.Group]) throws(ContractViolation) {
        let partitions = answered.map { GroupName.partition(of: $0.key, number: $0.partition) }
        let order = partitions.indices.sorted { partitions[$0] < partitions[$1] }
        for (first, second) in zip(order, order.dropFirst()) where partitions[first] == partitions[second] {
            throw ContractViolation("groups[\(max(first, second))].key", "the group is named twice")
        }
        groups = order.map { Look.Group(answered[$0], of: partitions[$0]) }
        places = order
        for (place, index) in order.enumerated() { places[index] = place }
    }
}

extension Look.Group {
    /// - Parameter group: has been checked.
    fileprivate init(_ group: BrokerLook.Group, of partition: PartitionID) {
        self.init(
            partition, wants: Int(group.wants ?? 1), leader: group.leader,
            members: group.members.map { Look.Member(name: $0.name, lag: $0.lag) })
        (key, isNumbered, bytes) = (group.key, group.partition != nil, group.bytes ?? 0)
        (prefers, becomes) = (group.prefers, group.becomes)
        voting = group.votes == BrokerLook.Group.Votes.none ? .none : .atOnce
    }
}

extension BrokerChange {
    /// A change as the adapter gets it.
    init(_ change: ForeignChange) {
        let next: Next =
            switch change.next {
            case .add(let name): .add(name)
            case .drop(let name): .drop(name)
            case .lead(let name): .lead(name)
            case .cancel: .cancellation
            }
        let group = change.group
        self.init(
            key: group.key, now: group.members.map(\.name), replicas: change.replicas, leader: change.replicas.first,
            next: next, replaces: change.replaces, replacedIsDead: change.replaces.map { _ in change.isReplacedDead })
        partition = group.isNumbered ? UInt64(group.partition.index) : nil
        (becomes, wants) = (group.becomes, UInt64(group.wants))
    }
}
