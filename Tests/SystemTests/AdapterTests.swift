import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    /// The C library overwrites the agent's freed memory, so that a later use of it crashes.
    @Test func anAgentSurvivesAdaptersThatExitAtOnce() async throws {
        try await LocalCluster.with { cluster in
            let starts = cluster.path("starts")
            try cluster.write("echo >>\(starts); echo '{\"node\":\"r1\",\"groups\":[]}'", to: "adapter")
            var configuration = LocalAgentConfiguration(
                cluster: "system-test", name: "n1", rack: "rack", port: try LoopbackSocket.freePorts(1)[0])
            configuration.more =
                "driver: {kind: adapter, adapter: {command: [/bin/sh, \(cluster.path("adapter"))], interval: 100ms}}\n"
            try cluster.configure(configuration)
            let agent = try ChildProcess(
                Program.path, arguments: ["agent", "--config", cluster.path("n1.yaml"), "--stop-with-input"],
                output: cluster.path("n1.log"),
                environment: [
                    "MALLOC_PERTURB_": "165", "GLIBC_TUNABLES": "glibc.malloc.tcache_count=0:glibc.malloc.mxfast=0",
                ])
            defer { agent.killAndReap() }
            try await cluster.wait(for: "50 adapters", within: .seconds(60)) {
                !agent.isRunning || FileManager.default.contents(atPath: starts)?.count ?? 0 >= 50
            }
            #expect(agent.isRunning, "\(cluster.logTail("n1", lines: 40))")
        }
    }

    /// Three agents beside a broker that knows nothing about Muster: `config/examples/adapter.py`, which keeps its
    /// groups in a file. One node is emptied, so its group gets another member and drops this one. A group with a
    /// member that has no agent is not changed.
    @Test
    func aBrokerThatKnowsNothingOfMusterIsManaged() async throws {
        struct Group: Codable {
            var key: [String]
            var wants: Int
            var leader: String
            var bytes = 1000
            var members: [String: Int]
        }
        try await LocalCluster.with { cluster in
            let script =
                Repository.path("config/examples/adapter.py")
            let groups = [
                Group(key: ["/", "orders"], wants: 2, leader: "r1@host", members: ["r1@host": 0, "r2@host": 0]),
                Group(key: ["/", "audit/2026 ü"], wants: 2, leader: "r3@host", members: ["r1@host": 0, "r3@host": 0]),
                Group(key: ["/", "carts"], wants: 2, leader: "r1@host", members: ["r1@host": 0, "r9@host": 0]),
            ]
            let file = cluster.path("groups.json")
            try JSONEncoder().encode(groups).write(to: URL(fileURLWithPath: file))
            let names = ["n1", "n2", "n3"]
            try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "system-test") { agent in
                agent.voters = names
                agent.timings = .short(recoverAfter: "2s", stabilize: "700ms")
                let broker = agent.name.replacingOccurrences(of: "n", with: "r") + "@host"
                agent.more = """
                    topics: [{name: orders, partitions: 1, replication_factor: 2}]
                    driver:
                      kind: adapter
                      adapter: {command: [/usr/bin/env, python3, \(script), \(file), \(broker)], interval: 300ms}

                    """
            }
            try await cluster.wait(for: "the groups to be reported", within: .seconds(20)) {
                await cluster.isPlaced(on: ["n1", "n2"], group: "orders")
            }
            // The name that is shown can also be typed.
            let odd = try #require(try await cluster.agent("n1").client.partitions().first { $0.topic != "orders" })
            #expect(odd.name == "audit~2F2026 ü/0")
            try await cluster.wait(for: "its leader to be known", within: .seconds(10)) {
                try await cluster.agent("n1").client.partition(odd.topic, odd.index).leader == "n3"
            }

            try await cluster.agent("n1").client.direct(DirectiveRequest(.drain, node: "n2"))
            try await cluster.wait(for: "the group to move", within: .seconds(30)) {
                await cluster.isPlaced(on: ["n1", "n3"], group: "orders")
            }
            // The program overwrites the file in place, so a reader may see incomplete JSON.
            var after: [Group] = []
            try await cluster.wait(for: "the new state in the broker's file", within: .seconds(5)) {
                let data = try Data(contentsOf: URL(fileURLWithPath: file))
                after = (try? JSONDecoder().decode([Group].self, from: data)) ?? []
                return after.count == groups.count
            }
            #expect(after[0].members == ["r1@host": 0, "r3@host": 0])
            #expect(after.dropFirst().map(\.members) == groups.dropFirst().map(\.members))
            for name in names {
                let broker = try #require(try await cluster.agent(name).client.broker())
                #expect(broker.state == .reporting, "\(broker)")
                #expect(broker.unreported?.keys.sorted() == (name == "n1" ? ["carts/0"] : nil), "\(broker)")
                #expect(!broker.counters.keys.contains { $0.hasPrefix("failed_") }, "\(broker)")
            }
            let list = try await Program.run("partitions", "list", "--socket", cluster.path("n1.sock"))
            #expect(list.errors.contains("not listed: carts/0") && list.errors.contains("r9@host"), "\(list)")
        }
    }
}

extension LocalCluster {
    /// Whether a group is in sync on exactly these members.
    fileprivate func isPlaced(on members: [String], group: String) async -> Bool {
        guard let partition = try? await agent("n1").client.partition(group, 0) else { return false }
        return partition.leader != nil && Set(partition.replicas.map(\.member)) == Set(members)
            && partition.replicas.allSatisfy { $0.state == .inSync }
    }
}
