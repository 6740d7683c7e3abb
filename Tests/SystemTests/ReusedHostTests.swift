import Foundation
import Glibc
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

/// A host's state directory outlives its cluster, or its cluster's key.
@Suite(.realTime) struct ReusedHostTests {
    private static let topic = #"{"topics":[{"name":"payroll","partitions":1,"replication_factor":1}]}"#

    /// Starts n1 to n3 as the cluster "shop", with a topic that all of them have stored.
    private func startOld(_ cluster: LocalCluster) async throws -> [LocalAgentConfiguration] {
        var agents: [LocalAgentConfiguration] = []
        let names = ["n1", "n2", "n3"]
        try cluster.start(names.map { ($0, $0) }, cluster: "shop") { agent in
            agent.voters = names
            agent.timings = .short(recoverAfter: "1m", stabilize: "700ms")
            agents.append(agent)
        }
        try await cluster.wait(for: "the topic to be declared", within: .seconds(10)) {
            guard await cluster.all(names, see: names, .alive) else { return false }
            return (try? await cluster.agent("n3").client.declareTopics(Self.topic)) != nil
        }
        try await cluster.wait(for: "the topic to be stored", within: .seconds(10)) {
            names.allSatisfy { name in
                let stored = FileManager.default.contents(atPath: cluster.path("\(name).state/directives"))
                return stored?.range(of: Data("payroll".utf8)) != nil
            }
        }
        try cluster.makeKey("new.json")
        return agents
    }

    private func topics(at name: String, in cluster: LocalCluster) async throws -> [String] {
        try await cluster.agent(name).client.topics().map(\.name)
    }

