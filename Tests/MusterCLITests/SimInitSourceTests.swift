import Cluster
import Foundation
import MusterAPI
import Placement
import PlacementFiles
import SWIM
import TestSupport
import Testing

@testable import MusterCLI
@testable import Sidecar
@testable import SidecarConfiguration
@testable import Simulator

/// An agent, `muster inspect` and Kafka's text give the same scenario for the same cluster.
@Suite struct SimInitSourceTests {
    @Test(.long, arguments: 1...20 as ClosedRange<UInt64>)
    func allSourcesAgree(seed: UInt64) throws {
        let cluster = KafkaCluster(seed: seed)
        let described = try scenario(cluster.described())
        #expect(facts(of: described) == cluster.facts)
        #expect(try facts(of: scenario(cluster.inspected())) == cluster.facts)
        #expect(try facts(of: scenario(askAgent(in: described))) == cluster.facts)
    }

    @Test func filesKeepTheISR() throws {
        let cluster = KafkaCluster(rows: [.init(replicas: ["1", "2", "3"], isr: ["2", "3"], minimum: 2)])
        for portrait in [try cluster.described(), try cluster.inspected()] {
            #expect(try SimInit.text(of: portrait, name: "x").contains("t0/0 64MB 2 1 3 needs=2 prefers=1 behind=1\n"))
            #expect(portrait.omissions.isEmpty)
        }
    }

    @Test func whatIsNotModelledIsReported() throws {
        let cluster = KafkaCluster(rows: [.init(replicas: ["1", "2", "3"], isr: ["1", "2"], minimum: 1)])
        let described = try cluster.described(more: "\tAdding Replicas: 3\tRemoving Replicas: 2")
        #expect(described.omissions == ["the running reassignment and the ISR of 1 partition"])
        let inspected = try cluster.inspected(more: ["becomes": ["1", "3"], "traffic": 5])
        #expect(inspected.omissions == described.omissions + ["the write throughput of 1 partition"])
        #expect(
            try SimInit.text(of: inspected, name: "x").contains("\n# Left out: the write throughput of 1 partition.\n"))
    }

    @Test func aBrokerThatIsDownBesideItsAgentIsDown() {
        let members = ["a", "b"].map {
            MemberRecord(
                id: $0, name: $0, address: "192.0.2.1:1", state: .alive, incarnation: "1.0", domain: [], tags: [:])
        }
        let replicas: [PartitionRecord.Replica] = [
            .init(member: "a", role: .leader, state: .inSync, bytes: 9, totalBytes: 9),
            .init(member: "b", role: .follower, state: .missing, bytes: 0, totalBytes: 9),
        ]
        let partition = PartitionRecord(
            topic: "t", index: 0, replicationFactor: 2, leader: "a", replicas: replicas, inSync: 1,
            underReplicated: true, epoch: 0, configIndex: 1)
        let portrait = ClusterPortrait(
            agent: "a", driver: "kafka", voters: ["a"], members, topics: [], [partition], SetupRecord(settings: [:]))
        #expect(portrait.cluster.nodes.map(\.state) == [.up, .dead] && portrait.omissions.count == 1)
    }

    private func scenario(_ portrait: ClusterPortrait) throws -> Scenario {
        try Scenario(parsing: SimInit.text(of: portrait, name: "x"), file: "x")
    }

    /// Runs a scenario until just before its fault, and reads the cluster back from the first agent.
    private func askAgent(in scenario: Scenario) -> ClusterPortrait {
        var engine = Engine(scenario, seed: 1)
        engine.run(until: scenario.firstFaultAt - 1)
        let view = engine.view(of: 0)
        let look = engine.brokers.look(from: 0, at: engine.now, engine.brokerReach)
        let partitions = view.partitions.map { PartitionRecord($0, name: AgentQueries.names(view)) { _ in false } }
        return ClusterPortrait(
            agent: "1", driver: "kafka", voters: view.voters, view.currentMembers.map(ClusterLoad(view).record),
            topics: [], partitions, SetupRecord(view, scenario.configuration, look))
    }

    /// What all sources know. Only an agent knows the rack of a dead broker, and it does not know the order of followers.
    private func facts(of scenario: Scenario) -> [String] {
        func names(_ nodes: [Int]) -> [String] { nodes.map { scenario.nodes[$0].name }.sorted() }
        let dead = scenario.timeline.filter { $0.at < scenario.warmup }.flatMap { fault -> [String] in
            if case .crash(let selector) = fault.action { names(selector.fixedNodes ?? []) } else { [] }
        }
        let nodes = scenario.nodes.map { "\($0.name) \(dead.contains($0.name) ? "down" : $0.rack ?? "")" }
        let partitions = scenario.brokers.placed.map { placed in
            "\(placed.id) \(placed.bytes) \(placed.wants) on \(names(placed.nodes)) led by \(names([placed.nodes[0]])) "
                + "for \(names([placed.prefers ?? placed.nodes[0]])) needs \(placed.needs ?? 0) behind \(names(placed.behind))"
        }
        return nodes.sorted() + partitions.sorted()
    }
}

