import Cluster
import Muster
import SWIM
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct ScrapeTargetTests {
    private func targets(tag: String?, port: UInt16?) -> [ScrapeTarget] {
        var view = FakeSource.twoMembers
        view.members[1].isGoneForGood = true
        if let tag { view.members[0].attributes?.tags.append(.init(key: ScrapeTarget.tag, value: tag)) }
        return ScrapeTarget.all(in: view, cluster: "c", port: port)
    }

    @Test func membersSayWhereTheirMetricsAre() {
        let found = targets(tag: "n1.example:7947", port: 1)
        #expect(found.map(\.targets) == [["n1.example:7947"]], "n2 is decommissioned")
        #expect(found[0].labels["__meta_muster_member"] == "n1" && found[0].labels["__meta_muster_cluster"] == "c")
        #expect(
            found[0].labels["__meta_muster_domain"] == "eu/r1" && found[0].labels["__meta_muster_tag_disk"] == "ssd")
    }

    @Test(arguments: [MemberState.dead, .left]) func aStoppedAgentStaysATargetUntilItIsReplaced(state: MemberState) {
        var view = FakeSource.twoMembers
        view.members[1].member.state = state
        #expect(
            ScrapeTarget.all(in: view, cluster: "c", port: 1).map { $0.labels["__meta_muster_member"] } == ["n1", "n2"])
        view.members[1].member.name = "n1"
        #expect(ScrapeTarget.all(in: view, cluster: "c", port: 1).count == 1)
    }

    /// Users may have set a tag of the same name with another meaning.
    @Test(arguments: [nil, "yes", "http://n1:7947/metrics", "1.2.3.4:0"])
    func othersAreWhereTheAskedAgentIs(tag: String?) {
        #expect(targets(tag: tag, port: 7947).map(\.targets) == [["127.0.0.1:7947"]])
        #expect(targets(tag: tag, port: nil) == [])
    }

    @Test(arguments: [
        ("0.0.0.0:7947", "192.0.2.1:1", "192.0.2.1:7947"), ("[::]:7947", "192.0.2.1:1", "192.0.2.1:7947"),
        ("192.0.2.7:7947", "192.0.2.1:1", "192.0.2.7:7947"), ("127.0.0.1:7947", "127.0.0.1:1", "127.0.0.1:7947"),
        ("127.0.0.1:7947", "192.0.2.1:1", nil), ("0.0.0.0:0", "192.0.2.1:1", nil),
    ])
    func anAgentAnnouncesWhatOthersReach(listener: String, own: String, tag: String?) throws {
        var node = NodeConfiguration(
            clusterName: "c", name: "n1", bind: try #require(Endpoint(own)), keyringPath: "k", stateDirectory: "s")
        node.announceMetrics(at: try #require(Endpoint(listener)))
        #expect(node.cluster.attributes.tags.map(\.value) == (tag.map { [$0] } ?? []))
        node.cluster.attributes.tags = [.init(key: ScrapeTarget.tag, value: "proxy:1")]
        node.announceMetrics(at: try #require(Endpoint(listener)))
        #expect(node.cluster.attributes.tags.map(\.value) == ["proxy:1"], "somebody knows better")
    }
}
