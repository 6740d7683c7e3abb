import SWIM
import Testing

@testable import Cluster

@Suite struct StepRulesTests {
    private func health(_ replicas: [(UInt64, Replicas.State)]) -> Replicas {
        Replicas(replicas.map { (MemberID.fixture($0.0), $0.1) })
    }

    private func well(_ ids: UInt64...) -> [(UInt64, Replicas.State)] { ids.map { ($0, .inSync) } }

    private func change(_ target: [UInt64], leader: UInt64? = nil) -> GroupChange {
        GroupChange(target: target.map { .fixture($0) }, leader: leader.map { .fixture($0) })
    }

    @Test func aReplacementGoesStepByStep() {
        let change = change([1, 2, 4], leader: 1)
        // 3 is dead.
        var all = well(1, 2) + [(3, .gone), (4, .failed)]
        #expect(
            change.next(.fixture([1, 2, 3]), health(all)) == .step(.addLearner(.fixture(4)), .adding))
        #expect(
            change.next(.fixture([1, 2, 3], learners: [4]), health(all), added: .fixture(4)) == .wait(.catchingUp))
        all[3].1 = .catchingUp
        #expect(change.next(.fixture([1, 2, 3], learners: [4]), health(all)) == .wait(.catchingUp))
        all[3].1 = .inSync
        #expect(
            change.next(.fixture([1, 2, 3], learners: [4]), health(all))
                == .step(.promote(.fixture(4), demoting: .fixture(3)), .promoting))
        #expect(
            change.next(.fixture([1, 2, 4], learners: [3]), health(all))
                == .step(.removeLearner(.fixture(3)), .removing))
        #expect(change.next(.fixture([1, 2, 4]), health(all)) == .done)
        all[3].1 = .gone
        #expect(change.next(.fixture([1, 2, 3], learners: [4]), health(all)) == .wait(.catchingUp))
    }

    @Test func aLeaderHandsOverBeforeItGoes() {
        let all = health(well(1, 2, 3, 4))
        #expect(
            change([2, 3, 4], leader: 3).next(.fixture([1, 2, 3], learners: [4]), all)
                == .step(.transferLeader(to: .fixture(3)), .transferring))
        // The member that should lead has no vote yet: another one leads meanwhile.
        #expect(
            change([2, 3, 4], leader: 4).next(.fixture([1, 2, 3], learners: [4]), all)
                == .step(.transferLeader(to: .fixture(2)), .transferring))
        #expect(
            change([2, 3, 4], leader: 4).next(.fixture([2, 3, 4], leader: 2), all)
                == .step(.transferLeader(to: .fixture(4)), .transferring))
    }

    /// A member that is suspect or behind for a moment gets the lead a moment later. The group does not wait for one
    /// that is gone.
    @Test func theOneThatIsToLeadIsWaitedFor() {
        let change = change([1, 2, 3], leader: 2)
        #expect(change.next(.fixture([1, 2, 3]), health(well(1, 3) + [(2, .catchingUp)])) == .wait(.transferring))
        #expect(change.next(.fixture([1, 2, 3]), health(well(1, 3) + [(2, .gone)])) == .done)
    }

    /// The leader's node is about to be away or emptied. Any voter that holds everything takes over, whatever else is
    /// under way.
    @Test(arguments: [false, true]) func whoHasToHandOverWaitsForNobody(votesAtOnce: Bool) {
        var health = health(well(1, 3) + [(2, .catchingUp), (4, .catchingUp)])
        (health.lastToLead, health.voting) = ([.fixture(1)], votesAtOnce ? .atOnce : .promoted)
        let handOver = StepRules.Next.step(.transferLeader(to: .fixture(3)), .transferring)
        #expect(change([1, 2, 3], leader: 2).next(.fixture([1, 2, 3]), health) == handOver)
        #expect(change([2, 3, 4], leader: 2).next(.fixture([1, 2, 3], learners: [4]), health) == handOver)
        // No other voter can lead.
        health.lastToLead.append(.fixture(3))
        #expect(change([1, 2, 3], leader: 2).next(.fixture([1, 2, 3]), health) != handOver)
    }

    @Test func aSingleReplicaMovesWithoutAGap() {
        let change = change([2])
        let all = health(well(1, 2))
        #expect(change.next(.fixture([1]), all) == .step(.addLearner(.fixture(2)), .adding))
        #expect(
            change.next(.fixture([1], learners: [2]), all) == .step(.promote(.fixture(2), demoting: nil), .promoting))
        #expect(
            change.next(.fixture([1, 2]), all) == .step(.transferLeader(to: .fixture(2)), .transferring))
        #expect(change.next(.fixture([1, 2], leader: 2), all) == .step(.demote(.fixture(1)), .removing))
        #expect(
            change.next(.fixture([2], learners: [1]), all) == .step(.removeLearner(.fixture(1)), .removing))
        #expect(change.next(.fixture([2]), all) == .done)
    }

    @Test func noStepCostsTheMajority() {
        // Of five voters, two are gone and one is copying: no further one may go.
        let replicas = well(1, 2) + [(3, .catchingUp), (4, .gone), (5, .gone)]
        #expect(change([1, 2, 3, 4]).next(.fixture([1, 2, 3, 4, 5]), health(replicas)) == .wait(.removing))
        // The promotion would leave too few.
        let learner = well(1, 6) + [(2, .gone), (3, .gone), (4, .catchingUp), (5, .catchingUp)]
        #expect(
            change([1, 6, 4, 5, 2]).next(.fixture([1, 2, 3, 4, 5], learners: [6]), health(learner)) == .wait(.promoting)
        )
    }

    @Test func aDeadLeaderIsTakenOverFrom() {
        let group = GroupConfiguration.fixture([1, 2, 3])
        #expect(
            health([(1, .gone), (2, .catchingUp), (3, .inSync)]).election(in: group)
                == .step(.transferLeader(to: .fixture(3)), .transferring))
        #expect(health(well(1, 2, 3)).election(in: group) == nil)
        // One of three voters cannot decide.
        #expect(health([(1, .gone), (2, .gone), (3, .inSync)]).election(in: group) == .wait(.transferring))
        #expect(
            health([(1, .gone), (2, .catchingUp), (3, .catchingUp)]).election(in: group) == .wait(.transferring))
    }

    @Test func whoShouldNotLeadTakesOverOnlyIfNobodyElseCan() {
        var all = health([(1, .gone), (2, .inSync), (3, .inSync)])
        all.lastToLead = [.fixture(2)]
        let group = GroupConfiguration.fixture([1, 2, 3])
        #expect(all.election(in: group) == .step(.transferLeader(to: .fixture(3)), .transferring))
        all.lastToLead.append(.fixture(3))
        #expect(all.election(in: group) == .step(.transferLeader(to: .fixture(2)), .transferring))
        // The same goes for a leader that hands over before it gives up its replica.
        all = health(well(1, 2, 3))
        all.lastToLead = [.fixture(2)]
        #expect(change([2, 3]).next(group, all) == .step(.transferLeader(to: .fixture(3)), .transferring))
    }

    /// It keeps its vote: its broker has not reported a loss.
    @Test func whoIsSilentDoesNotLead() {
        let all = health([(1, .unreached), (2, .inSync), (3, .inSync)])
        #expect(
            all.election(in: .fixture([1, 2, 3])) == .step(.transferLeader(to: .fixture(2)), .transferring))
        #expect(change([1, 2, 3]).next(.fixture([1, 2, 3], leader: 2), all) == .done)
        let few = health([(1, .unreached), (2, .unreached), (3, .inSync)])
        #expect(few.election(in: .fixture([1, 2, 3])) == .wait(.transferring))
    }

    @Test func aVoterThatLostItsDataStartsAgain() {
        let change = change([1, 2, 3])
        var all = well(1, 2) + [(3, .failed)]
        #expect(change.next(.fixture([1, 2, 3]), health(all)) == .step(.demote(.fixture(3)), .removing))
        // Its broker may have forgotten the replica together with the data. So it is added again, and gets time to
        // report it.
        let learning = GroupConfiguration.fixture([1, 2], learners: [3])
        #expect(change.next(learning, health(all)) == .step(.removeLearner(.fixture(3)), .removing))
        #expect(change.next(learning, health(all), added: .fixture(3)) == .wait(.catchingUp))
        #expect(change.next(.fixture([1, 2]), health(all)) == .step(.addLearner(.fixture(3)), .adding))
        all[2].1 = .inSync
        #expect(
            change.next(.fixture([1, 2], learners: [3]), health(all))
                == .step(.promote(.fixture(3), demoting: nil), .promoting))
    }

    /// Member 4 joins in the rack of 1. Member 9 is to join in the rack of 6, which has died since 4 began to copy.
    @Test func aNewcomerDoesNotCrowdForTheSakeOfOneWhoIsGone() {
        let change = change([5, 4, 9])
        func next(
            four: Replicas.State = .inSync, in rack: String = "r1", five: Replicas.State = .inSync
        ) -> StepRules.Next {
            let replicas: [(UInt64, Replicas.State)] = [
                (1, .inSync), (5, five), (6, .gone), (4, four), (9, .failed),
            ]
            let health = Replicas(
                replicas.map { (.fixture($0.0), $0.1) }, domains: [["r1"], ["r2"], ["r3"], [rack], ["r3"]])
            return change.next(.fixture([1, 5, 6], learners: four == .inSync ? [4] : [], leader: 5), health)
        }
        func promotion(demoting id: UInt64) -> StepRules.Next {
            .step(.promote(.fixture(4), demoting: .fixture(id)), .promoting)
        }
        #expect(next() == promotion(demoting: 1))
        // The dead member goes first if the new one shares its rack with no other, or if the group could not decide
        // otherwise.
        #expect(next(in: "r4") == promotion(demoting: 6))
        #expect(next(five: .catchingUp) == promotion(demoting: 6))
        // If the death is known before 4 copies, the dead member is replaced first.
        #expect(next(four: .failed) == .step(.addLearner(.fixture(9)), .adding))
    }

    /// One of two voters is gone. Until it is back the group cannot decide, and then no member has to share a rack.
    @Test func aNewcomerDoesNotCrowdAGroupThatCannotDecide() {
        func next(two: Replicas.State) -> StepRules.Next {
            let replicas: [(UInt64, Replicas.State)] = [
                (1, .inSync), (2, two), (4, .inSync), (5, .failed),
            ]
            let health = Replicas(
                replicas.map { (.fixture($0.0), $0.1) }, domains: [["r1"], ["r2"], ["r1"], ["r2"]])
            return change([4, 5]).next(.fixture([1, 2], learners: [4]), health)
        }
        // Member 4 gets its vote beside 1, which leads and has no other member to hand over to yet.
        #expect(next(two: .inSync) == .step(.promote(.fixture(4), demoting: nil), .promoting))
        #expect(next(two: .gone) == .wait(.promoting))
    }

    /// From any group to any target, with all members well, the steps end, and none costs the majority.
    @Test func everyChangeEnds() {
        var random = RandomGenerator(seed: 4)
        for _ in 0..<2_000 {
            var ids = (1...7).map { MemberID.fixture($0) }
            random.shuffle(&ids)
            let voterCount = 1 + random.index(below: 4)
            var group = GroupConfiguration(
                index: 1, epoch: 1, voters: Array(ids[..<voterCount]),
                learners: Array(ids[voterCount..<voterCount + random.index(below: 2)]))
            group.leader = random.below(5) == 0 ? nil : group.voters[random.index(below: voterCount)]
            random.shuffle(&ids)
            let target = Array(ids[..<(1 + random.index(below: 4))])
            let change = GroupChange(target: target, leader: random.below(2) == 0 ? target[0] : nil)
            let all = Replicas(ids.map { ($0, .inSync) })
            var steps = 0
            while steps < 40 {
                guard case .step(let action, _) = change.next(group, all) else { break }
                steps += 1
                let before = group.voters.count
                switch action {
                case .create: Issue.record("created twice")
                case .addLearner(let id): group.learners.append(id)
                case .promote(let id, let demoted):
                    group.learners.removeAll { $0 == id }
                    group.voters.append(id)
                    if let demoted {
                        #expect(demoted != group.leader)
                        group.voters.removeAll { $0 == demoted }
                        group.learners.append(demoted)
                    }
                case .demote(let id):
                    #expect(id != group.leader)
                    group.voters.removeAll { $0 == id }
                    group.learners.append(id)
                case .removeLearner(let id):
                    #expect(group.learners.contains(id))
                    group.learners.removeAll { $0 == id }
                case .transferLeader(let id): group.leader = id
                }
                #expect(group.voters.count >= min(before, target.count) && !group.voters.isEmpty)
                #expect(group.learners.count <= 2)
            }
            #expect(change.next(group, all) == .done)
            #expect(group.voters.sorted() == target.sorted() && group.learners.isEmpty)
            if let leader = change.leader { #expect(group.leader == leader) }
        }
    }

    /// A new member replaces the one in its own rack. The new member that fits best between the others joins first.
    @Test func severalReplacementsKeepTheRacksApart() {
        // Members 1, 4, 7 are in r1, 2, 5, 8 in r2, and 3, 6, 9 in r3.
        func health(gone: Set<UInt64> = []) -> Replicas {
            Replicas(
                (1...9).map { (.fixture($0), gone.contains($0) ? .gone : .inSync) },
                domains: (0..<9).map { ["dc", "r\($0 % 3 + 1)"] })
        }
        let change = change([3, 4, 5])
        #expect(
            change.next(.fixture([2, 3, 1], learners: [4]), health())
                == .step(.promote(.fixture(4), demoting: .fixture(1)), .promoting))
        #expect(
            change.next(.fixture([1, 3, 2], learners: [5]), health())
                == .step(.promote(.fixture(5), demoting: .fixture(2)), .promoting))
        // Both may join. Member 2 is lost and goes first, and then only 5 has a rack for itself.
        #expect(change.next(.fixture([3, 1, 2]), health(gone: [2])) == .step(.addLearner(.fixture(5)), .adding))
        // Member 6 would always share a rack with 3.
        #expect(
            self.change([3, 6, 8]).next(.fixture([3, 2, 1]), health()) == .step(.addLearner(.fixture(8)), .adding))
    }
}
