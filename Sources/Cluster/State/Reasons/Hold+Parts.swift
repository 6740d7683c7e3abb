import Placement
import SWIM

/// The parts of a hold. Both the published form and the subject are derived from them.
extension Hold {
    /// The kind of a hold as a number. A number is never used again for another kind.
    enum Tag: UInt8 {
        case noQuorum = 0
        case uncoordinated, waitingForMembers, uncertain, invalidInput, paused, rolledBack, stabilizing, recoverDelay
        case massFailure, minority, unconfirmed, maintenance, flapping, drainLate, successorMissing, cancelled
        case allCancelled, brokerSilent, unreported, avoided, rollingBack, agentMissing, refused, stalled, arriving
        case starving, unmeasured, stalledLink
    }

    /// One part of a hold.
    enum Part {
        case count(Int)
        case members(NameList)
        case name(String)
        case text(String)
        case partition(PartitionID)
        case until(Instant)
        case perhapsUntil(Instant?)
    }

    /// Its kind, and its parts in the order in which they are published.
    var parts: (tag: Tag, parts: [Part]) {
        switch self {
        case .noQuorum(let missing, let voters): (.noQuorum, [.members(missing), .count(voters)])
        case .uncoordinated(let voters): (.uncoordinated, [.count(voters)])
        case .waitingForMembers(let present, let expected, let silent, let until):
            (.waitingForMembers, [.count(present), .count(expected), .members(silent), .perhapsUntil(until)])
        case .uncertain(let partitions, let expected): (.uncertain, [.count(partitions), .count(expected)])
        case .invalidInput(let error): (.invalidInput, [.text(error)])
        case .paused: (.paused, [])
        case .rolledBack: (.rolledBack, [])
        case .rollingBack: (.rollingBack, [])
        case .stabilizing(let until): (.stabilizing, [.until(until)])
        case .recoverDelay(let name, let until): (.recoverDelay, [.name(name), .until(until)])
        case .massFailure(let missing, let known, let limit):
            (.massFailure, [.members(missing), .count(known), .count(limit)])
        case .minority(let missing, let known, let percent):
            (.minority, [.members(missing), .count(known), .count(percent)])
        case .unconfirmed(let name, let deathVotes, let needed):
            (.unconfirmed, [.name(name), .count(deathVotes), .count(needed)])
        case .maintenance(let name, let until): (.maintenance, [.name(name), .until(until)])
        case .flapping(let name, let until): (.flapping, [.name(name), .until(until)])
        case .drainLate(let name, let left): (.drainLate, [.name(name), .count(left)])
        case .successorMissing(let name, let successor): (.successorMissing, [.name(name), .name(successor)])
        case .cancelled(let partition?): (.cancelled, [.partition(partition)])
        case .cancelled(nil): (.allCancelled, [])
        case .brokerSilent(let name): (.brokerSilent, [.name(name)])
        case .unreported(let name, let replicas, let until):
            (.unreported, [.name(name), .count(replicas), .until(until)])
        case .avoided(let name, let partition, let until):
            (.avoided, [.name(name), .partition(partition), .until(until)])
        case .agentMissing(let name): (.agentMissing, [.name(name)])
        case .refused(let name, let partition, let text, let until):
            (.refused, [.name(name), .partition(partition), .text(text), .until(until)])
        case .stalled(let name, let partitions, let until):
            (.stalled, [.name(name), .members(partitions), .perhapsUntil(until)])
        case .stalledLink(let name, let leader, let partitions):
            (.stalledLink, [.name(name), .name(leader), .members(partitions)])
        case .starving(let name, let partitions): (.starving, [.name(name), .members(partitions)])
        case .unmeasured(let name, let partitions): (.unmeasured, [.name(name), .members(partitions)])
        case .arriving(let name, let example): (.arriving, [.name(name), .text(example)])
        }
    }
}
