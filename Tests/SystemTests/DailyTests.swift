import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    /// A host is lost for good: what an operator sees, how the node is removed, and what the log says.
    @Test(.long)
    func aDayWithADeadHost() async throws {
        let names = (1...4).map { "n\($0)" }
        try await LocalCluster.with { cluster in
            try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "daily") { agent in
                agent.voters = Array(names.prefix(3))
                // Longer than the test, so that nothing moves before an operator asks for it.
                agent.timings = .short(recoverAfter: "10m", stabilize: "500ms")
                agent.more = """
                    topics: [{name: t, partitions: 6, replication_factor: 3}]
                    driver: {directory: {root: replicas, segment_bytes: 8KiB, partition_bytes: 20KiB}}
                    log: {format: json}

                    """
            }
            let socket = ["--socket", cluster.path("n1.sock")]
            func muster(_ words: String...) async throws -> Program.Result { try await Program.run(words + socket) }
            try await cluster.wait(for: "all partitions to be placed", within: .seconds(30)) {
                await cluster.isPlaced(on: names, partitions: 6, at: names)
            }
            let well = try await muster("health", "--wait", "15s")
            #expect(well.status == 0 && well.output.hasPrefix("healthy: 4 members"), "\(well)")
            let examined = try await muster("doctor", "--json")
            let records = try JSONDecoder().decode([ExaminationRecord].self, from: Data(examined.output.utf8))
            #expect(examined.status == 0 && records.map(\.member) == names, "\(examined)")
            #expect(records.dropFirst().allSatisfy { $0.packetsSent == 10 && $0.seenAddress == $0.address })
            let wide = try await muster("members", "-o", "wide", "--state", "alive")
            #expect(wide.output.contains("VERSION") && wide.output.split(separator: "\n").count == 5, "\(wide)")

            cluster.agent("n4").process.killAndReap()
            let others = Array(names.prefix(3))
            try await cluster.wait(for: "n4 to be dead", within: .seconds(15)) {
                await cluster.all(others, see: ["n4"], .dead)
            }
            let ill = try await muster("health")
            #expect(ill.status == 5 && ill.output.contains("n4"), "\(ill)")
            #expect(try await muster("members", "--state", "dead", "--json").output.contains("\"n4\""))
            let short = try await muster("partitions", "--under-replicated")
            #expect(short.status == 0 && short.output.contains("n4(missing)"), "\(short)")
            let advice = try await muster("doctor")
            #expect(advice.status == 5 && advice.output.contains("will not return, 'muster status'"), "\(advice)")

            try await cluster.wait(for: "the coordinator to report a hold", within: .seconds(15)) {
                others.contains { cluster.logTail($0, lines: 100).contains { $0.contains("hold-begun") } }
            }

            try await cluster.wait(for: "status to recommend a confirmation", within: .seconds(15)) {
                try await muster("status").output.contains("'muster plan confirm'")
            }
            let preview = try await muster("plan", "confirm", "--dry-run")
            #expect(preview.status == 0 && preview.output.hasPrefix("n4 would be confirmed lost\n"), "\(preview)")
            #expect(preview.output.contains("PARTITION"), "\(preview)")
            let after = try await muster("status", "--json")
            #expect(try JSONDecoder().decode(Status.self, from: Data(after.output.utf8)).directives.isEmpty)

            #expect(try await muster("remove", "n2").status == 7)
            #expect(try await muster("remove", "n9").status == 3)
            let removed = try await muster("remove", "n4")
            #expect(removed.status == 0, "\(removed)")
            let again = try await muster("health", "--wait", "18s")
            let story = await cluster.story()
            #expect(again.status == 0 && again.output.hasPrefix("healthy: 3 members"), "\(again)\n\(story)")
            try await cluster.wait(for: "all agents to agree", within: .seconds(10)) {
                for name in others {
                    guard await cluster.states(at: name).keys.sorted() == others else { return false }
                }
                return await cluster.isPlaced(on: others, partitions: 6, at: others)
            }
            #expect(try await muster("plan", "wait", "--timeout", "15s").status == 0)

            // The log has each event once, for programs. A normal end causes no warning.
            for agent in cluster.agents { agent.process.send(SIGTERM) }
            try await cluster.wait(for: "all to end", within: .seconds(10)) {
                cluster.agents.allSatisfy { !$0.process.isRunning }
            }
            var events: [String: Int] = [:]
            for name in others {
                for line in cluster.logTail(name, lines: 1000) {
                    let object = try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any]
                    let entry = try #require(object, "\(line)")
                    if let event = entry["event"] as? String { events[event, default: 0] += 1 }
                    #expect(entry["level"] as? String != "error", "\(line)")
                }
            }
            #expect(events["coordination-won"] ?? 0 >= 1 && events["plan-made"] ?? 0 >= 2, "\(events)")
            #expect(events["move-begun"] ?? 0 >= 6 && events["move-begun"] == events["move-done"], "\(events)")
            #expect(events["hold-begun"] ?? 0 >= 1 && events["member-removed"] == 1, "\(events)")
        }
    }

    /// A client that follows an agent's events continues after the agent restarts, and sees when each event happened.
    @Test
    func eventsGoOnAfterARestart() async throws {
        try await LocalCluster.with { cluster in
            let port = try LoopbackSocket.freePorts(1)[0]
            try cluster.configure("n1", port: port, seeds: [])
            try cluster.start("n1")
            try await cluster.wait(for: "an answer", within: .seconds(10)) {
                await cluster.all(["n1"], see: ["n1"], .alive)
            }
            let output = cluster.path("events")
            let follower = try ChildProcess(
                Program.path,
                arguments: ["events", "--follow", "--json", "--socket", cluster.path("n1.sock")], output: output)
            defer { follower.killAndReap() }
            func snapshots() -> [EventRecord] {
                let text = (try? String(contentsOfFile: output, encoding: .utf8)) ?? ""
                return text.split(separator: "\n").compactMap {
                    try? JSONDecoder().decode(EventRecord.self, from: Data($0.utf8))
                }.filter { $0.type == .snapshot }
            }
            #expect(await eventually(within: .seconds(10)) { snapshots().count == 1 })
            try cluster.restart("n1")
            #expect(await eventually(within: .seconds(15)) { snapshots().count == 2 })
            #expect(snapshots().allSatisfy { $0.time?.hasSuffix("Z") == true })
        }
    }
}
