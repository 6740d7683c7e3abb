import Placement
import Testing

@testable import PlacementFiles

@Suite struct BrokerListTests {
    private func read(_ text: String) throws -> [Node] { try KafkaBrokers(parsing: text, file: "b").nodes }

    @Test func brokersAreReadFromListsAndFromTheTool() throws {
        #expect(
            try read("# id rack\n1 eu/r1\n2,r2\n3\n") == [
                Node(id: "1", domain: ["eu", "r1"]), Node(id: "2", domain: ["r2"]), Node(id: "3"),
            ])
        let listed = try read(
            """
            k1:9092 (id: 1 rack: r1 isFenced: false) -> (
            \tProduce(0): 0 to 11 [usable: 11],
            )
            k2:9092 (id: 2 rack: null isFenced: false) -> (
            """)
        #expect(listed == [Node(id: "1", domain: ["r1"]), Node(id: "2")])
        #expect(throws: ClusterFileError.self) { try read("1 r1 r2\n") }
        #expect(throws: ClusterFileError.self) { try read("\n") }
    }

    /// The tool asks the cluster for its brokers. An error only means that the tool could not reach one of them.
    @Test func whoDoesNotAnswerTheToolIsThere() throws {
        let brokers = try KafkaBrokers(
            parsing: """
                k1:9092 (id: 1 rack: us east isFenced: false) -> (
                k2:9092 (id: 2 rack: us west/r (2)) -> (
                k3:9092 (id: 3 rack: r3 isFenced: true) -> (
                k4:9092 (id: 4 rack: r4 isFenced: false) -> ERROR: org.apache.kafka.DisconnectException (gone) -> (
                k5:9092 (id: 5 rack: null) -> ERROR: x
                k6:9092 (id: 6)
                """, file: "b")
        #expect(
            brokers.nodes == [
                Node(id: "1", domain: ["us east"]), Node(id: "2", domain: ["us west", "r (2)"]),
                Node(id: "3", domain: ["r3"], state: .dead), Node(id: "4", domain: ["r4"]), Node(id: "5"),
                Node(id: "6"),
            ])
        #expect(brokers.warnings.map(\.rule) == ["broker-not-reached"])
        #expect(brokers.warnings.first?.text.hasSuffix(": 4, 5") == true)
    }

    /// Lines may be wrapped at any place, with or without the spaces there. A broker that is not found in the list
    /// would count as dead, and a fenced one that is not recognised as alive.
    @Test(arguments: 20...120) func aListingThatATerminalHasBrokenIsPutTogether(width: Int) throws {
        let text = """
            k-1.example:9092 (id: 1 rack: az-a isFenced: false) -> (
                    Produce(0): 0 to 12 [usable: 12],
                    Fetch(1): 4 to 17 [usable: 17]
            )
            kafka-02.example:9092 (id: 2 rack: us east isFenced: true) -> (
                    Produce(0): 0 to 12 [usable: 12]
            )
            kafka-103.example:9092 (id: 103 rack: null isFenced: false) -> ERROR: org.apache.kafka.common.errors.TimeoutException
            kafka-4.example:9092 (id: 4 rack: us east isFenced: false) -> (
            )
            """
        for keepsBlanks in [true, false] {
            let lines = text.split(separator: "\n").flatMap { line in
                stride(from: 0, to: line.count, by: width).map { start -> String in
                    var part = String(line.dropFirst(start).prefix(width))
                    while !keepsBlanks, part.last == " " { part.removeLast() }
                    return part
                }
            }
            let broken = lines.joined(separator: "\n")
            let brokers = try KafkaBrokers(parsing: broken, file: "b")
            #expect(
                brokers.nodes == [
                    Node(id: "1", domain: ["az-a"]), Node(id: "2", domain: ["us east"], state: .dead), Node(id: "103"),
                    Node(id: "4", domain: ["us east"]),
                ], "\(broken)")
            #expect(brokers.warnings.map(\.rule) == ["broker-not-reached"], "\(broken)")
        }
    }

    /// A line of the tool's client about the address that it was given.
    @Test func whatIsLoggedOfBrokersIsNoBroker() throws {
        let nodes = try read(
            """
            [2026-11-21 10:00:00,000] WARN Bootstrap broker k9:9092 (id: -1 rack: null) disconnected (org.apache.kafka)
            Bootstrap broker k9:9092 (id: -1 rack: null) disconnected
            k1:9092 (id: 1 rack: r1) -> (
            """)
        #expect(nodes == [Node(id: "1", domain: ["r1"])])
    }

    @Test func aBrokerMayHaveAStateAWeightAndACapacity() throws {
        let nodes = try read(
            """
            1 r1 draining
            2 r2 weight=2 capacity=2TiB   # the new one
            3 cordoned
            4,r4,state=maintenance,weight=0.5
            5 r#5 capacity=500GB
            6 #6
            """)
        #expect(
            nodes == [
                Node(id: "1", domain: ["r1"], state: .draining),
                Node(id: "2", domain: ["r2"], weight: 2_000, capacity: 2 << 40), Node(id: "3", state: .cordoned),
                Node(id: "4", domain: ["r4"], weight: 500, state: .maintenance),
                Node(id: "5", domain: ["r#5"], capacity: 500_000_000_000), Node(id: "6", domain: ["#6"]),
            ])
    }

    @Test(arguments: [
        "id;rack;state;weight\n1;us east;;\n2;\"us; west\";draining;1,5\n",
        "\"Broker ID\",\"Host\",\"Rack\",\"State\",\"Weight\"\r\n\"1\",k1,\"us east\",,\r\n2,k2,\"us; west\",Draining,1.5\r\n,,,,\r\n",
        "Weight\tRack\t#\tState\n\tus east\t1\t\n1.5\tus; west\t2\tdraining\n",
        "#;Rack;State;Weight\n1;us east;up;1\n2; \"us; west\" ;draining;1.5\n",
        "1 \"us east\"\n2 \"us; west\" draining weight=1.5\n",
        "sep=;\r\nid;rack;state;weight\r\n1;us east;;\r\n2;\"us; west\";draining;1,5\r\n",
        "\"sep=|\"\n1|us east\n2|us; west|draining|weight=1.5\n",
        "sep=\t\nid\track\tstate\tweight\n1\tus east\n2\tus; west\tdraining\t1.5\n",
    ])
    func spreadsheetsAreRead(text: String) throws {
        #expect(
            try read(text) == [
                Node(id: "1", domain: ["us east"]),
                Node(id: "2", domain: ["us; west"], weight: 1_500, state: .draining),
            ])
    }

    /// Tables from programs whose column has gaps, a cell with a line break, a title, a second heading, and large
    /// numbers.
    @Test(arguments: [
        "id,rack,weight,capacity\n1.0,r1,1.0,500000000000.0\n2.0,r2,,5E+11\n",
        "id;rack;weight;capacity\n1,0;r1;1,00;5,00E+11\n2,0;r2;;500000000000\n",
        "id,rack,comment,capacity\n1,r1,\"first\nsecond, \"\"3rd\"\" line\n\n4,r4\",500GB\n2,r2,\"x\",500GB\n",
        "\"Broker\r\nID\",rack,capacity\r\n1,r1,500GB\r\n2,r2,500GB\r\n",
        "Brokers of May\n\nDetails,,Size\nid,rack,capacity\n1,r1,500GB\n2,r2,500GB\n",
    ])
    func tablesAreReadAsTheyAreSaved(text: String) throws {
        let brokers = ["1", "2"].map { Node(id: $0, domain: ["r\($0)"], capacity: 500_000_000_000) }
        #expect(try read(text) == brokers)
    }

    /// A comment may have a quotation mark without a second one.
    @Test func aLooseQuotationMarkSwallowsNoBroker() throws {
        let text = "1 r1 # \"a\n2 r2 # b\"\n3,r3,up # \"c\n4,r4\n5,r5 # \"\n"
        #expect(try read(text).map(\.id) == ["1", "2", "3", "4", "5"])
    }

    @Test func severalColumnsMayNameThePlace() throws {
        #expect(try read("id,rack,zone,region\n1,r1,a,eu\n") == [Node(id: "1", domain: ["eu", "a", "r1"])])
    }

    /// The error names the file with the brokers, not the one with the cluster.
    @Test(arguments: [
        ("1 a\n\n2 b\n2 c\n", "b: line 4: broker 2 is already in line 3"),
        ("# x\n1 a/b\n2 b/a\n", "b: line 3: 'a' is inside 'b' here, and the other way round elsewhere"),
        ("1 a\u{1B}[31m\n", "b: line 1: 'a?[31m' has a control character"),
        ("1 a\n2 b drainning\n", "b: line 2: 'drainning' after the rack is not known"),
        ("1 a\n2 us east\n", "b: line 2: 'east' after the rack is not known"),
        ("1 a weight=-1\n", "b: line 1: '-1' is not a weight"), ("1 a wait=1\n", "b: line 1: 'wait' is not known"),
        ("id;state\n1;gone\n", "b: line 2: 'gone' is not a state"), ("k1 a\n", "b: line 1: expected a broker id"),
        ("id;rack\n1;a;b\n", "b: line 2: has more cells than the heading"),
        ("1 a capacity=much\n", "b: line 1: 'much' is not a number of bytes"),
        ("1 a\n02 b\n", "b: line 2: '02' is not a broker id; did you mean '2'?"),
        ("+1 a\n", "b: line 1: expected a broker id"), ("id,rack\n1.5,a\n", "b: line 2: expected a broker id"),
        ("id,rack,n\n1,a,\"x\ny\"\n1,b,\n", "b: line 4: broker 1 is already in line 2"),
        ("id,capacity\n1,500.000\n", "b: line 2: '500.000' is not a number of bytes"),
        ("Total\n1 a\nid,rack\n", "b: line 1: expected a broker id"),
        (
            "1 a\n2 r 1\n",
            "b: line 2: '1' after the rack is not known; expected a state, weight=… or capacity=…; put a rack's name"
        ),
        ("1 \(String(repeating: "r", count: 1_001))\n2 b\n", "b: line 1: has a name of more than 1000 bytes"),
        (
            "k:1 (id: 1 rack: \(String(repeating: "r", count: 1_001))) -> (\n",
            "b: line 1: has a name of more than 1000 bytes"
        ),
    ])
    func whatIsWrongWithBrokersIsNamedWithItsLine(text: String, message: String) {
        let error = #expect(throws: ClusterFileError.self) { try KafkaBrokers(parsing: text, file: "b") }
        #expect(error?.description.hasPrefix(message) == true, "\(String(describing: error))")
    }

    /// The text is no argument, because Swift Testing takes half a minute to encode and print it.
    @Test func aHugeLineIsRejected() {
        whatIsWrongWithBrokersIsNamedWithItsLine(
            text: "1 a\n2 \(String(repeating: "r", count: 10_000_000))\n", message: "b: line 2: is longer than 64 KiB")
    }
}
