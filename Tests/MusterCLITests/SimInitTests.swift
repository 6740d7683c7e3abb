import Cluster
import Foundation
import MusterAPI
import Placement
import PlacementFiles
import SWIM
import Sidecar
import SidecarConfiguration
import TestSupport
import Testing

@testable import MusterCLI
@testable import Simulator

/// The scenarios that `muster sim init` writes begin with the cluster, and pass if that is sound.
@Suite struct SimInitTests {
    private func scenario(_ portrait: ClusterPortrait) throws -> (text: String, scenario: Scenario) {
        let text = try SimInit.text(of: portrait, name: "mine")
        // The suggested faults work once they are no comments any more.
        _ = try Scenario(parsing: text.replacing("\n  # - ", with: "\n  - "), file: "changed.yaml")
        return (text, try ScenarioFile.parseToRun(text, "mine.yaml"))
    }

    private func portrait(_ json: String) throws -> ClusterPortrait {
        // As after 'muster inspect --output cluster'.
        let written = try ClusterFile(anyForm: Data(json.utf8), file: "f", brokers: nil).json
        return ClusterPortrait(try ClusterFile(anyForm: Data(written.utf8), file: "f", brokers: nil), like: nil)
    }

    @Test(
        .long,
        arguments: [(1, 0, nil), (2, 0, nil), (3, 3, nil), (6, 3, nil), (6, 3, .kafka), (4, 3, .nats)]
            as [(Int, Int, BrokerKind?)])
    func aDescribedClusterPasses(nodes: Int, replicas: Int, kind: BrokerKind?) throws {
        let topics = replicas > 0 ? [TopicDeclaration(name: "orders", partitions: 6, replicationFactor: replicas)] : []
        let (text, scenario) = try scenario(ClusterPortrait(nodes: nodes, racks: replicas, topics: topics, like: kind))
        let report = Simulation.run(scenario, seed: 1)
        #expect(report.passed, "\(text)\n\(report)")
    }

    @Test(.long, arguments: [2, 3, 6, 40]) func theExampleShowsAnImpact(nodes: Int) throws {
        let (text, scenario) = try scenario(.example(nodes: nodes, racks: nil, like: nil))
        let report = Simulation.run(scenario, seed: 1)
        #expect(report.passed, "\(text)\n\(report)")
        #expect(report.faults.first?.outages.isEmpty == false, "\(text)")
    }

    @Test func theSuggestedCutPasses() throws {
        let text = try scenario(ClusterPortrait(nodes: 3, racks: 0, topics: [], like: nil)).text
            .replacing("\n  - {at: 60s, crash", with: "\n  # - {at: 60s, crash")
            .replacing("# - {at: 60s, for: 5m, cut", with: "- {at: 60s, for: 40s, cut")
        let report = Simulation.run(try ScenarioFile.parseToRun(text, "mine.yaml"), seed: 1)
        #expect(report.passed, "\(report)")
    }

