import Cluster
import Placement

/// What an adapter like RabbitMQ's reports while a leader's answers wait behind a copy. It asks each leader, and does
/// not wait for a late one.
struct LateLeaders {
    /// The groups as their leaders last described them. Never iterated.
    private var answers: [PartitionID: Look.Group] = [:]

    /// The poll without what only late leaders could have told.
    mutating func apply(to look: Look, at node: Int, of brokers: SimulatedBrokers) -> Look {
        let (late, own) = (brokers.processes[node].flooders.map { brokers.names[$0] }, brokers.names[node])
        var look = look
        look.heading.late = late.isEmpty ? nil : late.sorted().withoutRepetitions
        for (place, group) in look.groups.enumerated() {
            guard let leader = group.leader, late.contains(leader), var last = answers[group.partition],
                last.leader == leader
            else {
                answers[group.partition] = group
                continue
            }
            // The local node knows its own replica.
            if let member = group.members.first(where: { $0.name == own }), member.lag != 0 {
                last.members = (last.members.filter { $0.name != own } + [member]).sorted { $0.name < $1.name }
                (last.position, last.failed) = (group.position, group.failed)
            }
            look.groups[place] = last
        }
        return look
    }
}

extension SimulatedBrokers {
    /// Whether full links make single answers late, instead of whole polls.
    var hasLateLeaders: Bool { model.queueing != nil && model.kind == .rabbitmq }
}
