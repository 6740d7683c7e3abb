import Placement
import SWIM
import Testing

@testable import Cluster

/// The ended operations of former members leave gossip, and still cannot be revived.
@Suite struct DormancyTests {
    /// Node f is cordoned, uncordoned and then forgotten. Meanwhile some nodes are cut off.
    private func cluster(cuttingOff absent: [Int] = []) -> Harness {
        let harness = Harness(count: 6) { $1.membership.retention = .seconds(5) }
        harness.start()
        harness.run(for: .seconds(3))
        harness.command(.direct(.cordon(node: "f")), 0)
        harness.run(for: .seconds(2))
        harness.split(absent, side: 1)
        harness.command(.direct(.uncordon(node: "f")), 0)
        harness.command(.direct(.cordon(node: "b")), 0)
        harness.crash(5)
        harness.run(for: .seconds(20))
        #expect(!isPublished(harness))
        return harness
    }

    /// Whether node a holds any page with the record about f.
    private func isPublished(_ harness: Harness) -> Bool {
        harness.nodes[0].brain.replication.state.owners.contains { owner in
            owner.pages(.directivePages).contains { entry in
                guard case .directivePages(let records) = entry.payload else { return false }
                return records.contains { $0.subject == .node("f") }
            }
        }
    }

    private func lastOrder(_ harness: Harness, at index: Int) -> Directive? {
        harness.nodes[index].brain.orders.directives[.node("f")]?.directive
    }

    /// Node c is a voter, and d is not.
    @Test(arguments: [2, 3]) func aNodeThatMissedTheEndingIsCorrected(index: Int) {
        let harness = cluster(cuttingOff: [index])
        #expect(lastOrder(harness, at: index) == .cordon(node: "f"))
        harness.split([index], side: 0)
        harness.run(for: .seconds(15))
        for index in 0..<5 { #expect(lastOrder(harness, at: index) == .uncordon(node: "f")) }
        #expect(!isPublished(harness))
    }

    @Test func aMemberOfThatNameWakesTheRecord() {
        let harness = cluster()
        harness.restart(5)
        #expect(harness.run(atMost: .seconds(10)) { lastOrder(harness, at: 5) == .uncordon(node: "f") })
    }

    @Test func aNewVoterSavesDormantRecords() {
        let harness = cluster()
        harness.restart(3)
        harness.run(for: .seconds(5))
        #expect(lastOrder(harness, at: 3) == nil)
        #expect(harness.order(0) { $0.accept(.voters(["a", "b", "d"]), at: $1, into: &$2) } == nil)
        harness.run(for: .seconds(15))
        #expect(harness.view(of: 3).voters == ["a", "b", "d"] && harness.view(of: 3).nextVoters == nil)
        #expect(DirectivePages.restored(harness.nodes[3].persisted.directives).contains { $0.subject == .node("f") })
        // Records become dormant with the next change.
        harness.command(.direct(.uncordon(node: "b")), 0)
        harness.run(for: .seconds(3))
        #expect(!isPublished(harness))
    }

    @Test func aRebuiltVoterSavesDormantRecords() {
        let harness = cluster()
        harness.crash(2)
        harness.run(for: .seconds(15))
        harness.restart(2, isRebuilt: true)
        harness.run(for: .seconds(8))
        #expect(DirectivePages.restored(harness.nodes[2].persisted.directives).contains { $0.subject == .node("f") })
    }

    @Test func aRestartedVoterWakesNothing() {
        let harness = cluster()
        harness.restart(2)
        #expect(!harness.run(atMost: .seconds(8)) { isPublished(harness) })
    }

    @Test func gossipLevelsOffWhileMembersAreReplaced() {
        let harness = Harness(count: 4) { $1.membership.retention = .seconds(10) }
        harness.start()
        var sizes: [Int] = []
        for _ in 0..<10 {
            harness.run(for: .seconds(4))
            harness.crash(3)
            harness.run(for: .seconds(6))
            harness.command(.direct(.confirm), 0)
            harness.restart(3, isRebuilt: true)
            let pages = harness.nodes[0].brain.replication.state.owners.flatMap { $0.pages(.directivePages) }
            sizes.append(pages.reduce(0) { $0 + $1.value.count })
        }
        #expect(sizes[3] > 0 && sizes[9] <= sizes[3] * 5 / 4, "\(sizes)")
    }

    @Test func aNewMemberLearnsTheHighestStamp() {
        let records = (1...40 as ClosedRange<UInt64>).map { number in
            DirectiveEntry.fixture(
                .uncordon(node: "m\(number)"), stamp: number * DirectiveRegister.leap,
                ending: EndingCode.done.reason(""))
        }
        let dormancy = Dormancy(members: [], state: .fixture(1), retention: 0, at: Instant(nanoseconds: 0))
        let published = dormancy.published(among: [.fixture(.pause, stamp: 1)] + records) { _ in true }
        var register = DirectiveRegister()
        for record in published { _ = register.merge(record, at: nil) }
        #expect(published.count < 10 && register.highestStamp == records.last?.stamp)
    }
}
