import Foundation
import Glibc
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    /// Agents with the example broker, which was written in Python from the article alone. The agents show the same as
    /// the brokers' own files. Replicas survive the loss of a host, move to a new one, and stay in place when a broker
    /// restarts.
    @Test(.long)
    func theExampleBrokerKeepsTheContract() async throws {
        try await LocalCluster.with { cluster in
            let names = ["n1", "n2", "n3", "n4"]
            // A broker has to restart within `expire_after`, and Python starts slowly while other tests run.
            let more = """
                topics: [{name: t, partitions: 4, replication_factor: 3}]
                driver: {kind: watch, watch: {expire_after: 20s, bookmark_interval: 500ms}}

                """
            try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "system-test") { agent in
                agent.voters = Array(names[..<3])
                agent.expectedMembers = 3
                agent.timings = .short(recoverAfter: "2s", stabilize: "700ms")
                agent.more = more
            }
            // The fourth node comes later.
            cluster.agent("n4").process.killAndReap()
            var brokers: [String: ExampleBroker] = [:]
            for name in names.dropLast() {
                try await cluster.wait(for: "\(name) to answer", within: .seconds(15)) {
                    (try? await cluster.agent(name).client.status()) != nil
                }
                brokers[name] = try ExampleBroker(beside: name, in: cluster)
            }
            let root = ExampleBroker.root(in: cluster)
            let first = Array(names[..<3])
            try await cluster.wait(for: "all partitions to be placed", within: .seconds(20)) {
                await cluster.isPlaced(on: first, partitions: 4, at: first)
            }
            try await expectWhole(first, in: cluster, root: root)

            // A broker restarts before its last report expires. Its groups may elect other leaders, as they always can.
            // Its agent sees a new session but no silence, and nothing is copied.
            let expirations = try await cluster.agent("n2").client.broker()?.counters["expirations"]
            brokers["n2"]?.process.killAndReap()
            brokers["n2"] = try ExampleBroker(beside: "n2", in: cluster)
            try await cluster.wait(for: "the broker to be back", within: .seconds(10)) {
                let broker = try? await cluster.agent("n2").client.status().broker
                return broker?.session ?? 0 >= 2 && broker?.state == .reporting
            }
            try await cluster.wait(for: "all moves to end", within: .seconds(10)) {
                await cluster.isPlaced(on: first, partitions: 4, at: first)
            }
            let broker = try #require(try await cluster.agent("n2").client.broker())
            #expect(broker.counters["expirations"] == expirations && broker.counters["sessions"] == 2, "\(broker)")

            // A broker that stays away no longer counts as in sync, but its replicas are not replaced.
            brokers["n2"]?.process.killAndReap()
            try await cluster.wait(for: "the report to expire", within: .seconds(25)) {
                let broker = try? await cluster.agent("n2").client.status().broker
                return broker?.state == .expired
            }
            try await cluster.wait(for: "all agents to know it", within: .seconds(10)) {
                let partitions = (try? await cluster.agent("n1").client.partitions()) ?? []
                let held = partitions.flatMap(\.replicas).filter { $0.member == "n2" }
                return !held.isEmpty && held.allSatisfy { $0.state == .missing }
            }
            brokers["n2"] = try ExampleBroker(beside: "n2", in: cluster)
            try await cluster.wait(for: "all moves to end", within: .seconds(20)) {
                await cluster.isPlaced(on: first, partitions: 4, at: first)
            }

            // A host with its agent and broker is lost, and a new one comes.
            cluster.agent("n3").process.killAndReap()
            brokers["n3"]?.process.killAndReap()
            try cluster.restart("n4")
            try await cluster.wait(for: "n4 to answer", within: .seconds(15)) {
                (try? await cluster.agent("n4").client.status()) != nil
            }
            brokers["n4"] = try ExampleBroker(beside: "n4", in: cluster)
            let last = ["n1", "n2", "n4"]
            try await cluster.wait(for: "the replicas to be replaced", within: .seconds(30)) {
                await cluster.isPlaced(on: last, partitions: 4, at: last)
            }
            try await expectWhole(last, in: cluster, root: root)
            var done: UInt64 = 0
            for name in last {
                let broker = try #require(try await cluster.agent(name).client.status().broker)
                #expect(broker.counters["refused_bad-message"] == nil && broker.state == .reporting, "\(broker)")
                done += broker.counters["acks_done"] ?? 0
            }
            // Each partition added a learner, promoted it and dropped the lost replica.
            #expect(done >= 12)

            // An agent restarts without its broker. The broker begins a new session with it.
            let before = try #require(try await cluster.agent("n1").client.broker())
            try cluster.restart("n1")
            try await cluster.wait(for: "n1 to get a report of its broker", within: .seconds(20)) {
                let broker = try? await cluster.agent("n1").client.status().broker
                return broker?.state == .reporting && broker?.replicas == before.replicas
            }
            try await cluster.wait(for: "all moves to end", within: .seconds(20)) {
                await cluster.isPlaced(on: last, partitions: 4, at: last)
            }
            try await expectWhole(last, in: cluster, root: root)
            for (_, broker) in brokers { broker.process.killAndReap() }
        }
    }

    /// When an agent ends, even if it is killed, its program and all processes that this has started end, too.
    /// Otherwise the next agent would start a second program beside the first.
    @Test
    func theProgramOfAKilledAgentIsKilledToo() async throws {
        try await LocalCluster.with { cluster in
            // The program and its child hold the writing end of this pipe.
            let path = cluster.path("lifeline")
            try #require(mkfifo(path, 0o600) == 0)
            let lifeline = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
            defer { close(lifeline) }
            try cluster.write("exec 9>\(path); echo >&9; sleep 1000 & trap '' TERM; wait\n", to: "hook.sh")
            try cluster.start([("n1", "a")], cluster: "system-test") { agent in
                agent.more = """
                    driver:
                      kind: exec
                      exec: {command: [/bin/sh, \(cluster.path("hook.sh"))], environment: [PATH], timeout: 20s}

                    """
            }
            var byte: UInt8 = 0
            try await cluster.wait(for: "the program to run", within: .seconds(15)) { read(lifeline, &byte, 1) == 1 }
            #expect(read(lifeline, &byte, 1) == -1 && errno == EAGAIN)
            cluster.agent("n1").process.killAndReap()
            try await cluster.wait(for: "the program to end", within: .seconds(5)) { read(lifeline, &byte, 1) == 0 }
        }
    }

    /// The brokers' own files agree with the agents, and all replicas of a partition have the same bytes.
    private func expectWhole(_ names: [String], in cluster: LocalCluster, root: String) async throws {
        var identities: [String: String] = [:]
        for name in names { identities[try await cluster.agent(name).client.status().id] = name }
        let partitions = try await cluster.agent(names[0]).client.partitions()
        let data = try Data(contentsOf: URL(fileURLWithPath: "\(root)/groups.json"))
        let groups = try JSONDecoder().decode([String: ExampleBroker.Group].self, from: data)
        for partition in partitions {
            let name = "\(partition.topic)/\(partition.index)"
            let group = try #require(groups[name])
            #expect(Set(group.voters.map { identities[$0] ?? $0 }) == Set(partition.replicas.map(\.member)))
            #expect(group.learners == [] && group.leader.flatMap { identities[$0] } == partition.leader)
            #expect(group.voters.count == 3 && group.configIndex == partition.configIndex)
            let contents = try group.voters.map {
                try Data(contentsOf: URL(fileURLWithPath: "\(root)/\(name)/\($0)"))
            }
            #expect(contents[0].count == 128 << 10 && Set(contents).count == 1)
        }
    }
}

/// `config/examples/broker.py` as a child process. It ends with the tests, even if these are killed.
struct ExampleBroker {
    /// The stored state of a group.
    struct Group: Decodable {
        var configIndex: UInt64
        var voters: [String]
        var learners: [String]
        var leader: String?
    }

    private static let script = {
        let root = #filePath.split(separator: "/").dropLast(3).joined(separator: "/")
        return "/\(root)/config/examples/broker.py"
    }()

    /// The directory that all brokers share.
    static func root(in cluster: LocalCluster) -> String { cluster.path("brokers") }

    let process: ChildProcess

    init(beside name: String, in cluster: LocalCluster) throws {
        process = try ChildProcess(
            "/usr/bin/env",
            arguments: [
                "python3", Self.script, cluster.path("\(name).sock"), Self.root(in: cluster), "--stop-with-input",
            ],
            output: cluster.path("\(name).broker.log"))
    }
}
