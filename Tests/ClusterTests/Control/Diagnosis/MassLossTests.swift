import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// Which losses stop all moves, and what an operator's confirmation changes.
@Suite struct MassLossTests {
    /// Twelve members, each in a rack of its own, so one of them may be missing. `age` is the time since a death in
    /// seconds. Each member has the only replica of a partition, which cannot be replaced.
    ///
    /// - Parameter groups: the voters of further partitions.
    private func situation(
        _ missing: [UInt64: (state: MemberState, age: UInt64)], unconfirmed: [UInt64] = [], groups: [[UInt64]] = []
    ) -> (Situation, Instant) {
        let now = Instant(nanoseconds: 1_000_000_000_000_000)
        var configuration = ClusterConfiguration()
        configuration.act = .always
        configuration.recoverAfter = .seconds(900)
        var situation = Situation(configuration, at: now)
        let roster = Roster(
            (1...12 as ClosedRange<UInt64>).map { number in
                let (state, age) = missing[number] ?? (.alive, 0)
                var entry = Roster.Entry(
                    id: .fixture(number), name: "n\(number)", state: state, since: now.earlier(by: .seconds(age)),
                    attributes: NodeAttributes(domain: ["r\(number)"]), hasReported: true)
                entry.isConfirmed = !unconfirmed.contains(number)
                return entry
            })
        var table = ReplicaTable(topics: [])
        for (index, voters) in ((1...12).map { [$0] } + groups).enumerated() {
            _ = table.replace(
                page: UInt16(index), of: .fixture(voters[0]), with: [.fixture(index, voters: voters)], version: 1)
        }
        situation.update(to: roster, in: table)
        return (situation, now)
    }

    private func brake(
        _ missing: [UInt64: (state: MemberState, age: UInt64)], unconfirmed: [UInt64] = []
    ) -> Hold? {
        situation(missing, unconfirmed: unconfirmed).0.brakes(hasQuorum: true).first
    }

    private func massFailure(_ names: String...) -> Hold {
        .massFailure(missing: NameList(names), known: 12, limit: 1)
    }

    /// A topic with one replica keeps naming the nodes that were lost with it. That must not end all recoveries.
    @Test func whoIsLostLongAfterAnotherIsNotLostWithIt() {
        #expect(brake([3: (.dead, 90_000), 4: (.dead, 5_000), 5: (.dead, 1_000), 6: (.suspect, 1)]) == nil)
        #expect(brake([3: (.left, 90_000), 4: (.dead, 5_000)]) == nil)
        // More than half of all members must be present in any case.
        let many = (1...6 as ClosedRange<UInt64>).map { ($0, (state: MemberState.dead, age: $0 * 10_000)) }
        #expect(brake(Dictionary(uniqueKeysWithValues: many))?.isMassLoss == true)
    }

    /// A member whose replicas still have to be placed elsewhere counts as missing, however long ago it was lost.
    @Test func whoIsNotReplacedYetCounts() {
        #expect(brake([3: (.dead, 9_000), 4: (.dead, 2_000)]) == nil)
        let (situation, _) = situation([3: (.dead, 9_000), 4: (.dead, 2_000)], groups: [[1, 2, 3], [1, 2, 4]])
        #expect(situation.brakes(hasQuorum: true) == [massFailure("n3", "n4")])
    }

    /// Members that were lost together may return together, however long ago that was.
    @Test func whoWasLostTogetherIsHeldUntilSomebodySaysMore() {
        #expect(brake([3: (.dead, 90_000), 4: (.dead, 89_100)]) == massFailure("n3", "n4"))
        #expect(brake([3: (.dead, 90_000), 4: (.dead, 89_099)]) == nil)
        #expect(brake([3: (.dead, 9_000), 4: (.dead, 800), 5: (.suspect, 1)]) == massFailure("n4", "n5"))
    }

    /// A member that only this node misses may have been lost at any time.
    @Test func aLossOfUncertainAgeCountsWithAnyOther() {
        #expect(brake([3: (.dead, 90_000), 4: (.dead, 1_000)], unconfirmed: [4]) == massFailure("n3", "n4"))
    }

    // MARK: - Confirmation

    private func confirming(_ lost: UInt64, age: UInt64) -> DirectiveRegister {
        var register = DirectiveRegister()
        let (_, now) = situation([:])
        _ = register.merge(.fixture(.confirm, age: .seconds(age), lost: lost), at: now)
        return register
    }

    /// An operator's confirmation replaces missing votes and the remaining time.
    @Test func whoIsGivenUpIsNotWaitedFor() throws {
        var (situation, now) = situation([3: (.dead, 60), 4: (.dead, 10)], unconfirmed: [3])
        let entries = try [3, 4].map { try #require(situation.roster[.fixture($0)]) }
        #expect(situation.recoverAt(entries[0]) == nil)
        situation.directives = confirming(3, age: 20)
        #expect(situation.recoverAt(entries[0]) == now.earlier(by: .seconds(20)))
        // The member was only suspect at the confirmation, and may be restarting.
        situation.directives = confirming(4, age: 20)
        #expect(situation.recoverAt(entries[1]) == now + .seconds(890))
    }

    /// A confirmation does not cover a later mass failure.
    @Test func aConfirmationEndsTheCalmOnce() {
        let (situation, now) = situation([3: (.dead, 60)])
        var coordinator = Coordinator(epoch: 7, configuration: situation.configuration, at: now)
        let register = confirming(3, age: 20)
        coordinator.settling.noteStorm(isMassLoss: true, in: situation)
        coordinator.followDirectives(register, in: ReplicaTable(topics: []))
        #expect(coordinator.settling.massLossAt == nil)
        coordinator.settling.noteStorm(isMassLoss: true, in: situation)
        coordinator.followDirectives(register, in: ReplicaTable(topics: []))
        #expect(coordinator.settling.massLossAt == now)
    }

    /// Nothing else happens in the cluster, and only the operator is sure of the death.
    @Test(.long) func aConfirmationIsHeardInAQuietCluster() throws {
        let harness = try ReplacementTests.settled(seed: 520) { $1.recoverAfter = .seconds(3_600) }
        harness.crash(4)
        harness.run(for: .seconds(60))
        let id = harness.nodes[4].id
        let isNamed = { harness.brokers.groups.contains { $0.committed!.voters.contains(id) } }
        #expect(isNamed())
        harness.command(.direct(.confirm), 3)
        #expect(harness.run(atMost: .seconds(30)) { !isNamed() && harness.shortfall == nil })
        #expect(harness.brokers.violations == [])
    }
}
