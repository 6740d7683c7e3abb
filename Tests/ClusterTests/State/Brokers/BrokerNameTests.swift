import SWIM
import Testing

@testable import Cluster

@Suite struct BrokerNameTests {
    /// The name becomes known long after all members know each other.
    @Test func whatABrokerCallsItselfReachesAll() {
        let harness = Harness(count: 4, voters: [], seed: 3)
        harness.hasBrokers = false
        harness.start()
        #expect(
            harness.run(atMost: .seconds(30)) {
                harness.isConverged && harness.nodes[0].brain.membership.presentCount == 4
            })
        let id = harness.nodes[2].id
        let name = { (index: Int) in
            harness.view(of: index).members.first { $0.member.id == id }?.attributes?.brokerName
        }
        #expect(name(0) == nil)
        harness.announce("r2@host", 2)
        #expect(name(2) == "r2@host")
        #expect(harness.run(atMost: .seconds(10)) { (0..<4).allSatisfy { name($0) == "r2@host" } })
        // Its other attributes stay, and nothing is sent if the name is announced again.
        let version = harness.view(of: 0).members.first { $0.member.id == id }?.protocolVersion
        #expect(version == NodeAttributes.currentProtocolVersion)
        harness.run(for: .seconds(5))
        let sent = harness.sentOwn
        harness.announce("r2@host", 2)
        harness.run(for: .seconds(10))
        #expect(harness.sentOwn == sent)
    }
}
