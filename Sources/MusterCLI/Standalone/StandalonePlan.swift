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
    /// How many of the moves change only the leader.
    let leaderChanges: Int
    /// The brokers that are cordoned in the end.
    let cordons: [String]
    /// The brokers whose cordons are lifted first.
    let uncordons: [String]
    let disks: Disks?
    /// The bytes that are copied within brokers.
    let diskBytes: UInt64?
    /// The estimated duration.
    let seconds: UInt64

    init(
        _ run: StandaloneRun, _ preflight: PreflightRecord, traffic: [PartitionID: UInt64], cordons: [String],
        uncordons: [String]
    ) {
        (self.uncordons, disks, diskBytes) = (uncordons, Disks(run), run.diskPlans.isEmpty ? nil : run.diskBytes)
        (leaderChanges, self.cordons) = (run.moves.count { $0.add.isEmpty && $0.remove.isEmpty }, cordons)
        let moves: [PartitionID: Move] = Dictionary(run.moves.map { ($0.partition, $0) }) { first, _ in first }
        var (now, planned): ([String: Inspection.Load], [String: Inspection.Load]) = ([:], [:])
        for group in run.look.groups {
            let (move, rate): (Move?, UInt64?) = (moves[group.partition], traffic[group.partition])
            let members: [String] = group.members.map(\.name)
            func bytes(on name: String) -> UInt64 {
                group.members.first { $0.name == name }.map(group.bytes(of:)) ?? group.bytes
            }
            for name in members {
                now[name, default: .init()].add(bytes: bytes(on: name), traffic: rate, leads: name == group.leader)
            }
            let leader: String? = move?.leaderAfter ?? group.becomes?.first ?? group.leader
            for name in Set(group.becomes ?? members).subtracting(move?.remove ?? []).union(move?.add ?? []) {
                planned[name, default: .init()].add(bytes: bytes(on: name), traffic: rate, leads: name == leader)
            }
        }
        brokers = run.brokers.sorted { $0.name.isNaturallyBefore($1.name) }.map { name, rack in
            Broker(name: name, rack: rack, now: now[name] ?? .init(), planned: planned[name] ?? .init())
        }
        (self.preflight, seconds) = (preflight, run.progress.timeLeft / .seconds(1))
    }

    var text: String {
        let warnings: [String] = preflight.findings.filter { !$0.refuses }.map { "warning: " + PreflightText.line($0) }
        guard !preflight.findings.contains(where: \.refuses) else {
            return (warnings + (preflight.bytes > 0 || diskBytes ?? 0 > 0 ? [summary] : [])).joined(separator: "\n")
        }
        let cordon: [String] =
            uncordons.map { "the cordon of broker \($0) is lifted first" }
            + cordons.map { "broker \($0) is cordoned afterwards, if Kafka supports that" }
        let end: String = (warnings + cordon + (disks?.notes ?? []) + [summary]).joined(separator: "\n")
        let diskTables: [String] = disks?.tables ?? []
        guard preflight.moveCount > 0 else { return (diskTables + [end]).joined(separator: "\n\n") }
        var copies: PreflightRecord = preflight
        copies.moves.removeAll { $0.add.isEmpty && $0.remove.isEmpty }
        copies.moveCount -= leaderChanges
        let table: [String] = copies.moves.isEmpty ? [] : [PreflightText.moves(copies, most: Self.mostMoves)]
        return (table + [load] + diskTables + [end]).joined(separator: "\n\n")
    }

    private var summary: String {
        let local: Int = disks?.copies.count ?? 0
        guard preflight.moveCount + local > 0 else { return "no new reassignment is needed" }
        let bytes: UInt64 = preflight.bytes.addingSaturating(diskBytes ?? 0)
        let parts: [String?] = [
            preflight.moveCount > 0 ? Units.count(preflight.moveCount - leaderChanges, "move") : nil,
            local > 0 ? "\(Units.count(local, "move")) between disks" : nil,
            leaderChanges > 0 ? Units.count(leaderChanges, "leader change") : nil,
            "\(Units.bytes(bytes)) to copy in about \(Units.duration(Double(max(1, seconds))))",
        ]
        return parts.compactMap(\.self).joined(separator: ", ")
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
