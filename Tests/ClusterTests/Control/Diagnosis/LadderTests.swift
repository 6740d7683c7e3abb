import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// The conditions under which a death moves replicas.
@Suite struct LadderTests {
    private func holds(_ harness: Harness) -> [HoldView] {
        harness.coordinator.map { harness.view(of: $0).coordination.holds } ?? []
    }

    private func counts(on index: Int, _ harness: Harness) -> Int {
        harness.brokers.groups.count { $0.committed!.voters.contains(harness.nodes[index].id) }
    }

    /// Whether no group names any of the lost nodes, apart from groups that lost their majority with them.
    private func isWrittenOff(_ lost: [Int], _ harness: Harness) -> Bool {
        harness.brokers.groups.allSatisfy { group in
            let gone = lost.count { group.committed!.voters.contains(harness.nodes[$0].id) }
            return gone == 0 || gone * 2 > group.committed!.voters.count
        }
    }

    /// Nine nodes, each in a rack of its own.
    private func nine(_ seed: UInt64, _ configure: (inout ClusterConfiguration) -> Void) throws -> Harness {
        let harness = Harness(count: 9, topics: ReplacementTests.topics, seed: seed) { index, configuration in
            configuration.attributes = NodeAttributes(domain: ["r\(index)"])
            configure(&configuration)
        }
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.brokers.groups.allSatisfy { $0.committed != nil } })
        harness.run(for: .seconds(12))
        return harness
    }

    // MARK: - Confirmations

    /// A coordinator whose own view is wrong must not act on it alone.
    @Test(.long) func aDeathThatNobodyElseSeesMovesNothing() throws {
        let harness = try ReplacementTests.settled(seed: 500) { $1.recoverAfter = .seconds(600) }
        harness.crash(4)
        harness.run(for: .seconds(10))
        let number = try #require(harness.coordinator)
        let node = harness.nodes[number]
        var configuration = node.configuration
        configuration.recoverAfter = .seconds(4)
        func plan(_ voterObservations: VoterObservations) -> Coordinator {
            var coordinator = Coordinator(epoch: 99, configuration: configuration, at: harness.now)
            for step in 0..<100 as Range<UInt64> {
                let input = coordinator.beginTick(
                    state: node.brain.replication.state, membership: node.brain.membership,
                    directives: DirectiveRegister(),
                    voterObservations: voterObservations, records: node.brain.observer.records, hasQuorum: true,
                    at: harness.now + .milliseconds(100) * step)
                _ = coordinator.tick(input, for: .init(floor: 0))
            }
            return coordinator
        }
        let confirmed = plan(node.brain.observer.voterObservations)
        #expect(confirmed.target.goals.contains { $0.move.class == .recover })
        var voterObservations = VoterObservations(quorum: 2)
        voterObservations.update(node.brain.observer.voterObservations.statements.filter { $0.voter == node.id })
        let alone = plan(voterObservations)
        #expect(alone.target.goals.isEmpty)
        #expect(alone.holds.contains { if case .unconfirmed("e", 1, 2) = $0 { true } else { false } })
    }

    /// The time since a death is not forgotten, whichever node coordinates and however often voters restart.
    @Test(.long) func aDeathKeepsItsAgeOverRestartsOfAllVoters() throws {
        let harness = try ReplacementTests.settled(seed: 501) { $1.recoverAfter = .seconds(60) }
        harness.crash(4)
        let died = harness.now
        for index in 0..<3 {
            harness.run(for: .seconds(index == 0 ? 20 : 10))
            harness.crash(index)
            harness.restart(index)
        }
        // Elapsed time is published after each eighth of the whole time: no more than that is lost.
        harness.run(for: .seconds(16))
        #expect(counts(on: 4, harness) > 0 && harness.now - died < .seconds(58))
        #expect(
            harness.run(atMost: .seconds(18)) { counts(on: 4, harness) == 0 }, "\(holds(harness))")
    }

    @Test(.long) func aSoleVoterIsBelieved() throws {
        let harness = Harness(topics: ReplacementTests.topics, voters: ["a"], seed: 502)
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        harness.run(for: .seconds(5))
        harness.crash(4)
        #expect(harness.run(atMost: .seconds(60)) { harness.shortfall == nil }, "\(holds(harness))")
    }

    // MARK: - Memory

    /// A voter that has restarted since some nodes died remembers in which racks they were.
    @Test(.long) func votersRememberWhereTheMissingWere() throws {
        let harness = try nine(504) { $0.recoverAfter = .seconds(600) }
        for index in [6, 7, 8] { harness.crash(index) }
        harness.run(for: .seconds(30))
        // Not the coordinator: the others would tell it more together with its plan.
        let started = try #require((0..<3).last { $0 != harness.coordinator })
        harness.crash(started)
        harness.restart(started)
        harness.run(for: .seconds(10))
        let node = harness.nodes[started]
        let missing = [6, 7, 8].map { harness.nodes[$0].id }
        for (id, domain) in zip(missing, ["r6", "r7", "r8"]) {
            #expect(node.brain.observer.voterObservations.attributes(of: id)?.domain == [domain])
            #expect(harness.view(of: started).members.first { $0.member.id == id }?.attributes?.domain == [domain])
        }
    }

    // MARK: - Brakes

    @Test(
        .long,
        arguments: [(1, 10, 50, false), (2, 10, 50, true), (1, 23, 50, true), (0, 10, 50, false), (2, 90, 80, false)])
    func theBrakesAreWhereTheyAreSet(racks: Int, percent: Int, present: Int, isRecovered: Bool) throws {
        let harness = try nine(503) { configuration in
            configuration.massFailureRacks = racks
            configuration.massFailurePercent = percent
            configuration.minimumPresentPercent = present
        }
        harness.crash(7)
        harness.crash(8)
        let isGone = { isWrittenOff([7, 8], harness) }
        #expect(harness.run(atMost: .seconds(40)) { isGone() } == isRecovered, "\(holds(harness))")
        #expect(holds(harness).contains { $0.rule == "mass-failure" } == !isRecovered)
        #expect(harness.brokers.violations == [])
    }

    /// A deployment makes a third of the cluster leave by mistake. The replicas stay until an operator confirms the
    /// loss.
    @Test(.long) func manyLeavesAtOnceAreHeldToo() throws {
        let harness = try nine(504) { _ in }
        let before = harness.brokers.groups.map { $0.committed!.voters }
        for index in [6, 7, 8] { harness.command(.leave, index) }
        harness.run(for: .seconds(25))
        #expect(holds(harness).contains { $0.rule == "mass-failure" })
        #expect(harness.brokers.groups.map { $0.committed!.voters } == before)
        // The operator confirms that it was meant.
        harness.command(.direct(.confirm), 0)
        #expect(
            harness.run(atMost: .seconds(60)) { isWrittenOff([6, 7, 8], harness) },
            "\(holds(harness))")
        #expect(harness.brokers.violations == [])
    }

    @Test func aSilentBrokerIsWaitedForAsLongAsItIsSet() throws {
        let harness = Harness(topics: ReplacementTests.topics, seed: 505) { $1.reportPatience = .seconds(15) }
        harness.hasBrokers = false
        harness.start()
        for index in 0..<4 { harness.command(.report([]), index) }
        harness.run(for: .seconds(8))
        let hold = try #require(holds(harness).first { $0.rule == "waiting-for-members" })
        #expect(hold.remaining ?? 0 > .seconds(5) && hold.remaining! <= .seconds(15))
        #expect(harness.brokers.committed == 0)
        harness.hasBrokers = true
        harness.run(for: .seconds(15))
        #expect(harness.brokers.groups.allSatisfy { $0.committed != nil } && counts(on: 4, harness) == 0)
    }

    /// A dead node's groups get new leaders at once. But leaders are not balanced before the node is given up: it may
    /// be back soon and lead again, and others may follow it.
    @Test(.long, arguments: [508, 509] as [UInt64]) func noLeadersAreEvenedOutBeforeTheDeadAreGivenUp(seed: UInt64)
        throws
    {
        let harness = try ReplacementTests.settled(seed: seed) { index, configuration in
            configuration.recoverAfter = .seconds(60)
            // The time that a restart may take is short.
            configuration.reportPatience = .seconds(5)
        }
        let coordinator = try #require(harness.coordinator)
        let generation = harness.view(of: coordinator).plan?.generation
        let dead = harness.nodes[4].id
        let led = harness.brokers.groups.map { $0.committed!.leader }
        harness.crash(4)
        harness.run(for: .seconds(40))
        for (group, leader) in zip(harness.brokers.groups, led) {
            if leader == dead {
                #expect(group.committed!.leader.flatMap { harness.node($0) }?.isUp == true)
            } else {
                #expect(group.committed!.leader == leader)
            }
        }
        #expect(holds(harness).contains { $0.rule == "recover-delay" })
        // Nor is there a plan that only waits.
        #expect(harness.view(of: coordinator).plan?.generation == generation && harness.coordinator == coordinator)
        // Once the node is given up, its replicas are placed elsewhere. Then the leaders are balanced.
        #expect(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        let counts = {
            (0..<4).map { index in
                harness.brokers.groups.count { $0.committed!.leader == harness.nodes[index].id }
            }
        }
        #expect(harness.run(atMost: .seconds(20)) { counts().allSatisfy { $0 == 4 } }, "\(counts())")
        #expect(harness.brokers.violations == [])
    }

    // MARK: - Flapping

    /// A node that comes and goes for half an hour costs a few changes of leader at first, but no copy.
    @Test(.long) func aFlappingNodeIsLeftAloneUntilItIsUncordoned() throws {
        let topics = [TopicDeclaration(name: "orders", partitions: 6, replicationFactor: 3)]
        let harness = Harness(topics: topics, seed: 506) { _, configuration in
            configuration.recoverAfter = .seconds(30)
            configuration.flapDepartures = 2
            configuration.flapWindow = .seconds(120)
            configuration.flapQuiet = .seconds(60)
        }
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        harness.run(for: .seconds(8))
        let copied = harness.brokers.copied
        let before = harness.brokers.groups.map { Set($0.committed!.voters) }
        var committed = 0
        for round in 0..<90 {
            harness.crash(4)
            harness.run(for: .seconds(10))
            harness.restart(4)
            harness.run(for: .seconds(10))
            if round == 3 { committed = harness.brokers.committed }
        }
        #expect(harness.brokers.copied == copied)
        #expect(harness.brokers.groups.map { Set($0.committed!.voters) } == before)
        #expect(harness.brokers.committed == committed)
        let hold = try #require(holds(harness).first { $0.rule == "flapping" })
        #expect(hold.subject == .node("e") && hold.remaining ?? 0 > .seconds(30))
        // The node takes part, but gets nothing new, not even replicas of a drained node.
        harness.command(.direct(.drain(node: "d", within: nil)), 0)
        harness.run(for: .seconds(20))
        #expect(
            harness.brokers.groups.map { $0.committed!.voters.contains(harness.nodes[4].id) }
                == before.map { $0.contains(harness.nodes[4].id) })
        harness.command(.direct(.uncordon(node: "d")), 0)
        // After so many crashes, one quiet period is not enough.
        harness.run(for: .seconds(60))
        #expect(!harness.brokers.groups.contains { $0.committed!.leader == harness.nodes[4].id })
        harness.command(.direct(.uncordon(node: "e")), 0)
        harness.run(for: .seconds(30))
        #expect(harness.brokers.groups.contains { $0.committed!.leader == harness.nodes[4].id })
        #expect(!holds(harness).contains { $0.rule == "flapping" } && harness.brokers.violations == [])
    }

    @Test(.long) func aRollingRestartOfAllMovesNothing() throws {
        let harness = try ReplacementTests.settled(seed: 507) { index, configuration in
            configuration.recoverAfter = .seconds(30)
            configuration.flapDepartures = 3
        }
        let copied = harness.brokers.copied
        let before = harness.brokers.groups.map { Set($0.committed!.voters) }
        for index in 0..<5 {
            harness.crash(index)
            harness.run(for: .seconds(12))
            harness.restart(index)
            harness.run(for: .seconds(6))
        }
        harness.run(for: .seconds(20))
        #expect(harness.brokers.copied == copied && harness.shortfall == nil)
        #expect(harness.brokers.groups.map { Set($0.committed!.voters) } == before)
        #expect(!holds(harness).contains { $0.rule == "flapping" })
    }

    // MARK: - Epochs

    @Test func noPromiseIsSentBeforeItIsDurable() throws {
        let harness = Harness(count: 5, voters: ["a", "b", "c", "d", "e"], seed: 508)
        harness.start()
        for index in 0..<5 {
            harness.run(for: .seconds(4))
            harness.crash(index)
            harness.run(for: .seconds(6))
            harness.restart(index)
        }
        #expect(harness.promises > 20 && harness.hastyPromises == 0)
    }

    @Test(.long) func everyStepCarriesTheEpochOfItsCoordinator() throws {
        let harness = try ReplacementTests.settled(seed: 509)
        let first = try #require(harness.coordinator)
        let epoch = try #require(harness.nodes[first].epoch)
        let steps = harness.nodes.flatMap(\.steps)
        #expect(!steps.isEmpty && steps.allSatisfy { $0.epoch <= epoch && $0.epoch > 0 })
        let counts = harness.nodes.map(\.steps.count)
        harness.crash(first)
        try #require(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        let later = harness.nodes.enumerated().flatMap { $1.steps.dropFirst(counts[$0]) }
        let successor = try #require(harness.coordinator.flatMap { harness.nodes[$0].epoch })
        #expect(successor > epoch && later.contains { $0.epoch == successor })
        // A coordinator with an old epoch is fenced by the epoch that the groups have accepted.
        #expect(harness.brokers.groups.contains { $0.committed!.epoch == successor })
        #expect(harness.brokers.violations == [])
    }

    /// Without a majority plans stop. The member list is still kept up to date, and every node gives the reason.
    @Test(.long) func withoutAMajorityEverybodySaysWhy() throws {
        let harness = try ReplacementTests.settled(seed: 510)
        let coordinator = try #require(harness.coordinator)
        let id = harness.nodes[coordinator].id
        let others = (0..<3).filter { $0 != coordinator }
        for index in others { harness.crash(index) }
        harness.run(for: .seconds(15))
        let newest = { harness.nodes.map { $0.steps.map { $0.generation }.max() } }
        let steps = newest()
        let committed = harness.brokers.committed
        harness.crash(4)
        harness.run(for: .seconds(15))
        #expect(newest() == steps && harness.brokers.committed == committed)
        for index in [coordinator, 3] {
            let view = harness.view(of: index)
            #expect(view.members.count { $0.member.state == .dead } == 3)
            #expect(view.coordination.coordinator == nil && view.coordination.lastCoordinator == id)
            #expect(view.coordination.holds.contains { $0.rule == "no-quorum" }, "\(view.coordination)")
        }
        #expect(harness.view(of: coordinator).coordination.silence ?? 0 > .seconds(10))
        for index in others { harness.restart(index) }
        harness.run(for: .seconds(10))
        for index in 0..<4 {
            let coordination = harness.view(of: index).coordination
            #expect(
                coordination.coordinator != nil && coordination.lastCoordinator == nil && coordination.silence == nil)
            #expect(!coordination.holds.contains { $0.rule == "no-quorum" })
        }
    }

    /// All voters have lost their memory. The next epoch is derived from the groups' epochs, and nothing has to move.
    @Test(.long) func whatIsLostEverywhereIsMadeFromWhatIs() throws {
        let harness = try ReplacementTests.settled(seed: 511) { $1.recoverAfter = .seconds(60) }
        harness.crash(try #require(harness.coordinator))
        harness.run(for: .seconds(10))
        let before = harness.brokers.groups.map { Set($0.committed!.voters) }
        let copied = harness.brokers.copied
        let highest = try #require(harness.brokers.groups.map { $0.committed!.epoch }.max())
        for index in 0..<5 {
            if harness.nodes[index].isUp { harness.crash(index) }
            harness.nodes[index].persisted = PersistedState()
        }
        harness.run(for: .seconds(2))
        for index in 0..<5 { harness.restart(index) }
        #expect(harness.run(atMost: .seconds(40)) { harness.shortfall == nil && harness.isConverged })
        harness.run(for: .seconds(20))
        let epoch = try #require(harness.coordinator.flatMap { harness.nodes[$0].epoch })
        #expect(epoch > highest, "\(harness.brokers.groups.map { $0.committed!.epoch })")
        #expect(harness.brokers.copied == copied)
        #expect(harness.brokers.groups.map { Set($0.committed!.voters) } == before)
        let plan = harness.view(of: 0).plan
        #expect(plan?.moves.allSatisfy { $0.move.class == .leader } ?? true)
        // The groups accept the new coordinator's steps.
        harness.command(.direct(.drain(node: "e", within: nil)), 0)
        #expect(harness.run(atMost: .seconds(60)) { counts(on: 4, harness) == 0 })
        #expect(harness.brokers.violations == [])
    }
}
