import Muster
import TestSupport
import Testing

/// This file has no other import. It does not compile if a program needs more.
@Suite(.realTime) struct ImportTests {
    @Test func whatANodeSpeaksOfComesWithIt() throws {
        var configuration = ClusterConfiguration()
        configuration.topics = [TopicDeclaration(name: "orders", partitions: 3, replicationFactor: 3)]
        let seed = try #require(Endpoint("192.0.2.1:7946"))
        #expect(seed.port == 7946 && configuration.topics.count == 1)
    }

    @Test func soDoesWhatItsUpdatesSay() {
        let member = ClusterUpdate.Member(
            id: "1", name: "n1", address: "", state: .left, incarnation: "1.0", departure: .forGood)
        let partition = ClusterUpdate.Partition(topic: "orders", index: 3, leader: nil, replicas: [], inSync: [])
        #expect(ClusterUpdate.member(.left, member) != .tags(member) && "\(partition.id)" == "orders/3")
    }
}
