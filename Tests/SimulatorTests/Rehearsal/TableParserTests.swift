import Cluster
import Placement
import Testing

@testable import Simulator

/// Scenarios that list their nodes, and have a table of partitions.
@Suite struct TableParserTests {
    private static func text(_ table: String, brokers: String = "{like: kafka}", fault: String = "crash: 3") -> String {
        """
        format: 1
        name: x
        run: {until: 10s}
        timeline: [{at: 5s, \(fault)}]
        expect: {always: [nothing-lost]}
        brokers: \(brokers)
        nodes:
          list:
            - {name: 1, rack: [北京, 3]}
            - {name: k.2, rack: [上海, 3], disk: 1GB, used: 1MB}
            - {name: 3, rack: 1}
            - {name: n5, rack: a b}
        topics: |
          # Line 14.
          \(table.replacing("\n", with: "\n  "))

        """
    }

    @Test func theDataIsInPlace() throws {
        let table = "APP/a%20b/7 2MB k.2 1 needs=2 prefers=1 wants=3 within=1,k.2,3  # why\n\nnew/0 1MB wants=2"
        let scenario = try Scenario(parsing: Self.text(table), file: "x")
        #expect(scenario.nodes.map(\.rack) == ["北京/3", "上海/3", "1", "a b"] && scenario.nodes[1].domain == ["上海", "3"])
        let engine = Engine(scenario, seed: 1)
        let (brokers, ids) = (engine.brokers, engine.hosts.map(\.id))
        let group = brokers.groups[0]
        #expect(group.partition == PartitionID(topic: "APP/a b", index: 7) && group.replicationFactor == 3)
        #expect(group.configuration.leader == ids[1] && group.preferred == ids[0] && group.needs == 2)
        #expect(brokers.heldBytes == [2_000_000, 2_000_000, 0, 0] && !brokers.groups[1].exists)
        #expect(brokers.rules(of: 1).room?.free == 997_000_000)
        #expect((0..<4).map { brokers.lacksTag($0, for: group) } == [false, false, false, true])
    }

    @Test(arguments: [("crash: 1", [0]), ("crash: rack(1)", [2]), ("crash: 上海/3", [1]), ("cut: rack(a b) <-> *", [3])])
    func realNamesSelectNodes(fault: String, nodes: [Int]) throws {
        switch try Scenario(parsing: Self.text("a/0 1MB 1", fault: fault), file: "x").timeline[0].action {
        case .crash(let selector), .cut(let selector, _, _): #expect(selector.fixedNodes == nodes)
        default: Issue.record("another verb")
        }
    }

    @Test func aNodeThatJoinsGetsAFreeName() throws {
        let nodes = try Scenario(parsing: Self.text("a/0 1MB 1", fault: "join: 2"), file: "x").nodes
        #expect(Set(nodes.map(\.name)).count == 6 && nodes[5].rack == "上海/3" && nodes[5].own.used == nil)
    }

    @Test(arguments: [
        ("a/0 1MB 1", "a/0 appears twice"), ("a 1MB 1", "a line must begin with a partition"),
        ("b%FF/0 1MB 1", "a line must begin"), ("b%1B/0 1MB 1", "a line must begin"),
        ("b/99999999999 1MB 1", "a line must begin"), ("b/0", "the size of b/0"), ("b/0 9EB 1", "the size of b/0"),
        ("b/0 1MB", "b/0 must have 1 to 64 replicas"), ("b/0 1MB 1 1", "1 appears twice in this line"),
        ("b/0 1MB k.3", "no node 'k.3': the nodes are those of nodes.list; did you mean 'k.2'?"),
        ("b/0 1MB 1 need=2", "unknown setting 'need'; did you mean 'needs'?"), ("b/0 1MB 1 wants=0", "wants must be"),
        ("b/0 1MB 1 prefers=3", "the preferred leader of b/0"), ("b/0 1MB 1 within=", "within must name nodes"),
        ("b/0 1MB 1 3 behind=1", "only followers of b/0"), ("b/0 1MB 1 behind=3", "only followers of b/0"),
    ])
    func aWrongLineIsNamed(line: String, message: String) {
        let error = #expect(throws: ScenarioError.self) {
            try Scenario(parsing: Self.text("a/0 1MB 1\n" + line), file: "x")
        }
        #expect(error?.line == 16 && error?.message.hasPrefix(message) == true, "\(String(describing: error))")
    }

    @Test(arguments: ["a/2 1MB 1", "a/1 1MB 1 3", "a/1 1MB 1 needs=1", "a/1 1MB 1 within=1"])
    func mustersOwnBrokersHaveRegularTopics(line: String) throws {
        _ = try Scenario(parsing: Self.text("a/0 1MB 1\n" + line), file: "x")
        let error = #expect(throws: ScenarioError.self) {
            try Scenario(parsing: Self.text("a/0 1MB 1\n" + line, brokers: "{}"), file: "x")
        }
        #expect(error?.line == 16 && error?.message.hasPrefix("only with foreign brokers") == true)
    }

    @Test func aTableShrinks() throws {
        let table = (0..<8).map { "t/\($0) 1MB \($0 == 5 ? "3" : "1 k.2 n5")" }.joined(separator: "\n")
        let text = Self.text(table).replacing("always: [nothing-lost]", with: #"measure: {recovery: "< 1h"}"#)
        var shrinker = try #require(try Shrinker(text, file: "x", seed: 1))
        shrinker.run()
        #expect(try Scenario(parsing: shrinker.text, file: "y").brokers.placed.map(\.id.index) == [5])
    }
}
