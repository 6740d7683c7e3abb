import Placement

/// How the time of `muster plan --balance-topics` grows with the partitions.
enum TopicBenchmark {
    private static let nodes: [Node] = (0..<30).map { Node(id: "node-\($0)", domain: ["rack-\($0 % 3)"]) }
    private static let partitions: Int = 30_000

    static func run(into table: inout BenchTable) throws {
        var draws = Draws(seed: 1)
        try measure("random topics of 100 partitions", into: &table) { index in
            (index / 100, (0..<3).map { Int.random(in: 0..<10, using: &draws) * 3 + $0 })
        }
        try measure("10 topics on 3 nodes each", into: &table) { index in
            let topic = index % 10
            return (topic, Array(topic * 3..<topic * 3 + 3))
        }
    }

    private static func measure(
        _ name: String, into table: inout BenchTable, layout: (Int) -> (topic: Int, nodes: [Int])
    ) throws {
        let planner = Planner(policy: Policy(balancesTopics: true))
        let seconds: [Double] = try [partitions, 3 * partitions].map { count in
            let partitions = (0..<count).map { index in
                let (topic, holders) = layout(index)
                return Partition(
                    id: PartitionID(topic: "topic-\(topic)", index: index), replicationFactor: 3,
                    replicas: holders.map { nodes[$0].id }, bytes: 1 << 30)
            }
            return try Measurement.seconds(rounds: 3) { _ = try planner.plan(nodes: nodes, partitions: partitions) }
        }
        table.add(
            "--balance-topics, \(name), \(3 * partitions) ÷ \(partitions) partitions", seconds[1] / seconds[0], "times",
            "budget 3.5; \(Int(seconds[1] * 1e3)) and \(Int(seconds[0] * 1e3)) ms", details: ["budget": 3.5])
    }
}
