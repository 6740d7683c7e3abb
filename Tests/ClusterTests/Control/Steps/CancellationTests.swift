import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// Cancelled moves, and plans that are rolled back.
@Suite struct CancellationTests {
    private let partition = PartitionID(topic: "t", index: 0)

    private func ids(_ numbers: UInt64...) -> [MemberID] { numbers.map { .fixture($0) } }

    /// A move of one replica from member 3 to member 4, half copied.
    private func copying(_ configure: (inout ClusterConfiguration) -> Void = { _ in }) -> Workbench {
        var bench = Workbench(configure)
        bench.setGroup(0, voters: [1, 2, 3])
        bench.add(0, .drain, add: [4], remove: [3], target: [1, 2, 4])
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 500)], configuration: 2)
        bench.look()
        return bench
    }

    /// It does not lead back to the voters before an earlier move of the same plan: then the new member would replace
    /// another one.
    @Test func aMoveLeadsBackToWhereItBegan() {
        var bench = Workbench()
        bench.setGroup(0, voters: [1, 2, 3])
        bench.add(0, .balance, add: [6], remove: [3], target: [1, 2, 6], former: [1, 6, 3])
        bench.look()
        #expect(bench.action(0) == .addLearner(.fixture(6)))
        bench.setGroup(0, voters: [1, 2, 3], learners: [(6, 1_000)], configuration: 2)
        bench.coordinator.cancel(PartitionID(topic: "t", index: 0))
        bench.look()
        #expect(bench.action(0) == .removeLearner(.fixture(6)))
    }

    @Test func whatWaitsNeverStarts() {
        var bench = Workbench { $0.maximumMoves = 1 }
        for index in 0..<3 {
            bench.setGroup(index, voters: [1, 2, 3])
            bench.add(index, .drain, add: [4], remove: [3], target: [1, 2, 4])
        }
        bench.look()
        bench.coordinator.cancel(PartitionID(topic: "t", index: 1))
        #expect(bench.state(0) == .adding && bench.state(1) == .cancelled && bench.state(2) == .waiting)
        bench.coordinator.cancel(nil)
        bench.look()
        #expect(bench.state(2) == .cancelled && bench.coordinator.target.open.count == 3)
    }

    @Test func aLearnerIsRemovedAndTheVotersStay() {
        var bench = copying()
        bench.coordinator.cancel(partition)
        bench.look()
        #expect(bench.action(0) == .removeLearner(.fixture(4)))
        bench.setGroup(0, voters: [1, 2, 3], configuration: 3)
        bench.look()
        #expect(bench.state(0) == .cancelled && bench.action(0) == nil)
    }

    /// Once the new replica has the vote, only the old one is left to remove.
    @Test func aVoteThatHasChangedHandsIsNotGivenBack() {
        var bench = copying()
        bench.setGroup(0, voters: [1, 2, 4], learners: [(3, 1_000)], configuration: 3)
        bench.coordinator.cancel(partition)
        bench.look()
        #expect(bench.action(0) == .removeLearner(.fixture(3)))
        bench.setGroup(0, voters: [1, 2, 4], configuration: 4)
        bench.look()
        #expect(bench.state(0) == .cancelled)
    }

    /// A broker was already exchanging the votes. To exchange them back would copy everything again.
    @Test func aVoteThatChangesHandsAfterAllIsNotGivenBack() {
        var bench = copying()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 1_000)], configuration: 2)
        bench.look()
        #expect(bench.action(0) == .promote(.fixture(4), demoting: .fixture(3)))
        bench.coordinator.cancel(partition)
        bench.look()
        #expect(bench.action(0) == .removeLearner(.fixture(4)))
        bench.setGroup(0, voters: [1, 2, 4], learners: [(3, 1_000)], configuration: 3)
        bench.look()
        #expect(bench.action(0) == .removeLearner(.fixture(3)))
        bench.setGroup(0, voters: [1, 2, 4], configuration: 4)
        bench.look()
        #expect(bench.state(0) == .cancelled)
    }

    /// A complete copy is kept as long as too few voters hold everything.
    @Test func aWholeCopyIsNotGivenUpWithoutAWholeMajority() {
        var bench = copying()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 1_000)], configuration: 2)
        bench.setStates([2: .suspect, 3: .dead])
        bench.coordinator.cancel(partition)
        bench.look()
        #expect(bench.state(0) == .removing && bench.wait(0)?.hasPrefix("cancel-unsafe: ") == true)
        bench.setStates([3: .dead])
        bench.look()
        #expect(bench.action(0) == .removeLearner(.fixture(4)) && bench.wait(0) == nil)
    }

    @Test func aPauseDoesNotStopWhatLeadsBack() {
        var bench = copying()
        bench.coordinator.cancel(partition)
        bench.look(brake: Workbench.massFailure)
        bench.look(brake: Workbench.massFailure)
        #expect(bench.action(0) == .addLearner(.fixture(4)))
        bench.look(brake: .paused)
        #expect(bench.action(0) == .removeLearner(.fixture(4)))
    }

    /// A move that is under way finishes its present step, and no more.
    @Test func aPauseStopsWhatLeadsOn() {
        var bench = copying()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 1_000)], configuration: 2)
        bench.look(brake: .paused)
        #expect(bench.action(0) == .addLearner(.fixture(4)))
        bench.look()
        #expect(bench.action(0) == .promote(.fixture(4), demoting: .fixture(3)))
    }

    // MARK: - Moves that are not needed any more

    /// The first published reason of a move.
    private func reason(_ bench: Workbench) -> Reason? { bench.move(0)?.toldMove.reasons.first }

    @Test func aRecoveryIsNeedlessOnceTheLostAreBack() {
        var bench = Workbench()
        bench.setStates([3: .dead])
        bench.setGroup(0, voters: [1, 2, 3])
        bench.add(0, .recover, add: [4], remove: [3], target: [1, 2, 4])
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 900)], configuration: 2)
        bench.look()
        #expect(bench.state(0) == .catchingUp && reason(bench)?.rule == "test")
        bench.setStates([:])
        bench.look()
        #expect(bench.action(0) == .removeLearner(.fixture(4)))
        #expect(reason(bench) == Reason(rule: "not-needed", text: "no longer needed: n3 is back"))
        bench.setGroup(0, voters: [1, 2, 3], configuration: 3)
        bench.look()
        #expect(bench.state(0) == .cancelled)
    }

    /// When a drain is taken back, its copies are dropped, unless more than half is done. A maintenance window only
    /// interrupts the drain.
    @Test(
        arguments: [
            (400, nil, false), (400, .cordon(node: "n3"), true), (400, .uncordon(node: "n3"), true),
            (600, .cordon(node: "n3"), false), (400, .maintenance(node: "n3", duration: .seconds(60)), false),
        ] as [(UInt64, Directive?, Bool)])
    func aDrainThatIsTakenBackTakesBackItsCopies(copied: UInt64, order: Directive?, isGivenUp: Bool) {
        var bench = Workbench()
        bench.direct(.drain(node: "n3", within: nil))
        bench.setGroup(0, voters: [1, 2, 3])
        bench.add(0, .drain, add: [4], remove: [3], target: [1, 2, 4], for: .drain)
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, copied)], configuration: 2)
        bench.look()
        #expect(bench.state(0) == .catchingUp)
        if let order { bench.direct(order, stamp: 2) }
        bench.look()
        #expect((bench.action(0) == .removeLearner(.fixture(4))) == isGivenUp)
        #expect((reason(bench)?.text == "no longer needed: n3 keeps its replicas") == isGivenUp)
    }

    /// The other replica was to move only to make up for the drain.
    @Test(arguments: [false, true]) func whatMakesUpForADrainGoesWithIt(isOtherDrained: Bool) {
        var bench = Workbench()
        bench.setGroup(0, voters: [1, 2, 3])
        bench.add(0, .drain, add: [5, 6], remove: [2, 3], target: [1, 5, 6], for: .drain)
        bench.direct(.drain(node: "n3", within: nil))
        if isOtherDrained { bench.direct(.drain(node: "n2", within: nil), stamp: 2) }
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(5, 400)], configuration: 2)
        bench.look()
        #expect(bench.state(0) == .catchingUp)
        bench.direct(.uncordon(node: "n3"), stamp: 3)
        bench.look()
        #expect((bench.action(0) == .removeLearner(.fixture(5))) != isOtherDrained)
        #expect((reason(bench)?.text == "no longer needed: n2, n3 keep their replicas") != isOtherDrained)
    }

    // MARK: - What a group keeps

    private func kept(
        _ former: [UInt64], _ goal: [UInt64], voters: [UInt64], learners: [UInt64] = []
    ) -> [MemberID] {
        var bench = Workbench()
        bench.add(0, .balance, target: goal)
        var cancelled = bench.goals[0]
        cancelled.transfer = Transfer(.adding, from: former.map { .fixture($0) }, startedAt: nil, progressAt: bench.now)
        cancelled.ending = .cancelled
        return cancelled.destination(of: Replicas([]).pairing(of: .fixture(voters, learners: learners)).partition)
            .target
    }

    @Test func theVotesStayAsTheyAre() {
        #expect(kept([1, 2, 3], [1, 2, 4], voters: [1, 2, 3], learners: [4]) == ids(1, 2, 3))
        // Two voters are to be replaced, and one has been.
        #expect(kept([1, 2, 3], [1, 4, 5], voters: [1, 3, 4], learners: [5]) == ids(1, 3, 4))
        #expect(kept([1, 2, 3], [1, 2, 4], voters: [1, 2, 4], learners: [3]) == ids(1, 2, 4))
    }

    /// Cancelling must not cost a replica: a member that lost its data and copies it again stays.
    @Test func theReplicationFactorNeverShrinks() {
        #expect(kept([1, 2, 3], [1, 2, 3], voters: [1, 2], learners: [3]) == ids(1, 2, 3))
        // If the group should have fewer replicas, it may shrink.
        #expect(kept([1, 2, 3], [1, 2], voters: [1, 2], learners: [3]) == ids(1, 2))
    }

    // MARK: - Rollback

    /// Three partitions have moved from member 3 to member 4, in the order 1, 0, 2. Another one is being copied.
    private func finished(_ configure: (inout ClusterConfiguration) -> Void = { _ in }) -> Workbench {
        var bench = Workbench {
            $0.maximumMovesIn = 10
            configure(&$0)
        }
        for index in 0..<4 {
            bench.setGroup(index, voters: [1, 2, 3])
            bench.add(index, .drain, add: [4], remove: [3], target: [1, 2, 4])
        }
        bench.look()
        bench.setGroup(3, voters: [1, 2, 3], learners: [(4, 500)], configuration: 2)
        for index in [1, 0, 2] {
            bench.setGroup(index, voters: [1, 2, 4], configuration: 4)
            bench.look()
        }
        return bench
    }

    @Test func whatIsDoneIsUndoneInReverse() {
        var bench = finished { $0.maximumMoves = 2 }
        #expect(bench.goals.map(\.state) == [.done, .done, .done, .catchingUp])
        bench.goBack()
        bench.look()
        let moves = bench.goals
        #expect(moves.map(\.partition.index) == [3, 2, 1, 0])
        #expect(moves[1].move.add == ["n3"] && moves[1].move.remove == ["n4"])
        #expect(moves[1].change.target == ids(1, 2, 3) && moves[1].move.reasons.map(\.rule) == ["rollback"])
        #expect(bench.active == [3, 2])
        #expect(bench.wait(0) == "budget: the cluster is already running 2 moves (limit 2)")
        #expect(bench.action(3) == .removeLearner(.fixture(4)) && bench.action(2) == .addLearner(.fixture(3)))
        // A second request does not undo it twice.
        bench.goBack()
        #expect(bench.goals.count == 4)
        bench.setGroup(3, voters: [1, 2, 3], configuration: 3)
        for index in 0..<3 { bench.setGroup(index, voters: [1, 2, 3], configuration: 9) }
        for _ in 0..<3 { bench.look() }
        #expect(bench.coordinator.target.isReached && bench.goals.allSatisfy { $0.state == .done })
    }

    /// The new member already had the vote when the rollback began. The old replica, which is still there, gets it
    /// back.
    @Test func aVoteThatHasChangedHandsIsGivenBack() {
        var bench = finished { $0.maximumMoves = 20 }
        bench.setGroup(3, voters: [1, 2, 4], learners: [(3, 1_000)], configuration: 3)
        bench.goBack()
        bench.look()
        #expect(bench.action(3) == .promote(.fixture(3), demoting: .fixture(4)))
        #expect(bench.goals.count { $0.move.partition.index == 3 } == 1)
    }

    @Test func nothingIsGivenBackToWhoIsNotThere() {
        var bench = finished()
        bench.setStates([3: .left])
        bench.now = bench.now + .seconds(100)
        bench.goBack()
        #expect(bench.goals.map(\.move.partition.index) == [3])
        #expect(bench.coordinator.target.refused.map(\.partition.index) == [0, 1, 2])
        #expect(bench.coordinator.target.refused.first?.reason.text == "n3 is down and cannot take its replica back")
    }

    /// A member that died a moment ago is probably restarting. The rollback waits for it, like every copy.
    @Test func whoRestartsGetsItsReplicaBack() {
        var bench = finished()
        bench.setStates([3: .dead])
        bench.goBack()
        bench.look()
        #expect(bench.coordinator.target.refused == [] && bench.wait(2)?.hasPrefix("target-away: n3 ") == true)
        bench.setStates([:])
        bench.look()
        #expect(bench.action(2) == .addLearner(.fixture(3)))
    }

    /// A broker was already making the step when the move was given up.
    @Test func aLearnerThatComesLateGoesAgain() {
        var bench = Workbench { $0.maximumMoves = 1 }
        for index in 0..<2 {
            bench.setGroup(index, voters: [1, 2, 3])
            bench.add(index, .drain, add: [4], remove: [3], target: [1, 2, 4])
        }
        bench.look()
        bench.goBack()
        #expect(bench.state(1) == .cancelled)
        bench.setGroup(1, voters: [1, 2, 3], learners: [(4, 10)], configuration: 2)
        bench.choose()
        bench.look()
        #expect(bench.action(1) == .removeLearner(.fixture(4)))
        bench.setGroup(1, voters: [1, 2, 3], configuration: 3)
        bench.choose()
        bench.look()
        #expect(bench.state(1) == .done && bench.goals.count == 2)
        // The same goes for a learner without any known move.
        bench.setGroup(2, voters: [1, 2, 3], learners: [(5, 10)])
        bench.choose()
        bench.look()
        #expect(bench.action(2) == .removeLearner(.fixture(5)))
    }

    @Test func aRollbackCanBeEnded() {
        var bench = finished { $0.maximumMoves = 2 }
        bench.goBack()
        bench.look()
        bench.coordinator.endRollback()
        #expect(bench.goals.contains { $0.isActive })
        #expect(!bench.goals.contains { $0.state == .waiting })
        // Replicas that have not moved back yet stay: the next plan may want them where they are.
        #expect(bench.goals.allSatisfy { $0.isOver || $0.ending != nil })
    }

    /// A cluster at rest that does not know its sixth node yet, and the voters of each group.
    private func awaitingNode(
        seed: UInt64, _ configure: @escaping (inout ClusterConfiguration) -> Void = { _ in }
    ) throws -> (harness: Harness, voters: [[MemberID]]) {
        let harness = Harness(count: 6, topics: ReplacementTests.topics, seed: seed) { _, configuration in
            configuration.expectedMembers = 5
            configure(&configuration)
        }
        harness.crash(5)
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.shortfall == nil }, "\(harness.shortfall ?? "")")
        harness.run(for: .seconds(6))
        return (harness, harness.brokers.groups.map { $0.committed!.voters.sorted() })
    }

    /// A new node got its share, and gives it back, even if the coordinator dies in the middle.
    @Test(.long, arguments: [nil, 1, 6] as [Int?]) func anExtensionIsUndone(dies: Int?) throws {
        let (harness, before) = try awaitingNode(seed: 111)
        harness.restart(5)
        let isAtRest = {
            guard let plan = harness.view(of: harness.coordinator!).plan else { return false }
            return plan.moves.contains { $0.move.add == ["f"] } && plan.moves.allSatisfy { $0.state == .done }
        }
        try #require(harness.run(atMost: .seconds(60)) { isAtRest() })
        try #require(harness.brokers.reports(of: harness.nodes[5].id).count >= 5)
        let coordinator = try #require(harness.coordinator)
        let committed = harness.brokers.committed
        harness.brokers.rate = 800_000
        harness.command(.direct(.rollback), coordinator)
        if let dies {
            try #require(harness.run(atMost: .seconds(20)) { harness.brokers.committed >= committed + dies })
            harness.crash(coordinator)
            harness.run(for: .seconds(2))
            harness.restart(coordinator)
        }
        let states = { (0..<6).map { harness.view(of: $0).directives.map(\.state) } }
        if dies == nil { #expect(harness.run(atMost: .seconds(1)) { states().allSatisfy { $0 == [.active] } }) }
        harness.run(for: .seconds(60))
        #expect(states().allSatisfy { $0 == [.done] })
        #expect(harness.brokers.groups.map { $0.committed!.voters.sorted() } == before)
        #expect(harness.brokers.reports(of: harness.nodes[5].id).isEmpty)
        #expect(harness.brokers.violations == [])
    }

    /// The coordinator restarts, and gets the order to roll its plan back before it has heard of the plan again.
    @Test(.long, arguments: [0, 300, 1_000, 3_000] as [UInt64]) func aRestartedCoordinatorUndoesItsFormerPlan(
        after milliseconds: UInt64
    ) throws {
        let (harness, before) = try awaitingNode(seed: 113)
        harness.restart(5)
        let count = { harness.brokers.reports(of: harness.nodes[5].id).count }
        try #require(harness.run(atMost: .seconds(60)) { count() >= 5 })
        let coordinator = try #require(harness.coordinator)
        harness.crash(coordinator)
        harness.restart(coordinator)
        harness.run(for: .milliseconds(milliseconds))
        #expect(harness.nodes[coordinator].brain.objection(to: .rollback) == nil)
        harness.command(.direct(.rollback), coordinator)
        harness.run(for: .seconds(60))
        #expect(harness.brokers.groups.map { $0.committed!.voters.sorted() } == before)
        #expect(harness.brokers.violations == [])
    }

    /// A former coordinator's plan stays until another coordinator has made one, and no longer.
    @Test func aPlanIsKeptUntilThereIsANewOne() throws {
        let harness = try ReplacementTests.settled(seed: 114)
        let former = try #require(harness.coordinator)
        let id = harness.nodes[former].id
        let isKept = {
            harness.nodes.map { $0.brain.replication.state.owner(id).map { !$0.pages(.moves).isEmpty } ?? false }
        }
        harness.crash(former)
        try #require(harness.run(atMost: .seconds(20)) { ![nil, former].contains(harness.coordinator) })
        harness.restart(former)
        harness.run(for: .seconds(5))
        #expect(isKept().allSatisfy { $0 })
        harness.command(.direct(.drain(node: "e", within: nil)), 3)
        #expect(harness.run(atMost: .seconds(20)) { isKept().allSatisfy { !$0 } })
    }

    /// Half of the plan was done when the coordinator died. Its successor did the rest, and rolls back all of it.
    @Test(.long) func aRollbackCoversWhatTheLastCoordinatorDid() throws {
        let (harness, before) = try awaitingNode(seed: 112) { $0.recoverAfter = .seconds(60) }
        let joiner = harness.nodes[5].id
        harness.brokers.rate = 200_000
        harness.restart(5)
        let got = { harness.brokers.groups.count { $0.committed!.voters.contains(joiner) } }
        try #require(harness.run(atMost: .seconds(60)) { got() >= 2 })
        let coordinator = try #require(harness.coordinator)
        harness.crash(coordinator)
        try #require(harness.run(atMost: .seconds(20)) { ![nil, coordinator].contains(harness.coordinator) })
        harness.restart(coordinator)
        try #require(harness.run(atMost: .seconds(60)) { got() >= 5 })
        harness.brokers.rate = 800_000
        harness.run(for: .seconds(10))
        harness.command(.direct(.rollback), 1)
        // After a second request it goes on.
        harness.run(for: .seconds(1))
        #expect(harness.nodes[2].brain.objection(to: .rollback) == nil)
        harness.command(.direct(.rollback), 2)
        harness.run(for: .seconds(60))
        #expect(harness.brokers.groups.map { $0.committed!.voters.sorted() } == before)
        #expect(harness.brokers.groups.allSatisfy { $0.committed!.learners.isEmpty })
        #expect(harness.brokers.violations == [])
    }

    /// The announcement of a new plan has arrived, but nothing of the plan itself, or the other way round.
    @Test func whoHasNotHeardOfTheWholePlanHasNothingAgainstItsEnd() throws {
        let harness = try ReplacementTests.settled(seed: 93)
        let number = try #require(harness.coordinator)
        let coordinator = harness.nodes[number].id
        let other = number == 0 ? 1 : 0
        let node = harness.nodes[other]
        func send(_ entry: StateEntry) {
            let accepted = node.statistics.acceptedEntries
            harness.inject(packet { EntriesMessage.write(.entries, [entry], to: &$0) }, to: other, from: number)
            #expect(node.statistics.acceptedEntries == accepted + 1)
        }
        #expect(node.brain.objection(to: .rollback)?.rule == .noPlan, "it has only created partitions")
        let reference = StateEntry.Reference(owner: coordinator, key: StateKey(.tenure))
        var entry = try #require(node.brain.replication.state.entry(reference))
        var tenure = try #require(node.brain.replication.state.owner(coordinator)?.tenure)
        func announce(_ change: (inout TenureAnnouncement) -> Void) {
            change(&tenure)
            (entry.payload, entry.value, entry.version) = (.tenure(tenure), tenure.encoded(), entry.version + 1)
            send(entry)
        }
        #expect(node.brain.objection(to: .cancel(partition: nil))?.rule == .noMove)
        announce { $0.generation += 1 }
        #expect(node.brain.objection(to: .rollback) == nil && node.brain.objection(to: .cancel(partition: nil)) == nil)

        // Another tenure, which has no plan yet.
        announce { ($0.epoch, $0.generation, $0.movePages) = ($0.epoch + 1, 0, 0) }
        #expect(node.brain.objection(to: .rollback)?.rule == .noPlan)
        let page = StateEntry(
            owner: coordinator, key: StateKey(.moves), version: entry.version + 1,
            value: MovePage(epoch: tenure.epoch, generation: 1).encoded(),
            payload: .moves(StatePayload.PlanPage(epoch: tenure.epoch, generation: 1, elements: [])))
        send(page)
        #expect(node.brain.objection(to: .rollback) == nil)
    }
}
