import Cluster
import MusterAPI

/// What a roll would do, and what stands against that now.
struct RollPreview {
    /// What a node's turn means.
    private struct Turn: Encodable {
        var node: String
        var command: String
        /// Only with `--by`. The first is 1.
        var round: Int?
        var rack: String?
        /// Why it is not in the round before, which has the same rack.
        var conflict: String?
        var unavailable: String?
        var loses: String?
        var obstacle: String?

        var isNotable: Bool { unavailable != nil || loses != nil || obstacle != nil || conflict != nil }

        var remarks: String {
            let lines: [(String, String?)] = [
                ("not in the round before", conflict), ("unavailable meanwhile", unavailable),
                ("loses its messages", loses), ("cannot restart now", obstacle),
            ]
            return lines.compactMap { label, text in text.map { "\n  \(label): \($0)" } }.joined()
        }
    }

    private let conductor: RollConductor
    private let cluster: any RolledCluster
    private let isByRack: Bool
    /// By round. Those whose commands have run already are left out.
    private var turns: [[Turn]] = []

    init(_ conductor: RollConductor, _ commands: RestartCommands, in cluster: any RolledCluster, isByRack: Bool)
        async throws
    {
        (self.conductor, self.cluster, self.isByRack) = (conductor, cluster, isByRack)
        for (place, round) in conductor.rounds.enumerated() {
            turns.append([])
            for node in round.nodes where place > 0 || !conductor.turn.isRestarted {
                let record = try await cluster.stopRecord(of: node, with: [], accepted: conductor.turn.accepted)
                turns[place].append(
                    Turn(
                        node: node, command: commands[node], round: isByRack ? place + 1 : nil, rack: round.rack,
                        conflict: node == round.nodes[0] ? round.conflict : nil, unavailable: record.unavailable,
                        loses: record.loses, obstacle: record.rollObstacle))
            }
        }
    }

    func show(isDryRun: Bool, isJSON: Bool) throws {
        for (place, round) in turns.enumerated() {
            if isDryRun, isByRack, !isJSON, !round.isEmpty { Terminal.print(conductor.heading(ofRound: place)) }
            for turn in round {
                let text = "\(cluster.title(of: turn.node)): \(turn.command)\(turn.remarks)"
                if isJSON {
                    Terminal.print(try OutputFormat.json(turn, isPretty: false))
                } else if isDryRun {
                    Terminal.print(text)
                } else if turn.isNotable {
                    Terminal.say(text)
                }
            }
        }
    }

    /// Throws unless the roll may begin. Each stop is checked again in its turn.
    func check() throws(CommandFailure) {
        // Only the first round counts, because its restart may end the fault. Later ones wait in their turn.
        if let first = turns[0].first(where: { $0.obstacle != nil }), let obstacle = first.obstacle {
            throw CommandFailure(
                "nothing was restarted: the cluster is not healthy, and \(cluster.title(of: first.node)) cannot restart: "
                    + "\(obstacle); if restarting another node fixes the fault, list that node first",
                status: Exit.unhealthy)
        }
        let harms: [(isDue: Bool, text: String, flag: RiskFlag)] = [
            (turns.joined().contains { $0.unavailable != nil }, "become unavailable", .acceptStalls),
            (turns.joined().contains { $0.loses != nil }, "lose messages", .acceptDataLoss),
        ]
        let refused = harms.filter { $0.isDue && !conductor.turn.accepted.contains($0.flag) }
        guard !refused.isEmpty else { return }
        throw CommandFailure(
            "nothing was restarted, because partitions would \(refused.map(\.text).joined(separator: " and ")); "
                + "\(refused.map { "--" + $0.flag.rawValue }.joined(separator: " ")) allows that", status: Exit.refused)
    }
}

extension RollConductor {
    /// `round 1 of 3, rack a`
    func heading(ofRound place: Int) -> String {
        "round \(place + 1) of \(rounds.count), " + (rounds[place].rack.map { "rack \($0)" } ?? "no rack")
    }
}
