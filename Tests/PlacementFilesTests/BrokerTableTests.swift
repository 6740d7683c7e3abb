import Foundation
import Placement
import Testing

@testable import PlacementFiles

/// Tables of brokers with the headings and the ids that people give them.
@Suite struct BrokerTableTests {
    private func read(_ text: String) throws -> KafkaBrokers { try KafkaBrokers(parsing: text, file: "b") }

    private func cluster(_ nodes: String, list: String) throws -> ClusterFile {
        try ClusterFile(anyForm: Data(#"{"nodes": [\#(nodes)], "partitions": []}"#.utf8), file: "c") {
            nodes throws(ClusterFileError) in
            try KafkaBrokers(parsing: list, file: "b", cluster: nodes)
        }
    }

    @Test(arguments: [
        "id,Rack Name,Broker State,Capacity (GB)\n3,b,dead,1500",
        "Kafka Broker ID;rackName;node_status;Disk capacity [TB]\n3;b;Offline;1,5",
        "Broker No.\tFailure Domain\tState\tcapacity_in_bytes\n3\tb\tdown\t1,500,000,000,000",
        "Host Capacity\n\nid,broker.rack,state,Total Capacity (GiB)\n3,b,dead,1 500 GB",
        "| id | rack | state | capacity |\n|---|:--|---|---|\n| 3 | b | dead | 1.5tb |",
        "# id,Rack Name,state,capacity\n3,b,dead,\"1,500.0 GB\"",
    ])
    func ordinaryHeadingsAreRead(text: String) throws {
        let brokers = try read(text)
        #expect(brokers.nodes == [Node(id: "3", domain: ["b"], state: .dead, capacity: 1_500_000_000_000)])
        #expect(brokers.warnings.isEmpty)
    }

    @Test(arguments: [
        "Host", "机架", "Free Capacity (GB)", "Capacity (%)", "Capacity (G)", "Disk (GB)", "Rack Name", "Domain Name",
        "#",
        "Broker", "Row No.",
    ])
    func anIgnoredColumnIsNamed(title: String) throws {
        let brokers = try read("id,\(title),rack,Empty\n1,7,a\n")
        #expect(brokers.nodes == [Node(id: "1", domain: ["a"])] && brokers.warnings.map(\.rule) == ["ignored-column"])
        #expect(brokers.warnings.first?.text.hasPrefix("b: ignored the column '\(title)';") == true)
    }

    @Test func aColumnWithoutATitleIsNamedByItsNumber() throws {
        #expect(try read(",id,rack\n0,1,a\n").warnings.first?.text.hasPrefix("b: ignored the column no. 1;") == true)
    }

    @Test(arguments: ["# Rack of each host", "# hosts, rack, name"]) func aCommentIsNoHeading(comment: String) throws {
        #expect(try read("\(comment)\n1 a\n").nodes == [Node(id: "1", domain: ["a"])])
    }

    @Test(arguments: ["id,Capacity (GB)\n1,\"1,500\"", "id;Capacity (GB)\n1;1.500", "id;capacity\n1;1,500GB"])
    func aNumberWithTwoMeaningsIsRefused(text: String) {
        let error = #expect(throws: ClusterFileError.self) { try read(text) }
        #expect(
            error?.place == "line 2" && error?.message.contains("may have thousands or decimals; write '1500") == true)
    }

    @Test(arguments: [
        "n1 a\nrabbit@北京 b\n01 c", "Servers\n\nName,Rack\nn1,a\nrabbit@北京,b\n01,c",
        "#,Host,Rack\n1,n1,a\n2,rabbit@北京,b\n3,01,c",
    ])
    func aListMayNameTheNodesOfACluster(list: String) throws {
        let read = try cluster(#"{"id": "n1"}, {"id": "rabbit@北京"}, {"id": "01"}"#, list: list)
        #expect(read.nodes.map(\.domain) == [["a"], ["b"], ["c"]])
        #expect(read.warnings.allSatisfy { $0.rule == "ignored-column" })
    }

    @Test func addedNamesAndDroppedFieldsAreNamed() throws {
        let read = try cluster(
            #"{"id": "mq-a", "state": "dead", "capacity": 1}, {"id": "other"}"#, list: "mq-a a\nohter b")
        #expect(read.warnings.map(\.rule) == ["node-added", "node-reset"])
        #expect(read.warnings.first?.text.hasSuffix("did you mean 'other' for 'ohter'?") == true)
        #expect(read.warnings.last?.text.contains("mq-a (dead, capacity)") == true)
    }

    @Test func besideNumbersANameIsRefused() {
        #expect(throws: ClusterFileError.self) { try cluster(#"{"id": 1}"#, list: "k1 a") }
    }

    @Test func fieldsOfJSONMayHaveShortForms() throws {
        let text = """
            {"nodes": [{"id": "a", "domain": "eu/r1", "capacity": "500Gi", "constraints": {"excludeLeader": "t"}}],
             "partitions": [{"topic": "t", "partition": 0, "replicationFactor": 1, "replicas": ["a"], "bytes": "2 kB"}],
             "constraints": [{"topic": "t", "pin": "a", "within": {"domain": "eu"}}]}
            """
        let read = try ClusterFile(anyForm: Data(text.utf8), file: "c", brokers: nil)
        #expect(
            read.nodes == [Node(id: "a", domain: ["eu", "r1"], capacity: 500 << 30)]
                && read.partitions[0].bytes == 2_000)
        #expect(read.rules.map(\.demand) == [.pin("a"), .within([.domain(["eu"])]), .excludeLeader([.node("a")])])
    }
}
