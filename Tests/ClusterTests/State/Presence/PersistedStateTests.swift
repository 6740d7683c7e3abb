import SWIM
import Testing

@testable import Cluster

@Suite struct PersistedStateTests {
    private func state(_ directives: Directive...) -> PersistedState {
        let now = Instant(nanoseconds: 1)
        let records = directives.map {
            DirectiveEntry(.directive($0), stamp: 1, author: MemberID(high: 0, low: 1), elapsed: 0, asOf: now)
        }
        return PersistedState(directives: RunningTimes(directives: records).bytes(at: now))
    }

    @Test func aNodesOwnCordonSaysNothingAboutItsCluster() {
        #expect(state(.cordon(node: "a")).concernsOnly(node: "a"))
        #expect(!state(.cordon(node: "b")).concernsOnly(node: "a"))
        #expect(!state(.cordon(node: "a"), .pause).concernsOnly(node: "a"))
    }
}
