import Placement
import SWIM
import Testing

@testable import Cluster

struct GroupStandingTests {
    /// A group led by its first member. A lag of nil: not reached.
    private func group(_ lags: [UInt64?], votes: Bool = true, needs: Int? = nil, wants: Int? = nil) -> GroupStanding<
        String
    > {
        var group = Look.Group(
            PartitionID(topic: "orders", index: 0), wants: wants ?? lags.count, leader: "r0",
            members: lags.enumerated().map { Look.Member(name: "r\($0)", lag: $1) })
        (group.voting, group.needs) = (votes ? .atOnce : .none, needs)
        return group.standing(isTold: true)
    }

    @Test func writesNeedALeaderItsMajorityAndTheMinimum() {
        #expect(group([0, 0, nil]).takesWrites && !group([0, 7, nil]).takesWrites && !group([nil, 0, 0]).takesWrites)
        #expect(group([0, nil, nil], votes: false).takesWrites)
        #expect(!group([0, nil, nil], votes: false, needs: 2).takesWrites)
        #expect(group([0, 0, 0], votes: false, needs: 2).spareReplicas == 1)
        #expect(group([0, 0, 0], votes: false, needs: 2).without(["r1", "r2"]).spareReplicas == -1)
    }

    @Test func aMemberWithoutAVoteCountsForNoMajority() {
        var repaired = Look.Group(
            PartitionID(topic: "orders", index: 0), wants: 3, leader: "r0",
            members: [0, 0, nil, 7].enumerated().map { Look.Member(name: "r\($0)", lag: $1) })
        #expect(!repaired.standing(isTold: true).takesWrites)
        repaired.nonVoters = ["r3"]
        let standing = repaired.standing(isTold: true)
        #expect(standing.takesWrites && standing.reached == 2 && standing.adding("r4").canDecide)
        #expect(standing.harm(ofStopping: "r1", isDown: false) == .endangers)
        #expect(standing.harm(ofStopping: "r3", isDown: false) == .endangers)
        repaired.members[2].lag = 0
        #expect(repaired.standing(isTold: true).harm(ofStopping: "r3", isDown: false) == .none)
    }

    @Test func aGroupAtItsMinimumIsAtRisk() {
        #expect(!group([0, 0, nil], votes: false).isAtRisk)
        #expect(group([0, 0, nil], votes: false, needs: 2).isAtRisk)
        // A move's new member is no lack.
        #expect(!group([0, 0, 0, 7], wants: 3).isAtRisk)
    }

    @Test func aStopIsJudgedAlikeForEveryKindOfGroup() {
        func harm(_ group: GroupStanding<String>, isDown: Bool = false, isVital: Bool = false) -> StopHarm {
            group.harm(ofStopping: "r0", isDown: isDown, isVital: isVital)
        }
        #expect(harm(group([0, 0, 0])) == .none && harm(group([0, 0], votes: false)) == .none)
        #expect(harm(group([0, 0, 7])) == .endangers && harm(group([0, 0, 7]), isDown: true) == .isDone)
        #expect(harm(group([0, 0], wants: 3)) == .endangers)
        #expect(harm(group([0])) == .interrupts && harm(group([0]), isVital: true) == .stalls(isEndangered: false))
        #expect(harm(group([0, 0, 0], votes: false, needs: 3)) == .stalls(isEndangered: false))
        #expect(harm(group([0, 0, nil], votes: false, needs: 3)) == .stalls(isEndangered: true))
    }

    @Test func aReassignmentRaisesOnlyARaftQuorum() {
        func harm(_ group: GroupStanding<String>) -> StopHarm { group.harm(ofStopping: "r1", isDown: false) }
        #expect(harm(group([0, 0, 0, 7, 7, 7], votes: false, needs: 2, wants: 3)) == .none)
        #expect(harm(group([0, 0, 7], votes: false, wants: 2)) == .none)
        #expect(harm(group([0, 0, nil, 7], votes: false, wants: 3)) == .endangers)
        #expect(harm(group([0, 0, 0, 7], votes: false, needs: 3, wants: 3)) == .endangers)
        #expect(harm(group([0, 0, 0, 7], wants: 3)) == .endangers)
    }

    /// The check before a change counted a suspect member, although health and stops did not.
    @Test func noReplicaIsDroppedBesideASuspectMember() {
        var bench = LedgerBench()
        bench.members[3].member.state = .alive
        let drop = LedgerBench.step(.demote(.fixture(4)), voters: [1, 2, 3, 4])
        bench.look(["r1": 0, "r2": 0, "r3": 0, "r4": 0])
        var suspecting = bench
        #expect(bench.outcome(drop) == "drop r4")
        suspecting.members[1].member.state = .suspect
        #expect(suspecting.outcome(drop) == "not-caught-up")
    }
}
