import Cluster
import MusterAPI
import MusterClient
import Sidecar

/// A rolling restart in a cluster with agents. They judge each stop, and verify each restart.
struct AgentRoll: RolledCluster {
    let client: MusterClient
    let hasAgents: Bool = true

    func list(_ choice: NodeChoice, isByRack: Bool, resumes: Bool, accepted: [RiskFlag]) async throws -> RollList {
        try await client.checkAccess()
        let last = try await MusterClient.ordering { try await client.roll() }
        // Its stops would distort the rounds.
        if isByRack, let last, ![.over, .finished].contains(last.stage.flatMap(RollView.Stage.init)) {
            let names = last.allNodes.map(\.name).joined(separator: ", ")
            throw CommandFailure(
                "another roll is restarting \(names); if its command was killed, it ends within 30 s",
                status: Exit.refused)
        }
        let former = resumes ? last.flatMap(Roll.init) : nil
        let members = try await client.members().filter { $0.state != .left || former?.nodes.contains($0.name) == true }
        // An earlier agent would take the turn, and ignore the flag.
        let version = Roll.firstVersion(accepting: accepted, isByRack: isByRack)
        if let older = members.first(where: { $0.state == .alive && $0.protocolVersion ?? .max < version }) {
            throw CommandFailure(
                "\(older.name) runs a release that lacks a flag of this roll: upgrade it first", status: Exit.refused)
        }
        var list = RollList(nodes: [], former: former)
        for member in members {
            if isByRack, !member.domain.isEmpty { list.racks[member.name] = member.domain.joined(separator: "/") }
            if let host = Self.host(in: member.address) { list.hosts[member.name] = host }
        }
        let (names, leader) = try await brokers(choice, among: members)
        list.nodes =
            former?.completing(names, racks: list.racks) ?? Roll.order(names, racks: list.racks, last: leader)
        guard resumes else { return list }
        guard former?.list == Roll.list(of: list.nodes) else {
            throw CommandFailure(
                "the last roll was for different nodes, or in another order: specify the remaining ones",
                status: Exit.refused)
        }
        guard last?.stage != RollView.Stage.finished.rawValue else { throw RollList.finished }
        return list
    }

    /// Also returns the one that goes last. Otherwise its successor would be restarted, too, which costs a second failover.
    private func brokers(_ choice: NodeChoice, among members: [MemberRecord]) async throws -> ([String], String?) {
        let setup = try await client.setup()
        let brokerless = setup.brokerless
        let brokers = members.filter { !brokerless.contains($0.name) }
        let withAdapters = brokers.filter { $0.broker != nil }
        let names =
            choice.isEmpty
            ? NodeChoice.names(of: withAdapters.isEmpty ? brokers : withAdapters)
            : try await choice.names(client, includingStopped: true) { member in brokers.contains { $0.id == member.id }
            }
        return (names, withAdapters.first { choice.node.isEmpty && $0.broker == setup.fixedQuorumLeader }?.name)
    }

    /// `2001:db8::1` for `[2001:db8::1]:7946`.
    private static func host(in address: String) -> String? {
        address.lastIndex(of: ":").map { address[..<$0].filter { $0 != "[" && $0 != "]" } }.map { String($0) }
    }

    func stopRecord(of node: String, with others: [String], accepted: [RiskFlag]) async throws -> StopRecord {
        try await client.stopRecord(of: node, with: others, flags: accepted.map(\.rawValue))
    }

    func shownTurn() async throws -> RollRecord? {
        try await MusterClient.unlessAway { try await client.roll() } ?? nil
    }

    func give(_ turn: Roll) async throws -> Bool {
        try await MusterClient.ordering {
            try await MusterClient.unlessAway { try await client.give(RollRecord(turn)) } != nil
        }
    }

    func end(_ turn: Roll, isFinished: Bool) async throws -> Bool {
        try await MusterClient.unlessAway {
            try await client.endRoll(token: RollRecord(turn).token, isFinished: isFinished)
        } != nil
    }

    func fault() async -> String? {
        guard let status = try? await client.status() else { return "the agent is not responding" }
        return status.knownFaults.first?.text ?? status.coordination.holds.first?.text
    }
}
