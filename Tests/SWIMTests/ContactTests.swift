import Testing

@testable import SWIM

/// Only an answer proves that a member's packets arrive.
@Suite struct ContactTests {
    private func settled(_ count: Int) -> Loopback {
        let loopback = Loopback(count: count)
        loopback.joinAll()
        loopback.run(for: .seconds(45))
        for node in loopback.nodes { node.events = [] }
        return loopback
    }

    private func isTrusted(_ node: Loopback.Node) -> Bool {
        let facts = node.membership.stalenessFacts
        return !facts.isCutOff && !facts.hasDoubts
    }

    @Test(arguments: [2, 3, 9]) func anUnheardMemberTrustsNoneOfItsVerdicts(count: Int) {
        let loopback = settled(count)
        let (node, start) = (loopback.nodes[1], loopback.now)
        loopback.loses = { $0.from == 1 }
        for _ in 0..<900 {
            loopback.run(for: .milliseconds(100))
            #expect(!isTrusted(node) || !node.events.contains { $0.kind == .died })
        }
        let contact = node.membership.lastContact
        #expect(node.events.contains { $0.kind == .died } && contact.map { $0 <= start } == true)
    }

    @Test(arguments: [4, 10, 30, 90] as [UInt64], [true, false])
    func noSuspicionSpreadsAfterAOneWayCut(seconds: UInt64, isOutgoing: Bool) {
        let loopback = settled(9)
        loopback.loses = { (isOutgoing ? $0.from : $0.to) == 5 }
        loopback.run(for: .seconds(seconds))
        for node in loopback.nodes { node.events = [] }
        loopback.loses = { _ in false }
        loopback.run(for: .seconds(20))
        for (index, node) in loopback.nodes.enumerated() {
            let count = node.membership.presentCount
            #expect(count == 9 && isTrusted(node), "n\(index)")
            // A probe from the time of the cut may still fail. The member withdraws that, so the suspect refutes nothing.
            let withdrawn = index == 5 ? node.events.filter { $0.kind == .refuted }.map(\.member) : []
            let suspects = node.events.filter { $0.kind == .suspected && $0.member.name != "n5" }
            let spread = suspects.filter { event in
                !withdrawn.contains { $0.id == event.member.id && $0.incarnation == event.member.incarnation }
            }
            #expect(spread.isEmpty, "n\(index)")
        }
    }

    @Test func aRestartedMemberThatNobodyHearsConfirmsNoDeath() {
        let loopback = settled(4)
        let former = loopback.nodes[3].membership.membersToRecall(at: loopback.now)
        loopback.add(3, bootEpoch: 2)
        loopback.loses = { $0.from == 3 }
        loopback.withNode(3) { membership, now, effects in
            membership.recall(former, at: now)
            membership.join(through: [LocalMember.fixture(0).endpoint], at: now, into: &effects)
        }
        loopback.run(for: .seconds(60))
        let contact = loopback.nodes[3].membership.lastContact
        #expect(contact == nil && !isTrusted(loopback.nodes[3]))
    }

    @Test func aMemberWithSlowProbesStaysInContact() {
        let loopback = settled(6)
        loopback.withNode(2) { membership, _, _ in membership.health.worsen(by: 8) }
        for _ in 0..<200 {
            loopback.run(for: .milliseconds(100))
            let isLost = loopback.nodes[2].membership.contact.isLost
            #expect(!isLost)
        }
    }

    @Test func aQuietClusterSendsOnePingPerPeriod() {
        let loopback = settled(6)
        let before = loopback.nodes[2].sent(.ping)
        loopback.run(for: .seconds(30))
        #expect(loopback.nodes[2].sent(.ping) - before == 30)
    }

    @Test func aDeathThatNobodyHasConfirmedIsCheckedAgainstAnotherList() {
        let loopback = settled(12)
        let node = loopback.nodes[11]
        // Only n0 hears this member, and none of its accusations.
        loopback.loses = { $0.from == 11 && ($0.to != 0 || $0.bytes[0] == MessageKind.gossip.rawValue) }
        loopback.withNode(11) { membership, _, effects in
            let slot = membership.slot(of: LocalMember.fixture(4).id)!
            membership.accuse(slot, into: &effects)
            membership.queue.remove(slot)
        }
        for _ in 0..<600 {
            loopback.run(for: .milliseconds(100))
            #expect(!isTrusted(node) || loopback.state(of: 4, at: 11) != .dead)
        }
    }

    @Test func aPausedMemberTrustsItsListOnlyOnceItKnowsOfADeath() {
        let loopback = settled(8)
        let node = loopback.nodes[5]
        (node.isUp, loopback.nodes[3].isUp) = (false, false)
        loopback.run(for: .seconds(40))
        let (wokenAt, contact) = (loopback.now, node.membership.lastContact)
        node.isUp = true
        while loopback.state(of: 3, at: 5) != .dead, loopback.now < wokenAt + .seconds(20) {
            let isAnswered = node.membership.lastContact != contact
            #expect(!isAnswered || !isTrusted(node))
            loopback.run(for: .milliseconds(100))
        }
        #expect(loopback.now - wokenAt <= .seconds(4) && isTrusted(node))
    }
}
