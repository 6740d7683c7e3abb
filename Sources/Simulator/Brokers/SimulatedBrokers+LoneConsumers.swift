import Cluster
import Placement
import SWIM

/// Durable consumers with one replica, as NATS has them. Such a consumer lives on one member of its group. It follows a move
/// while that member runs. If the member is removed while it is away, the consumer begins again without its position.
extension SimulatedBrokers {
    /// The consumers, as the broker of `node` sees them.
    func loneConsumers(from node: Int, at time: UInt64, _ reach: Reach) -> [WatchedGroup] {
        order.flatMap { index in
            let group = groups[index]
            return group.loneConsumers.filter { group.configuration.voters.contains(ids[$0.holder]) }.map { consumer in
                let key = [group.partition.description, names[consumer.origin]]
                let isHeard = hears(node, consumer.holder, at: time, reach)
                var watched = WatchedGroup(
                    WatchedGroup.ID(kind: "consumer", key: key, name: key.joined(separator: "/")),
                    leader: isHeard ? names[consumer.holder] : nil,
                    members: [Look.Member(name: names[consumer.holder], lag: isHeard ? 0 : nil)])
                watched.isRelayed = true
                return watched
            }
        }
    }

    /// Whether a group's leader does not reach a member that has a consumer, and is not among those that stay.
    func strandsConsumer(of index: Int, keeping members: [MemberID], _ reach: Reach) -> Bool {
        guard let leader = node(leading: index) else { return false }
        return groups[index].loneConsumers.contains { consumer in
            let id = ids[consumer.holder]
            return groups[index].configuration.voters.contains(id) && !members.contains(id)
                && !reach(leader, consumer.holder)
        }
    }

    /// Whether a move has its copy, and only waits for a consumer. The adapter then shows it as ended.
    func awaitsOnlyConsumer(_ index: Int, _ reach: Reach) -> Bool {
        let group = groups[index]
        return strandsConsumer(of: index, keeping: group.upcoming, reach)
            && nodes(of: group.joiners).allSatisfy(group.isCaughtUp)
    }

    /// Gives the consumers of removed members to the newest one.
    mutating func moveLoneConsumers(from before: ReplicaGroup, _ index: Int, leader: Int, _ reach: Reach) {
        let voters = groups[index].configuration.voters
        for (place, consumer) in before.loneConsumers.enumerated() {
            let holder = consumer.holder
            guard before.configuration.voters.contains(ids[holder]), !voters.contains(ids[holder]) else { continue }
            groups[index].loneConsumers[place].holder = nodes(of: voters).last ?? leader
            guard !reach(leader, holder), processes[holder].forfeitedRun != processes[holder].starts else { continue }
            violations.append(
                (.nothingLost, "a consumer of \(before.partition) loses its position, which only \(names[holder]) has"))
        }
    }

    /// An operator accepts the loss of what these brokers hold, until they start again.
    mutating func acceptLoss(on accepted: [String]) {
        for node in names.indices where accepted.contains(names[node]) {
            processes[node].forfeitedRun = processes[node].starts
        }
    }
}
