import SWIM
import Testing

@testable import Cluster

/// What a voter sees and publishes, without a node around it.
@Suite struct MemberObserverTests {
    private func at(_ milliseconds: UInt64) -> Instant { Instant(nanoseconds: 0) + .milliseconds(milliseconds) }

    private func observer(isVoter: Bool = true, recoverConfirmations: Int = 2) -> MemberObserver {
        var configuration = ClusterConfiguration()
        configuration.flapDepartures = 1
        configuration.recoverConfirmations = recoverConfirmations
        return MemberObserver(local: .fixture(1), isVoter: isVoter, majority: 2, configuration)
    }

    /// Member 2 departs and returns twice, which is once too often.
    private func flap(_ observer: inout MemberObserver) {
        for kind in [.died, .joined, .died, .joined] as [MembershipEvent.Kind] {
            observer.note(MembershipEvent(kind: kind, member: .fixture(2)), at: at(1_000))
        }
    }

    /// The observations in some pages.
    private func observations(_ pages: [Publication]) -> [Observation] {
        pages.flatMap { page in
            guard case .observationPages(let observations) = page.payload else { return [Observation]() }
            return observations
        }
    }

    @Test func aVoterSaysWhichMembersComeAndGo() {
        let membership = Membership.fixture(1, of: 3)
        let state = ReplicatedState.fixture(1)
        var observer = observer()
        flap(&observer)
        let (deadline, tooEarly) = (observer.deadline, observer.takePages(from: state, membership, at: at(999)))
        #expect(deadline == at(1_000) && tooEarly.isEmpty)
        let pages = observer.takePages(from: state, membership, at: at(1_000))
        #expect(pages.map(\.key.kind) == [.observations, .observationPages])
        #expect(observations(pages) == [Observation(.fixture(2), probation: .seconds(600))])
        // It publishes this again after some time, and not at once when more happens.
        let next = observer.deadline
        observer.note(MembershipEvent(kind: .died, member: .fixture(3)), at: at(1_001))
        let sooner = observer.deadline
        #expect(next.map { $0 > at(5_000) } == true && sooner == at(1_500))
    }

    @Test func anotherNodeOnlyListens() {
        let membership = Membership.fixture(1, of: 3)
        var observer = observer(isVoter: false)
        flap(&observer)
        observer.note([.presence, .groups], partitions: 5, at: at(1_000))
        let deadline = observer.deadline
        let pages = observer.takePages(from: ReplicatedState.fixture(1), membership, force: true, at: at(1_000))
        #expect(deadline == nil && pages.isEmpty)
    }

    /// Two voters have to agree, and their times count from when their observations arrived.
    @Test func whatTheVotersSayIsTakenTogether() {
        var state = ReplicatedState.fixture(1, present: [2, 3])
        let dead = Observation(.fixture(9), absence: .seconds(5))
        for (version, voter) in [2, 3].enumerated() as EnumeratedSequence<[UInt64]> {
            _ = state.merge(
                Entries.make(voter, StateKey(.observationPages), UInt64(version) + 1, .observationPages([dead])),
                isPresent: true)
        }
        var observer = observer(isVoter: false)
        observer.listen(to: [.fixture(2)], in: state, at: at(10_000))
        let alone = observer.voterObservations.deadSince(.fixture(9))
        observer.listen(to: [.fixture(2), .fixture(3)], in: state, at: at(11_000))
        let together = observer.voterObservations.deadSince(.fixture(9))
        #expect(alone == nil && together == at(6_000))
    }

    /// A voter's memory is saved once, and restored after a restart.
    @Test func groupsAreRemembered() {
        let membership = Membership.fixture(1, of: 3)
        let topics = [TopicDeclaration(name: "orders", partitions: 3, replicationFactor: 3)]
        var state = ReplicatedState.fixture(1, present: [2], topics: topics)
        _ = state.merge(Entries.replicas(2, page: 0, 1, [.fixture(0)]), isPresent: true)
        var observer = observer()
        observer.note(.groups, partitions: 3, at: at(0))
        let due = observer.deadline ?? at(0)
        let isEarly = observer.remember(state, membership, at: at(1))
        let isNew = observer.remember(state, membership, at: due)
        let pages = observer.takeMemoryPages(lastVersion: state.lastVersion)
        #expect(!isEarly && isNew && pages.map(\.key.kind) == [.existence, .existencePages])

        var restored = self.observer()
        var empty = ReplicatedState.fixture(1, topics: topics)
        restored.restore(observer.memory.bytes, observations: [], into: &empty)
        let members = restored.memory.members.map(\.name)
        #expect(members.sorted() == ["n1", "n2", "n3"] && empty.partitions.existedCount == 1)
    }
}
