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
    package init(_ roll: Roll) {
        self.init(
            token: String(roll.token, radix: 16), list: String(roll.list, radix: 16), node: roll.nodes[0],
            acceptsStalls: roll.accepted.contains(.acceptStalls), restarted: roll.isRestarted)
        if roll.nodes.count > 1 { nodes = roll.nodes.map { Node(name: $0) } }
        if roll.needsReboot { reboot = true }
        if roll.accepted.contains(.acceptDataLoss) { acceptsDataLoss = true }
        if roll.accepted.contains(.acceptUnseen) { acceptsUnseen = true }
    }

    /// - Parameter stage: that of the whole turn.
    package init(_ view: RollView, stage: RollView.Stage?) {
        self.init(view.roll)
        self.stage = stage?.rawValue
        let all = view.nodes.map {
            Node(
                name: $0.name, stage: $0.stage.rawValue, agentOnly: $0.isAgentOnly ? true : nil,
                shutdownScheduled: $0.isShutdownScheduled ? true : nil)
        }
        if all.count > 1 {
            nodes = all
        } else {
            (agentOnly, shutdownScheduled) = (all[0].agentOnly, all[0].shutdownScheduled)
        }
    }

    /// Its nodes, also if it has only one.
    package var allNodes: [Node] {
        nodes ?? [Node(name: node, stage: stage, agentOnly: agentOnly, shutdownScheduled: shutdownScheduled)]
    }
}

extension Roll {
    /// Nil if a number in the record is none, or if no turn can have its nodes.
    package init?(_ record: RollRecord) {
        let names = record.allNodes.map(\.name)
        guard let token = UInt64(record.token, radix: 16), let list = UInt64(record.list, radix: 16), Roll.fits(names),
            names.first == record.node, Set(names).count == names.count
        else { return nil }
        let flags: [(RiskFlag, Bool?)] = [
            (.acceptStalls, record.acceptsStalls), (.acceptDataLoss, record.acceptsDataLoss),
            (.acceptUnseen, record.acceptsUnseen),
        ]
        self.init(token: token, list: list, nodes: names, accepted: flags.filter { $1 == true }.map(\.0))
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
        case .roll(let roll): "roll \(roll.isRestarted ? "waits for" : "restarts") \(roll.nodes.joined(separator: " "))"
        case .endRoll: "end of the roll"
        }
    }
}
