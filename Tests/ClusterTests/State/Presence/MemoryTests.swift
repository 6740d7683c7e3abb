import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// What voters remember over restarts, and what would go wrong without it.
@Suite struct MemoryTests {
    private static let solo = [TopicDeclaration(name: "solo", partitions: 15, replicationFactor: 1)]

    /// Five nodes with partitions of one replica each.
    private func settled(seed: UInt64) throws -> Harness {
        let harness = Harness(topics: Self.solo, seed: seed) {
            $1.expectedMembers = 3
            $1.recoverAfter = .seconds(600)
        }
        harness.start()
        try #require(
            harness.run(atMost: .seconds(60)) { harness.brokers.groups.allSatisfy { $0.committed != nil } })
        harness.run(for: .seconds(6))
        return harness
    }

    private func held(by index: Int, _ harness: Harness) -> [PartitionID] {
        harness.brokers.groups.filter { $0.committed?.voters == [harness.nodes[index].id] }.map(\.partition)
    }

    /// The partitions that the coordinator does not create because they already exist.
    private func lost(_ harness: Harness) -> [PartitionID] {
        let plan = harness.coordinator.flatMap { harness.view(of: $0).plan }
        return plan?.refused.filter { $0.reason.rule == "replicas-lost" }.map(\.partition) ?? []
    }

    // MARK: - Partitions

    /// One voter that remembers is enough. In the last case no node is left that knows of the partitions, so they are
    /// created again.
    @Test(.long, arguments: [(0, false), (2, false), (3, true)])
    func whatExistsIsNotCreatedAnew(forgetful: Int, isCreated: Bool) throws {
        let harness = try settled(seed: 901)
        let missing = held(by: 4, harness)
        #expect(missing.count == 3)
        let epoch = try #require(harness.coordinator.flatMap { harness.nodes[$0].epoch })
        harness.crash(4)
        // Until all members know of the death. After that they no longer exchange what the dead member held.
        harness.run(for: .seconds(10))
        let restarting = isCreated ? 0..<4 : 0..<3
        for index in restarting { harness.crash(index) }
        for index in 0..<forgetful { harness.nodes[index].persisted.memory = [] }
        for index in restarting { harness.restart(index) }
        harness.run(for: .seconds(20))
        #expect(lost(harness) == (isCreated ? [] : missing))
        let creations = harness.nodes.flatMap(\.steps).filter { step in
            if case .create = step.action { step.epoch > epoch && missing.contains(step.partition) } else { false }
        }
        #expect(creations.isEmpty == !isCreated)
        // The node that holds them returns. It keeps them, even if others have created them again.
        harness.restart(4)
        #expect(harness.run(atMost: .seconds(30)) { lost(harness).isEmpty && harness.isConverged })
        #expect(held(by: 4, harness) == missing)
    }

    /// After a power cut the operator has to see which host is still missing.
    @Test(.long) func aMemberThatDoesNotComeBackIsNamed() throws {
        let harness = try ReplacementTests.settled(seed: 905)
        for index in 0..<5 { harness.crash(index) }
        for index in 0..<4 { harness.restart(index) }
        let id = harness.nodes[4].id
        func missed() -> MemberView? { harness.view(of: 0).members.first { $0.member.id == id } }
        #expect(harness.run(atMost: .seconds(10)) { missed() != nil })
        #expect(missed()?.member.name == "e" && missed()?.member.state == .dead)
        harness.restart(4)
        #expect(
            harness.run(atMost: .seconds(10)) { harness.view(of: 0).members.allSatisfy { $0.member.state == .alive } })
        #expect(harness.view(of: 0).members.map(\.member.name) == ["a", "b", "c", "d", "e"])
    }

    @Test func onlyWhatIsDeclaredIsRemembered() {
        var state = ReplicatedState(local: .fixture(0), bootEpoch: 1, topics: Self.solo)
        let reports = [3, 4, 7, 90].map { ReplicaReport.fixture($0, topic: "solo") } + [.fixture(1, topic: "other")]
        _ = state.merge(Entries.replicas(1, page: 0, 5, reports), isPresent: true)
        let ranges = [PartitionRange(topic: "solo", indices: 3...4), PartitionRange(topic: "solo", indices: 7...7)]
        #expect(state.partitions.existence == ranges && state.partitions.existedCount == 3)
        var memory = VoterMemory()
        let member = RememberedMember(.fixture(1), name: "a", attributes: NodeAttributes(domain: ["r1"]))
        /// Whether there is anything to save.
        func update(_ memory: inout VoterMemory, _ state: ReplicatedState) -> Bool {
            memory.update(
                [member], isListed: { _ in true }, partitions: state.partitions, at: Instant(nanoseconds: 1))
        }
        let isFirstNews = update(&memory, state)
        #expect(isFirstNews)
        let isAgainNews = update(&memory, state)
        #expect(!isAgainNews)

        // A topic that was deleted and declared again begins empty.
        var same = ReplicatedState(local: .fixture(0), bootEpoch: 2, topics: Self.solo)
        var without = ReplicatedState(local: .fixture(0), bootEpoch: 2, topics: [])
        var restored = VoterMemory(restored: memory.bytes, into: &same)
        #expect(same.partitions.existence == ranges && restored.members == [member])
        let isRestoredNews = update(&restored, same)
        #expect(!isRestoredNews)
        restored = VoterMemory(restored: memory.bytes, into: &without)
        #expect(without.partitions.existence == [] && restored.members == [member])
        let isWithoutNews = update(&restored, without)
        #expect(isWithoutNews)
        same = ReplicatedState(local: .fixture(0), bootEpoch: 3, topics: Self.solo)
        restored = VoterMemory(restored: restored.bytes, into: &same)
        #expect(same.partitions.existedCount == 0 && restored.members == [member])
    }

    /// The node starts, whatever bytes it reads from the disk.
    @Test func anyBytesAreSurvived() {
        var memory = VoterMemory()
        var state = ReplicatedState(local: .fixture(0), bootEpoch: 1, topics: Self.solo)
        state.noteExistence(of: [PartitionRange(topic: "solo", indices: 0...5)])
        let members = (1...3 as ClosedRange<UInt64>).map {
            RememberedMember(.fixture($0), name: "n\($0)", attributes: $0 == 2 ? nil : NodeAttributes(domain: ["r1"]))
        }
        _ = memory.update(members, isListed: { _ in true }, partitions: state.partitions, at: Instant(nanoseconds: 1))
        let bytes = memory.bytes
        var random = RandomGenerator(seed: 5)
        for length in 0...bytes.count {
            var other = ReplicatedState(local: .fixture(0), bootEpoch: 1, topics: Self.solo)
            let memory = VoterMemory(restored: Array(bytes.prefix(length)), into: &other)
            #expect(memory.members == Array(members.prefix(memory.members.count)))
            for _ in 0..<20 {
                var changed = bytes
                for _ in 0..<3 { changed[Int(random.below(UInt64(bytes.count)))] = UInt8(random.below(256)) }
                _ = VoterMemory(restored: changed, into: &other)
            }
        }
    }

    /// 100,000 partitions with a topic each, and more members than are remembered.
    @Test(.long) func thereIsRoomForManyAndAnEnd() {
        let topics = (0..<100_000).map { TopicDeclaration(name: "topic-\($0)", partitions: 1, replicationFactor: 3) }
        var state = ReplicatedState(local: .fixture(0), bootEpoch: 1, topics: topics)
        state.noteExistence(of: topics.map { PartitionRange(topic: $0.name, indices: 0...0) })
        var memory = VoterMemory()
        func counted(_ numbers: ClosedRange<UInt64>, isNamed: Bool = true) -> [RememberedMember] {
            numbers.map { RememberedMember(.fixture($0), name: isNamed ? "n\($0)" : "") }
        }
        let now = Instant(nanoseconds: 1)
        _ = memory.update(counted(1...900), isListed: { _ in true }, partitions: state.partitions, at: now)
        _ = memory.update(counted(901...1_000), isListed: { _ in true }, partitions: state.partitions, at: now)
        // Forged identities displace no real member.
        _ = memory.update(
            counted(2_000...5_000, isNamed: false), isListed: { _ in false }, partitions: state.partitions, at: now)
        #expect(memory.members.count == VoterMemory.largestCount && memory.strangers.count == 24)
        #expect(memory.members.count { !$0.name.isEmpty } == 1_000)
        #expect(memory.bytes.count < 4 << 20)
        var restored = ReplicatedState(local: .fixture(0), bootEpoch: 1, topics: topics)
        _ = VoterMemory(restored: memory.bytes, into: &restored)
        #expect(restored.partitions.existedCount == 100_000)
    }

    // MARK: - Members

    /// All voters restart during a node's maintenance, so no coordinator has ever heard of that node.
    @Test(.long) func ordersForTheMissingOutliveTheVoters() throws {
        let harness = try ReplacementTests.settled(seed: 902)
        harness.command(.direct(.maintenance(node: "e", duration: .seconds(200))), 3)
        harness.run(for: .seconds(10))
        let copied = harness.brokers.copied
        harness.crash(4)
        harness.run(for: .seconds(5))
        for index in 0..<4 { harness.crash(index) }
        for index in 0..<4 { harness.restart(index) }
        harness.run(for: .seconds(60))
        #expect(harness.brokers.copied == copied)
        let view = harness.view(of: try #require(harness.coordinator))
        #expect(view.directives.map(\.state) == [.active], "\(view.directives)")
        #expect(view.coordination.holds.contains { $0.subject == .node("e") }, "\(view.coordination.holds)")
    }

    /// A voter that has started after a death must publish the death, too. Otherwise the dead member's replicas are
    /// never replaced.
    @Test(.long) func votersSpeakOfThoseTheyNeverMet() throws {
        let harness = try ReplacementTests.settled(seed: 903) { $1.recoverAfter = .seconds(20) }
        let dead = harness.nodes[4].id
        harness.crash(4)
        harness.run(for: .seconds(6))
        for index in 0..<3 { harness.crash(index) }
        for index in 0..<3 { harness.restart(index) }
        harness.run(for: .seconds(10))
        let voterObservations = harness.nodes[0].brain.observer.voterObservations
        #expect(voterObservations.deathVotes(of: dead) == 3 && voterObservations.name(of: dead) == "e")
        #expect(voterObservations.attributes(of: dead)?.domain == ["dc", "r2"])
        #expect(
            harness.run(atMost: .seconds(60)) {
                harness.brokers.groups.allSatisfy { !$0.committed!.voters.contains(dead) }
            })
    }

    /// Several absent nodes may have had the same name, and unknown nodes may have identities that begin alike.
    @Test func everybodyHasANameOfItsOwnAndTheLastBearerTheNameItself() {
        func entry(_ id: MemberID, _ name: String, since: UInt64) -> Roster.Entry {
            Roster.Entry(id: id, name: name, state: .dead, since: Instant(nanoseconds: since), hasReported: true)
        }
        let ids = (1...4 as ClosedRange<UInt64>).map { MemberID(high: 0xABCD << 48, low: $0) }
        let roster = Roster([
            entry(ids[0], "n5", since: 10), entry(ids[1], "n5", since: 30), entry(ids[2], "n5", since: 20),
            entry(ids[3], Roster.nameOfUnknown(ids[3]), since: 5),
            entry(.fixture(9), Roster.nameOfUnknown(ids[3]), since: 6),
        ])
        #expect(roster.id(named: "n5") == ids[1])
        #expect(Set(roster.entries.map(\.name)).count == 5)
        #expect(roster.entries.allSatisfy { roster.id(named: $0.name) == $0.id })
    }
}
