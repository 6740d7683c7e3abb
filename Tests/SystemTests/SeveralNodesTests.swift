import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    @Test(.long)
    func commandsTakeSeveralNodes() async throws {
        // One name is also a duration.
        let nodes = [("1b", "r1"), ("1c", "r2"), ("1d", "r2")]
        try await LocalCluster.with { cluster in
            try cluster.start(nodes, cluster: "several") { agent in
                agent.voters = ["1b"]
                agent.timings = .short(recoverAfter: "60s", stabilize: "500ms")
                agent.more = "driver: {directory: {root: replicas, segment_bytes: 8KiB, partition_bytes: 8KiB}}\n"
            }
            let client = cluster.agent("1b").client
            @discardableResult
            func muster(_ line: String, exits status: Int32 = 0) async throws -> String {
                let result = try await Program.run(
                    line.components(separatedBy: " ") + ["--socket", cluster.path("1b.sock")])
                try #require(result.status == status, "\(line): \(result)")
                return result.output + result.errors
            }
            func named(by action: DirectiveRequest.Action) async throws -> [String] {
                try await client.directives().filter { $0.request.action == action && $0.state != .void }
                    .compactMap(\.request.node).sorted()
            }
            try await cluster.wait(for: "three healthy members", within: .seconds(30)) {
                guard let status = try? await client.status() else { return false }
                return status.isHealthy && status.members.alive == 3
            }
            try await muster("topics set t --partitions 2 --replicas 3 --wait")
            #expect(try await client.partitions(topic: "t").map(\.inSync) == [3, 3])
            #expect(try await muster("health --wait --json").contains("\"healthy\":true"))

            try await muster("maintenance 1c,typo --for 1h", exits: 3)
            #expect(try await named(by: .maintenance) == [])
            try await muster("maintenance --rack r2 --for 1h")
            #expect(try await named(by: .maintenance) == ["1c", "1d"])

            // Each can stop, but not both.
            #expect(try await muster("ok-to-stop --wait 1c --json").contains("\"safe\":true"))
            try await muster("ok-to-stop 1d --wait")
            #expect(try await muster("maintenance 1d --for 1h --wait 20s").contains("1d can stop"))
            #expect(try await muster("ok-to-stop --rack r2", exits: 5).contains("because 1d is also stopping"))
            let together = try await muster("maintenance 1c,1d --for 1h --wait 1s", exits: 7)
            #expect(together.contains("would be unavailable; --accept-stalls allows that"))

            try await muster("uncordon 1c,1d")
            try await muster("cordon 1c 1d")
            #expect(try await named(by: .cordon) == ["1c", "1d"])
            #expect(
                try await muster("drain 1b 1c --wait 1d --dry-run", exits: 7)
                    == muster("drain 1b,1c,1d --dry-run", exits: 7))
            #expect(try await !muster("remove 1c,typo --force", exits: 3).contains("forgotten"))
        }
    }
}
