import Cluster
import SWIM
import Testing

@testable import SidecarConfiguration

/// Effects of a changed file on a running agent.
@Suite struct ReloadingTests {
    private func settings(_ more: String, environment: [String: String] = [:]) throws -> AgentSettings {
        try AgentSettings(
            parsing: """
                cluster: {name: c, voters: [n1]}
                security: {keyring: k.json}
                \(more)
                """, file: "/etc/muster/m.yaml", environment: environment, reading: readNothing)
    }

    private static let node = #"node: {name: n1, bind: "127.0.0.1:7946", state_directory: s}"#

    @Test func theSameFileChangesNothing() throws {
        let running = try settings(Self.node)
        let reload = try running.reloaded(with: settings(Self.node))
        #expect(reload.applied.isEmpty && reload.postponed.isEmpty)
        #expect(reload.settings.keyringPath == "/etc/muster/k.json")
    }

    @Test func whatCanChangeDoesAndTheRestIsNamed() throws {
        let running = try settings(Self.node)
        let wanted = try settings(
            """
            node: {name: n1, bind: "127.0.0.1:7950", state_directory: s, seeds: ["a:1"], weight: 2, on_sigterm: leave}
            placement: {maximum_moves: 7, recover_after: 1h, renew_interval: 1s}
            membership: {probe_interval: 2s}
            topics: [{name: t, partitions: 1, replication_factor: 1}]
            log: {level: debug, format: json}
            """)
        let reload = try running.reloaded(with: wanted)
        #expect(
            reload.applied == [
                "node.seeds", "node.weight", "node.on_sigterm", "topics", "placement.recover_after",
                "placement.maximum_moves",
                "log.level", "log.format",
            ])
        #expect(
            reload.postponed == ["node.bind", "membership.probe_interval", "placement.renew_interval"])
        let now = reload.settings
        #expect("\(now.bind)" == "127.0.0.1:7946" && now.seeds == ["a:1"] && now.leavesOnTermination && now.logsJSON)
        #expect(now.cluster.maximumMoves == 7 && now.cluster.recoverAfter == .seconds(3600))
        #expect(now.cluster.membership.probeInterval == .seconds(1) && now.cluster.topics.count == 1)
        // A setting that needs a restart is named at every reload until then.
        #expect(try now.reloaded(with: wanted).applied.isEmpty)
        #expect(try now.reloaded(with: wanted).postponed == reload.postponed)
        // Taking a change back is a change, too.
        #expect(try now.reloaded(with: running).applied == reload.applied)
    }

    /// An option or a variable overrides the file, also when the file changes.
    @Test func whatTheProgramWasStartedWithStillCountsBefore() throws {
        let environment = ["MUSTER_PLACEMENT_MAXIMUM_MOVES": "3"]
        let running = try settings(Self.node, environment: environment)
        let wanted = try settings(Self.node + "\nplacement: {maximum_moves: 9}", environment: environment)
        let reload = try running.reloaded(with: wanted)
        #expect(reload.applied.isEmpty && reload.settings.cluster.maximumMoves == 3)
    }

    /// The old and the new file are both valid, but the mixture that the agent would use until its restart is not.
    @Test func whatContradictsItselfUntilTheRestartIsRefused() throws {
        let running = try settings(Self.node)
        let wanted = try settings(Self.node + "\nmembership: {retention: 96h}\nplacement: {recover_after: 48h}")
        let error = #expect(throws: ConfigurationError.self) { try running.reloaded(with: wanted) }
        #expect(error?.description.contains("until the agent is restarted") == true, "\(String(describing: error))")
        #expect(error?.description.hasPrefix("/etc/muster/m.yaml:5:") == true, "\(String(describing: error))")
    }

    @Test func tokensChangeOnlyWhileTheAddressStays() throws {
        let running = try settings(Self.node + "\napi: {listen: 127.0.0.1, token_file: a}")
        let added = try settings(Self.node + "\napi: {listen: 127.0.0.1, token_file: a, read_token_file: b}")
        #expect(try running.reloaded(with: added).applied == ["api.read_token_file"])
        #expect(try running.reloaded(with: settings(Self.node)).postponed == ["api.listen", "api.token_file"])
        #expect(throws: ConfigurationError.self) {
            try settings(Self.node + "\napi: {listen: 127.0.0.1, tls_cert_file: c}")
        }
    }
}
