package import Cluster
package import MusterAPI
import SWIM

extension VoterRecord {
    init(_ view: ClusterView) {
        let standing = VoterStanding(view)
        let voters = standing.voters.map { name in
            Voter(
                name: name, present: standing.present.contains(name),
                domain: view.currentMembers.first { $0.member.name == name }?.attributes?.domain ?? [],
                needed: standing.needs(name), replacement: standing.command(without: [name]))
        }
        self.init(voters: voters, spare: standing.spare, next: view.nextVoters)
    }
}

extension ResizeRecord {
    init(_ view: ResizeView) {
        self.init(topics: view.resize.pattern, replicas: view.resize.replicas)
        (left, ending) = (view.left, view.ending.map(ReasonRecord.init))
    }
}

extension DisksRecord {
    init(_ facts: DiskFacts) {
        self.init(list: facts.list.map(Disk.init), work: facts.work.rawValue, moves: facts.moves, bytes: facts.bytes)
        problem = facts.problem
    }
}

extension DisksRecord.Disk {
    package init(_ disk: DiskUse) {
        self.init(
            path: disk.path, capacity: disk.capacity, used: disk.used, state: disk.state.rawValue,
            empty: disk.isDisposable)
        metadata = disk.metadata?.rawValue
        if disk.isEmpty, !empty { onlyMetadata = true }
    }
}

extension RollRecord {
    package init(_ roll: Roll, stage: RollView.Stage? = nil) {
        self.init(
            token: String(roll.token, radix: 16), list: String(roll.list, radix: 16), node: roll.node,
            acceptsStalls: roll.accepted.contains(.acceptStalls), restarted: roll.isRestarted, stage: stage?.rawValue)
        if roll.needsReboot { reboot = true }
        if roll.accepted.contains(.acceptDataLoss) { acceptsDataLoss = true }
        if roll.accepted.contains(.acceptUnseen) { acceptsUnseen = true }
    }
}

extension Roll {
    /// Nil if a number in the record is none.
    package init?(_ record: RollRecord) {
        guard let token = UInt64(record.token, radix: 16), let list = UInt64(record.list, radix: 16) else { return nil }
        let flags: [(RiskFlag, Bool?)] = [
            (.acceptStalls, record.acceptsStalls), (.acceptDataLoss, record.acceptsDataLoss),
            (.acceptUnseen, record.acceptsUnseen),
        ]
        self.init(token: token, list: list, node: record.node, accepted: flags.filter { $1 == true }.map(\.0))
        (isRestarted, needsReboot) = (record.restarted, record.reboot ?? false)
    }
}

extension OperatorOrder {
    /// For the log.
    var summary: String {
        switch self {
        case .directives(let directives): directives.map { "\($0)" }.joined(separator: ", ")
        case .voters(let names, let isForced): "voters \(names.joined(separator: " "))" + (isForced ? ", forced" : "")
        case .resize(let resize): "\(resize.replicas) replicas for \(resize.pattern)"
        case .disk(let order): "\(order.isDrain ? "drain" : "uncordon") \(order.disk.path) on \(order.disk.node)"
        case .acceptLoss(let nodes): "accept data loss on \(nodes.joined(separator: " "))"
        case .roll(let roll): roll.isRestarted ? "roll waits for \(roll.node)" : "roll restarts \(roll.node)"
        case .endRoll: "end of the roll"
        }
    }
}
