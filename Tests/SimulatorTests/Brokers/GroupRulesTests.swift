import Cluster
import Placement
import SWIM
import Testing

@testable import Simulator

/// Every rule must report a violation when it is broken.
@Suite struct GroupRulesTests {
    private let ids = (0..<6).map { MemberID(high: 1, low: UInt64($0)) }

    private func group(_ voters: [Int], learners: [Int] = [], index: UInt64, epoch: UInt64 = 1, caughtUp: [Int]? = nil)
        -> ReplicaGroup
    {
        var group = ReplicaGroup(partition: PartitionID(topic: "t", index: 0), replicationFactor: 3, size: 10)
        group.configuration = GroupConfiguration(
            index: index, epoch: epoch, voters: voters.map { ids[$0] }, learners: learners.map { ids[$0] },
            leader: ids[voters[0]])
        for node in caughtUp ?? voters {
            group.addReplica(at: node)
            group.replicas[group.replicas.firstIndex { $0.node == node }!].bytes = 10
        }
        return group
    }

    /// The broken rules, for six nodes that are assigned to three racks in turn.
    private func broken(_ before: ReplicaGroup, _ after: ReplicaGroup, down: [Int] = [], closed: [Int] = [])
        -> [Invariant]
    {
        rules(down: down, closed: closed).violations(from: before, to: after).map(\.invariant)
    }

    private func rules(down: [Int] = [], closed: [Int] = [], forbidden: [Int] = []) -> GroupRules {
        var indices: [MemberID: Int] = [:]
        for (index, id) in ids.enumerated() { indices[id] = index }
        return GroupRules(
            indices: indices, names: ids.indices.map { "n\($0 + 1)" }, racks: ids.indices.map { "r\($0 % 3 + 1)" },
            up: ids.indices.map { !down.contains($0) }, permitted: ids.indices.map { !forbidden.contains($0) },
            open: ids.indices.map { !closed.contains($0) })
    }

    @Test func acceptsAnOrderlyReplacement() {
        let steps = [
            group([0, 1, 2], index: 1), group([0, 1, 2], learners: [5], index: 2, caughtUp: [0, 1, 2, 5]),
            group([0, 1, 5], learners: [2], index: 3), group([0, 1, 5], index: 4),
        ]
        for (before, after) in zip(steps, steps.dropFirst()) { #expect(broken(before, after, down: [2]).isEmpty) }
    }

    @Test func refusesWhomAConstraintForbids() {
        let rules = rules(forbidden: [2, 5])
        let (before, after) = (group([0, 1, 2], index: 1), group([0, 1, 2], learners: [5], index: 2))
        #expect(rules.violations(from: before, to: after).map(\.invariant) == [.constraintsKept])
        let nobody = ReplicaGroup(partition: before.partition, replicationFactor: 3, size: 10)
        #expect(rules.violations(from: nobody, to: before).map(\.invariant) == [.constraintsKept])
        // A node that already has the replica may keep it until another node has it.
        #expect(rules.violations(from: before, to: group([0, 1, 2], learners: [4], index: 2)).isEmpty)
    }

    @Test func refusesEpochsThatFall() {
        #expect(
            broken(group([0, 1, 2], index: 1, epoch: 3), group([0, 1, 2], index: 2, epoch: 2)) == [.epochNeverDecreases]
        )
        #expect(broken(group([0, 1, 2], index: 2), group([0, 1, 2], index: 2)) == [.epochNeverDecreases])
    }