    /// Two hosts are switched off and reused at once. Without the record, their state is that of 0.5.0.
    @Test(arguments: [("other", true), ("shop", true), ("shop", false)])
    func stateStaysOutOfAnotherCluster(name: String, isRecorded: Bool) async throws {
        try await LocalCluster.with { cluster in
            let old = try await startOld(cluster)
            for agent in cluster.agents { agent.process.killAndReap() }
            var seed = LocalAgentConfiguration(
                cluster: name, name: "m1", rack: "r", port: try LoopbackSocket.freePorts(1)[0])
            (seed.keyring, seed.voters) = ("new.json", ["m1"])
            try cluster.configure(seed)
            try cluster.start("m1")
            try await cluster.wait(for: "m1 to run", within: .seconds(10)) {
                await cluster.all(["m1"], see: ["m1"], .alive)
            }
            for var reused in old.suffix(2) {
                (reused.cluster, reused.keyring, reused.voters, reused.seeds) = (name, "new.json", ["m1"], [seed.port])
                if !isRecorded { unlink(cluster.path("\(reused.name).state/cluster")) }
                try cluster.configure(reused)
                try cluster.restart(reused.name)
            }
            for reused in ["n2", "n3"] {
                let process = cluster.agent(reused).process
                try await cluster.wait(for: "\(reused) to refuse", within: .seconds(10)) { !process.isRunning }
                #expect(process.status == 2)
            }
            #expect(await cluster.states(at: "m1") == ["m1": .alive])

            let command = try #require(cluster.logTail("n3", lines: 3).first { $0.hasPrefix("  (cd ") })
            let shell = try ChildProcess("/bin/sh", arguments: ["-c", String(command)], output: cluster.path("mv.log"))
            try await cluster.wait(for: "the printed command", within: .seconds(10)) { !shell.isRunning }
            try cluster.restart("n3")
            try await cluster.wait(for: "n3 to join", within: .seconds(10)) {
                await cluster.all(["m1", "n3"], see: ["m1", "n3"], .alive)
            }
            for member in ["m1", "n3"] { #expect(try await topics(at: member, in: cluster) == []) }
        }
    }

    /// n3 has the state of 0.5.0, and starts long before the first member of its new cluster.
    @Test(.long) func stateWaitsForALateSeedAndStaysOutUntilItIsConfirmed() async throws {
        try await LocalCluster.with { cluster in
            var reused = try await startOld(cluster)[2]
            for agent in cluster.agents { agent.process.killAndReap() }
            var seed = LocalAgentConfiguration(
                cluster: "shop", name: "m1", rack: "r", port: try LoopbackSocket.freePorts(1)[0])
            (seed.keyring, seed.voters) = ("new.json", ["m1"])
            (reused.keyring, reused.voters, reused.seeds) = ("new.json", ["m1"], [seed.port])
            for agent in [seed, reused] { try cluster.configure(agent) }
            unlink(cluster.path("n3.state/cluster"))
            try cluster.restart("n3")
            try await Task.sleep(for: .seconds(6))
            try cluster.start("m1")
            let process = cluster.agent("n3").process
            try await cluster.wait(for: "n3 to refuse", within: .seconds(15)) { !process.isRunning }
            #expect(try await topics(at: "m1", in: cluster) == [])

            #expect(cluster.logTail("n3", lines: 4).contains { $0.hasSuffix("n3.state/keep-state") })
            try Data().write(to: URL(fileURLWithPath: cluster.path("n3.state/keep-state")))
            try cluster.restart("n3")
            try await cluster.wait(for: "the topic to spread", within: .seconds(20)) {
                (try? await topics(at: "m1", in: cluster)) == ["payroll"]
                    && !FileManager.default.fileExists(atPath: cluster.path("n3.state/keep-state"))
            }
        }
    }

    /// A member that was only stopped may return, so the agent is not ready if it has saved that member's address.
    @Test(arguments: [false, true]) func theLastMemberExpectsNobodyAfterARestart(isPermanent: Bool) async throws {
        try await LocalCluster.with { cluster in
            try cluster.start([("n1", "a"), ("n2", "b")], cluster: "shop") { agent in
                agent.voters = ["n1"]
                if agent.name == "n1" { agent.seeds = [] }
            }
            try await cluster.wait(for: "both to join", within: .seconds(10)) {
                await cluster.all(["n1", "n2"], see: ["n1", "n2"], .alive)
            }
            try await cluster.wait(for: "n2's address to be saved", within: .seconds(10)) {
                FileManager.default.fileExists(atPath: cluster.path("n1.state/peers"))
            }
            if isPermanent {
                try await cluster.agent("n2").client.leave(flags: ["now"])
            } else {
                cluster.agent("n2").process.send(SIGTERM)
            }
            try await cluster.wait(for: "n2 to leave", within: .seconds(10)) {
                await cluster.states(at: "n1")["n2"] == .left
            }
            cluster.agent("n1").process.send(SIGTERM)
            try await cluster.wait(for: "n1 to stop", within: .seconds(10)) { !cluster.agent("n1").process.isRunning }
            try cluster.restart("n1")
            try await cluster.wait(for: "n1 to run", within: .seconds(10)) {
                await cluster.all(["n1"], see: ["n1"], .alive)
            }
            let client = cluster.agent("n1").client
            var lines = client.updateRecords(including: .tags).makeAsyncIterator()
            let snapshot = try #require(try await lines.next())
            #expect(snapshot.stale == nil)
            #expect((await client.staleness() == nil) == isPermanent)
        }
    }

    /// The key is replaced while all hosts are down. n3 is away for longer, as during a rotation.
    @Test func stateSurvivesANewKey() async throws {
        try await LocalCluster.with { cluster in
            let old = try await startOld(cluster)
            let identity = try await cluster.agent("n3").client.status().id
            for agent in cluster.agents { agent.process.killAndReap() }
            for var agent in old {
                agent.keyring = "new.json"
                try cluster.configure(agent)
            }
            for names in [["n1", "n2"], ["n3"]] {
                for name in names { try cluster.restart(name) }
                try await cluster.wait(for: "\(names) to join", within: .seconds(10)) {
                    await cluster.all(["n1"] + names, see: ["n1"] + names, .alive)
                }
            }
            #expect(try await cluster.agent("n3").client.status().id == identity)
            #expect(try await topics(at: "n3", in: cluster) == ["payroll"])
        }
    }

    @Test(.long) func aNewKeyWaitsForNoMemberThatHasLeft() async throws {
        try await LocalCluster.with { cluster in
            var agents: [LocalAgentConfiguration] = []
            let names = ["n1", "n2", "n3", "n4", "n5"]
            try cluster.start(names.map { ($0, $0) }, cluster: "shop") { agent in
                agent.voters = ["n1"]
                agents.append(agent)
            }
            try await cluster.wait(for: "all to join", within: .seconds(20)) {
                await cluster.all(names, see: names, .alive)
            }
            let staying = Array(names.prefix(2))
            for name in names.dropFirst(2) {
                try await cluster.agent(name).client.leave(flags: ["now"])
                try await cluster.wait(for: "\(name) to stop", within: .seconds(20)) {
                    !cluster.agent(name).process.isRunning
                }
            }
            for name in staying { cluster.agent(name).process.send(SIGTERM) }
            try await cluster.wait(for: "all to stop", within: .seconds(20)) {
                cluster.agents.allSatisfy { !$0.process.isRunning }
            }
            try cluster.makeKey("new.json")
            for var agent in agents.prefix(2) {
                agent.keyring = "new.json"
                try cluster.configure(agent)
                try cluster.restart(agent.name)
            }
            try await cluster.wait(for: "the others to meet", within: .seconds(20)) {
                await cluster.all(staying, see: staying, .alive)
            }
        }
    }
}
