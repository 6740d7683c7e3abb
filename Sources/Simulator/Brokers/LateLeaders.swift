import Cluster
import Placement

/// What an adapter like RabbitMQ's reports while a leader's answers wait behind a copy. It asks each leader, and does
/// not wait for a late one.
struct LateLeaders {
    /// For how many nanoseconds the last answer of a late leader stands.
    private static let grace: UInt64 = 30_000_000_000

    /// The groups as their leaders last described them, and when. Never iterated.
    private var answers: [PartitionID: (group: Look.Group, at: UInt64)] = [:]

    /// The poll without what only late leaders could have told.
    mutating func apply(to look: Look, at node: Int, of brokers: SimulatedBrokers, time: UInt64) -> Look {
        let late = brokers.processes[node].flooders.map { brokers.names[$0] }
        var look = look
        for (place, group) in look.groups.enumerated() {
            guard let leader = group.leader, late.contains(leader), let last = answers[group.partition] else {
                answers[group.partition] = (group, time)
                continue
            }
            look.groups[place] = last.group
            guard time - last.at > Self.grace else { continue }
            look.groups[place].leader = nil
            look.groups[place].members = last.group.members.map { Look.Member(name: $0.name, lag: nil) }
        }
        return look
    }
}

extension SimulatedBrokers {
    /// Whether full links make single answers late, instead of whole polls.
    var hasLateLeaders: Bool { model.queueing != nil && model.kind == .rabbitmq }
}
