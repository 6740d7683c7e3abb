import MusterAPI

/// The member list as a table.
enum MemberTable {
    /// - Parameter isWide: whether to show versions, keys and identities, too.
    static func render(_ members: [MemberRecord], isWide: Bool = false, isColoured: Bool) -> String {
        // Shown only if an operator has drained, cordoned or replaced a member, or announced maintenance.
        let isDirected = members.contains { $0.scheduling != "up" }
        // Protocol versions differ during an upgrade.
        let areMixed = isWide || Set(members.compactMap(\.protocolVersion)).count > 1
        let hasBrokers = members.contains { $0.brokerState ?? .noBroker != .noBroker }
        let identity: [Table.Column] = isWide ? ["VERSION", "KEY", "BROKER ID", "INCARNATION", "ID"] : []
        let hasBytes = members.contains { $0.bytes ?? 0 > 0 }
        let hasTraffic = members.contains { $0.traffic != nil }
        var loads: [Table.Column] = hasBytes ? [.init("BYTES", isNumber: true)] : []
        if hasTraffic { loads += [.init("WRITES", isNumber: true), .init("AS LEADER", isNumber: true), "HOTTEST"] }
        var states: [Table.Column] = ["NAME", "STATE", "SINCE"]
        if hasBrokers { states.append("BROKER") }
        if isDirected { states.append("DIRECTIVE") }
        var table = Table(
            states
                + [
                    "ADDRESS", "DOMAIN", .init("WEIGHT", isNumber: true), .init("REPLICAS", isNumber: true),
                    .init("LEADS", isNumber: true),
                ] + loads + (areMixed ? [.init("PROTOCOL", isNumber: true)] : []) + identity + ["TAGS"])
        for member in members {
            let tags = member.tags.keys.sorted().map { "\($0)=\(member.tags[$0] ?? "")" }.joined(separator: ",")
            var row: [Table.Cell] = [
                .init(member.name), .init(member.state.rawValue, style(member.state)),
                .init(Units.duration(member.stateSeconds)),
            ]
            if hasBrokers { row.append(.init(member.brokerState?.rawValue ?? "-", style(member.brokerState))) }
            if isDirected { row.append(.init(scheduling(member), member.scheduling == "up" ? .plain : .yellow)) }
            row += [
                .init(member.address.isEmpty ? "-" : member.address),
                .init(member.domain.isEmpty ? "-" : member.domain.joined(separator: "/")),
                .init(member.weight.map { weight($0) } ?? "-"), "\(member.replicas)", "\(member.leaders)",
            ]
            if hasBytes { row.append(.init(member.bytes.map(Units.bytes) ?? "-")) }
            if hasTraffic {
                row += [member.traffic, member.leaderTraffic].map { .init($0.map { Units.bytes($0) + "/s" } ?? "-") }
                row.append(.init(member.hottest ?? "-"))
            }
            if areMixed { row.append(.init(member.protocolVersion.map { "\($0)" } ?? "-")) }
            if isWide {
                row += [member.version, member.keys?.first, member.broker, member.incarnation, member.id].map {
                    .init($0 ?? "-")
                }
            }
            row.append(.init(tags.isEmpty ? "-" : tags))
            table.add(row)
        }
        return table.render(isColoured: isColoured)
    }

    /// `draining, 4 left`, `replaced by n7`; `-` without a directive.
    static func scheduling(_ member: MemberRecord) -> String {
        guard member.scheduling != "up" else { return "-" }
        let successor = member.successor.map { " by \($0)" } ?? ""
        return member.scheduling + successor + (member.replicasToMove > 0 ? ", \(member.replicasToMove) left" : "")
    }

    /// Everything that can change, one line each.
    static func lines(_ members: [MemberRecord]) -> [WatchedLine] {
        members.map { member in
            let asked = scheduling(member)
            let broker = member.brokerState.flatMap { $0 == .noBroker ? nil : "  broker \($0.rawValue)" } ?? ""
            return WatchedLine(
                "\(member.name)  \(member.state.rawValue)\(broker)" + (asked == "-" ? "" : "  \(asked)")
                    + "  \(Units.count(member.replicas, "replica"))  leads \(member.leaders)")
        }
    }

    /// The look of a state.
    static func style(_ state: MemberRecordState) -> Style {
        switch state {
        case .alive: .green
        case .suspect: .yellow
        case .dead: .red
        case .left: .dim
        }
    }

    static func style(_ state: MemberBrokerState?) -> Style {
        switch state {
        case .up: .green
        case .unknown: .yellow
        case .down: .red
        case .noBroker, nil: .plain
        }
    }

    private static func weight(_ weight: Double) -> String {
        weight == weight.rounded() ? Units.decimal(weight, 0) : Units.decimal(weight, 3)
    }
}
