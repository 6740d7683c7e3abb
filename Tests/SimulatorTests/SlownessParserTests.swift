import Testing

@testable import Simulator

@Suite struct SlownessParserTests {
    @Test(arguments: [
        ("like: nats", "adapter-slow: {nodes: n1}", "needs one of polls, changes and starts"),
        ("like: nats", "adapter-slow: {nodes: n1, polls: 2h}", "at most 1h"),
        ("like: nats", "consume: {topic: orders}", "rate"),
        ("like: nats", "consume: {topic: orders, rate: 11GB/s}", "at most 10GB/s"),
        ("like: nats", "broker-fault: {nodes: n1, how: serves-no-follower}", "like: kafka"),
        ("bandwidth: 1MB/s", "reload: n1", "needs a broker with an adapter"),
    ])
    func anInvalidLineIsRefusedWithItsCause(brokers: String, line: String, cause: String) {
        let text = """
            format: 1
            name: slow
            run: {until: 60s}
            nodes: {count: 3}
            voters: [n1, n2, n3]
            topics: [{name: orders, partitions: 1, replicas: 3, size: 1MB}]
            brokers: {\(brokers)}
            timeline:
              - {at: 30s, \(line)}
            expect: {always: [progress-kept]}
            """
        let error = #expect(throws: ScenarioError.self) { try Scenario(parsing: text, file: "slow.yaml") }
        #expect(error?.line == 9 && error?.message.contains(cause) == true, "\(String(describing: error))")
    }
}
