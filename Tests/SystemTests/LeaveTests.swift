import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

@Suite(.realTime) struct LeaveTests {
    /// Starts three agents beside the example adapter. Plans are paused, so that no drain ends by itself.
    private func start(
        _ cluster: LocalCluster, groups: String, ofThird facts: String = "{}", interval: String = "300ms"
    ) async throws {
        try cluster.write(#"{"groups": [\#(groups)], "relays": true, "of": {"r3": \#(facts)}}"#, to: "groups.json")
        let names = ["n1", "n2", "n3"]
        try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "system-test") { agent in
            agent.voters = ["n1"]
            agent.timings = .short(recoverAfter: "15m", stabilize: "300ms")
            let command = [
                Repository.path("config/examples/adapter.py"), cluster.path("groups.json"), "r\(agent.name.suffix(1))",
            ]
            agent.more = """
                driver: {kind: adapter, adapter: {command: [/usr/bin/env, python3, \(command.joined(separator: ", "))], interval: \(interval)}}

                """
        }
        try await cluster.wait(for: "the first plan", within: .seconds(20)) {
            let status = try? await cluster.agent("n3").client.status()
            return status?.coordination.coordinator != nil && status?.ready == true && status?.partitions.total == 1
        }
        try await cluster.agent("n3").client.direct(DirectiveRequest(.pause))
    }

    private func leave(_ cluster: LocalCluster, _ options: String...) async throws -> Program.Result {
        try await Program.run(["leave", "--socket", cluster.path("n3.sock")] + options)
    }

    @Test(.long) func theMovesGoOnAfterTheAgentHasGone() async throws {
        try await LocalCluster.with { cluster in
            try await start(
                cluster, groups: #"{"key": ["orders"], "wants": 2, "leader": "r1", "members": {"r1": 0, "r3": 0}}"#)
            let refused = try await leave(cluster, "--within", "1s")
            #expect(refused.status == 7 && refused.errors.contains("--accept-stalls"), "\(refused)")
            let result = try await leave(cluster, "--within", "1s", "--accept-stalls")
            #expect(result.status == 0 && result.errors.contains("only after 'muster plan wait'"), "\(result)")
            try await cluster.agent("n1").client.direct(DirectiveRequest(.resume))
            try await cluster.wait(for: "the replica to move", within: .seconds(20)) {
                try await cluster.agent("n1").client.partition("orders", 0).replicas.map(\.member) == ["n1", "n2"]
            }
        }
    }

    @Test func thePreflightSeesAMinimumThatWasJustRaised() async throws {
        try await LocalCluster.with { cluster in
            let group = #""key": ["orders"], "wants": 1, "needs": 1, "leader": "r3", "members": {"r3": 0}"#
            try await start(cluster, groups: "{\(group)}", interval: "3s")
            try cluster.write(#"{"groups": [{\#(group), "copyStopsWrites": true}], "relays": true}"#, to: "groups.json")
            let result = try await leave(cluster, "--dry-run")
            #expect(result.status == 7 && result.output.contains("stops-writes"), "\(result)")
        }
    }

    @Test func aNodeWithAnOnlyCopyStays() async throws {
        try await LocalCluster.with { cluster in
            try await start(cluster, groups: #"{"key": ["orders"], "wants": 1, "leader": "r3", "members": {"r3": 0}}"#)
            let result = try await leave(cluster, "--within", "1s")
            #expect(result.status == 7 && result.errors.contains("the only copy of orders/0"), "\(result)")
            #expect(try await cluster.agent("n3").client.member("n3").scheduling == "draining")
        }
    }

    @Test func aNodeWithGroupsThatMusterCannotSeeStays() async throws {
        try await LocalCluster.with { cluster in
            try await start(
                cluster, groups: #"{"key": ["orders"], "wants": 2, "leader": "r1", "members": {"r1": 0, "r2": 0}}"#,
                ofThird: #"{"unseen": ["account B"]}"#)
            let result = try await leave(cluster)
            #expect(result.status == 7 && result.errors.contains("cannot see or move account B"), "\(result)")
            #expect(cluster.agent("n3").process.isRunning)
        }
    }

    @Test(.long) func theDrainEndsOnlyWithTheLeave() async throws {
        try await LocalCluster.with { cluster in
            try await start(
                cluster, groups: #"{"key": ["orders"], "wants": 2, "leader": "r1", "members": {"r1": 0, "r3": 0}}"#)
            try await cluster.agent("n3").client.direct(DirectiveRequest(.resume))
            let result = try await leave(cluster)
            #expect(result.status == 0, "\(result)")
            let log = cluster.logTail("n3", lines: 500)
            #expect(!log.contains { $0.contains("directive-taken") && $0.contains("uncordon") }, "\(log)")
            try cluster.restart("n3")
            try await cluster.wait(for: "n3 to take replicas again", within: .seconds(20)) {
                let member = try await cluster.agent("n1").client.member("n3")
                return member.state == .alive && member.scheduling == "up"
            }
        }
    }
}
