import MusterAPI

/// Partitions as a table, one line each.
enum PartitionTable {
    static func render(_ partitions: [PartitionRecord], isColoured: Bool) -> String {
        var table = Table([
            "PARTITION", "LEADER", "FOLLOWERS", "LEARNERS", .init("IN SYNC", isNumber: true),
            .init("SIZE", isNumber: true), .init("EPOCH", isNumber: true), "STATE",
        ])
        for partition in partitions {
            let names = { (role: PartitionRecord.Role) -> String in
                let names = partition.replicas.filter { $0.role == role }.map(describe)
                return names.isEmpty ? "-" : names.joined(separator: " ")
            }
            table.add([
                .init(partition.name), .init(names(.leader)), .init(names(.follower)), .init(names(.learner)),
                "\(partition.inSync)/\(partition.replicationFactor)",
                .init(Units.size(partition.replicas.map(\.totalBytes).max() ?? 0)), "\(partition.epoch)",
                .init(state(partition), style(partition.condition)),
            ])
        }
        return table.render(isColoured: isColoured)
    }

    /// One partition, a line per replica.
    static func render(replicasOf partition: PartitionRecord, isColoured: Bool) -> String {
        var table = Table(["MEMBER", "ROLE", "STATE", .init("BYTES", isNumber: true), .init("OF", isNumber: true)])
        for replica in partition.replicas {
            table.add([
                .init(replica.member), .init(replica.role.rawValue, replica.role == .leader ? .bold : .plain),
                .init(replica.state.rawValue, style(replica.state)), .init(Units.size(replica.bytes)),
                .init(Units.size(replica.totalBytes)),
            ])
        }
        for leftover in partition.leftovers {
            table.add([
                .init(leftover.member), .init("none", .dim), .init("removed", .yellow),
                .init(Units.size(leftover.bytes)), "-",
            ])
        }
        return table.render(isColoured: isColoured)
    }

    /// Everything that can change, one line each.
    static func lines(_ partitions: [PartitionRecord]) -> [WatchedLine] {
        partitions.map { partition in
            let replicas = partition.replicas.map { "\(describe($0)) \($0.role.rawValue)" }.joined(separator: ", ")
            let states = partition.replicas.map { "\($0.member) \($0.role.rawValue) \($0.state.rawValue)" }
            let state = state(partition)
            return WatchedLine(
                "\(partition.name)  \(state)  \(replicas)",
                key: "\(partition.name) \(state) \(states.joined(separator: " "))")
        }
    }

    /// The partition's state, and the members that still have data of removed replicas.
    private static func state(_ partition: PartitionRecord) -> String {
        // If an agent is away, the state of its broker is not known.
        let away = partition.away ?? []
        var agents: String {
            let isOne = away.count == 1
            return "the agent\(isOne ? "" : "s") on \(away.joined(separator: " ")) \(isOne ? "is" : "are") down"
        }
        let word =
            switch partition.condition {
            case .ok: "ok"
            case .underReplicated: "under-replicated"
            case .leaderless: partition.isLeaderUnknown ? "leader unknown: \(agents)" : "leaderless"
            case .absent: "not created"
            case .withoutMajority: away.isEmpty ? "no quorum" : "no quorum known: \(agents)"
            case .withoutReplica: away.isEmpty ? "no live replica" : "no live replica known: \(agents)"
            }
        let leftovers = partition.leftovers.map(\.member).joined(separator: " ")
        return leftovers.isEmpty ? word : "\(word); removed from \(leftovers)"
    }

    private static func style(_ condition: PartitionRecord.Condition) -> Style {
        switch condition {
        case .ok: .green
        case .underReplicated, .absent: .yellow
        case .leaderless, .withoutMajority, .withoutReplica: .red
        }
    }

    /// A replica's member, marked if it is not in sync.
    private static func describe(_ replica: PartitionRecord.Replica) -> String {
        switch replica.state {
        case .inSync: replica.member
        case .catchingUp: "\(replica.member)(\(Progress.percent(replica.bytes, of: replica.totalBytes)))"
        case .missing: "\(replica.member)(missing)"
        }
    }

    private static func style(_ state: PartitionRecord.ReplicaState) -> Style {
        switch state {
        case .inSync: .green
        case .catchingUp: .yellow
        case .missing: .red
        }
    }
}
