import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    /// The whole cluster gets a new key while one datagram in twenty is lost, and no member is declared dead.
    @Test(.long, .needs("root, ip and nft", isMet: NetworkNamespace.isAvailable))
    func keysAreExchangedUnderLoss() async throws {
        let namespace = try await NetworkNamespace()
        defer { namespace.remove() }
        try await LocalCluster.with(namespace: namespace.name) { cluster in
            let names = (1...4).map { "n\($0)" }
            for name in names { try cluster.makeCopy(of: LocalCluster.keyring, as: "\(name).key") }
            try cluster.start(names.map { ($0, "rack-\($0)") }, cluster: "rotating") { $0.keyring = "\($0.name).key" }
            try await cluster.wait(for: "all agents to know each other", within: .seconds(20)) {
                await cluster.all(names, see: names, .alive)
            }
            try await namespace.drop(percent: 5)
            let former = try await cluster.agent("n1").client.keyExchange()
            #expect(former.members == 4)
            let socket = ["--socket", cluster.path("n2.sock")]
            let rotated = try await Program.run(["keys", "rotate"] + socket)
            #expect(rotated.status == 0 && rotated.errors.contains("[4/4] members have only the key"), "\(rotated)")
            try await cluster.wait(for: "all agents to report the new key", within: .seconds(20)) {
                for name in names {
                    guard try await cluster.agent(name).client.keyExchange().step == .none else { return false }
                }
                return true
            }
            for name in names {
                let exchange = try await cluster.agent(name).client.keyExchange()
                #expect(exchange.key != former.key, "\(exchange)")
                // After a restart the agent uses the keys in the file. Only its owner can read it.
                let shown = try await Program.run("keys", "show", cluster.path("\(name).key"))
                #expect(shown.output.contains(exchange.key) && !shown.output.contains(former.key), "\(shown)")
                let status = try await cluster.agent(name).client.status()
                #expect(status.membership.events["died"] ?? 0 == 0, "\(status.membership)")
            }

            // The dead member does not have the new key, so it could not read what the others seal with it.
            cluster.agent("n4").process.killAndReap()
            let others = Array(names.prefix(3))
            try await cluster.wait(for: "n4 to be dead", within: .seconds(30)) {
                await cluster.all(others, see: ["n4"], .dead)
            }
            let held = try await Program.run(["keys", "rotate"] + socket)
            #expect(
                held.status == 7 && held.errors.contains("n4 would be locked out with only the old key"), "\(held)")
            try cluster.restart("n4")
            try await cluster.wait(for: "n4 to be back", within: .seconds(20)) {
                await cluster.all(names, see: names, .alive)
            }
            let resumed = try await Program.run(["keys", "rotate"] + socket)
            #expect(resumed.status == 0 && resumed.errors.contains("[4/4] members have only the key"), "\(resumed)")
        }
    }
}
