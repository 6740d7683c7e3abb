import SWIM
import Testing

@testable import Cluster

/// The election of a coordinator, without whole nodes: the test carries the messages.
@Suite struct ElectionTests {
    private func at(_ seconds: UInt64) -> Instant { Instant(nanoseconds: 0) + .seconds(seconds) }

    private func election(_ local: Int, voters: [String] = ["n1", "n2", "n3"], promised: UInt64 = 0) -> Election {
        var configuration = ClusterConfiguration()
        configuration.voters = voters
        let member = Member.fixture(local)
        return Election(
            local: LocalMember(id: member.id, name: member.name, endpoint: member.endpoint, bootEpoch: 1),
            configuration, restored: PersistedState(promisedEpoch: promised, promisedTo: .fixture(9)),
            random: RandomGenerator(seed: UInt64(local)))
    }

    /// Introduces the other members to an election.
    private func meet(_ election: inout Election, _ membership: borrowing Membership) {
        for member in 1...3 {
            election.note(MembershipEvent(kind: .joined, member: .fixture(member)), membership)
        }
    }

    @Test func aSoleVoterElectsItself() {
        let membership = Membership.fixture(1, of: 1)
        var election = election(1, voters: ["n1"], promised: 4)
        let outcome = election.advance(to: at(1), membership)
        #expect(outcome.isElected && outcome.isPromiseNew && outcome.asked.isEmpty)
        let (epoch, promise) = (election.candidate.epoch, election.promise)
        #expect(epoch == 5 && promise == PersistedState(promisedEpoch: 5, promisedTo: .fixture(1)))
    }

    @Test func aMajorityElectsAndAHigherEpochEndsTheTenure() throws {
        let firstList = Membership.fixture(1, of: 3)
        let secondList = Membership.fixture(2, of: 3)
        var first = election(1)
        var second = election(2)
        meet(&first, firstList)
        meet(&second, secondList)
        var asked = Election.Outcome()
        for time in 1...10 as ClosedRange<UInt64> where asked.request == nil {
            asked = first.advance(to: at(time), firstList)
        }
        let request = try #require(asked.request)
        #expect(asked.asked == [.fixture(2), .fixture(3)] && !asked.isPromiseNew, "its own promise comes last")

        var granted = Election.Outcome()
        let answer = second.receive(request, from: .fixture(1), secondList, at: at(11), &granted)
        let reply = try #require(answer)
        #expect(granted.isPromiseNew && reply.isGranted)
        let elected = first.receive(reply, from: .fixture(2), firstList, at: at(11))
        #expect(elected.isElected && elected.isPromiseNew)

        // Another voter announces a higher epoch.
        var state = ReplicatedState.fixture(1, present: [3])
        let tenure = TenureAnnouncement(epoch: request.epoch + 1, isActive: true)
        _ = state.merge(Entries.make(3, StateKey(.tenure), 1, .tenure(tenure)), isPresent: true)
        let ended = first.listen(to: state, hasMadeSteps: true, firstList, at: at(12))
        let (epoch, known) = (first.candidate.epoch, first.knownCoordinator?.id)
        #expect(ended.endedTenure == request.epoch + 1 && epoch == nil && known == .fixture(3))
    }

    /// All voters have lost their memory, but the groups have not.
    @Test(arguments: [false, true]) func anEpochThatGroupsKnowIsNotTakenAgain(hasMadeSteps: Bool) throws {
        let membership = Membership.fixture(1, of: 1)
        var election = election(1, voters: ["n1"], promised: 4)
        let elected = election.advance(to: at(1), membership)
        #expect(elected.isElected)
        var state = ReplicatedState.fixture(1, present: [2])
        state.raiseGroupEpochLimit(to: 10)
        var report = ReplicaReport.fixture(0)
        report.group.epoch = 5
        _ = state.merge(Entries.replicas(2, page: 0, 1, [report]), isPresent: true)
        let heard = election.listen(to: state, hasMadeSteps: hasMadeSteps, membership, at: at(2))
        #expect(heard.endedTenure == (hasMadeSteps ? nil : 5))
        for time in 3...10 as ClosedRange<UInt64> { _ = election.advance(to: at(time), membership) }
        let epoch = election.candidate.epoch
        #expect(epoch == (hasMadeSteps ? 5 : 6))
    }

    /// A node that is no voter gets no promise, and neither does an epoch that is far too high.
    @Test func onlyVotersGetAPromise() {
        let membership = Membership.fixture(1, of: 4)
        var election = election(1)
        meet(&election, membership)
        var outcome = Election.Outcome()
        let stranger = election.receive(
            PromiseRequest(epoch: 1, round: 1), from: .fixture(4), membership, at: at(1), &outcome)
        #expect(stranger == nil && outcome.implausibleEpochs == 0)
        let hasty = election.receive(
            PromiseRequest(epoch: EpochVoter.largestEpoch, round: 1), from: .fixture(2), membership, at: at(1), &outcome
        )
        #expect(hasty?.isGranted == false && outcome.implausibleEpochs == 1 && !outcome.isPromiseNew)
    }
}
