import Cluster
import Placement
import SWIM
import Testing

@testable import SidecarConfiguration

/// Forms of settings that have one clear meaning.
@Suite struct ClearFormsTests {
    private func settings(node: String = "", _ lines: String = "", options: [String] = []) throws -> AgentSettings {
        let text = """
            cluster: {name: c}
            security: {keyring: k}
            node:
              name: n1
              state_directory: s
              advertise: 192.0.2.1
              \(node)
            \(lines)
            """
        return try AgentSettings(parsing: text, file: "m.yaml", arguments: options, reading: readNothing)
    }

    @Test(arguments: [
        "{port: 9092, v: 1.10, ssd: no}", "port=9092, v=1.10, ssd=no", "[port=9092, v=1.10, ssd=no]",
    ])
    func labelsStayAsTheyAreWritten(tags: String) throws {
        let read = try settings(node: "tags: \(tags)").cluster.attributes.tags
        #expect(read.map { "\($0.key)=\($0.value)" } == ["port=9092", "v=1.10", "ssd=no"])
    }

    @Test func namesMayLookLikeNumbers() throws {
        let text = """
            cluster: {name: 2026-01-01, voters: [1, 01, 1.0]}
            node: {name: 1, broker: 17, bind: 127.0.0.1, state_directory: s}
            security: {keyring: k}
            topics: [{name: 010, partitions: 1, replication_factor: 1, constraints: {pin: 1}}]
            """
        let read = try AgentSettings(parsing: text, file: "m.yaml", reading: readNothing)
        #expect(read.clusterName == "2026-01-01" && read.name == "1" && read.cluster.voters == ["1", "01", "1.0"])
        #expect(read.cluster.attributes.brokerName == "17")
        #expect(
            read.cluster.topics == [.init(name: "010", partitions: 1, replicationFactor: 1, constraints: [.pin("1")])])
    }

    @Test(
        arguments: [
            ("rack-a", ["rack-a"]), ("eu/r1", ["eu", "r1"]), ("eu, r1", ["eu", "r1"]), ("[no, 1]", ["no", "1"]),
            ("北京", ["北京"]), ("[Zürich, us east]", ["Zürich", "us east"]), ("[/eu/a]", ["/eu/a"]),
        ] as [(String, [String])])
    func aDomainIsReadAlikeEverywhere(text: String, path: [String]) throws {
        let read = try settings(
            node: "domain: \(text)", "topics:\n- pattern: a*\n  constraints:\n    within:\n      domain: \(text)")
        #expect(read.cluster.attributes.domain == path)
        #expect(read.cluster.topics.first?.constraints == [.within([.domain(path)])])
        if text.first != "[" {
            #expect(try settings(options: ["--node-domain", text]).cluster.attributes.domain == path)
        }
    }

    @Test func aLongDomainIsTheSameInAConstraint() throws {
        let name = String(repeating: "r", count: 70)
        let read = try settings(
            node: "domain: \(name)", "topics: [{pattern: a*, constraints: {exclude: {domain: \(name)}}}]")
        #expect(read.cluster.attributes.domain == [DomainName.fitting(name)])
        #expect(read.cluster.topics.first?.constraints == [.exclude([.domain(read.cluster.attributes.domain)])])
    }

    @Test func aSeedWithoutAPortHasThatOfTheNode() throws {
        let seeds = "seeds: [n2.example, 192.0.2.3, 'fd00::4', '[fd00::5]', 'n6:1', 'dns+srv://_gossip._udp.m']"
        func expected(_ port: Int) -> [String] {
            ["n2.example", "192.0.2.3", "[fd00::4]", "[fd00::5]"].map { "\($0):\(port)" } + [
                "n6:1", "dns+srv://_gossip._udp.m",
            ]
        }
        #expect(try settings(node: seeds).seeds == expected(7946))
        #expect(try settings(node: seeds, options: ["--node-bind", "0.0.0.0:8000"]).seeds == expected(8000))
        #expect(try settings(node: "seeds: n2, n3").seeds == ["n2:7946", "n3:7946"])
    }

    @Test func anAddressWithoutAPortHasTheUsualOne() throws {
        let read = try settings(node: "bind: '::'", "api: {listen: 127.0.0.1}")
        #expect(read.bind == Endpoint("[::]:7946") && read.advertise == Endpoint("192.0.2.1:7946"))
        #expect(read.listener?.address == Endpoint("127.0.0.1:7947"))
        #expect(try settings(node: "bind: 0.0.0.0:8000").advertise == Endpoint("192.0.2.1:8000"))
        #expect(ConfigurationKind.hosts.parse("k1, k2:9093") == .list(["k1:9092", "k2:9093"]))
    }

    @Test func unitsAndWordsHaveTheirUsualSpellings() throws {
        let read = try settings(
            node: "capacity: 500Gi",
            "placement: {recover_after: 5 min, balance_except: audit.*}\nlog: {level: WARN}\nmembership:\n  # retention: 1h"
        )
        #expect(read.cluster.attributes.capacity == 500 << 30 && read.cluster.recoverAfter == 300_000_000_000)
        #expect(read.cluster.unbalancedPatterns == ["audit.*"] && read.logLevel == "warning")
    }

    @Test func aCommandMayBeOneText() throws {
        let expected = try settings("driver: {kind: exec, exec: {command: [/bin/x, '--port', '5']}}").driver
        for command in ["/bin/x --port 5", "[/bin/x, --port, 5]"] {
            #expect(try settings("driver: {kind: exec, exec: {command: \(command)}}").driver == expected)
        }
    }

    @Test func aFileWithTopicsMayBeOnlyTheList() throws {
        let topics = try AgentSettings.topics(parsing: "- {name: a, partitions: 2, replication_factor: 1}", file: "t")
        #expect(topics == [.init(name: "a", partitions: 2, replicationFactor: 1)])
    }
}
