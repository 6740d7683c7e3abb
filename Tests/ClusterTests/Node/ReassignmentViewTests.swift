import Placement
import SWIM
import Testing

@testable import Cluster

struct ReassignmentViewTests {
    @Test func aReassignmentIsCountedUntilItEnds() {
        let local = LocalMember(id: .fixture(1), name: "a", endpoint: Endpoint(ipv4: 1, port: 1), bootEpoch: 1)
        var node = ClusterNode(local: local, configuration: ClusterConfiguration(), seed: 1, restored: PersistedState())
        var effects = ClusterEffects()
        var now = Instant(nanoseconds: 1)
        func count(whileBecoming upcoming: [MemberID]) -> Int {
            var report = ReplicaReport(
                partition: PartitionID(topic: "orders", index: 0), group: .fixture([1, 2], leader: 1), bytes: 1,
                totalBytes: 1, isCaughtUp: true)
            report.upcomingVoters = upcoming
            node.command(.report([report]), at: now, into: &effects)
            now = now + .seconds(2)
            node.advance(to: now, into: &effects)
            return PartitionTally(node.view(at: now)).reassigning
        }
        #expect(count(whileBecoming: [.fixture(2)]) == 1)
        #expect(count(whileBecoming: []) == 0)
    }
}
