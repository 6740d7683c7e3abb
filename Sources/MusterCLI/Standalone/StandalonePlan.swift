import Cluster
import MusterAPI
import Placement
import SWIM

/// The plan of a command that runs without agents, with the load before and after.
struct StandalonePlan: Encodable {
    struct Broker: Encodable {
        var name: String
        var rack: String?
        var now: Inspection.Load
        var planned: Inspection.Load
    }

    private static let mostMoves: Int = 10

    let event: String = "plan"
    let preflight: PreflightRecord
    let brokers: [Broker]
    /// The estimated duration.
    let seconds: UInt64

    init(_ run: StandaloneRun, _ preflight: PreflightRecord, traffic: [PartitionID: UInt64]) {
        let moves: [PartitionID: Move] = Dictionary(run.moves.map { ($0.partition, $0) }) { first, _ in first }
        var (now, planned): ([String: Inspection.Load], [String: Inspection.Load]) = ([:], [:])
        for group in run.look.groups {
            let (move, rate): (Move?, UInt64?) = (moves[group.partition], traffic[group.partition])
            let members: [String] = group.members.map(\.name)
            for name in members {
                now[name, default: .init()].add(bytes: group.bytes, traffic: rate, leads: name == group.leader)
            }
            let leader: String? = move?.leaderAfter ?? group.becomes?.first ?? group.leader
            for name in Set(group.becomes ?? members).subtracting(move?.remove ?? []).union(move?.add ?? []) {
                planned[name, default: .init()].add(bytes: group.bytes, traffic: rate, leads: name == leader)
            }
        }
        brokers = run.brokers.sorted { $0.name.isNaturallyBefore($1.name) }.map { name, rack in
            Broker(name: name, rack: rack, now: now[name] ?? .init(), planned: planned[name] ?? .init())
        }
        (self.preflight, seconds) = (preflight, run.progress.timeLeft / .seconds(1))
    }

    var text: String {
        let warnings: [String] = preflight.findings.filter { !$0.refuses }.map { "warning: " + PreflightText.line($0) }
        guard preflight.moveCount > 0 else {
            let isRefused: Bool = preflight.findings.contains(where: \.refuses)
            return (warnings + (isRefused ? [] : ["no new reassignment is needed"])).joined(separator: "\n")
        }
        let summary: String =
            "\(Units.count(preflight.moveCount, "move")), \(Units.bytes(preflight.bytes)) to copy in about "
            + Units.duration(Double(max(1, seconds)))
        let parts: [String] = [
            PreflightText.moves(preflight, most: Self.mostMoves), load, (warnings + [summary]).joined(separator: "\n"),
        ]
        return parts.joined(separator: "\n\n")
    }

    private var load: String {
        var measures: [(title: String, text: (Inspection.Load) -> String)] = [
            ("REPLICAS", { "\($0.replicas)" }), ("LEADERS", { "\($0.leaders)" }), ("DATA", { Units.bytes($0.bytes) }),
        ]
        if brokers.contains(where: { $0.now.traffic > 0 }) {
            measures.append(("WRITES", { Units.bytes($0.traffic) + "/s" }))
        }
        let hasRacks: Bool = brokers.contains { $0.rack != nil }
        var table: Table = Table(["BROKER"] + (hasRacks ? ["RACK"] : []) + measures.map { Table.Column($0.title) })
        for broker in brokers {
            let changes: [String] = measures.map { measure in
                let (before, after): (String, String) = (measure.text(broker.now), measure.text(broker.planned))
                return before == after ? before : "\(before) > \(after)"
            }
            table.add(([broker.name] + (hasRacks ? [broker.rack ?? "-"] : []) + changes).map { Table.Cell($0) })
        }
        return table.render(isColoured: false, width: nil)
    }
}
