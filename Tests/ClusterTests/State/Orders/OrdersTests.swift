import Placement
import SWIM
import Testing

@testable import Cluster

/// The orders of operators, without a node around them.
@Suite struct OrdersTests {
    private static let drain = Directive.drain(node: "a", within: nil)
    private static let topic = TopicDeclaration(name: "t", partitions: 2, replicationFactor: 3)

    private func at(_ seconds: UInt64) -> Instant { Instant(nanoseconds: 0) + .seconds(seconds) }

    private func orders(_ local: UInt64 = 1, isVoter: Bool = true, restored: [UInt8] = []) -> Orders {
        Orders(local: .fixture(local), isVoter: isVoter, declaredTopics: [Self.topic], restored: restored)
    }

    /// The state of another node after it has received all of that.
    private func state(_ owner: UInt64, heard by: UInt64, _ pages: [Publication]) -> ReplicatedState {
        var state = ReplicatedState.fixture(by)
        for (version, page) in pages.enumerated() {
            let entry = StateEntry(
                owner: .fixture(owner), key: page.key, version: UInt64(version) + 1, value: page.value,
                payload: page.payload)
            #expect(state.merge(entry, isPresent: true) == .accepted)
        }
        return state
    }

    @Test func anOrderIsDurableBeforeItIsToldAndOthersKeepItToo() {
        var first = orders(1)
        var second = orders(2)
        var third = orders(3, isVoter: false)
        first.take(Self.drain, isInformed: true, at: at(1))
        let isDurableFirst = first.mustPersist(isOwn: true, at: at(1))
        #expect(isDurableFirst)
        let told = state(1, heard: 2, first.takePages(readableIn: 10, lastVersion: 0, at: at(1)))

        let isNew = second.adopt(from: told, at: at(2))
        let isNewAgain = second.adopt(from: told, at: at(2))
        #expect(isNew && !isNewAgain)
        // If another node has already made an order durable, saving it soon is enough.
        let isAtOnce = second.mustPersist(isOwn: false, at: at(2))
        let (early, late) = (second.takeDue(at: at(2)), second.takeDue(at: at(3)))
        #expect(!isAtOnce && !early.persist && late == (publish: false, persist: true))
        var restarted = orders(2, restored: DirectivePages.persisted(second.kept, at: at(3)))
        let isAnchored = restarted.anchor(at: at(100))
        let (order, age) = (restarted.directives.order(for: "a", at: at(100)), restarted.directives.records[0].elapsed)
        #expect(isAnchored && order == Self.drain && age == .seconds(1))

        // A node that is no voter follows the order and does not keep it.
        _ = third.adopt(from: told, at: at(2))
        let (followed, kept) = (third.directives.order(for: "a", at: at(2)), third.kept)
        #expect(followed == Self.drain && kept.isEmpty)
    }

    @Test func aConfirmationOfSeveralLossesIsOne() {
        var orders = orders()
        orders.confirmLoss(of: [.fixture(7), .fixture(8)], isInformed: true, at: at(1))
        let (records, isConfirmed) = (orders.directives.records, orders.directives.isConfirmed(.fixture(8)))
        #expect(records.count == 2 && records[0].isCopy(of: records[1]))
        #expect(records.allSatisfy { $0.directive == .confirm } && isConfirmed)
    }

    /// A node that may not know the highest stamp leaves a large gap.
    @Test func theLastWordOfANodeThatKnowsLittleCounts() {
        var informed = orders(1)
        var fresh = orders(2)
        for _ in 0..<5 { informed.take(Self.drain, isInformed: true, at: at(1)) }
        fresh.take(.uncordon(node: "a"), isInformed: false, at: at(2))
        _ = informed.adopt(
            from: state(2, heard: 1, fresh.takePages(readableIn: 10, lastVersion: 0, at: at(2))), at: at(2))
        let order = informed.directives.order(for: "a", at: at(2))
        #expect(order == nil)
    }

    @Test func anAgreementOverridesTheFileAndRecordsWaitForTheirReaders() {
        var orders = orders()
        var agreed = Self.topic
        agreed.replicationFactor = 2
        orders.take([.topic(agreed)], ending: nil, isInformed: true, at: at(1))
        let counting = orders.topics
        #expect(counting == [agreed])
        let pages = orders.takePages(readableIn: 10, lastVersion: 0, at: at(1))
        #expect(pages.map(\.key.kind) == [.directives, .directivePages])
        orders.take([.acceptedLoss(of: .fixture(4))], ending: nil, isInformed: true, at: at(1))
        let forOlder = orders.takePages(readableIn: 10, lastVersion: 0, at: at(1))
        let forNewer = orders.takePages(readableIn: 11, lastVersion: 0, at: at(1))
        #expect(forOlder.isEmpty && !forNewer.isEmpty)
        // It is checked again which members can read it.
        orders.noteReaders(at: at(5))
        let deadline = orders.deadline
        let due = orders.takeDue(at: at(6))
        #expect(deadline == at(6) && due == (publish: true, persist: false))

        orders.take([.topic(agreed)], ending: Reason(rule: "done", text: ""), isInformed: true, at: at(7))
        let remaining = orders.topics
        #expect(remaining == [Self.topic])
    }

    @Test func aRecordSurvivesACheckpoint() throws {
        for record in DirectiveEntry.all + [
            DirectiveEntry(.topic(Self.topic), stamp: 7, author: .fixture(1), elapsed: 5, asOf: at(1))
        ] {
            let encoder = CheckpointEncoder()
            try encoder.write(record)
            #expect(try CheckpointDecoder(encoder.bytes).read(DirectiveEntry.self) == record)
        }
    }
}
