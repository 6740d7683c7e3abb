import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    /// The command that a Pod's hook runs, and that a script runs before it restarts each broker.
    @Test(.long)
    func aNodeIsAskedWhetherItCanStop() async throws {
        let names = (1...3).map { "n\($0)" }
        try await LocalCluster.with { cluster in
            try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "stopping") { agent in
                agent.voters = names
                agent.timings = .short(recoverAfter: "60s", stabilize: "500ms")
                agent.more = """
                    topics: [{name: t, partitions: 6, replication_factor: 3}, {name: alone, partitions: 1, replication_factor: 1}]
                    driver: {directory: {root: replicas, segment_bytes: 8KiB, partition_bytes: 20KiB}}

                    """
            }
            try await cluster.wait(for: "every node to lead something", within: .seconds(30)) {
                let client = cluster.agent("n1").client
                guard (try? await client.status().isHealthy) == true else { return false }
                let members = try await client.members()
                return members.count == 3 && members.allSatisfy { $0.leaders > 0 }
            }
            func muster(_ words: String..., at name: String = "n2") async throws -> Program.Result {
                try await Program.run(["ok-to-stop"] + words + ["--socket", cluster.path("\(name).sock")])
            }

            let early = try await muster("n2", at: "n1")
            #expect(early.status == 5 && early.output.hasPrefix("n2 cannot stop yet: it leads "), "\(early)")
            let unknown = try await muster("n22")
            #expect(unknown.status == 3, "\(unknown)")
            let foreign = try await muster("n1", "--hand-over")
            #expect(foreign.status == 2, "\(foreign)")

            let holder = try await cluster.agent("n1").client.partition("alone", 0).replicas[0].member
            let lone = try await muster(holder, at: "n1")
            #expect(lone.status == 5 && lone.output.contains("--accept-stalls"), "\(lone)")
            let ready = try await muster("--self", "--hand-over", "--wait", "20s", "--accept-stalls")
            #expect(ready.status == 0 && ready.output.hasPrefix("n2 can stop"), "\(ready)")
            #expect(try await cluster.agent("n1").client.partitions(topic: "t").allSatisfy { $0.leader != "n2" })
            let back = try await Program.run("ok-to-stop", "--self", "--cancel", "--socket", cluster.path("n2.sock"))
            #expect(back.status == 0, "\(back)")
            try await cluster.wait(for: "n2 to lead again", within: .seconds(15)) {
                try await cluster.agent("n1").client.partitions(topic: "t").contains { $0.leader == "n2" }
            }
            // Now the remaining nodes are needed.
            cluster.agent("n2").process.killAndReap()
            try await cluster.wait(for: "n3 to be needed", within: .seconds(15)) {
                let answer = try await muster("n3", at: "n1")
                return answer.status == 5 && answer.output.contains("would lose quorum")
            }
            let late = try await muster("--self", "--hand-over", "--wait", "2s", at: "n3")
            #expect(late.status == 4 && late.errors.contains("n3 cannot stop yet"), "\(late)")
        }
    }
}
