import SWIM
import Testing

@testable import Cluster

@Suite struct VoterObservationsTests {
    private let now = Instant(nanoseconds: 1_000_000_000_000)

    private func statement(_ voter: UInt64, _ observations: [Observation]) -> VoterObservations.Statement {
        VoterObservations.Statement(voter: .fixture(voter), heardAt: now, observations: observations)
    }

    private func dead(_ member: UInt64, _ seconds: UInt64) -> Observation {
        Observation(.fixture(member), absence: .seconds(seconds))
    }

    @Test func oneVoterAloneIsNotBelieved() {
        var voterObservations = VoterObservations(quorum: 2)
        #expect(voterObservations.deadSince(.fixture(9)) == nil && voterObservations.deathVotes(of: .fixture(9)) == 0)
        voterObservations.update([statement(1, [dead(9, 60)]), statement(2, [dead(8, 5)]), statement(3, [])])
        #expect(voterObservations.deadSince(.fixture(9)) == nil && voterObservations.deathVotes(of: .fixture(9)) == 1)
        voterObservations.update([
            statement(1, [dead(9, 60)]), statement(2, [dead(8, 5), dead(9, 2)]), statement(3, []),
        ])
        #expect(voterObservations.deathVotes(of: .fixture(9)) == 2)
        #expect(voterObservations.deadSince(.fixture(9)) == now.earlier(by: .seconds(2)))
    }

    /// A voter that was cut off for an hour does not make a recent death old, and a voter that has just started does
    /// not make an old death recent.
    @Test func whatTwoAgreeOnCounts() {
        var voterObservations = VoterObservations(quorum: 2)
        voterObservations.update([
            statement(1, [dead(9, 3_600)]), statement(2, [dead(9, 61)]), statement(3, [dead(9, 60)]),
        ])
        #expect(voterObservations.deadSince(.fixture(9)) == now.earlier(by: .seconds(61)))
        voterObservations.update([statement(1, [dead(9, 0)]), statement(2, [dead(9, 60)]), statement(3, [dead(9, 61)])])
        #expect(voterObservations.deadSince(.fixture(9)) == now.earlier(by: .seconds(60)))
        var sole = VoterObservations(quorum: 0)
        sole.update([statement(1, [dead(9, 7)])])
        #expect(sole.deadSince(.fixture(9)) == now.earlier(by: .seconds(7)))
        sole.update([statement(1, [dead(9, 100_000)])])
        #expect(sole.deadSince(.fixture(9)) == Instant(nanoseconds: 0))
    }

    /// One voter is no majority, even if it repeats itself.
    @Test func whoSaysSomethingTwiceIsOneVoter() {
        var voterObservations = VoterObservations(quorum: 2)
        let probation = Observation(.fixture(8), probation: .seconds(30))
        voterObservations.update([statement(1, [dead(9, 60), dead(9, 5), dead(9, 70), probation, probation])])
        #expect(voterObservations.deathVotes(of: .fixture(9)) == 1 && voterObservations.deadSince(.fixture(9)) == nil)
        #expect(voterObservations.probation(of: .fixture(8)) == nil)
        voterObservations.update([statement(1, [dead(9, 60), dead(9, 5)]), statement(2, [dead(9, 50)])])
        #expect(voterObservations.deadSince(.fixture(9)) == now.earlier(by: .seconds(5)))
    }

    @Test func aProbationNeedsTwoAsWell() {
        var voterObservations = VoterObservations(quorum: 2)
        func flapping(_ seconds: UInt64) -> Observation { Observation(.fixture(9), probation: .seconds(seconds)) }
        voterObservations.update([statement(1, [flapping(30)])])
        #expect(voterObservations.probation(of: .fixture(9)) == nil)
        voterObservations.update([
            statement(1, [flapping(30)]), statement(2, [flapping(20)]), statement(3, [flapping(25)]),
        ])
        #expect(voterObservations.probation(of: .fixture(9)) == now + .seconds(25))
        #expect(voterObservations.probation(of: .fixture(8)) == nil && voterObservations.deadSince(.fixture(9)) == nil)
    }
}
