import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// What becomes of moves that cannot be finished, or need not be.
@Suite struct ReplanningTests {
    /// The first partition without three voters that are up and hold everything; nil if there is none.
    private func gap(_ harness: Harness) -> String? {
        for group in harness.brokers.groups {
            let configuration = group.committed!
            let up = configuration.voters.filter { harness.node($0)!.isUp && group.isCaughtUp($0) }
            if up.count < 3 || configuration.voters.count > 3 { return "\(group.partition) has \(up.count)" }
        }
        return nil
    }

    /// Only `b` is in the rack of the dead `e`, and `b` fails to copy anything.
    @Test(.long) func aStuckTargetIsNotChosenAgainAtOnce() throws {
        let harness = try ReplacementTests.settled(seed: 101) { $1.stallAfter = .seconds(4) }
        let stuck = harness.nodes[1].id
        harness.brokers.slowRates[stuck] = 0
        harness.crash(4)
        let isChosen = { harness.brokers.groups.contains { $0.committed!.learners.contains(stuck) } }
        #expect(harness.run(atMost: .seconds(30)) { isChosen() })
        #expect(harness.run(atMost: .seconds(60)) { gap(harness) == nil }, "\(gap(harness) ?? "")")
        #expect(harness.brokers.violations == [])
    }

    /// A node that copies very slowly holds up no other move.
    @Test(.long, arguments: [102, 105, 106] as [UInt64]) func aLongCopyDoesNotHoldUpARecovery(seed: UInt64) throws {
        let harness = Harness(count: 6, topics: ReplacementTests.topics, seed: seed) { _, configuration in
            configuration.expectedMembers = 5
            configuration.stallAfter = .seconds(3_600)
        }
        harness.crash(5)
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.shortfall == nil }, "\(harness.shortfall ?? "")")
        harness.run(for: .seconds(6))
        let joiner = harness.nodes[5].id
        harness.brokers.slowRates[joiner] = 10
        harness.restart(5)
        let isCopying = { harness.brokers.groups.contains { $0.committed!.learners.contains(joiner) } }
        try #require(harness.run(atMost: .seconds(30)) { isCopying() })
        let dead = harness.nodes[4].id
        let copied = try #require(harness.brokers.groups.first { $0.committed!.learners.contains(joiner) })
        harness.crash(4)
        #expect(harness.run(atMost: .seconds(60)) { gap(harness) == nil }, "\(gap(harness) ?? "")")
        // The running copy continues, unless its group itself has lost a replica, which comes first.
        let goesOn = harness.brokers.group(copied.partition)!.committed!.learners.contains(joiner)
        #expect(goesOn != copied.committed!.voters.contains(dead))
        #expect(harness.brokers.violations == [])
    }

    /// The node leads nothing while it is away. Its return is the only change, and must give its leaders back.
    @Test func whoIsBackLeadsAgain() throws {
        var bench = Workbench {
            let constraint = PlacementRule.Demand.within([.node("n1"), .node("n2"), .node("n3")])
            $0.topics = [
                TopicDeclaration(name: "t", partitions: 6, replicationFactor: 3, constraints: [constraint])
            ]
        }
        for index in 0..<6 { bench.setGroup(index, voters: [1, 2, 3], leader: index % 2 == 0 ? 2 : 3) }
        bench.setStates([1: .dead])
        bench.plan()
        #expect(bench.coordinator.hasPlanned && bench.goals.isEmpty)
        bench.setStates([:])
        bench.plan()
        #expect(bench.goals.map(\.change.leader) == [.fixture(1), .fixture(1)])
    }

    /// The planner's input leaves out an empty node that gets no new replicas. But it must include the target of a
    /// running move.
    @Test func theTargetOfAMoveIsSeen() {
        var bench = Workbench()
        bench.direct(.cordon(node: "n9"))
        func isSeen() -> Bool { bench.coordinator.nodes.contains { $0?.id == "n9" } }
        #expect(!isSeen())
        bench.setGroup(0, voters: [1, 2])
        bench.add(0, .recover, add: [9], target: [1, 2, 9])
        bench.look()
        #expect(isSeen())
    }

    /// So its moves are shown as a drain, and leave the capacity for repairs free.
    @Test(arguments: [false, true]) func aRemovedMemberIsDrainedWhileItsBrokerRuns(isRunning: Bool) {
        var bench = Workbench()
        bench.setGroup(0, voters: [1, 2, 3])
        bench.setStates([3: .dead])
        bench.describe("n3") { $0.isBrokerSeen = isRunning }
        _ = bench.coordinator.situation.directives.merge(.fixture(.confirm, author: 1, lost: 3), at: bench.now)
        bench.survey()
        #expect(bench.coordinator.nodes.first { $0?.id == "n3" }??.state == (isRunning ? .draining : .dead))
    }

    /// Finished moves of a plan are remembered while others are open, so that the whole plan can be undone.
    @Test func whatIsDoneIsKeptUntilAllIsDone() {
        func goal(_ index: Int, _ state: PlanView.MoveState) -> PlacementTarget.Goal {
            let move = Move(
                partition: PartitionID(topic: "t", index: index), class: .balance, add: ["n4"], remove: ["n1"],
                leaderBefore: nil, leaderAfter: nil, bytes: 1, reasons: [])
            var goal = PlacementTarget.Goal(
                move: move, change: GroupChange(target: [.fixture(4)]), receivers: [.fixture(4)])
            if state.isOver { goal.outcome = state }
            if state == .catchingUp {
                let now = Instant(nanoseconds: 0)
                goal.transfer = Transfer(state, from: [], startedAt: now, progressAt: now)
            }
            return goal
        }
        func kept(_ states: [PlanView.MoveState], next: Int) -> [Int] {
            var target = PlacementTarget()
            target.goals = states.enumerated().map { goal($0, $1) }
            target.adopt([goal(next, .waiting)], limit: 100)
            return target.goals.map(\.partition.index)
        }
        #expect(kept([.done, .catchingUp], next: 9) == [0, 1, 9])
        #expect(kept([.done, .catchingUp], next: 1) == [0, 1])
        #expect(kept([.done, .waiting], next: 1) == [0, 1])
        #expect(kept([.done, .done], next: 9) == [9])
        // The waiting move is not wanted any more, so that plan is over.
        #expect(kept([.done, .waiting], next: 9) == [9])
    }

    /// The effect of a newer plan on a partition whose move is running. `placed` are the members that the planner
    /// counts: those after that move.
    private func adopt(
        _ bench: inout Workbench, _ kind: Move.Class = .balance, placed: [UInt64], add: String, remove: String
    ) throws -> Move? {
        let planned = Move(
            partition: PartitionID(topic: "t", index: 0), class: kind, add: [add], remove: [remove],
            leaderBefore: "n3", leaderAfter: "n3", bytes: 1_000, reasons: [Reason(rule: "test", text: "")])
        let before = bench.move(0)?.move
        try bench.adopt(planned, placed: placed)
        return bench.move(0)?.move == before ? nil : bench.move(0)?.move
    }

    /// No plan replaces a goal that has begun. One that does more than balancing is made again afterwards.
    @Test(arguments: [Move.Class.balance, .drain]) func aNewPlanWaitsForARunningCopy(kind: Move.Class) throws {
        var bench = Workbench()
        bench.setGroup(0, voters: [1, 2, 3], leader: 3)
        bench.add(0, .balance, add: [4], remove: [1], target: [2, 3, 4])
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 500)], leader: 3, configuration: 2)
        bench.look()
        #expect(try adopt(&bench, kind, placed: [2, 3, 4], add: "n5", remove: "n2") == nil)
        bench.setGroup(0, voters: [2, 3, 4], leader: 3, configuration: 4)
        bench.look()
        #expect(bench.state(0) == .done && bench.coordinator.target.open.count == (kind == .drain ? 1 : 0))
    }

    /// The target of the copy is to be emptied, so its replica would have to move on at once.
    @Test func aCopyToANodeThatIsEmptiedIsCancelled() throws {
        var bench = Workbench()
        bench.setGroup(0, voters: [1, 2, 3], leader: 3)
        bench.add(0, .balance, add: [4], remove: [1], target: [2, 3, 4])
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 500)], leader: 3, configuration: 2)
        bench.direct(.drain(node: "n4", within: nil))
        bench.look()
        #expect(bench.action(0) == .removeLearner(.fixture(4)))
        #expect(bench.move(0)?.toldMove.reasons.first?.text == "no longer needed: n4 is being drained")
        bench.setGroup(0, voters: [1, 2, 3], leader: 3, configuration: 3)
        bench.look()
        let next = try adopt(&bench, placed: [1, 2, 3], add: "n7", remove: "n1")
        #expect(next?.reasons.last?.text == "the copy to n4 was cancelled: no longer needed: n4 is being drained")
    }

    /// The move shows whom it replaces now, and a rollback still leads to where it began.
    @Test func aLostMemberTakesOverTheCopyOfADrain() throws {
        var bench = Workbench()
        bench.direct(.drain(node: "n3", within: nil))
        bench.setGroup(0, voters: [1, 2, 3])
        bench.add(0, .drain, add: [6], remove: [3], target: [1, 2, 6], for: .drain)
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(6, 400)], configuration: 2)
        bench.setStates([2: .dead])
        bench.describe("n2") { $0.isConfirmed = true }
        bench.look(after: .seconds(1))
        #expect(bench.move(0)?.move.remove == ["n3"])
        bench.setGroup(0, voters: [1, 2, 3], learners: [(6, 1_000)], configuration: 2)
        bench.look(after: bench.coordinator.configuration.recoverAfter)
        let goal = try #require(bench.move(0))
        #expect(goal.move.class == .recover && goal.move.add == ["n6"] && goal.move.remove == ["n2"])
        #expect(goal.move.reasons.first?.text == "its copy replaces n2, which is lost")
        #expect(goal.former?.target == [1, 2, 3].map { .fixture($0) } && goal.isOutdated)
        #expect(bench.action(0) == .promote(.fixture(6), demoting: .fixture(2)))
    }

    /// A node returns while its replicas are being copied. Copies without a vote are not needed any more.
    @Test(.long) func aNodeThatIsBackInTimeKeepsItsReplicas() throws {
        let harness = try ReplacementTests.settled(seed: 103)
        let before = harness.brokers.groups.map { $0.committed!.voters.sorted() }
        let copied = harness.brokers.copied
        harness.brokers.rate = 20_000
        harness.crash(4)
        let learners = { harness.brokers.groups.count { !$0.committed!.learners.isEmpty } }
        try #require(harness.run(atMost: .seconds(30)) { learners() > 0 })
        harness.run(for: .seconds(5))
        try #require(harness.brokers.groups.map { $0.committed!.voters.sorted() } == before)
        harness.restart(4)
        #expect(harness.run(atMost: .seconds(20)) { learners() == 0 })
        harness.brokers.rate = 4_000_000
        harness.run(for: .seconds(20))
        #expect(harness.brokers.groups.map { $0.committed!.voters.sorted() } == before)
        #expect(harness.brokers.copied == copied && harness.shortfall == nil)
        #expect(harness.brokers.violations == [])
    }

    /// One target dies while the copies to another one are still running.
    @Test(.long) func aDeadTargetIsReplacedWhileOthersCopy() throws {
        let harness = Harness(count: 7, topics: ReplacementTests.topics, seed: 104) { index, configuration in
            configuration.attributes = NodeAttributes(domain: ["dc", "r\(index)"])
            configuration.stallAfter = .seconds(3_600)
        }
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.brokers.groups.allSatisfy { $0.committed != nil } })
        harness.run(for: .seconds(10))
        harness.brokers.rate = 2_000
        harness.crash(6)
        let targets = { (harness.brokers.groups.flatMap { $0.committed!.learners }) }
        try #require(harness.run(atMost: .seconds(30)) { Set(targets()).count >= 3 })
        let dead = try #require(targets().first { id in id != harness.nodes[harness.coordinator!].id })
        let orphaned = harness.brokers.groups.filter { $0.committed!.learners.contains(dead) }.map(\.partition)
        let others = harness.brokers.groups.filter {
            !$0.committed!.learners.isEmpty && !$0.committed!.learners.contains(dead)
        }
        harness.crash(harness.nodes.firstIndex { $0.id == dead }!)
        // More than one rack is missing then, which stops all moves. So the node returns, with an empty disk.
        harness.run(for: .seconds(5))
        harness.brokers.wipe(dead)
        harness.brokers.rate = 2_000
        harness.restart(harness.nodes.firstIndex { $0.id == dead }!)
        #expect(
            harness.run(atMost: .seconds(60)) {
                orphaned.allSatisfy { partition in
                    harness.brokers.group(partition)!.committed!.learners.contains { harness.node($0)!.isUp }
                }
            })
        #expect(others.allSatisfy { !harness.brokers.group($0.partition)!.committed!.learners.isEmpty })
        #expect(harness.brokers.violations == [])
    }
}
