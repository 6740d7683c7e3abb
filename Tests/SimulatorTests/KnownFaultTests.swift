import Testing

@testable import Simulator

/// Reproductions of faults that the manual lists as known limitations.
@Suite struct KnownFaultTests {
    /// `ClusterNode.nodesForReplicas` counts a stopped node that no group names, and `Situation.nodeCount` does not.
    @Test(arguments: [false, true]) func aStoppedNodeCountsUntilItIsRemoved(isRemoved: Bool) throws {
        let text = """
            format: 1
            name: stopped-node-is-replaced
            about: A queue wants more members than there are nodes, and a stopped node is replaced.
            run: {warmup: 20s, until: 90s}
            nodes: {count: 3, config: {act: on-events, recover_after: 10s}}
            voters: [n1]
            topics: |
              orders/0 1MB n1 n2 n3 wants=4
            brokers: {like: rabbitmq}
            timeline:
              - {at: 21s, agent-stop: n3}
              - {at: 23s, broker-crash: n3}
              - {at: 45s, direct: confirm}
              - {at: 50s, join: 1}
              \(isRemoved ? "- {at: 62s, remove: n3}" : "")
            expect:
              eventually:
                - {says: it is healthy, at: n1, within: 5s, after: 85s}
            """
        let report = Simulation.run(try Scenario(parsing: text, file: "-"), seed: 1)
        withKnownIssue("the queue stays under-replicated without a cause") {
            #expect(report.passed, "\(report)")
        } when: {
            !isRemoved
        }
    }
}