/// Five brokers in three racks, and topics of one partition.
private struct KafkaCluster {
    struct Row {
        var replicas: [String]
        /// The first one leads.
        var isr: [String]
        var minimum: Int
    }

    var rows: [Row]
    var dead: String?

    private let racks = ["1": "a", "2": "b", "3": "c", "4": "a", "5": "b"]
    private var live: [String: String] { racks.filter { $0.key != dead } }

    init(rows: [Row]) { self.rows = rows }

    init(seed: UInt64) {
        var stream = RandomStream(seed: seed, .scenario, 0)
        let dead = stream.below(2) == 0 ? "5" : nil
        self.dead = dead
        rows = [Row(replicas: ["1", "5"], isr: dead == nil ? ["1", "5"] : ["1"], minimum: 1)]
        for _ in 0..<6 {
            var pool = ["1", "2", "3", "4", "5"]
            let replicas = (0..<2 + stream.below(3)).map { _ in pool.remove(at: Int(stream.below(UInt64(pool.count)))) }
            var isr = replicas.filter { $0 != dead }
            while isr.count > 1, stream.below(3) == 0 { isr.remove(at: Int(stream.below(UInt64(isr.count)))) }
            rows.append(Row(replicas: replicas, isr: isr, minimum: 1 + Int(stream.below(UInt64(replicas.count)))))
        }
    }

    var facts: [String] {
        let partitions = rows.enumerated().map { index, row in
            let behind = row.replicas.filter { !row.isr.contains($0) && $0 != dead }.sorted()
            let preferred = row.replicas[0] == dead ? row.isr[0] : row.replicas[0]
            return "t\(index)/0 64000000 \(row.replicas.count) on \(row.replicas.sorted()) led by \([row.isr[0]]) "
                + "for \([preferred]) needs \(row.minimum) behind \(behind)"
        }
        return racks.keys.sorted().map { "\($0) \(live[$0] ?? "down")" } + partitions
    }

    /// From the output of `kafka-topics --describe`.
    func described(more: String = "") throws -> ClusterPortrait {
        let lines = rows.enumerated().map { index, row in
            """
            Topic: t\(index)\tPartitionCount: 1\tReplicationFactor: \(row.replicas.count)\tConfigs: min.insync.replicas=\(row.minimum)
            \tTopic: t\(index)\tPartition: 0\tLeader: \(row.isr[0])\tReplicas: \(row.replicas.joined(separator: ","))\
            \tIsr: \(row.isr.joined(separator: ","))\(more)

            """
        }
        let brokers = try KafkaBrokers(parsing: live.map { "\($0) \($1)\n" }.sorted().joined(), file: "brokers")
        return ClusterPortrait(
            try ClusterFile(anyForm: Data(lines.joined().utf8), file: "f", brokers: brokers), like: nil)
    }

    /// From the adapter's overview, through the file of `muster inspect --output cluster`.
    func inspected(more: [String: Any] = [:]) throws -> ClusterPortrait {
        let groups = rows.enumerated().map { index, row in
            var lags: [String: Any] = [:]
            for node in row.replicas { lags[node] = row.isr.contains(node) ? 0 : 5 }
            if let dead, lags[dead] != nil { lags[dead] = NSNull() }
            let group: [String: Any] = [
                "key": ["t\(index)"], "wants": row.replicas.count, "votes": "none", "leader": row.isr[0],
                "prefers": row.replicas[0], "order": row.replicas, "bytes": 64_000_000, "members": lags,
                "needs": row.minimum,
            ]
            return group.merging(more) { _, given in given }
        }
        let answer: [String: Any] = [
            "node": "1", "relays": true, "groups": groups, "overview": ["nodes": live.mapValues { ["rack": $0] }],
        ]
        let look = try ContractMessage.read(BrokerLook.self, from: JSONSerialization.data(withJSONObject: answer))
        let cluster = InspectedCluster(try ClusterSurvey(look), kind: .kafka, managed: TopicPatterns(["*"]))
        let json = Data(cluster.clusterFile().file.json.utf8)
        return ClusterPortrait(try ClusterFile(anyForm: json, file: "f", brokers: nil), like: nil)
    }
}
