import TestSupport
import Testing

@testable import Simulator

/// Runs whose nodes have identity keys.
@Suite struct SignedRunTests {
    /// The scenario with the stolen key fails if nodes have no identities.
    @Test(.long) func theThiefSucceedsWhereMembersHaveNoIdentities() throws {
        var scenario = try ScenarioLibrary.scenario("stolen-key-with-identities")
        #expect(scenario.hasIdentities && Simulation.run(scenario, seed: 1).passed)
        scenario.hasIdentities = false
        let report = Simulation.run(scenario, seed: 1)
        let failures = report.expectations.filter { !$0.passed }.map(\.name)
        // The thief joins, and passes for n4.
        #expect(failures.contains { $0.hasPrefix("never [n9, n11] is alive") }, "\(failures)")
        #expect(failures.contains { $0.hasPrefix("all updated == 0") }, "\(failures)")
    }

    /// Without identities, a member that lies about others succeeds, too.
    @Test(.long) func theLiarSucceedsWhereMembersHaveNoIdentities() throws {
        var scenario = try ScenarioLibrary.scenario("stolen-member")
        #expect(Simulation.run(scenario, seed: 1).passed)
        scenario.hasIdentities = false
        let failures = Simulation.run(scenario, seed: 1).expectations.filter { !$0.passed }.map(\.name)
        #expect(failures.contains { $0.hasPrefix("never n[1-9] is left") }, "\(failures)")
        #expect(failures.contains { $0.hasPrefix("never n11 is alive") }, "\(failures)")
        #expect(failures.contains { $0.hasPrefix("all updated == 0") }, "\(failures)")
    }

    /// Scenarios that pass with only the cluster's key also pass with identities.
    @Test(
        .long,
        arguments: [
            "cloned-node", "everything-restarts", "graceful-leave", "key-rotation", "moved-address", "partition-heals",
            "reinstalled-host", "removed-member", "restart-same-id", "rolling-restart", "sealed-replay",
            "sealed-start-under-loss", "twin-process",
        ]) func othersBehaveAsBefore(name: String) throws
    {
        var scenario = try ScenarioLibrary.scenario(name).sealed()
        scenario.hasIdentities = true
        for seed in 1...3 as ClosedRange<UInt64> {
            // The numbers of dropped packets may differ.
            let failures = Simulation.run(scenario, seed: seed).expectations.filter {
                !$0.passed && !$0.name.hasPrefix("dropped_")
            }
            #expect(failures.isEmpty, "seed \(seed): \(failures.map { "\($0.name): \($0.detail)" })")
        }
    }
}
