import SWIM
import TestSupport
import Testing

@testable import Cluster

@Suite struct JoinersTests {
    private static let interval = Nanoseconds.milliseconds(200)

    private func add(_ ids: Range<UInt64>, by informant: UInt64, isGuest: Bool = false, to joiners: inout Joiners) {
        for id in ids {
            joiners.add(
                .fixture(id), toldBy: .fixture(informant), isGuest: isGuest, interval: Self.interval,
                at: Instant(nanoseconds: 0))
        }
    }

    /// Takes a round when it is due. Returns for each member that is asked how many others it is asked about.
    private func round(_ joiners: inout Joiners) throws -> [MemberID: Int] {
        let deadline = try #require(joiners.deadline)
        let requests = joiners.takeRound(interval: Self.interval, at: deadline)
        return Dictionary(requests.map { ($0.asked, $0.members.count) }) { $0 + $1 }
    }

    @Test func whoeverToldIsAskedOnceNewsHasHadItsTime() throws {
        var joiners = Joiners()
        #expect(joiners.deadline == nil)
        add(1..<4, by: 9, to: &joiners)
        // A member that has announced itself is waited for like the others, and knows no more than they do.
        add(5..<6, by: 5, to: &joiners)
        #expect(try round(&joiners).isEmpty)
        #expect(try round(&joiners) == [.fixture(9): 4])
        // The answer may be lost, or too long: it is asked again.
        #expect(try round(&joiners) == [.fixture(9): 4])
        #expect(joiners.deadline == nil)

        // If no other member has announced it, it is asked itself.
        add(5..<6, by: 5, to: &joiners)
        #expect(try round(&joiners).isEmpty)
        #expect(try round(&joiners) == [.fixture(5): 1])
    }

    @Test func guestsAreAskedThemselvesAndSooner() throws {
        var joiners = Joiners()
        add(1..<3, by: 1, isGuest: true, to: &joiners)
        #expect(try round(&joiners) == [.fixture(1): 1, .fixture(2): 1])
        // If a guest did not answer, another member may know.
        add(3..<4, by: 9, to: &joiners)
        #expect(try round(&joiners) == [.fixture(9): 2])
        #expect(try round(&joiners) == [.fixture(9): 1])
    }

    @Test func aFloodIsAskedForInParts() throws {
        var joiners = Joiners()
        add(1..<2_000, by: 9_999, to: &joiners)
        var asked: [Int] = []
        while joiners.deadline != nil { asked.append(try round(&joiners)[.fixture(9_999)] ?? 0) }
        // Each is asked for twice, because no answer comes.
        #expect(asked.reduce(0, +) == 2 * 1_999)
        #expect(asked.max()! <= 2 * 8 * RequestMessage.largestCount && asked.count < 9)
    }

    @Test func aFloodHoldsUpComparisonsForAWhileOnly() {
        var joiners = Joiners()
        let start = Instant(nanoseconds: 0)
        let many = UInt64(RequestMessage.largestCount)
        add(1..<many, by: 9_999, to: &joiners)
        let isFlooded = joiners.isFlooded(at: start)
        #expect(!isFlooded)
        add(many..<many + 1, by: 9_999, to: &joiners)
        #expect(joiners.isFlooded(at: start) && joiners.isFlooded(at: start + .seconds(4)))
        #expect(!joiners.isFlooded(at: start + .seconds(5)))
    }

    /// A member that comes back is known. One that comes and goes all the time takes only a limited number of places.
    @Test func onlyWhoIsUnknownIsWaitedFor() throws {
        let harness = Harness(count: 5, voters: [], seed: 4)
        harness.hasBrokers = false
        harness.start()
        #expect(harness.run(atMost: .seconds(20)) { harness.isConverged })
        harness.run(for: .seconds(2))
        harness.crash(4)
        harness.run(for: .seconds(20))
        #expect(harness.nodes[0].brain.membership.presentCount == 4)
        harness.restart(4)
        #expect(harness.run(atMost: .seconds(20)) { harness.nodes[0].brain.membership.presentCount == 5 })
        #expect(harness.nodes[0].brain.replication.joiners.deadline == nil)

        var joiners = Joiners()
        for _ in 0..<3 { add(1..<10_000, by: 20_000, to: &joiners) }
        var rounds = 0
        while joiners.deadline != nil {
            _ = try round(&joiners)
            rounds += 1
        }
        #expect(rounds < 40)
    }

    /// A node that joins a large cluster gets all attributes soon after the member list, without waiting for a
    /// comparison of states.
    @Test(.long) func aNewcomerHearsWhatAllSayOfThemselves() {
        let harness = Harness(count: 120, voters: [], seed: 3)
        harness.hasBrokers = false
        harness.start()
        harness.crash(119)
        #expect(
            harness.run(atMost: .seconds(60)) {
                harness.isConverged && harness.nodes[0].brain.membership.presentCount == 119
            })
        harness.restart(119)
        let isListed = harness.run(atMost: .seconds(20)) { harness.nodes[119].brain.membership.presentCount == 120 }
        #expect(isListed)
        harness.run(for: .milliseconds(300))
        #expect(harness.view(of: 119).members.allSatisfy { $0.attributes != nil })
    }
}