    @Test func aFileKeepsItsNamesAndFigures() throws {
        let json = #"""
            {"nodes": [
              {"id": "rabbit@mq1", "domain": ["a: {b} #c"], "disk": {"size": "1GB", "free": "600MB", "reserve": "50MB"}},
              {"id": "other@mq1", "domain": ["北京"], "weight": 0.5, "capacity": 7}, {"id": "北", "domain": ["\"\u2028"]},
              {"id": "gone", "state": "dead"}],
             "partitions": [{"topic": "#v/a b%", "partition": 2, "replicationFactor": 3, "replicas": ["rabbit@mq1", "北"], "bytes": "100MB"}],
             "constraints": [{"exclude": ["other@mq1"]}],
             "broker": "kafka", "quorum": ["rabbit@mq1"], "minInSync": {"#v/a b%": 2}, "leaders": {"#v/a b%/2": "北"}}
            """#
        let (text, scenario) = try scenario(portrait(json))
        #expect(scenario.nodes.map(\.name) == ["mq1", "other-mq1", "node-1", "gone"])
        #expect(scenario.nodes.map(\.domain) == [["a: {b} #c"], ["北京"], ["\"\u{2028}"], []])
        let (first, second, model) = (scenario.nodes[0].own, scenario.nodes[1].own, scenario.brokers)
        #expect([first.disk, first.used, first.reserve] == [1_000_000_000, 300_000_000, 50_000_000])
        #expect(second.weight == 500 && second.capacity == 7 && model.likeness == .kafka && model.quorum == [0])
        let id = PartitionID(topic: "#v/a b%", index: 2)
        #expect(
            model.placed == [
                .init(id: id, bytes: 100_000_000, nodes: [2, 0], wants: 3, needs: 2, prefers: 0, confinement: 0)
            ])
        #expect(model.confinements == [[0, 2, 3]] && scenario.configuration.maximumMovesIn == 500)
        #expect(text.contains("crash: [gone]}  # down now") && text.contains("100MB/s  # assumed"))
    }

    /// Both racks hold data, but one has two of the three voters.
    @Test(.long) func aRackThatIsNotSurvivedComesFirstWithItsCause() throws {
        let json = """
            {"nodes": [{"id": "a1", "domain": "a"}, {"id": "b1", "domain": "b"}, {"id": "b2", "domain": "b"},
                       {"id": "a2", "domain": "a"}, {"id": "b3", "domain": "b"}],
             "partitions": [{"topic": "orders", "partition": 0, "replicationFactor": 3, "replicas": ["b1", "b2", "a1"]}],
             "broker": "nats"}
            """
        let losses = try scenario(portrait(json)).scenario.losing(each: .rack)
        let table = LossTable(
            of: .rack, losses.map { .init(lost: $0.name, report: Simulation.run($0.scenario, seed: 1)) })
        #expect(table.rows.map(\.lost) == ["b", "a"] && table.rows.map(\.isSurvived) == [false, true])
        #expect(table.rows.allSatisfy { $0.report.simulatedSeconds < 1_800 })
        let text = table.text(isColoured: false)
        #expect(text.contains("permanently") && text.contains("without b:") && !text.contains("without a:"), "\(text)")
        #expect(text.contains("status says: no response from b1, b2, b3"), "\(text)")
        let object =
            try JSONSerialization.jsonObject(with: Data(OutputFormat.json(table.rows[0]).utf8)) as? [String: Any]
        #expect(
            object?["lost"] as? String == "b" && (object?["faults"] as? [[String: Any]])?.first?["lacking"] as? Int == 1
        )
    }

    /// Five nodes, and one partition on the first three.
    private func cluster(first: String = #"{"id": "a"}"#, partition: String = "", more: String) throws
        -> ClusterPortrait
    {
        try portrait(
            """
            {"nodes": [\(first), {"id": "b"}, {"id": "c"}, {"id": "d"}, {"id": "e"}], \(more),
             "partitions": [{"topic": "t", "partition": 0, "replicationFactor": 3, "replicas": ["a", "b", "c"]\(partition)}]}
            """)
    }

    @Test(
        .long,
        arguments: [
            (#", "bytes": "20GB""#, #""broker": "nats""#),
            ("", #""broker": "kafka", "constraints": [{"exclude": ["d", "e"]}]"#),
        ])
    func largeStreamsAndConfinedTopicsPass(partition: String, more: String) throws {
        let (text, scenario) = try scenario(cluster(partition: partition, more: more))
        let report = Simulation.run(scenario, seed: 1)
        #expect(report.passed, "\(text)\n\(report)")
    }

    @Test(.long) func aTopicThatTakesNoWritesAlreadyFailsTheRun() throws {
        let portrait = try cluster(
            first: #"{"id": "a", "state": "dead"}"#, more: #""broker": "kafka", "minInSync": {"t": 3}"#)
        let text = try scenario(portrait).text.replacing("60s, crash: c", with: "60s, crash: e")
        let report = Simulation.run(try ScenarioFile.parseToRun(text, "mine.yaml"), seed: 1)
        #expect(report.expectations.contains { !$0.passed && $0.name.contains("write_outage") }, "\(report)")
    }

    @Test func aQuorumCountsAsFarAsItsMembersAreNodes() throws {
        let portrait = try cluster(more: #""broker": "kafka", "quorum": ["a", "b", "elsewhere"]"#)
        #expect(try scenario(portrait).scenario.brokers.quorum == [0, 1])
    }

    @Test(.long) func aPartitionWithTwoOfThreeReplicasLacksNoMajority() throws {
        let text = try scenario(cluster(more: #""broker": "kafka", "quorum": ["a", "d", "e"]"#)).text
        let scenario = try ScenarioFile.parseToRun(
            text.replacing("60s, crash: c", with: "60s, crash: [a, d]"), "mine.yaml")
        let causes = Simulation.run(scenario, seed: 1).faults.flatMap(\.causes)
        #expect(
            causes.contains { $0.contains("2 of 3 voting replicas of t/0 are live: without an in-sync replica") },
            "\(causes)")
    }

    @Test func aNodeThatIsBeingEmptiedIsNotTheOneToFail() throws {
        var portrait = try cluster(more: #""broker": "kafka""#)
        portrait.cluster.nodes[2].state = .draining
        #expect(try scenario(portrait).text.contains("60s, crash: b}"))
    }

    @Test func theNodeWithTheMostBytesFails() throws {
        var portrait = try cluster(more: #""broker": "kafka""#)
        portrait.cluster.partitions += [
            Partition(id: PartitionID(topic: "small", index: 0), replicationFactor: 1, replicas: ["a"], bytes: 1),
            Partition(id: PartitionID(topic: "large", index: 0), replicationFactor: 1, replicas: ["d"], bytes: 1 << 30),
        ]
        #expect(try scenario(portrait).text.contains("60s, crash: d}"))
    }

    @Test(arguments: [(3, 120_000_000_000), (4, nil)] as [(Int, UInt64?)])
    func aLostNodeReturnsOnlyIfNoneCanReplaceIt(nodes: Int, downtime: UInt64?) throws {
        let topics = [TopicDeclaration(name: "orders", partitions: 2, replicationFactor: 3)]
        var scenario = try scenario(ClusterPortrait(nodes: nodes, racks: 0, topics: topics, like: .kafka)).scenario
        scenario.timeline[0].duration = 120_000_000_000
        #expect(scenario.losing(each: .node).map(\.scenario.downtime) == Array(repeating: downtime, count: nodes))
    }

    @Test func aNameWithAnAddressBecomesANumber() throws {
        let json =
            #"{"nodes": [{"id": "rabbit@10.0.0.3"}, {"id": "10.0.0.4"}, {"id": "[fd00::5]:4222"}], "partitions": []}"#
        let (text, scenario) = try scenario(portrait(json))
        #expect(scenario.nodes.map(\.name) == ["node-1", "node-2", "node-3"])
        #expect(!text.contains("10.0") && !text.contains("fd00"))
    }

    @Test func anAgentGivesItsSettingsAndNoAddress() throws {
        var members = ["k10", "k2", "k3", "left"].map { name in
            MemberRecord(
                id: name, name: name, address: "192.0.2.1:7946", state: name == "left" ? .left : .alive,
                incarnation: "1.0",
                domain: ["eu", name], tags: ["password": "secret"])
        }
        for index in members.indices { (members[index].broker, members[index].room) = ("\(index)", 500_000_000) }
        let replicas = ["k3", "k2", "k10", "7"].map { name in
            PartitionRecord.Replica(
                member: name, role: name == "k3" ? .leader : .follower, state: .inSync, bytes: 9, totalBytes: 9)
        }
        var partition = PartitionRecord(
            topic: "t", index: 0, replicationFactor: 4, leader: "k3", replicas: replicas, inSync: 4,
            underReplicated: false,
            epoch: 0, configIndex: 1)
        partition.neededForWrites = 2
        var configuration = ClusterConfiguration()
        (configuration.recoverAfter, configuration.maximumBytesPerSecond, configuration.unbalancedPatterns) = (
            1_500_000, 77, ["a*", "*"]
        )
        (configuration.membership.suspicionSpread, configuration.maximumRackMovesOut, configuration.act) = (
            9, 5, .never
        )
        var setup = SetupRecord(settings: configuration.failureSettings)
        (setup.quorum, setup.preferredLeaders) = (["0", "1", "2"], ["t/0": "1"])
        setup.disk = SetupRecord.Disk(size: 1_000_000_000, free: 900_000_000, reserve: 0)
        let portrait = ClusterPortrait(
            agent: "k2", driver: "kafka", voters: ["k3"], members, topics: [], [partition], setup)
        let (text, scenario) = try scenario(portrait)
        #expect(!text.contains("192.0.2") && !text.contains("secret"))
        #expect(scenario.configuration.failureSettings == setup.settings && scenario.configuration.voters == ["k3"])
        #expect(scenario.nodes.map(\.name) == ["7", "k2", "k3", "k10"] && scenario.brokers.agentless == [0])
        let placed = scenario.brokers.placed[0]
        #expect(
            placed.nodes == [2, 1, 3, 0] && placed.prefers == 1 && placed.needs == 2
                && scenario.brokers.quorum == [3, 1, 2])
        // 85 % of the disk, less the other data, is the room that k3 has told.
        #expect(scenario.nodes[2].own.disk == 1_000_000_000 && scenario.nodes[2].own.used == 350_000_000)
    }

    @Test func aGroupWithABrokerThatHasNoAgentIsRehearsed() {
        let replicas = ["n1", "n2"].map {
            PartitionRecord.Replica(member: $0, role: .follower, state: .inSync, bytes: 9, totalBytes: 9)
        }
        let partitions = [0, 1].map { index in
            PartitionRecord(
                topic: "t", index: index, replicationFactor: 0, leader: "n1", replicas: replicas, inSync: 2,
                underReplicated: false, epoch: 0, configIndex: UInt64(index))
        }
        let member = MemberRecord(
            id: "n1", name: "n1", address: "192.0.2.1:7946", state: .alive, incarnation: "1.0", domain: [], tags: [:])
        let portrait = ClusterPortrait(
            agent: "n1", driver: "nats", voters: ["n1"], [member], topics: [], partitions, SetupRecord(settings: [:]))
        #expect(portrait.cluster.partitions.map(\.replicationFactor) == [2] && portrait.agentless == ["n2"])
    }

    /// A setting that the simulator does not know would make the file unreadable.
    @Test func everySettingHasAKey() throws {
        var portrait = try ClusterPortrait(nodes: 3, racks: 0, topics: [], like: nil)
        let others = ["on-events": "never", "counts": "load"]
        portrait.settings = ClusterConfiguration().failureSettings.mapValues { value in
            others[value] ?? Int(value).map { "\($0 + 1)" } ?? "1" + value
        }
        portrait.settings?["membership.probe_interval"] = "1m"
        portrait.cluster.partitions = [
            Partition(id: PartitionID(topic: "t", index: 0), replicationFactor: 1, replicas: ["n1"])
        ]
        #expect(try scenario(portrait).scenario.configuration.failureSettings == portrait.settings)
    }

    @Test func aLongRunShowsItsProgress() {
        var line = RunProgress(title: "mine", isTerminal: false)
        let progress = Simulation.Progress(seconds: 90, copiedBytes: 2_048)
        let text = "mine: 1m30s simulated, 2.0 KiB copied\n"
        #expect([1, 3, 4, 13].map { line.text(for: progress, after: .seconds($0)) } == [nil, text, nil, text])
    }

    @Test func readsTopics() {
        #expect(SimInit.topic("orders:24:3") == TopicDeclaration(name: "orders", partitions: 24, replicationFactor: 3))
        #expect(SimInit.topic("a:1:99")?.replicationFactor == 64)
        for text in ["orders", "orders:24", "orders:0:3", "or ders:1:1", ":1:1", "a:1:100", "a:1:1:1"] {
            #expect(SimInit.topic(text) == nil, "\(text)")
        }
    }
}
