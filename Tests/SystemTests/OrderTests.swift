import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    private static func withCluster(_ racks: [String], _ body: (LocalCluster) async throws -> Void) async throws {
        let names = racks.indices.map { "n\($0 + 1)" }
        try await LocalCluster.with { cluster in
            try cluster.start(Array(zip(names, racks)), cluster: "orders") { agent in
                agent.voters = Array(names.prefix(3))
                agent.timings = .short(recoverAfter: "60s", stabilize: "500ms")
                agent.more = """
                    topics: [{name: t, partitions: 6, replication_factor: 3}, {name: alone, partitions: 1, replication_factor: 1}]
                    driver: {directory: {root: replicas, segment_bytes: 8KiB, partition_bytes: 20KiB}}

                    """
            }
            try await cluster.wait(for: "all members and a finished plan", within: .seconds(60)) {
                guard let status = try? await cluster.agent("n1").client.status() else { return false }
                return status.isHealthy && status.members.alive == names.count
                    && status.moves.map { $0.waiting + $0.running } == 0
            }
            try await body(cluster)
        }
    }

    /// Restarts each agent whose name is appended to a file. Its broker is part of it.
    private static func restartAgents(namedIn file: String, of cluster: LocalCluster) async throws {
        func names() -> [Substring] {
            ((try? String(contentsOfFile: file, encoding: .utf8)) ?? "").split(separator: "\n")
        }
        var done = names().count
        while true {
            try await Task.sleep(for: .milliseconds(100))
            for name in names().dropFirst(done) {
                try cluster.restart(String(name))
                done += 1
            }
        }
    }

    @Test(.long) func aRollFailsIfItsCommandDoesNothingOrHangs() async throws {
        try await Self.withCluster(["a", "b", "c"]) { cluster in
            func roll(_ command: String, _ words: String...) async throws -> Program.Result {
                let options = ["--accept-stalls", "--timeout", "8s", "--socket", cluster.path("n1.sock")]
                return try await Program.run(["roll", "n2", "--exec", command] + options + words)
            }
            let idle = try await roll("true")
            #expect(idle.status == 4 && idle.errors.contains("n2 did not restart"), "\(idle)")
            let file = cluster.path("grandchild")
            let hung = try await roll("trap '' TERM; sleep 100 >/dev/null 2>&1 & printf $! > \(file); wait", "--resume")
            #expect(hung.status == 4 && hung.errors.contains("was killed"), "\(hung)")
            let process = try String(contentsOfFile: file, encoding: .utf8)
            #expect(!FileManager.default.fileExists(atPath: "/proc/\(process)/exe"))
        }
    }

    @Test(.long) func anInterruptedRollKeepsItsTurnUntilTheNodeRestarts() async throws {
        try await Self.withCluster(["a", "b", "c"]) { cluster in
            let (client, log) = (cluster.agent("n1").client, cluster.path("roll.log"))
            let options = ["--accept-stalls", "--socket", cluster.path("n1.sock")]
            let roll = try ChildProcess(
                Program.path, arguments: ["roll", "n2", "--exec", "true"] + options, output: log)
            func output() -> String { (try? String(contentsOfFile: log, encoding: .utf8)) ?? "" }
            try await cluster.wait(for: "the end of the command", within: .seconds(60)) {
                (try? await client.roll())?.stage == "awaiting-restart"
            }

            roll.send(SIGINT)
            try await Task.sleep(for: .seconds(3))
            try #require(roll.isRunning, "\(output())")
            #expect(try await client.roll()?.stage == "awaiting-restart")

            try cluster.restart("n2")
            #expect(await eventually(within: .seconds(20)) { !roll.isRunning })
            #expect(roll.status == 130 && output().contains("--resume waits for it"), "\(output())")
        }
    }

    @Test func aRollLeavesOutMembersWithoutABroker() async throws {
        try await LocalCluster.with { cluster in
            try cluster.start([("n1", "a"), ("gateway", "a")], cluster: "orders") { agent in
                agent.voters = ["n1"]
                if agent.name == "n1" { agent.more = "driver: {directory: {root: replicas}}\n" }
            }
            try await cluster.wait(for: "the gateway", within: .seconds(60)) {
                (try? await cluster.agent("n1").client.setup())?.brokerless == ["gateway"]
            }
            for choice in [[], ["--rack", "a"]] {
                let dry = try await Program.run(
                    ["roll", "--dry-run", "--exec", "echo {node}", "--socket", cluster.path("n1.sock")] + choice)
                #expect(dry.output == "n1: echo n1\n", "\(dry)")
            }
        }
    }

    @Test(.long) func aRollStopsAtAFailureAndResumes() async throws {
        try await Self.withCluster(["a", "b", "c"]) { cluster in
            let (log, obstacle) = (cluster.path("restarts"), cluster.path("broken-n2"))
            func roll(_ words: String...) async throws -> Program.Result {
                let restart = "[ ! -e \(cluster.path("broken-")){node} ] && echo {node} >> \(log)"
                let arguments =
                    ["roll", "--exec", restart, "--timeout", "60s", "--socket", cluster.path("n1.sock")] + words
                let restarts = Task { try await Self.restartAgents(namedIn: log, of: cluster) }
                defer { restarts.cancel() }
                return try await Program.run(arguments)
            }
            let leaders = try await cluster.agent("n1").client.partitions().map(\.leader)

            let unasked = try await roll()
            #expect(unasked.status == 7 && unasked.errors.contains("unavailable meanwhile: alone/0"), "\(unasked)")
            let dry = try await roll("--dry-run", "--accept-stalls")
            #expect(dry.status == 0 && dry.output.contains("echo n3"), "\(dry)")
            let early = try await roll("--resume", "--accept-stalls")
            #expect(early.status == 7 && !FileManager.default.fileExists(atPath: log), "\(early)")

            try Data().write(to: URL(filePath: obstacle))
            let failed = try await roll("--accept-stalls")
            #expect(failed.status == 1 && failed.errors.contains("the restart of n2 failed"), "\(failed)")
            try FileManager.default.removeItem(atPath: obstacle)
            let resumed = try await roll("--accept-stalls", "--resume", "--json")
            #expect(resumed.status == 0 && resumed.output.contains(#""stage":"done""#), "\(resumed)")
            #expect(try await roll("--accept-stalls", "--resume").errors.contains("the last roll has finished"))
            #expect(try String(contentsOfFile: log, encoding: .utf8) == "n1\nn2\nn3\n")
            #expect(try await cluster.agent("n1").client.partitions().map(\.leader) == leaders)
        }
    }

    @Test(.long) func votersAreSpreadAndARackIsDrained() async throws {
        try await Self.withCluster(["a", "a", "b", "c", "d"]) { cluster in
            func muster(_ line: String, at name: String = "n4") async throws -> Program.Result {
                try await Program.run(
                    line.split(separator: " ").map(String.init) + ["--socket", cluster.path("\(name).sock")])
            }
            #expect(try await muster("status").output.contains("run 'muster voters set n1 n3 n4'"))
            #expect(try await muster("voters set n1 n3").status == 7)
            let changed = try await muster("voters set n3")
            #expect(changed.status == 0 && changed.errors.contains("the voters are n3; none may fail"), "\(changed)")
            #expect(try await cluster.agent("n4").client.metrics().contains("muster_spare_voters 0"))
            for line in ["leave", "leave --now", "replace n3 n5", "remove n3"] {
                let refused = try await muster(line, at: "n3")
                #expect(
                    refused.status == 7 && refused.errors.contains("first run 'muster voters set n1'"), "\(refused)")
            }

            // The routes have the same guards as the commands.
            await #expect(throws: MusterClientError.self) { try await cluster.agent("n3").client.leave() }
            for line in ["drain n1", "replace n1 n2", "leave", "topics set t --replicas 2 --yes", "voters set n1"] {
                let shown = try await muster(line + " --dry-run")
                #expect(shown.status == 0 && shown.output.contains(/\d+ moves?/), "\(shown)")
            }
            let hopeless = try await muster("remove n3 --dry-run")
            #expect(hopeless.status == 7 && hopeless.output.contains("(voter-needed)"), "\(hopeless)")
            #expect(try await cluster.agent("n4").client.directives().isEmpty)

            let impossible = try await muster("drain n3 --rack a")
            #expect(impossible.status == 7 && impossible.errors.contains("cannot be drained"), "\(impossible)")
            let drained = try await muster("drain --rack a --wait --json")
            #expect(drained.status == 0 && drained.output.split(separator: "\n").count == 2, "\(drained)")
            // If a drained node's report arrives before the new leader's, the view can name that node once more.
            try await cluster.wait(for: "n1 and n2 to be empty", within: .seconds(2)) {
                let members = try await cluster.agent("n4").client.members()
                return members.filter { $0.replicas == 0 }.map(\.name).sorted() == ["n1", "n2"]
            }

            #expect(try await muster("topics set t --replicas 2").errors.contains("--yes confirms that"))
            let raised = try await muster("topics set al* --replicas 3 --wait")
            #expect(raised.status == 0, "\(raised)")
            #expect(try await cluster.agent("n4").client.partition("alone", 0).replicas.count == 3)
            #expect(try await muster("uncordon --rack a").status == 0)
        }
    }
}
