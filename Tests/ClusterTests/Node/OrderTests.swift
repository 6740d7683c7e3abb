import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// Orders of operators for nodes, and their effects.
@Suite struct OrderTests {
    private func holds(_ harness: Harness) -> [HoldView] {
        harness.coordinator.map { harness.view(of: $0).coordination.holds } ?? []
    }

    private func held(_ harness: Harness, by index: Int) -> Int {
        harness.brokers.groups.count { group in
            group.committed!.voters.contains(harness.nodes[index].id)
                || group.committed!.learners.contains(harness.nodes[index].id)
        }
    }

    private func led(_ harness: Harness, by index: Int) -> Int {
        harness.brokers.groups.count { $0.committed!.leader == harness.nodes[index].id }
    }

    private func voters(_ harness: Harness) -> [[MemberID]] { harness.brokers.groups.map { $0.committed!.voters } }

    private func member(_ harness: Harness, _ index: Int, seenBy observer: Int = 0) -> MemberView? {
        harness.view(of: observer).members.first { $0.member.id == harness.nodes[index].id }
    }

    /// A node that has just started does not know earlier orders. An order that it accepts then must still override
    /// them.
    @Test func whatANodeIsToldAtItsStartCounts() throws {
        let harness = try ReplacementTests.settled(seed: 410)
        for _ in 0..<3 {
            harness.command(.direct(.cordon(node: "e")), 0)
            harness.command(.direct(.uncordon(node: "e")), 0)
        }
        harness.run(for: .seconds(1))
        harness.crash(3)
        harness.restart(3)
        let canBeTold = { harness.nodes[3].brain.objection(to: .cordon(node: "e")) == nil }
        try #require(harness.run(atMost: .seconds(5)) { canBeTold() })
        harness.command(.direct(.cordon(node: "e")), 3)
        harness.run(for: .seconds(10))
        #expect((0..<5).allSatisfy { member(harness, 4, seenBy: $0)?.scheduling == .cordoned })
    }

    // MARK: - Drain and cordon

