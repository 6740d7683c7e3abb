import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import SWIM

/// How soon all members know about a crash, and how often they report a running member as dead, compared with
/// hashicorp/memberlist. One cluster runs at a time.
enum DetectionBenchmark {
    private struct Size {
        var members: Int
        var crashes: Int
        var lossPercent: Int?
    }

    private struct Budgets {
        var median = "", longest = "", falseDeaths = ""
    }

    private static let compared = Size(members: 64, crashes: 5, lossPercent: 30)
    private static let large = Size(members: 128, crashes: 11)

    static func run() async throws -> BenchTable {
        var table = BenchTable(title: "Detection: one process per member, encrypted, probe interval 1 s")
        guard LossyNetwork.isAvailable else {
            AgentBenchmark.say("detection is left out: it needs root, iproute2 and nftables")
            return table
        }
        let memberlist = try MemberlistProgram()
        let multiplier = MembershipConfiguration().suspicionMultiplier
        let muster = "Muster, multiplier \(multiplier)"
        table.rows += try await rows(muster, compared, Budgets(median: "budget 6", falseDeaths: "budget 0"), runAgents)
        if let memberlist {
            // memberlist expects two confirmations fewer than its multiplier. So with 2 it always uses the shortest
            // suspicion timeout, and no setting changes that.
            for (name, multiplier) in [("defaults", nil), ("multiplier \(multiplier)", multiplier)] {
                table.rows += try await rows("memberlist \(memberlist.version), \(name)", compared, Budgets()) {
                    try await memberlist.run($0, multiplier: multiplier)
                }
            }
        } else {
            AgentBenchmark.say("memberlist is left out: it needs golang-go and \(MemberlistProgram.package)")
        }
        table.rows += try await rows(muster, large, Budgets(longest: "budget 8", falseDeaths: "budget 0"), runAgents)
        return table
    }

    private static func rows(
        _ subject: String, _ size: Size, _ budgets: Budgets,
        _ run: @escaping @Sendable (DetectionTrial) async throws -> DetectionTrial.Result
    ) async throws -> [BenchTable.Row] {
        let name = "\(subject), \(size.members) members"
        AgentBenchmark.say("\(name), for about two minutes")
        let names = (0..<size.members).map { String(format: "n%03d", $0) }
        let result = try await LossyNetwork.with {
            try await run(
                DetectionTrial(names: names, crashes: size.crashes, lossPercent: size.lossPercent, network: $0))
        }
        var table = BenchTable(title: name)
        add(result.lossless, named: name, budgets, to: &table)
        table.add("\(name): resident memory, median", Double(result.residentBytes) / Double(1 << 20), "MiB")
        if let lossy = result.lossy, let percent = size.lossPercent {
            add(lossy, named: "\(name), \(percent) % loss", Budgets(falseDeaths: budgets.falseDeaths), to: &table)
        }
        return table.rows
    }

    private static func add(
        _ phase: DetectionTrial.Phase, named name: String, _ budgets: Budgets, to table: inout BenchTable
    ) {
        let times = phase.detections.sorted()
        let unfinished = times.count { .seconds($0) >= DetectionTrial.patience }
        table.add("\(name): from a crash until all know, median", times[times.count / 2], "s", budgets.median)
        table.add(
            "\(name): the same, longest of \(times.count)", times[times.count - 1], "s",
            unfinished > 0 ? "\(unfinished) NOT OVER by then" : budgets.longest)
        table.add("\(name): false deaths reported", Double(phase.falseDeaths.count), "", budgets.falseDeaths)
        table.add("\(name): members falsely reported dead", Double(Set(phase.falseDeaths).count), "")
        table.add("\(name): sent per member, with headers", phase.cost.bytes, "B per s")
        table.add("\(name): CPU time per member", phase.cost.processorMilliseconds, "ms per s")
    }

    // MARK: - Agents

    private static func runAgents(_ trial: DetectionTrial) async throws -> DetectionTrial.Result {
        let cluster = try AgentBenchmark.makeCluster(namespace: trial.network.name)
        do {
            let nodes = trial.names.enumerated().map { (name: $1, rack: "r\($0 % 4)") }
            try cluster.start(nodes, cluster: "bench") { $0.voters = Array(trial.names.prefix(3)) }
            try await AgentBenchmark.waitUntilAllKnowAll(cluster, count: nodes.count)
            let result = try await trial.run(cluster.agents.map(\.process)) { views in
                try await withThrowingDiscardingTaskGroup { tasks in
                    for agent in cluster.agents { tasks.addTask { try await follow(agent, into: views) } }
                }
            }
            await cluster.stopAtOnce()
            return result
        } catch {
            await cluster.stopAtOnce()
            throw error
        }
    }

    /// Reads events over the agent's Unix socket, which the packet loss does not affect.
    private static func follow(_ agent: LocalAgent, into views: MemberViews) async throws {
        do {
            var isCurrent = false
            for try await event in agent.client.events() {
                if event.type == .snapshot {
                    // A snapshot in place of changes could hide a false death.
                    if isCurrent, event.stale == nil { throw LocalClusterError("missed events of \(agent.name)") }
                    isCurrent = event.stale == nil
                }
                for member in event.member.map({ [$0] }) ?? event.members ?? [] {
                    views.record(member.name, isAlive: [.alive, .suspect].contains(member.state), seenBy: agent.name)
                }
            }
            throw LocalClusterError("the events of \(agent.name) have ended")
        } catch {
            if !views.wasKilled(agent.name) { throw error }
        }
    }
}
