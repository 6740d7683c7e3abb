import Placement
import SWIM
import Testing

@testable import Cluster

/// A node forgets a replaced member after the retention time, but never one that is still in use.
@Suite struct RetentionTests {
    private static let day: UInt64 = 24 * 3_600

    @Test func aVoterForgetsMembersThatAreNeitherListedNorNamed() {
        var memory = VoterMemory()
        let members = (1...4 as ClosedRange<UInt64>).map { RememberedMember(.fixture($0), name: "n\($0)") }
        func remembered(named: [Int], listed: [UInt64], second: UInt64) -> [String] {
            _ = memory.update(
                named.map { members[$0 - 1] }, isListed: { listed.map(MemberID.fixture).contains($0) },
                partitions: ReplicaTable(topics: []), retention: .seconds(Self.day),
                at: Instant(nanoseconds: .seconds(second)))
            return memory.members.map(\.name).sorted()
        }
        let all = ["n1", "n2", "n3", "n4"]
        #expect(remembered(named: [1, 2, 3, 4], listed: [], second: 0) == all)
        #expect(remembered(named: [1], listed: [2], second: 1) == all)
        #expect(remembered(named: [1, 3], listed: [2], second: Self.day) == all)
        #expect(remembered(named: [1], listed: [2], second: Self.day + 1) == ["n1", "n2", "n3"])
    }

    @Test(arguments: ["nowhere", "group", "nodes"])
    func anAgentForgetsNamesThatTheBrokerNoLongerReports(reportedIn place: String) {
        var bench = LedgerBench()
        let lags: [String: UInt64?] = ["r1": 0, "r2": 0, place == "group" ? "r4" : "r3": 0]
        if place == "nodes" { bench.rules.nodes = ["r1", "r2", "r3", "r4"] }
        bench.look(lags, second: 0)
        bench.members.removeLast()
        for second in [1, Self.day] { bench.look(lags, second: second) }
        #expect(bench.ledger.memory.identities.map(\.name) == ["r1", "r2", "r3", "r4"])
        bench.look(lags, second: Self.day + 1)
        #expect(bench.ledger.memory.identities.map(\.name) == ["r1", "r2", "r3"] + (place == "nowhere" ? [] : ["r4"]))
    }
}