    /// A drained node ends up empty, and no group lacks a voter meanwhile. The same holds for a coordinator.
    @Test(.long, arguments: [0, 4])
    func aDrainedNodeIsEmptiedAndStaysEmpty(index: Int) throws {
        let harness = try ReplacementTests.settled(seed: 400 + UInt64(index))
        let before = held(harness, by: index)
        #expect(before > 0)
        harness.command(.direct(.drain(node: harness.nodes[index].name, within: nil)), 2)
        harness.run(for: .milliseconds(300))
        let view = try #require(member(harness, index, seenBy: 3))
        #expect(view.scheduling == .draining && view.replicasToMove == before)
        #expect(harness.view(of: 3).directives.first?.state == .active)
        let isEmpty = { held(harness, by: index) == 0 && led(harness, by: index) == 0 }
        #expect(harness.run(atMost: .seconds(60)) { isEmpty() })
        #expect(harness.run(atMost: .seconds(5)) { harness.view(of: 3).directives.first?.state == .done })
        #expect(harness.view(of: 3).directives.first?.left == 0)
        // Every group had three voters all the time, and the node gets no replicas again.
        #expect(harness.brokers.groups.allSatisfy { $0.committed!.voters.count == 3 })
        // The other nodes may still be balancing the replicas that they got.
        let isDone = { harness.view(of: 3).plan?.moves.allSatisfy { $0.state.isOver } ?? false }
        #expect(harness.run(atMost: .seconds(10)) { isDone() })
        let committed = harness.brokers.committed
        harness.run(for: .seconds(20))
        #expect(harness.brokers.committed == committed && isEmpty())
        #expect(
            harness.view(of: 3).plan?.moves.allSatisfy { $0.move.class == .drain || $0.move.class == .leader } == true)
        // A drained node may leave, and there is nothing to recover.
        harness.command(.leave, index)
        harness.run(for: .seconds(20))
        #expect(harness.brokers.committed == committed && harness.brokers.violations == [])
        // The drain still applies when the node returns.
        harness.restart(index)
        harness.run(for: .seconds(20))
        #expect(harness.brokers.committed == committed && isEmpty())
        #expect(harness.view(of: 3).directives.first?.state == .done)
    }

    /// A drain that a maintenance interrupts continues afterwards.
    @Test(.long) func aDrainOutlivesAMaintenanceWindow() throws {
        let harness = try ReplacementTests.settled(seed: 413)
        harness.command(.direct(.drain(node: "e", within: nil)), 0)
        try #require(harness.run(atMost: .seconds(60)) { held(harness, by: 4) == 0 })
        harness.command(.direct(.maintenance(node: "e", duration: .seconds(20))), 1)
        harness.run(for: .seconds(2))
        #expect(member(harness, 4)?.scheduling == .maintenance)
        let committed = harness.brokers.committed
        harness.crash(4)
        harness.run(for: .seconds(10))
        harness.restart(4)
        harness.run(for: .seconds(30))
        #expect(member(harness, 4)?.scheduling == .draining && held(harness, by: 4) == 0)
        #expect(harness.brokers.committed == committed)
        // One `uncordon` ends both.
        harness.command(.direct(.maintenance(node: "e", duration: .seconds(600))), 1)
        harness.run(for: .seconds(1))
        harness.command(.direct(.uncordon(node: "e")), 2)
        harness.run(for: .seconds(2))
        #expect(member(harness, 4)?.scheduling == .up)
        #expect(harness.view(of: 0).directives.allSatisfy { $0.state == .void })
    }

    @Test(.long) func anUncordonedNodeIsFilledAgain() throws {
        let harness = try ReplacementTests.settled(seed: 402)
        harness.command(.direct(.drain(node: "e", within: nil)), 0)
        try #require(harness.run(atMost: .seconds(60)) { held(harness, by: 4) == 0 })
        harness.command(.direct(.uncordon(node: "e")), 1)
        #expect(harness.run(atMost: .seconds(60)) { held(harness, by: 4) >= 7 && harness.shortfall == nil })
        #expect(member(harness, 4)?.scheduling == .up && member(harness, 4)?.replicasToMove == 0)
    }

    /// Nothing is forced at the deadline. The view shows how many replicas are left.
    @Test(.long) func aLateDrainIsShown() throws {
        let harness = try ReplacementTests.settled(seed: 403)
        // A node cannot be emptied if it holds every partition of a topic with three replicas, and only two other nodes
        // are up.
        for index in [2, 3] {
            harness.command(.direct(.cordon(node: harness.nodes[index].name)), 0)
        }
        harness.brokers.rate = 100_000
        harness.command(.direct(.drain(node: "e", within: .seconds(3))), 0)
        harness.run(for: .seconds(2))
        #expect(!holds(harness).contains { $0.rule == "drain-late" })
        #expect(member(harness, 4)?.schedulingRemaining ?? 0 > 0)
        harness.run(for: .seconds(2))
        let hold = try #require(holds(harness).first { $0.rule == "drain-late" })
        #expect(hold.subject == .node("e") && hold.text.contains("still on e"))
        #expect(
            harness.brokers.violations == [] && harness.brokers.groups.allSatisfy { $0.committed!.voters.count == 3 })
    }

    @Test(.long) func aCordonedNodeKeepsWhatItHasAndReceivesNothing() throws {
        let harness = try ReplacementTests.settled(seed: 404)
        let before = held(harness, by: 4)
        let leaders = led(harness, by: 4)
        harness.command(.direct(.cordon(node: "e")), 0)
        harness.run(for: .seconds(10))
        #expect(held(harness, by: 4) == before && led(harness, by: 4) == leaders)
        // Another node dies, and its replicas go to the remaining ones.
        harness.crash(3)
        let isWhole = {
            harness.brokers.groups.allSatisfy { !$0.committed!.voters.contains(harness.nodes[3].id) }
        }
        #expect(harness.run(atMost: .seconds(60)) { isWhole() })
        #expect(held(harness, by: 4) == before)
    }

    // MARK: - Maintenance

    @Test(.long) func maintenanceMovesTheLeadersAndNothingElse() throws {
        let harness = try ReplacementTests.settled(seed: 405)
        let before = voters(harness)
        harness.command(.direct(.maintenance(node: "e", duration: .seconds(60))), 0)
        // The node should not be stopped before it leads nothing.
        #expect(harness.view(of: 0).directives.first?.left == led(harness, by: 4) && led(harness, by: 4) > 0)
        #expect(harness.run(atMost: .seconds(20)) { led(harness, by: 4) == 0 })
        #expect(harness.run(atMost: .seconds(5)) { harness.view(of: 3).directives.first?.left == 0 })
        #expect(harness.view(of: 3).directives.first?.state == .active)
        #expect(harness.brokers.groups.map { Set($0.committed!.voters) } == before.map { Set($0) })
        // It is away for much longer than `recoverAfter`, and then returns.
        harness.crash(4)
        harness.run(for: .seconds(30))
        #expect(harness.brokers.groups.map { Set($0.committed!.voters) } == before.map { Set($0) })
        let hold = try #require(holds(harness).first { $0.rule == "maintenance" })
        #expect(hold.subject == .node("e") && hold.remaining ?? 0 > .seconds(5) && hold.remaining! < .seconds(30))
        #expect(!holds(harness).contains { $0.rule == "mass-failure" || $0.rule == "recover-delay" })
        harness.restart(4)
        harness.run(for: .seconds(40))
        #expect(harness.brokers.groups.map { Set($0.committed!.voters) } == before.map { Set($0) })
        // The maintenance is over, and leaders are balanced again.
        #expect(led(harness, by: 4) > 0 && harness.brokers.violations == [])
        let directive = try #require(harness.view(of: 1).directives.first)
        #expect(directive.state == .void && directive.reason?.rule == "window-over")
    }

    @Test(.long) func afterTheWindowTheLadderGoesOn() throws {
        let harness = try ReplacementTests.settled(seed: 406)
        let id = harness.nodes[4].id
        harness.command(.direct(.maintenance(node: "e", duration: .seconds(25))), 0)
        harness.run(for: .seconds(5))
        // Even leaving moves nothing, because an operator may run `muster leave` before a maintenance.
        harness.command(.leave, 4)
        harness.run(for: .seconds(18))
        #expect(harness.brokers.groups.contains { $0.committed!.voters.contains(id) })
        #expect(harness.run(atMost: .seconds(40)) { harness.shortfall == nil }, "\(harness.shortfall ?? "")")
        #expect(held(harness, by: 4) == 0 && harness.brokers.violations == [])
    }

    // MARK: - Replacement

    /// Six nodes. The last one joined later, so that it can replace another one exactly.
    private func withNewcomer(_ seed: UInt64, rack: String = "r2") throws -> Harness {
        let harness = Harness(count: 6, topics: ReplacementTests.topics, seed: seed) { index, configuration in
            configuration.expectedMembers = 5
            if index == 5 { configuration.attributes.domain = ["dc", rack] }
        }
        harness.crash(5)
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        harness.run(for: .seconds(6))
        // It gets no replicas before it has its order.
        harness.command(.direct(.pause), 0)
        harness.restart(5)
        try #require(harness.run(atMost: .seconds(20)) { harness.isConverged && member(harness, 5) != nil })
        return harness
    }

    @Test(.long, arguments: [true, false])
    func aSuccessorTakesOverExactlyWhatThereWas(isAlive: Bool) throws {
        let harness = try withNewcomer(isAlive ? 407 : 408)
        let (old, new) = (harness.nodes[4].id, harness.nodes[5].id)
        let before = voters(harness)
        #expect(before.contains { $0.contains(old) } && !before.contains { $0.contains(new) })
        harness.command(.direct(.replace(node: "e", successor: "f")), 1)
        harness.command(.direct(.resume), 1)
        if !isAlive { harness.crash(4) }
        let expected = before.map { Set($0.map { $0 == old ? new : $0 }) }
        let isReplaced = {
            harness.brokers.groups.map { Set($0.committed!.voters) } == expected
                && harness.brokers.groups.allSatisfy { $0.committed!.learners.isEmpty }
        }
        var most = 0
        #expect(
            harness.run(atMost: .seconds(60)) {
                most = max(most, harness.brokers.reports(of: new).count)
                return isReplaced()
            })
        #expect(most == before.count { $0.contains(old) })
        let plan = try #require(harness.view(of: 0).plan)
        #expect(plan.moves.contains { $0.move.reasons.contains { $0.rule == "replacement" } })
        #expect(harness.run(atMost: .seconds(5)) { harness.view(of: 0).directives.contains { $0.state == .done } })
        #expect(member(harness, 4)?.scheduling == .replaced(by: "f"))
        harness.run(for: .seconds(20))
        #expect(isReplaced() && harness.brokers.violations == [])
    }

    /// Every group has a replica in the successor's rack. Replicas that the successor cannot take go to other nodes in
    /// the old node's rack.
    @Test(.long) func aSuccessorInAnotherRackCrowdsNobody() throws {
        let harness = try withNewcomer(413, rack: "r1")
        harness.command(.direct(.replace(node: "e", successor: "f")), 1)
        harness.command(.direct(.resume), 1)
        #expect(harness.run(atMost: .seconds(90)) { held(harness, by: 4) == 0 || harness.sharesRacks })
        #expect(!harness.sharesRacks)
        harness.run(for: .seconds(20))
        #expect(!harness.sharesRacks && harness.shortfall == nil && harness.brokers.violations == [])
        #expect(held(harness, by: 4) == 0 && held(harness, by: 5) > 0)
    }

    /// A successor may end up with more than its share. Anything balanced before that would have to be balanced again.
    @Test(.long) func nothingIsEvenedOutBeforeASuccessorHasAll() throws {
        let harness = try withNewcomer(414, rack: "r4")
        harness.command(.direct(.replace(node: "e", successor: "b")), 1)
        harness.command(.direct(.resume), 1)
        var early = 0
        #expect(
            harness.run(atMost: .seconds(60)) {
                guard held(harness, by: 4) > 0 else { return true }
                early = max(early, held(harness, by: 5))
                return false
            })
        #expect(early == 0)
        #expect(harness.run(atMost: .seconds(60)) { held(harness, by: 5) >= 8 })
        #expect(harness.brokers.violations == [])
    }

    @Test(.long) func withoutASuccessorNothingIsReplaced() throws {
        let harness = try withNewcomer(409)
        harness.command(.direct(.replace(node: "e", successor: "f")), 1)
        harness.crash(5)
        let before = voters(harness)
        harness.run(for: .seconds(12))
        harness.command(.direct(.resume), 1)
        harness.run(for: .seconds(12))
        #expect(voters(harness) == before)
        let hold = try #require(holds(harness).first { $0.rule == "successor-missing" })
        #expect(hold.subject == .node("e"))
    }

    // MARK: - The plan

    @Test(.long) func aPauseStopsEveryNewStep() throws {
        let harness = try ReplacementTests.settled(seed: 410)
        harness.brokers.rate = 400_000
        harness.command(.direct(.drain(node: "e", within: nil)), 0)
        try #require(
            harness.run(atMost: .seconds(20)) { harness.brokers.groups.contains { !$0.committed!.learners.isEmpty } })
        harness.command(.direct(.pause), 3)
        harness.run(for: .seconds(2))
        let committed = harness.brokers.committed
        #expect(holds(harness).contains { $0.rule == "paused" })
        let saysPaused = { harness.view(of: 3).plan?.moves.contains { $0.wait?.rule == "paused" } }
        #expect(saysPaused() == true)
        harness.run(for: .seconds(20))
        #expect(harness.brokers.committed == committed && held(harness, by: 4) > 0)
        // A pause must not leave any group without a leader.
        let victim = try #require((1..<4).first { led(harness, by: $0) > 0 && $0 != harness.coordinator })
        harness.crash(victim)
        #expect(harness.run(atMost: .seconds(20)) { led(harness, by: victim) == 0 })
        let learners = harness.brokers.groups.map { $0.committed!.learners }
        harness.run(for: .seconds(10))
        #expect(harness.brokers.groups.map { $0.committed!.learners } == learners)
        harness.restart(victim)
        harness.command(.direct(.resume), 3)
        harness.run(for: .seconds(2))
        #expect(saysPaused() == false)
        #expect(harness.run(atMost: .seconds(120)) { held(harness, by: 4) == 0 })
        #expect(harness.brokers.violations == [])
    }

    /// A new coordinator continues a paused plan after the pause.
    @Test(.long) func aPausedPlanOutlivesItsCoordinator() throws {
        let harness = try ReplacementTests.settled(seed: 415) { $1.recoverAfter = .seconds(600) }
        harness.brokers.rate = 200_000
        harness.command(.direct(.drain(node: "e", within: nil)), 0)
        try #require(
            harness.run(atMost: .seconds(20)) { harness.brokers.groups.contains { !$0.committed!.learners.isEmpty } })
        harness.command(.direct(.pause), 0)
        harness.run(for: .seconds(2))
        let plan = try #require(harness.view(of: 3).plan)
        let coordinator = try #require(harness.coordinator)
        harness.crashAgent(coordinator)
        harness.run(for: .seconds(15))
        harness.restart(coordinator)
        harness.run(for: .seconds(15))
        for index in 0..<5 {
            let seen = harness.view(of: index).plan
            #expect(seen?.moves.map(\.move) == plan.moves.map(\.move))
            #expect(harness.nodes[index].brain.objection(to: .rollback) == nil)
        }
        harness.command(.direct(.resume), 0)
        #expect(harness.run(atMost: .seconds(120)) { held(harness, by: 4) == 0 })
        #expect(harness.brokers.violations == [])
    }

    @Test(.long) func whatIsCancelledIsLeftAlone() throws {
        let harness = try ReplacementTests.settled(seed: 411)
        harness.brokers.rate = 200_000
        harness.command(.direct(.drain(node: "e", within: nil)), 0)
        try #require(
            harness.run(atMost: .seconds(20)) { harness.brokers.groups.contains { !$0.committed!.learners.isEmpty } })
        let partition = try #require(harness.brokers.groups.first { !$0.committed!.learners.isEmpty }).partition
        harness.run(for: .milliseconds(500))
        harness.command(.direct(.cancel(partition: partition)), 0)
        harness.brokers.rate = 4_000_000
        #expect(harness.run(atMost: .seconds(90)) { held(harness, by: 4) == 1 })
        harness.run(for: .seconds(60))
        let group = try #require(harness.brokers.group(partition)?.committed)
        #expect(group.voters.contains(harness.nodes[4].id) && group.voters.count == 3 && group.learners.isEmpty)
        let hold = try #require(holds(harness).first { $0.rule == "cancelled" })
        #expect(hold.subject == .partition(partition))
        harness.command(.direct(.pause), 0)
        harness.command(.direct(.resume), 0)
        #expect(harness.run(atMost: .seconds(60)) { held(harness, by: 4) == 0 })
        #expect(harness.brokers.violations == [])
    }

    /// A cancelled move is not started again by an order for a node or by another coordinator. A later drain is carried
    /// out.
    @Test(.long) func aCancellationOutlivesOrdersAndItsCoordinator() throws {
        let harness = try ReplacementTests.settled(seed: 414) { $1.recoverAfter = .seconds(600) }
        harness.brokers.rate = 200_000
        harness.command(.direct(.drain(node: "e", within: nil)), 0)
        try #require(
            harness.run(atMost: .seconds(20)) { harness.brokers.groups.contains { !$0.committed!.learners.isEmpty } })
        harness.command(.direct(.cancel(partition: nil)), 0)
        harness.run(for: .seconds(10))
        let before = voters(harness).map { Set($0) }
        #expect(held(harness, by: 4) > 0)
        harness.brokers.rate = 4_000_000
        harness.command(.direct(.cordon(node: "d")), 1)
        harness.run(for: .seconds(10))
        let coordinator = try #require(harness.coordinator)
        harness.crashAgent(coordinator)
        harness.run(for: .seconds(2))
        harness.restart(coordinator)
        harness.run(for: .seconds(30))
        #expect(voters(harness).map { Set($0) } == before && holds(harness).contains { $0.rule == "cancelled" })
        harness.command(.direct(.drain(node: "d", within: nil)), 1)
        #expect(harness.run(atMost: .seconds(60)) { held(harness, by: 3) == 0 })
        #expect(held(harness, by: 4) > 0 && harness.brokers.violations == [])
    }

    // MARK: - Confirmation

    @Test(.long) func onlyTheLossThatWasConfirmedIsMadeGood() throws {
        // Twelve nodes, each in a rack of its own. Two missing nodes are more than one rack and more than a tenth.
        let harness = Harness(count: 12, topics: ReplacementTests.topics, seed: 412) { index, configuration in
            configuration.attributes = NodeAttributes(domain: ["r\(index)"])
        }
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.brokers.groups.allSatisfy { $0.committed != nil } })
        harness.run(for: .seconds(15))
        for index in [10, 11] { harness.crash(index) }
        harness.run(for: .seconds(25))
        #expect(holds(harness).contains { $0.rule == "mass-failure" })
        harness.command(.direct(.confirm), 5)
        let isClean = { (lost: [Int]) in
            harness.brokers.groups.allSatisfy { group in
                let gone = lost.count { group.committed!.voters.contains(harness.nodes[$0].id) }
                // A group that lost its majority cannot be changed.
                return gone == 0 || gone * 2 > group.committed!.voters.count
            }
        }
        #expect(harness.run(atMost: .seconds(60)) { isClean([10, 11]) }, "\(holds(harness))")
        #expect(harness.view(of: 2).directives.filter { $0.directive == .confirm }.count == 1)
        // A later loss stops moves again.
        for index in [8, 9] { harness.crash(index) }
        harness.run(for: .seconds(25))
        #expect(holds(harness).contains { $0.rule == "mass-failure" } && !isClean([8, 9]))
        // A node that was given up returns and dies again: that is a new loss.
        #expect(harness.brokers.violations == [])
        harness.restart(10)
        harness.run(for: .seconds(10))
        let confirmed = harness.nodes[0].brain.orders.directives.isConfirmed(harness.nodes[10].id)
        #expect(!confirmed)
    }
}
