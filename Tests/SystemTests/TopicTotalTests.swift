import Foundation
import LocalCluster
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    /// Neither the file nor the agreed topic is above the limit alone.
    @Test func topicsAboveTheLimitAreRefusedInCommandsAndReloads() async throws {
        try await LocalCluster.with { cluster in
            try cluster.makeKey("own.json")
            let port = try LoopbackSocket.freePorts(1)[0]
            let settings = """
                cluster: {name: totals, voters: [n1], expected_members: 1}
                node: {name: n1, bind: "127.0.0.1:\(port)", state_directory: n1.state}
                security: {keyring: own.json}
                api: {socket: n1.sock}

                """
            try cluster.configure("n1", port: port, seeds: [])
            try cluster.write(settings, to: "n1.yaml")
            let (agent, socket) = (try cluster.start("n1"), ["--socket", cluster.path("n1.sock")])
            try await cluster.wait(for: "a coordinator", within: .seconds(30)) {
                (try? await agent.client.status())?.coordination.coordinator != nil
            }
            let first = try await Program.run(
                ["topics", "set", "a", "--partitions", "1", "--replicas", "1", "--force"] + socket)
            #expect(first.status == 0, "\(first)")

            let topics =
                "topics:\n" + (1...4).map { "  - {name: t\($0), partitions: 100000, replication_factor: 1}\n" }.joined()
            let sum = "400001 partitions in total, but the limit is 400000"
            try cluster.write(topics, to: "topics.yaml")
            let second = try await Program.run(["topics", "set", "--file", cluster.path("topics.yaml")] + socket)
            #expect(second.status == 7 && second.errors.contains(sum), "\(second)")
            try cluster.write(settings + topics, to: "n1.yaml")
            let reload = try await Program.run(["reload"] + socket)
            #expect(reload.status == 2 && reload.errors.contains(sum), "\(reload)")
            #expect(try await agent.client.topics().map(\.name) == ["a"])
        }
    }
}
