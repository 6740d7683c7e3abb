import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

@Suite(.realTime) struct RemoteTests {
    private static let token = "0123456789abcdef0123"

    /// Starts two agents that listen with a token, and returns their addresses.
    private func start(_ cluster: LocalCluster) async throws -> [String] {
        try cluster.write(Self.token + "\n", to: "api.token")
        chmod(cluster.path("api.token"), 0o600)
        var addresses: [String] = []
        try cluster.start([("n1", "a"), ("n2", "b")], cluster: "system-test") { agent in
            agent.voters = ["n2"]
            agent.listen = "127.0.0.1:\(agent.port)"
            agent.tokenFile = "api.token"
            addresses.append("127.0.0.1:\(agent.port)")
        }
        try await cluster.wait(for: "both to know each other", within: .seconds(10)) {
            await cluster.all(["n1", "n2"], see: ["n1", "n2"], .alive)
        }
        return addresses
    }

    @Test func commandsReachAgentsByAddressAndFailOver() async throws {
        try await LocalCluster.with { cluster in
            let addresses = try await start(cluster)
            let both = ["--address", addresses.joined(separator: ",")]
            let file = ["--token-file", cluster.path("api.token")]
            let denied = try await Program.run(["members"] + both)
            #expect(denied.status == 1 && denied.errors.contains("--token-file"), "\(denied)")
            for environment in [["MUSTER_API_TOKEN": Self.token], ["MUSTER_API_TOKEN_FILE": file[1]]] {
                let members = try await Program.run(["members"] + both, environment: environment)
                #expect(members.status == 0 && members.output.contains("n2"), "\(members)")
            }
            for command in [
                ["leave"], ["reload"], ["cordon", "--self"], ["drain", "--self"], ["ok-to-stop", "--self"],
            ] {
                let ambiguous = try await Program.run(command + both + file)
                #expect(
                    ambiguous.status == 2 && ambiguous.errors.contains("a single address"), "\(command): \(ambiguous)")
            }

            let variables = ["MUSTER_ADDRESS": addresses[1], "MUSTER_API_TOKEN": Self.token]
            for (options, name) in [([], "n2"), (["--socket", cluster.path("n1.sock")], "n1")] {
                let status = try await Program.run(["status", "--json"] + options, environment: variables)
                #expect(try JSONDecoder().decode(Status.self, from: Data(status.output.utf8)).name == name)
            }
            for command in [["leave"], ["ok-to-stop", "--self"], ["tags", "set", "a=b"]] {
                let unclear = try await Program.run(command, environment: variables)
                #expect(unclear.status == 2 && unclear.errors.contains("MUSTER_ADDRESS is set"), "\(unclear)")
            }

            let client = MusterClient(addresses: addresses.compactMap(AgentAddress.init), token: Self.token)
            #expect(try await client.roll() == nil)
            var snapshots = 0
            for try await case .snapshot in client.updates() {
                snapshots += 1
                if snapshots == 2 { break }
                cluster.agent("n1").process.killAndReap()
            }
            #expect(try await client.status().name == "n2")
            let paused = try await Program.run(["plan", "pause"] + both + file)
            #expect(paused.status == 0, "\(paused)")
            #expect(try await client.directives().count == 1)
            let down = try await Program.run(["members", "--address", addresses[0]] + file)
            #expect(down.status == 1 && down.errors.contains("api.listen"), "\(down)")
        }
    }
}
