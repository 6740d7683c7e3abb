import Cluster
import Placement
import SidecarConfiguration

/// Checks an adapter's answer, and turns it into the look that the node takes.
///
/// A broker may have a hundred thousand groups, and usually few of them change. Only those are translated again.
struct LookTranslator {
    /// Groups in Muster's order.
    private struct Sorted<Element> {
        private(set) var elements: [Element] = []
        /// By index in the answer: the place in ``elements``.
        private var places: [Int] = []

        init() {}

        init(_ answered: [Element], of list: String, by id: (Element) -> some Comparable) throws(ContractViolation) {
            let ids = answered.map(id)
            let order = ids.indices.sorted { ids[$0] < ids[$1] }
            for (first, second) in zip(order, order.dropFirst()) where ids[first] == ids[second] {
                throw ContractViolation("\(list)[\(max(first, second))].key", "the group is named twice")
            }
            elements = order.map { answered[$0] }
            places = order
            for (place, index) in order.enumerated() { places[index] = place }
        }

        /// The group with this index in the answer.
        subscript(index: Int) -> Element {
            get { elements[places[index]] }
            set { elements[places[index]] = newValue }
        }
    }

    private var groups = Sorted<Look.Group>()
    private var watched = Sorted<WatchedGroup>()

    /// - Parameter changed: what differs from the last answer.
    mutating func translate(_ answer: BrokerLook, changed: LookReader.Changes) throws(ContractViolation) -> Look {
        try answer.checkHeading()
        if let changed = changed.groups {
            try answer.check(changed)
            for index in changed { groups[index] = Look.Group(answer.groups[index], of: groups[index].partition) }
        } else {
            try answer.check(answer.groups.indices)
            let all = answer.groups.map { Look.Group($0, of: GroupName.partition(of: $0.key, number: $0.partition)) }
            groups = try Sorted(all, of: "groups", by: \.partition)
        }
        if let changed = changed.watched {
            try answer.check(watched: changed)
            for index in changed { watched[index] = WatchedGroup(answer.watched[index]) }
        } else {
            try answer.check(watched: answer.watched.indices)
            watched = try Sorted(answer.watched.map { WatchedGroup($0) }, of: "watched", by: \.id)
        }
        var heading = Look.Heading(node: answer.node)
        (heading.isDrained, heading.hidden, heading.batch) = (answer.isDrained, answer.hidden, answer.batch)
        (heading.cancels, heading.relays, heading.throttles) = (answer.cancels, answer.relays, answer.throttles)
        heading.showsAll = answer.showsAll ? true : nil
        return Look(heading, groups: groups.elements, rules: answer.rules, watched: watched.elements)
    }
}

extension WatchedGroup {
    /// - Parameter group: has been checked.
    fileprivate init(_ group: BrokerLook.Watched) {
        self.init(
            ID(kind: group.kind, key: group.key, name: GroupName.topic(of: group.key)), leader: group.leader,
            members: group.members.map { Look.Member(name: $0.name, lag: $0.lag) })
        (isRelayed, needs, handsOver) = (group.isRelayed, group.needs.map { Int($0) }, group.handsOver)
    }
}

extension BrokerThrottle {
    init(_ throttle: Throttle) {
        self.init(
            bytesPerSecond: throttle.bytesPerSecond,
            groups: throttle.groups.map(\.name), isUrgent: throttle.isUrgent, isPaused: throttle.isPaused)
    }
}

extension Look.Group {
    /// The partition's number, if the key names only its topic.
    fileprivate var number: UInt64? { isNumbered ? UInt64(partition.index) : nil }

    /// The broker's name for it.
    var name: AdapterRequest.GroupName { AdapterRequest.GroupName(key: key, partition: number) }

    /// - Parameter group: has been checked.
    fileprivate init(_ group: BrokerLook.Group, of partition: PartitionID) {
        self.init(
            partition, wants: Int(group.wants ?? 1), leader: group.leader,
            members: group.members.map {
                Look.Member(name: $0.name, lag: group.failed.contains($0.name) ? nil : $0.lag)
            })
        (key, isNumbered, bytes) = (group.key, group.partition != nil, group.bytes ?? 0)
        (prefers, becomes) = (group.prefers, group.becomes)
        voting = group.votes == BrokerLook.Group.Votes.none ? .none : .atOnce
        // A broker may ask for more replicas in sync than any group has.
        needs = group.needs.map { Int(min($0, BrokerLook.largestFactor)) }
        (requires, failed, written) = (group.requires, group.failed, group.written)
        hasLeftover = group.hasLeftover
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
        partition = group.number
        (becomes, wants) = (group.becomes, UInt64(group.wants))
    }
}
