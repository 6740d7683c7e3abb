import Cluster
import Foundation
import Placement
import SidecarConfiguration

/// Checks the groups in an adapter's answers, and turns them into those that the node takes.
struct LookTranslator {
    /// An earlier group. All others are named in the same way.
    private var sample: BrokerLook.Group?
    /// The bytes that are written to groups per second. Only an overview has them.
    private(set) var traffic: [PartitionID: UInt64] = [:]

    /// The groups in the text of a list; nil if one is invalid. Equal names and members share their memory.
    mutating func groups(in list: [UInt8]) -> [Look.Group]? {
        guard let answered = try? ContractMessage.read([BrokerLook.Group].self, from: Data(list)) else { return nil }
        sample = sample ?? answered.first
        let all = BrokerLook(node: "", groups: (sample.map { [$0] } ?? []) + answered)
        guard (try? all.check(all.groups.indices)) != nil else { return nil }
        var (groups, known): ([Look.Group], Set<[Look.Member]>) = ([], [])
        var orders: Set<[String]> = []
        for each in answered {
            var group = Look.Group(each)
            if let last = groups.last, last.key == group.key {
                (group.key, group.partition.topic) = (last.key, last.partition.topic)
            }
            group.members = known.insert(group.members).memberAfterInsert
            group.order = group.order.map { orders.insert($0).memberAfterInsert }
            if let rate = each.traffic { traffic[group.partition] = min(rate, WriteAverage.largestRate) }
            groups.append(group)
        }
        return groups
    }

    /// The watched groups in the text of a list; nil if one is invalid.
    static func watched(in list: [UInt8]) -> [WatchedGroup]? {
        var all = BrokerLook(node: "", groups: [])
        guard let answered = try? ContractMessage.read([BrokerLook.Watched].self, from: Data(list)) else { return nil }
        all.watched = answered
        return (try? all.check(watched: answered.indices)).map { answered.map { WatchedGroup($0) } }
    }
}

extension Look {
    /// Checks a whole answer.
    init(_ answer: BrokerLook) throws(ContractViolation) {
        try answer.check()
        self.init(
            Heading(answer), groups: try Self.sorted(answer.groups.map { Group($0) }, of: "groups", by: \.partition),
            rules: answer.rules.with(answer.disks),
            watched: try Self.sorted(answer.watched.map { WatchedGroup($0) }, of: "watched", by: \.id))
    }

    private static func sorted<Element>(
        _ answered: [Element], of list: String, by id: (Element) -> some Comparable
    ) throws(ContractViolation) -> [Element] {
        let ids = answered.map(id)
        let order = ids.indices.sorted { ids[$0] < ids[$1] }
        for (first, second) in zip(order, order.dropFirst()) where ids[first] == ids[second] {
            throw ContractViolation("\(list)[\(max(first, second))].key", "the group is listed twice")
        }
        return order.map { answered[$0] }
    }
}

extension Look.Heading {
    init(_ answer: BrokerLook) {
        self.init(node: answer.node)
        takesOver = answer.takesOver ? true : nil
        (isDrained, hidden, batch) = (answer.isDrained, answer.hidden, answer.batch)
        isCordoned = answer.isDrained && answer.isCordoned
        (cancels, relays, throttles) = (answer.cancels, answer.relays, answer.throttles)
        showsAll = answer.showsAll ? true : nil
        late = answer.late.isEmpty ? nil : answer.late
        unsafeMoves = answer.unsafeMoves
    }
}

extension WatchedGroup {
    /// - Parameter group: has been checked.
    fileprivate init(_ group: BrokerLook.Watched) {
        self.init(
            ID(kind: group.kind, key: group.key, name: GroupName.topic(of: group.key)), leader: group.leader,
            members: group.members.map { Look.Member(name: $0.name, lag: $0.lag) })
        (isRelayed, needs, handsOver) = (group.isRelayed, group.needs.map { Int($0) }, group.handsOver)
        wants = group.wants.map { Int($0) }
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
    fileprivate init(_ group: BrokerLook.Group) {
        self.init(
            GroupName.partition(of: group.key, number: group.partition), wants: Int(group.wants ?? 1),
            leader: group.leader,
            members: group.members.map { member in
                // A member without a vote cannot take the place of another one, so it is not in sync.
                let lag = member.lag.map { group.learners.contains(member.name) ? max(1, $0) : $0 }
                return Look.Member(
                    name: member.name, lag: group.failed.contains(member.name) ? nil : lag,
                    disk: group.disks[member.name], bytes: group.sizes[member.name])
            })
        (key, isNumbered, bytes) = (group.key, group.partition != nil, group.bytes ?? 0)
        (prefers, becomes) = (group.prefers, group.becomes)
        order = group.order
        voting = group.votes == BrokerLook.Group.Votes.none ? .none : .atOnce
        if group.votes == .afterCopy { nonVoters = group.learners }
        // A broker may ask for more replicas in sync than any group has.
        needs = group.needs.map { Int(min($0, BrokerLook.largestFactor)) }
        (requires, failed, written) = (group.requires, group.failed, group.written)
        (hasLeftover, isVolatile) = (group.hasLeftover, group.isVolatile)
        copyStopsWrites = group.copyStopsWrites
        (stored, position) = (group.stored, group.position)
        (limits, reserves) = (group.limits.isEmpty ? nil : group.limits, group.reserves)
    }
}

extension BrokerChange {
    /// A change as the adapter gets it.
    init(_ change: RequestedChange) {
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
        (partition, acceptsLoss) = (group.number, change.acceptsLoss)
        (becomes, wants, resizes) = (group.becomes, UInt64(group.wants), change.resizes)
        disks = change.disks.map { Dictionary($0.map { ($0.node, $0.path) }) { first, _ in first } }
    }
}
