import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

@Suite(.realTime) struct NoBrokerTests {
    /// An agent that waited for reports would wait ten minutes here.
    @Test(arguments: [[], ["n1", "n2", "n3"]]) func agentsWithoutABrokerAreHealthy(voters: [String]) async throws {
        try await LocalCluster.with { cluster in
            try cluster.start(["n1", "n2", "n3"].map { ($0, "rack") }, cluster: "system-test") { agent in
                agent.voters = voters
                agent.more = "placement: {report_patience: 10m}\n"
            }
            for agent in cluster.agents {
                try await cluster.wait(for: "\(agent.name) to be healthy", within: .seconds(10)) {
                    guard let status = try? await agent.client.status() else { return false }
                    return status.healthy == true && status.members.alive == 3 && status.coordination.holds.isEmpty
                }
            }
        }
    }
}
