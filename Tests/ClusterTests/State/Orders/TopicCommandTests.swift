import Placement
import Testing

@testable import Cluster

@Suite struct TopicCommandTests {
    private func fill(_ template: String, _ name: String, tool: String? = "ctl -n a") -> String? {
        TopicCommand(for: TopicDeclaration(name: name, partitions: 1, replicationFactor: 3), tool: tool).filling(
            template)
    }

    @Test func aCommandNamesTheBrokerAndTheVirtualHost() {
        #expect(fill("{tool} {scope} {topic}", "orders") == "ctl -n a / orders")
        #expect(fill("{tool} {scope} {topic}", "shop/audit~2F2026") == "ctl -n a shop audit/2026")
        #expect(fill("{tool} {topic}", "orders", tool: nil) == nil)
    }

    @Test func namesStayText() {
        #expect(fill("'{topic:json}' '{topic:regex}'", #"a"b'c.d"#) == #"'a\"b'\''c.d' 'a"b'\''c\.d'"#)
        #expect(fill("{topic} {scope}", "{topic}/{scope}") == "'{scope}' '{topic}'")
    }
}
