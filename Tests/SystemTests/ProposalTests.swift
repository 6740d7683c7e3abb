import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    /// A changed weight is no event, so its moves wait: with `never` for good, and with `on-events` for an approval.
    @Test(.long)
    func balancingWaitsForAnApproval() async throws {
        let names = (1...4).map { "n\($0)" }
        try await LocalCluster.with { cluster in
            try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "proposals") { agent in
                agent.voters = Array(names.prefix(3))
                agent.timings = .short(recoverAfter: "20s", stabilize: "500ms")
                agent.more = """
                      act: on-events
                    topics: [{name: t, partitions: 8, replication_factor: 2}]
                    driver: {directory: {root: replicas, segment_bytes: 8KiB, partition_bytes: 20KiB}}

                    """
            }
            let client = cluster.agent("n4").client
            func muster(_ words: String..., at name: String = "n4") async throws -> Program.Result {
                try await Program.run(words + ["--socket", cluster.path("\(name).sock")])
            }
            func change(_ name: String, _ old: String, _ new: String) async throws {
                let text = try String(contentsOfFile: cluster.path("\(name).yaml"), encoding: .utf8)
                try cluster.write(text.replacing(old, with: new), to: "\(name).yaml")
                let reloaded = try await muster("reload", at: name)
                #expect(reloaded.status == 0 && !reloaded.output.contains("restart"), "\(reloaded)")
            }
            func replicasOfFirst() async throws -> Int {
                try await client.partitions().count { $0.replicas.contains { $0.member == "n1" } }
            }
            try await cluster.wait(for: "all partitions to be placed", within: .seconds(30)) {
                await cluster.isPlaced(on: names, partitions: 8, at: names)
            }
            let nothing = try await muster("plan", "approve")
            #expect(nothing.status == 7 && nothing.errors.contains("there is no proposal"), "\(nothing)")

            try await change("n1", "  domain:", "  weight: 3\n  domain:")
            try await cluster.wait(for: "a proposal", within: .seconds(30)) {
                try await client.plan()?.proposal?.moves?.isEmpty == false
            }
            let proposal = try #require(try await client.status().proposal)
            #expect(proposal.copies == 3 && proposal.bytes == 3 * 20_480 && proposal.seconds > 0, "\(proposal)")
            #expect(proposal.balance.contains { $0.load == "replicas" && $0.before > $0.after })
            let metrics = try await client.metrics()
            for start in [
                "moves \(proposal.moveCount)\n", "bytes 61440\n", "duration_seconds ",
                "imbalance_ratio{load=\"replicas\",when=\"after\"} 1",
            ] {
                #expect(metrics.contains("\nmuster_proposal_" + start))
            }
            let status = try await muster("status")
            #expect(status.output.hasPrefix("healthy") && status.output.contains(proposal.id), "\(status)")
            let shown = try await muster("plan", "show")
            #expect(shown.status == 0 && shown.output.contains("muster plan approve \(proposal.id)"), "\(shown)")
            #expect(try await muster("plan", "wait", "--timeout", "10s").status == 0)
            #expect(try await muster("health", "--wait", "10s").status == 0)
            let other = try await muster("plan", "approve", "00000000")
            #expect(other.status == 7 && other.errors.contains("has changed"), "\(other)")

            // One careful voter is enough.
            try await change("n2", "act: on-events", "act: never")
            try await cluster.wait(for: "the mode", within: .seconds(10)) { try await client.status().act == "never" }
            for refused in [try await muster("plan", "approve"), try await muster("drain", "n3")] {
                #expect(refused.status == 7 && refused.errors.contains("placement.act is never"), "\(refused)")
            }
            let (preview, unasked) = (try await muster("rebalance", "--dry-run"), try await muster("rebalance"))
            #expect(preview.status == 0 && preview.output.contains(proposal.id), "\(preview)")
            #expect(unasked.status == 2 && unasked.errors.contains("specify --yes"), "\(unasked)")
            let passed = try await muster("rebalance", "--yes")
            #expect(passed.status == 7 && passed.errors.contains("placement.act is never"), "\(passed)")
            #expect(try await replicasOfFirst() == 4)

            try await change("n2", "act: never", "act: on-events")
            try await cluster.wait(for: "the mode", within: .seconds(10)) { try await client.status().act != "never" }
            let approved = try await muster("plan", "approve", proposal.id)
            #expect(approved.status == 0, "\(approved)")
            let ended = try await muster("plan", "wait", "--timeout", "30s")
            #expect(ended.status == 0, "\(ended)")
            #expect(try await replicasOfFirst() == 7)
        }
    }
}
