import Placement
import SWIM
import Testing

@testable import Cluster

/// Members 1, 4 and 7 are in rack r1, members 2, 5 and 8 in r2, and members 3, 6 and 9 in r3.
@Suite struct CopyRulesTests {
    /// Members 1, 2 and 3 have the partition, and 5 is copying it in order to replace 2.
    private struct Move {
        var voting = ReplicaReport.Voting.promoted
        var upcoming: [UInt64] = []
        var lost: [UInt64] = []
        var behind: [UInt64] = []
        var drained: [UInt64] = []
        var full: [UInt64] = []
        /// The nodes that take no replicas.
        var closed: [UInt64] = []
        var isForBalance = false
        var isComplete = false

        private func ids(_ numbers: [UInt64]) -> [MemberID] { numbers.map { .fixture($0) } }

        var replicas: Replicas {
            var replicas = Replicas(
                (1...9).map { (number: UInt64) in
                    let isBehind = behind.contains(number) || number == 5 && !isComplete
                    return (.fixture(number), lost.contains(number) ? .gone : isBehind ? .catchingUp : .inSync)
                }, domains: (0..<9).map { ["r\($0 % 3 + 1)"] })
            (replicas.voting, replicas.upcomingVoters) = (voting, ids(upcoming))
            (replicas.lost, replicas.drained) = (ids(lost), ids(drained))
            return replicas
        }

        var group: GroupConfiguration {
            voting == .promoted ? .fixture([1, 2, 3], learners: [5]) : .fixture([1, 2, 3, 5])
        }

        var verdict: CopyRules.Verdict? {
            var nodes: [MemberID: NodeDiagnosis] = [:]
            for number in 1...9 as ClosedRange<UInt64> {
                let isLost = lost.contains(number)
                nodes[.fixture(number)] = NodeDiagnosis(
                    state: isLost ? .dead : closed.contains(number) ? .cordoned : .up, isFull: full.contains(number),
                    isLostAsTarget: isLost, isGivenUp: isLost, isEmptied: drained.contains(number))
            }
            let rules = CopyRules(
                pairing: replicas.pairing(of: group), nodes: nodes, roster: Workbench().coordinator.situation.roster,
                stallAfter: .seconds(60), now: Instant(nanoseconds: 0), target: ids([1, 3, 5]), size: 3,
                copies: ids([5]),
                complete: ids(isComplete ? [5] : []), receivers: ids([5]), balanced: ids(isForBalance ? [2] : []))
            return rules.verdicts.first?.verdict
        }

        func next(to target: [UInt64], dropping dropped: [UInt64] = []) -> StepRules.Next {
            var rules = replicas.rules(for: GroupChange(target: ids(target)), of: group)
            (rules.receivers, rules.copies, rules.dropped) = (ids([5]), ids(isComplete ? [] : [5]), ids(dropped))
            return rules.next
        }
    }

    private static let brokers: [ReplicaReport.Voting] = [.promoted, .atOnce, .none]

    private func replaces(_ number: UInt64) -> CopyRules.Verdict { .keep(replacing: .fixture(number)) }

    @Test(arguments: brokers) func aCopyIsKeptWhileItsMemberNeedsReplacing(voting: ReplicaReport.Voting) {
        #expect(Move(voting: voting, lost: [2]).verdict == replaces(2))
        #expect(Move(voting: voting, behind: [2]).verdict == replaces(2))
        #expect(Move(voting: voting, drained: [2]).verdict == replaces(2))
        #expect(Move(voting: voting, isForBalance: true).verdict == replaces(2))
        #expect(Move(voting: voting, lost: [2, 3]).verdict == replaces(2))
        #expect(Move(voting: voting).verdict == .drop(.needless))
    }

    @Test(arguments: brokers) func aCopyIsDroppedIfItsNodeCannotHoldIt(voting: ReplicaReport.Voting) {
        #expect(Move(voting: voting, lost: [2, 5]).verdict == .drop(.receiverLost))
        #expect(Move(voting: voting, lost: [2], full: [5]).verdict == .drop(.receiverFull))
        #expect(Move(voting: voting, lost: [2], drained: [5]).verdict == .drop(.receiverEmptied))
        #expect(Move(voting: voting, lost: [2], drained: [5], isComplete: true).verdict == replaces(2))
    }

    @Test(arguments: brokers) func aLostMemberTakesOverUnlessThatCrowdsARack(voting: ReplicaReport.Voting) {
        #expect(Move(voting: voting, lost: [3], drained: [2]).verdict == replaces(3))
        #expect(Move(voting: voting, lost: [3], isForBalance: true).verdict == .drop(.inTheWay))
        #expect(Move(voting: voting, lost: [3]).verdict == .drop(.needless))
        // No other rack is free.
        #expect(Move(voting: voting, lost: [3], closed: [6, 9], isForBalance: true).verdict == replaces(3))
        #expect(Move(voting: voting, lost: [3], closed: [6, 9]).verdict == replaces(3))
    }

    @Test func natsRemovesTheMemberThatItsMoveBeganFor() {
        #expect(Move(voting: .atOnce, upcoming: [1, 3, 5], lost: [3], drained: [2]).verdict == replaces(2))
        #expect(Move(voting: .atOnce, upcoming: [1, 3, 5], lost: [3], closed: [6, 9]).verdict == .drop(.needless))
    }

    // MARK: - Steps during the broker's reassignment

    @Test func kafkaGetsAFurtherNewMemberOnlyAfterTheCopy() {
        var move = Move(voting: .none, upcoming: [1, 3, 5], lost: [2, 3])
        #expect(move.next(to: [1, 5, 6]) == .wait(.catchingUp))
        move.isComplete = true
        #expect(move.next(to: [1, 5, 6]) == .step(.addLearner(.fixture(6)), .adding))
    }

    @Test func kafkaGetsAnotherListForTheSameCopy() {
        let move = Move(voting: .none, upcoming: [1, 3, 5], lost: [3], drained: [2])
        #expect(move.next(to: [1, 2, 5]) == .step(.addLearner(.fixture(5)), .catchingUp))
    }

    @Test(arguments: [ReplicaReport.Voting.atOnce, .none])
    func onlyADroppedCopyIsCancelled(voting: ReplicaReport.Voting) {
        let move = Move(voting: voting, upcoming: [1, 3, 5], drained: [2])
        #expect(move.next(to: [1, 3, 8]) == .wait(.catchingUp))
        #expect(move.next(to: [1, 3, 8], dropping: [5]) == .step(.demote(.fixture(5)), .removing))
    }

    @Test func aDeadSourceLosesItsVoteDuringTheCopy() {
        let move = Move(voting: .atOnce, upcoming: [1, 3, 5], lost: [2])
        #expect(move.next(to: [1, 3, 5]) == .step(.demote(.fixture(2)), .removing))
    }

    /// Member 1 is replaced by 4, and 2 by 5. NATS exchanges whichever two members its change names.
    @Test func aStepNamesOneSwapWhereMembersVoteAtOnce() {
        let ids = [3, 4, 5].map { MemberID.fixture($0) }
        let rules = Move(voting: .atOnce).replicas.rules(
            for: GroupChange(target: ids), of: .fixture([1, 2, 3], leader: 3))
        #expect(rules.stage(of: .addLearner(.fixture(5))).target == [1, 3, 5].map { .fixture($0) })
        #expect(rules.stage(of: .demote(.fixture(1))).target == [2, 3, 4].map { .fixture($0) })
    }
}
