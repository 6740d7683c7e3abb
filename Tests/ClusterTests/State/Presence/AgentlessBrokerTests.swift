import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// A missing agent is not a missing broker.
@Suite struct AgentlessBrokerTests {
    private func at(_ seconds: UInt64) -> Instant { Instant(nanoseconds: seconds * 1_000_000_000) }

    // MARK: - Values

    @Test func whoIsNotNamedAnyMoreIsSeenForAMoment() {
        var sightings = BrokerSightings()
        func members(_ seconds: UInt64) -> [MemberID] { sightings.members(at: at(seconds), lasting: .seconds(60)) }
        sightings.update(
            from: [[.fixture(3), .fixture(2)], [.fixture(2)]], patience: .seconds(3), at: at(1))
        #expect(Set(members(1)) == [.fixture(2), .fixture(3)])
        sightings.update(from: [[.fixture(2)]], patience: .seconds(3), at: at(3))
        #expect(Set(members(3)) == [.fixture(2), .fixture(3)])
        sightings.update(from: [[.fixture(2)]], patience: .seconds(3), at: at(4))
        #expect(members(4) == [.fixture(2)])
        // A broker that does not report any more has not seen other brokers lately.
        #expect(members(63) == [.fixture(2)] && members(64) == [])
        sightings.removeAll()
        #expect(members(4) == [])
    }

    @Test func aBrokerIsGoneSinceItWasLastSeen() {
        var brokers = AgentlessBrokers()
        let (id, seen) = (MemberID.fixture(4), AgentlessBroker(.fixture(4), isSeen: true))
        var isNew = brokers.update([seen, seen], isPresent: { _ in false }, at: at(1))
        #expect(isNew && brokers.sightings(of: id) == 2 && brokers.lostAt(id) == nil)
        isNew = brokers.update([seen], isPresent: { _ in false }, at: at(2))
        #expect(!isNew && brokers.isSeen(id))
        isNew = brokers.update([AgentlessBroker(id, node: "n4", name: "r4")], isPresent: { _ in false }, at: at(3))
        #expect(isNew && !brokers.isSeen(id) && brokers.lostAt(id) == at(3) && brokers.lost == [id])
        #expect(brokers.named == [AgentlessBroker(id, node: "n4", name: "r4")])
        isNew = brokers.update([], isPresent: { _ in false }, at: at(9))
        #expect(!isNew && brokers.lostAt(id) == at(3))
        // Its agent is back and reports for it again.
        isNew = brokers.update([seen], isPresent: { _ in true }, at: at(10))
        #expect(brokers.isEmpty && brokers.lostAt(id) == nil)
    }

    // MARK: - Clusters

    private func holds(_ harness: Harness) -> [HoldView] {
        harness.coordinator.map { harness.view(of: $0).coordination.holds } ?? []
    }

    @Test(.long, arguments: [false, true])
    func aBrokerKeepsWhatItHasWithoutItsAgent(isStopped: Bool) throws {
        let harness = try ReplacementTests.settled(seed: 71) { $1.recoverAfter = .seconds(15) }
        let victim = harness.nodes[3].id
        let before = harness.brokers.groups.map { $0.committed! }
        try #require(before.contains { $0.leader == victim })
        harness.run(for: .seconds(2))
        if isStopped { harness.stopAgent(3) } else { harness.crashAgent(3) }
        harness.run(for: .seconds(90))
        #expect(harness.brokers.groups.map { $0.committed! } == before, "neither replicas nor leaders have moved")
        #expect(holds(harness).contains { $0.rule == "agent-missing" && $0.subject == .node("d") }, "\(holds(harness))")
        #expect(!holds(harness).contains { $0.rule == "mass-failure" })

        // Confirming the losses does not give up a broker that is well.
        harness.command(.direct(.confirm), 1)
        harness.run(for: .seconds(10))
        #expect(harness.brokers.groups.map { $0.committed! } == before)

        // Now the broker goes, too. It has as long to come back as any other.
        harness.crash(3)
        harness.run(for: .seconds(12))
        let isNamed = { harness.brokers.groups.contains { $0.committed!.voters.contains(victim) } }
        #expect(harness.brokers.groups.map { $0.committed!.voters } == before.map(\.voters))
        #expect(harness.run(atMost: .seconds(60)) { !isNamed() }, "\(holds(harness))")
        #expect(harness.brokers.violations == [])
    }

    /// After another node's death, its replicas have to be replaced, however long an agent is missing.
    @Test(.long) func aMissingAgentHoldsUpNoRecovery() throws {
        let harness = try ReplacementTests.settled(seed: 72) { $1.recoverAfter = .seconds(8) }
        harness.run(for: .seconds(2))
        harness.crashAgent(3)
        harness.run(for: .seconds(40))
        harness.crash(4)
        let lost = harness.nodes[4].id
        let leaders = harness.brokers.groups.map { $0.committed!.leader }
        // Groups that are led by the broker without an agent cannot be changed.
        let isDone = {
            zip(harness.brokers.groups, leaders).allSatisfy { group, leader in
                leader == harness.nodes[3].id || !group.committed!.voters.contains(lost)
            }
        }
        #expect(harness.run(atMost: .seconds(90), until: isDone), "\(holds(harness))")
    }

    /// A member that joins later never gets the attributes of a dead one. But it has to know which member the groups
    /// mean by its broker's name.
    @Test(.long) func whoJoinsLaterLearnsWhatTheBrokersOfTheDeadAreCalled() throws {
        let harness = try ReplacementTests.settled(seed: 73) { $1.recoverAfter = .seconds(600) }
        harness.announce("rabbit@d", 3)
        harness.run(for: .seconds(5))
        harness.crash(4)
        harness.crash(3)
        harness.run(for: .seconds(20))
        harness.restart(4)
        let known = { harness.view(of: 4).agentlessBrokers }
        #expect(harness.run(atMost: .seconds(30)) { !known().isEmpty })
        #expect(known() == [AgentlessBroker(harness.nodes[3].id, node: "d", name: "rabbit@d")])
    }

    /// A voter remembers the names over a restart.
    @Test func aVoterRemembersTheNames() throws {
        var state = ReplicatedState(local: .fixture(0), bootEpoch: 1, topics: [])
        var attributes = NodeAttributes(domain: ["r1"])
        let plain = RememberedMember(.fixture(1), name: "n1", attributes: attributes)
        attributes.brokerName = "rabbit@n1"
        let named = RememberedMember(.fixture(1), name: "n1", attributes: attributes)
        func bytes(_ member: RememberedMember) -> [UInt8] {
            var memory = VoterMemory()
            _ = memory.update([member], isListed: { _ in true }, partitions: state.partitions, at: at(1))
            return memory.bytes
        }
        #expect(VoterMemory(restored: bytes(named), into: &state).members == [named])
        #expect(VoterMemory(restored: bytes(plain), into: &state).members == [plain])
        let rest = Array(bytes(named).dropFirst(bytes(plain).count))
        #expect(bytes(named).starts(with: bytes(plain)) && rest.first == 0)
        #expect(throws: WireError.self) {
            var reader = PacketReader(rest.span.bytes)
            _ = try PartitionRange(from: &reader)
        }
    }
}