    @Test func refusesTwoChangesAtOnce() {
        let before = group([0, 1, 2], index: 1)
        #expect(
            broken(before, group([0, 4, 5], learners: [1, 2], index: 2, caughtUp: [0, 4, 5])).first
                == .oneChangePerPartition)
        let adding = group([0, 1, 2], learners: [3], index: 2)
        #expect(broken(adding, group([0, 1, 2], learners: [3, 4], index: 3)) == [.oneChangePerPartition])
    }

    @Test func refusesToGoBelowTheQuorum() {
        // One of three voters is down, and another one is still copying. The third must keep its vote.
        let before = group([0, 1, 2], index: 1)
        #expect(broken(before, group([0, 1], learners: [2], index: 2, caughtUp: [0]), down: [2]).first == .quorumKept)
        // With one more voter, two of four would not be a majority.
        let grown = group([0, 1, 2, 5], index: 2, caughtUp: [0, 1, 2])
        #expect(broken(before, grown, down: [2]).first == .quorumKept)
    }

    @Test func refusesVotesTooSoonAndRemovalsBeforeTheirTime() {
        let before = group([0, 1, 2], learners: [5], index: 1, caughtUp: [0, 1, 2])
        let early = group([0, 1, 5], learners: [2], index: 2, caughtUp: [0, 1, 2])
        #expect(broken(before, early) == [.replacementFirst], "it has not caught up")
        let whole = group([0, 1, 2], learners: [5], index: 1, caughtUp: [0, 1, 2, 5])
        let shrunk = group([0, 1], learners: [2, 5], index: 2, caughtUp: [0, 1, 2, 5])
        #expect(broken(whole, shrunk).contains(.replacementFirst), "no other replica has got its vote")
        let undemoted = group([0, 1, 5], index: 2, caughtUp: [0, 1, 2, 5])
        #expect(broken(whole, undemoted) == [.replacementFirst], "it was not demoted first")
        #expect(broken(whole, group([0, 1, 5], learners: [2], index: 2, caughtUp: [0, 1, 2, 5])).isEmpty)
    }

    @Test func refusesStepsThatWereMadeForSomethingElse() {
        let (before, after) = (group([0, 1, 2], index: 4), group([0, 1, 2], learners: [3], index: 5))
        func broken(index: UInt64, voters: [Int]) -> [Invariant] {
            let step = ReplicaStep(
                partition: before.partition, epoch: 1, generation: 1, action: .addLearner(ids[3]), expectedIndex: index,
                expectedVoters: voters.map { ids[$0] }, leader: ids[0])
            return rules().violations(from: before, to: after, by: step).map(\.invariant)
        }
        #expect(broken(index: 4, voters: [2, 1, 0]).isEmpty)
        #expect(broken(index: 3, voters: [0, 1, 2]) == [.comparedAndSet])
        #expect(broken(index: 4, voters: [0, 1]) == [.comparedAndSet])
    }

    @Test func refusesALeaderWithoutWhatIsAcknowledged() {
        let before = group([0, 1, 2], index: 1)
        var after = group([0, 1, 2], index: 2)
        after.configuration.leader = ids[1]
        #expect(broken(before, after).isEmpty)
        after.size = 9
        #expect(broken(before, after) == [.acknowledgedDataKept])
    }

    @Test func refusesAFullRackWhileAnotherIsFree() {
        // n1 and n4 share r1; r3 is free as long as one of n3 and n6 is up.
        let before = group([0, 1], learners: [3], index: 1, caughtUp: [0, 1, 3])
        let after = group([0, 1, 3], index: 2)
        #expect(broken(before, after) == [.replicasInDistinctRacks])
        #expect(broken(before, after, down: [2]) == [.replicasInDistinctRacks])
        #expect(broken(before, after, down: [2, 5]).isEmpty)
        #expect(broken(before, after, closed: [2, 5]).isEmpty, "these nodes cannot get replicas")
        // n6 is down, but still counts for r3.
        let away = group([0, 5], learners: [3], index: 1, caughtUp: [0, 5, 3])
        #expect(broken(away, group([0, 5, 3], index: 2), down: [5], closed: [1, 4]).isEmpty)
        // n4 replaces n3, which is gone, and shares a rack with n1, which is about to be removed.
        let urgent = group([0, 1, 2], learners: [3], index: 1, caughtUp: [0, 1, 2, 3])
        #expect(broken(urgent, group([0, 1, 3], learners: [2], index: 2), down: [2]) == [.replicasInDistinctRacks])
        #expect(broken(urgent, group([0, 1, 3], learners: [2], index: 2), down: [2], closed: [0]).isEmpty)
    }

    @Test func aNeighbourThatIsDownCountsUntilItIsGivenUp() {
        let (before, after) = (
            group([1, 0], learners: [3], index: 1, caughtUp: [0, 1, 3]), group([1, 0, 3], index: 2)
        )
        var rules = rules(down: [0], closed: [0])
        #expect(rules.violations(from: before, to: after).map(\.invariant) == [.replicasInDistinctRacks])
        rules.givenUp = [0]
        #expect(rules.violations(from: before, to: after).isEmpty)
    }

    /// n4 shares a rack with n1. If n3 was available when n4 joined, n4 was not chosen to replace n3.
    @Test(arguments: [[0, 1], [0, 1, 2]]) func judgesOnlyTheReplacementOfALostVoter(available: [Int]) {
        var before = group([0, 1, 2, 3], index: 1)
        before.availableAtJoin = available.map { ids[$0] }
        before.newcomers = [ids[3]]
        let after = group([0, 1, 3], learners: [2], index: 2)
        #expect(broken(before, after, down: [2]) == (available.contains(2) ? [] : [.replicasInDistinctRacks]))
        #expect(broken(before, after) == [.replicasInDistinctRacks], "n3 is removed although it is available")
    }
}
