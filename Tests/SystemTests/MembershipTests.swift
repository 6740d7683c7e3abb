import Glibc
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

/// What the membership protocol guarantees, checked with real processes.
extension SystemTests {
    /// All agents start at once and know one address. Later one of them is paused for half a minute.
    @Test(.long)
    func aCrowdJoinsThroughOneSeedAndAPausedMemberComesBack() async throws {
        try await LocalCluster.with { cluster in
            let names = (1...64).map { "n\($0)" }
            let ports = try LoopbackSocket.freePorts(names.count)
            for (name, port) in zip(names, ports) {
                var configuration = LocalAgentConfiguration(
                    cluster: "crowd", name: name, rack: "rack-\(name)", port: port)
                configuration.seeds = port == ports[0] ? [] : [ports[0]]
                try cluster.configure(configuration)
            }
            for name in names { try cluster.start(name) }
            try await cluster.wait(for: "all agents to know each other", within: .seconds(90)) {
                await cluster.counts(at: names).allSatisfy { $0?.alive == names.count }
            }

            let paused = "n33"
            let others = names.filter { $0 != paused }
            cluster.agent(paused).process.send(SIGSTOP)
            var worst = 0
            for _ in 0..<15 {
                try await Task.sleep(for: .seconds(2))
                for count in await cluster.counts(at: Array(others.prefix(4))) {
                    worst = max(worst, (count?.dead ?? 0) + (count?.left ?? 0))
                }
            }
            #expect(worst == 1, "only the paused agent is missing")
            cluster.agent(paused).process.send(SIGCONT)
            try await cluster.wait(for: "\(paused) to be back everywhere", within: .seconds(30)) {
                await cluster.counts(at: names).allSatisfy { $0?.alive == names.count }
            }
        }
    }

}

/// Separate from the other system tests: it watches a few agents for a minute, in their own network.
@Suite(.realTime) struct LossyNetworkTests {
    /// Every third datagram is lost for a minute, in the test's own network namespace.
    @Test(.long, .needs("root, ip and nft", isMet: NetworkNamespace.isAvailable))
    func nobodyDiesOfLoss() async throws {
        let namespace = try await NetworkNamespace()
        defer { namespace.remove() }
        try await LocalCluster.with(namespace: namespace.name) { cluster in
            let names = (1...12).map { "n\($0)" }
            try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "lossy") { _ in }
            try await cluster.wait(for: "all agents to know each other", within: .seconds(30)) {
                await cluster.all(names, see: names, .alive)
            }
            try await namespace.drop(percent: 30)
            var deaths = 0
            for _ in 0..<30 {
                try await Task.sleep(for: .seconds(2))
                for count in await cluster.counts(at: names) {
                    deaths += try #require(count, "an agent does not answer").dead
                }
            }
            #expect(deaths == 0)
            let dropped = try await namespace.droppedPackets()
            #expect(dropped > 100, "the rule was in force")
            try await namespace.drop(percent: 0)
            try await cluster.wait(for: "all to be alive", within: .seconds(20)) {
                await cluster.all(names, see: names, .alive)
            }
        }
    }
}

extension LocalCluster {
    /// How many members each agent counts in each state; nil for an agent that does not answer.
    fileprivate func counts(at names: [String]) async -> [Status.Members?] {
        var result: [Status.Members?] = []
        for name in names { result.append(try? await agent(name).client.status().members) }
        return result
    }
}
