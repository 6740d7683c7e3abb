import Foundation
import LocalCluster
import MusterAPI
import MusterClient

/// How long an agent takes to answer while it does its work: real processes, whose brokers report many partitions, and
/// a change at every question.
enum InterfaceBenchmark {
    /// How long the agents may take to learn all partitions.
    static let patience = Duration.seconds(180)
    /// How often a broker is asked for its state.
    static let interval = Duration.seconds(15)
    /// The pause between two requests. Look-ups run for two of the brokers' intervals, so that they meet all of the
    /// agents' work.
    static let pause = Duration.milliseconds(20)

    /// - Parameter earlier: the program of an earlier release, which then runs the larger size, too.
    static func run(against earlier: String?) async throws -> BenchTable {
        var table = BenchTable(title: "Local interface: one question after the other, three replicas per partition")
        try await add(10_000, named: "10,000 partitions", budgets: ("budget 5", ""), to: &table)
        let scrape = try await add(100_000, named: "100,000 partitions", budgets: ("", "budget 1"), to: &table)
        guard let earlier else { return table }
        let former = try await add(100_000, of: earlier, named: "earlier release, 100,000 partitions", to: &table)
        table.add("100,000 partitions: /metrics ÷ the earlier release's", scrape / former, "×")
        return table
    }

    /// Returns the median time of a scrape.
    @discardableResult
    private static func add(
        _ partitions: Int, of program: String? = nil, named name: String,
        budgets: (scrape: String, lookup: String) = ("", ""), to table: inout BenchTable
    ) async throws -> Double {
        let cluster = try AgentBenchmark.makeCluster(of: program)
        do {
            let (scrapes, lookups) = try await Interruption.ending { try await measure(cluster, partitions) }
            await cluster.stop()
            table.add("\(name): /metrics, median", scrapes[scrapes.count / 2], "ms", budgets.scrape)
            table.add("\(name): lookup, 99th percentile", lookups[lookups.count * 99 / 100], "ms", budgets.lookup)
            table.add("\(name): lookup, median", lookups[lookups.count / 2], "ms")
            return scrapes[scrapes.count / 2]
        } catch {
            await cluster.stopAtOnce()
            throw error
        }
    }

    /// The sorted times of some scrapes and look-ups in milliseconds. Each request has its own connection.
    private static func measure(
        _ cluster: LocalCluster, _ partitions: Int
    ) async throws -> (scrapes: [Double], lookups: [Double]) {
        AgentBenchmark.say("starting 3 agents with \(partitions) partitions")
        try start(cluster, partitions)
        let agent = cluster.agents[0]
        let deadline = ContinuousClock().now + patience
        while (try? await agent.client.status()).map({
            $0.partitions.total != partitions || $0.partitions.underReplicated > 0
        }) ?? true {
            guard agent.process.isRunning, ContinuousClock().now < deadline else {
                throw LocalClusterError(
                    "\(agent.name) does not know all partitions: \(cluster.logTail(agent.name, lines: 3).joined(separator: "\n"))"
                )
            }
            try await Task.sleep(for: .milliseconds(500))
        }
        try await Task.sleep(for: .seconds(10))
        // Prometheus never starts a scrape before the last one has ended.
        var scrapes: [Double] = []
        for _ in 0..<50 {
            scrapes += try await times(1) { _ in _ = try await agent.client.metrics() }
        }
        let count = Int(interval * 2 / pause)
        let lookups = try await times(count) { index in
            _ = try await agent.client.partition("q\(index * (partitions / count))", 0)
        }
        return (scrapes.sorted(), lookups)
    }

    /// How long requests take that are due at equal intervals, in milliseconds. If a request has to wait for the one
    /// before it, the wait counts, too.
    private static func times(_ count: Int, _ body: (Int) async throws -> Void) async throws -> [Double] {
        var times: [Double] = []
        var due = ContinuousClock().now
        for index in 0..<count {
            due += pause
            let isLate = ContinuousClock().now > due
            if !isLate { try await Task.sleep(until: due) }
            let start = isLate ? due : ContinuousClock().now
            try await body(index)
            times.append((ContinuousClock().now - start) / .milliseconds(1))
        }
        return times.sorted()
    }

    /// All adapters print the same groups, with a replica on every node. One group in a hundred changes its size each
    /// time.
    private static func start(_ cluster: LocalCluster, _ partitions: Int) throws {
        for turn in 0...1 {
            let groups = (0..<partitions).map { index in
                let bytes = index % 100 == 0 ? 1_000_000 + turn : 1_000_000
                return
                    #"{"key":["q\#(index)"],"wants":3,"leader":"r\#(index % 3)","bytes":\#(bytes),"members":{"r0":0,"r1":0,"r2":0}}"#
            }
            try cluster.write(#""groups":[\#(groups.joined(separator: ","))]}"# + "\n", to: "groups\(turn)")
        }
        try cluster.write(
            """
            turn=0
            while read -r line; do
                case "$line" in *'"change"'*) echo '{}'; continue ;; esac
                printf '{"node":"%s",' "$2"; cat "$1$turn"; turn=$((1 - turn))
            done

            """, to: "adapter.sh")
        let names = (0..<3).map { "n\($0)" }
        try cluster.start(names.map { (name: $0, rack: $0) }, cluster: "bench") { agent in
            agent.voters = names
            let command =
                "[/bin/sh, \(cluster.path("adapter.sh")), \(cluster.path("groups")), r\(agent.name.dropFirst())]"
            agent.more =
                "driver: {kind: adapter, adapter: {command: \(command), interval: \(interval.components.seconds)s, expire_after: 10m, output_limit: 64MiB}}"
        }
    }
}
