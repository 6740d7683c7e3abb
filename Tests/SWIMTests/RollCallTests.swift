import Testing

@testable import SWIM

/// Members that are cut off together must not take themselves for the cluster.
@Suite struct RollCallTests {
    private func settled(_ count: Int) -> Loopback {
        let loopback = Loopback(count: count)
        loopback.joinAll()
        loopback.run(for: .seconds(45))
        for node in loopback.nodes { node.events = [] }
        return loopback
    }

    private func isInMinority(_ node: Loopback.Node) -> Bool { node.membership.isInMinority }

    @Test(arguments: [(5, 2), (8, 2), (8, 3), (9, 4), (40, 3), (40, 15), (60, 27)], [true, false])
    func aMinorityIsStaleBeforeItsFirstDeath(sizes: (all: Int, group: Int), isOutgoing: Bool) throws {
        let loopback = settled(sizes.all)
        let (group, names) = (loopback.nodes.prefix(sizes.group), (0..<sizes.group).map { "n\($0)" })
        loopback.loses = { ($0.from < sizes.group) == isOutgoing && ($0.to < sizes.group) != isOutgoing }
        for _ in 0..<600 {
            loopback.run(for: .milliseconds(100))
            let vouching = group.filter { node in
                let facts = node.membership.stalenessFacts
                let hasDropped = node.events.contains { $0.kind == .died && !names.contains($0.member.name) }
                return hasDropped && !facts.isInMinority && !facts.isCutOff && !facts.hasDoubts
            }
            let misled = loopback.nodes.dropFirst(sizes.group).filter(isInMinority)
            try #require(vouching.count == 0 && misled.count == 0)
        }
        #expect(group.allSatisfy { isInMinority($0) })
        loopback.loses = { _ in false }
        loopback.run(for: .seconds(40))
        #expect(!loopback.nodes.contains { isInMinority($0) })
    }

    @Test func aClusterCanLoseHalfOfItsMembersAgainAndAgain() {
        let loopback = settled(8)
        for left in [4, 2] {
            loopback.loses = { $0.from >= left || $0.to >= left }
            for _ in 0..<600 {
                loopback.run(for: .milliseconds(100))
                #expect(!loopback.nodes.prefix(left).contains { isInMinority($0) })
            }
            let count = loopback.nodes[0].membership.presentCount
            #expect(count == left)
        }
    }

    @Test func aMinorityLastsThroughARestartUntilTheDeadAreRemoved() {
        let loopback = settled(7)
        loopback.loses = { $0.from >= 2 || $0.to >= 2 }
        loopback.run(for: .seconds(90))
        let former = loopback.nodes[1].membership.membersToRecall(at: loopback.now)
        loopback.add(1, bootEpoch: 2)
        loopback.withNode(1) { membership, now, effects in
            membership.recall(former, at: now)
            membership.join(through: [LocalMember.fixture(0).endpoint], at: now, into: &effects)
        }
        loopback.run(for: .seconds(30))
        #expect(loopback.nodes.prefix(2).allSatisfy { isInMinority($0) })
        loopback.withNode(0) { membership, now, effects in
            for index in 2..<5 { membership.remove(LocalMember.fixture(index).id, at: now, into: &effects) }
        }
        loopback.run(for: .seconds(5))
        #expect(!loopback.nodes.prefix(2).contains { isInMinority($0) })
    }
}
