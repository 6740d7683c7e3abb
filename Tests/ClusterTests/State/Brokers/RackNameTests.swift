import Placement
import SWIM
import Testing

@testable import Cluster

/// Racks with different names stay different, and one rack stays one while its agents are upgraded.
@Suite struct RackNameTests {
    private static let long = String(repeating: "r", count: 63)
    private static let wide = String(repeating: "京", count: 21)
    private static let racks = [
        "北京", "上海", "eu a", "eu-a", "/eu/a", long, long + "1", long + "2", wide + "一", wide + "二",
    ]

    private func node(_ domain: String, rack: String) -> NodeAttributes {
        var attributes = NodeAttributes(domain: [domain])
        attributes.facts.rack = rack
        return attributes
    }

    private func conflict(_ nodes: NodeAttributes...) -> String? {
        RackConflict.first(among: nodes.enumerated().map { ("n\($0)", $1) })?.text
    }

    @Test func otherMembersSeeEachBrokersRack() throws {
        let harness = Harness(count: Self.racks.count)
        harness.start()
        harness.run(for: .seconds(5))
        for (index, rack) in Self.racks.enumerated() {
            var look = Look(.init(node: "b\(index)"), groups: [])
            look.rules.rack = rack
            var effects = ClusterEffects()
            harness.nodes[index].brain.configuration.attributes.domain = []
            harness.nodes[index].brain.take(
                .attach(SavedBrokerState(), changeTimeout: .seconds(30)), at: harness.now, into: &effects)
            harness.nodes[index].brain.take(
                .look(look, beganAt: harness.now, clock: 1), at: harness.now, into: &effects)
        }
        harness.run(for: .seconds(5))
        let view = harness.view(of: 0)
        let domains = harness.nodes.map { node in view.members.first { $0.member.id == node.id }?.attributes?.domain }
        #expect(domains.prefix(6) == Self.racks.prefix(6).map { [$0] }[...])
        #expect(Set(domains).count == Self.racks.count && !domains.contains([]))
        #expect(!view.warnings.contains { $0.rule == "racks-differ" })
    }

    /// Members of different releases have to compute the same name.
    @Test func aLongNameEndsWithADigest() throws {
        #expect(DomainName.fitting(Self.long + "1") == String(repeating: "r", count: 50) + "-be06dc683f3d")
        for rack in Self.racks {
            guard
                case .attributes(let read) = try StatePayload(
                    .attributes, from: NodeAttributes(domain: [rack]).encoded())
            else { throw WireError.badValue }
            #expect(read.domain == [DomainName.fitting(rack)] && read.domain[0].utf8.count <= 63)
        }
    }

    @Test func aDomainMayBeThePlainNameUnlessThatJoinsTwoRacks() {
        #expect(conflict(node("eu a", rack: "eu a"), node("eu-a", rack: "eu-a")) == nil)
        #expect(conflict(node("eu-a", rack: "eu a")) == nil)
        #expect(conflict(node(Self.long, rack: Self.long + "1")) == nil)
        #expect(
            conflict(node("--", rack: "北京"), node("--", rack: "上海"))?
                .hasPrefix("n1 is in -- like n0, but their brokers are in racks 上海 and 北京") == true)
        #expect(conflict(node("上海", rack: "北京"))?.hasPrefix("n0 is in 上海 by 'node.domain'") == true)
    }

    @Test(arguments: [["-eu-a"], ["eu", "a"], ["eu"], ["/eu/a"]])
    func aConstraintMayNameARackByItsPlainNameOrAsAPath(path: [String]) {
        let aliases = RackAliases(of: [node("/eu/a", rack: "/eu/a"), node("/us/a", rack: "/us/a"), nil])
        let topic = TopicDeclaration(
            name: "t", partitions: 1, replicationFactor: 1, constraints: [.excludeLeader([.domain(path)])])
        let demand = topic.rules(unplaced: [], aliases: aliases)[0].demand
        #expect(["/eu/a", "/us/a"].map { demand.permitsLeader(Node(id: "n", domain: [$0])) } == [false, true])
    }
}
