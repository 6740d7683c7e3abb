import Placement
import SWIM
import Testing

@testable import Cluster

/// Which moves may be under way at the same time.
@Suite struct MoveBudgetTests {
    /// Groups of voters 1, 2 and 3, led by `leaders`, each with a move of one replica to one of `targets`.
    private func bench(
        _ class: Move.Class = .recover, targets: [UInt64], leaders: [UInt64]? = nil, bytes: UInt64 = 1_000,
        _ configure: (inout ClusterConfiguration) -> Void
    ) -> Workbench {
        var bench = Workbench {
            $0.maximumMovesIn = 100
            $0.maximumMovesOut = 100
            configure(&$0)
        }
        bench.setStates([3: .dead])
        for (index, target) in targets.enumerated() {
            let leader = leaders?[index] ?? 1
            bench.setGroup(index, voters: [1, 2, 3], leader: leader)
            bench.add(index, `class`, add: [target], remove: [3], target: [1, 2, target], bytes: bytes)
        }
        return bench
    }

    @Test func aNodeReceivesSoManyReplicas() {
        var bench = bench(targets: [4, 4, 4, 5]) { $0.maximumMovesIn = 2 }
        bench.look()
        #expect(bench.active == [0, 1, 3])
        #expect(bench.wait(2) == "budget: n4 is already receiving 2 replicas (limit 2)")
        #expect(bench.wait(0) == nil)
        // When one of them is done, the next one starts.
        bench.setGroup(0, voters: [1, 2, 4], configuration: 2)
        bench.look(after: .seconds(1))
        #expect(bench.state(0) == .done && bench.active == [1, 2, 3] && bench.wait(2) == nil)
    }

    @Test func soManyReplicasAreCopiedFromANode() {
        var bench = bench(targets: [4, 5, 6, 7], leaders: [1, 1, 1, 2]) { $0.maximumMovesOut = 2 }
        bench.look()
        #expect(bench.active == [0, 1, 3])
        #expect(bench.wait(2) == "budget: n1 is already sending 2 replicas (limit 2)")
    }

    @Test func aRackReceivesSoManyReplicas() {
        var bench = bench(targets: [4, 7, 4, 5]) { $0.maximumRackMovesIn = 2 }
        bench.look()
        #expect(bench.active == [0, 1, 3])
        #expect(bench.wait(2) == "budget: rack dc/r1 is already receiving 2 replicas (limit 2)")
    }

    @Test func soManyReplicasAreCopiedFromARack() {
        var bench = bench(targets: [4, 5, 6], leaders: [1, 1, 2]) { $0.maximumRackMovesOut = 1 }
        bench.look()
        #expect(bench.active == [0, 2])
        #expect(bench.wait(1) == "budget: rack dc/r1 is already sending 1 replica (limit 1)")
    }

    @Test func theClusterHasABudget() {
        var bench = bench(targets: [4, 5, 6]) { $0.maximumMoves = 2 }
        bench.look()
        #expect(bench.active == [0, 1] && bench.wait(2) == "budget: the cluster is already running 2 moves (limit 2)")
    }

    /// Copies that only balance leave room: a recovery to the same node does not wait for them.
    @Test func balanceNeverStarvesRecovery() {
        var bench = bench(.balance, targets: [4, 4, 4], leaders: [1, 2, 1], bytes: 2 * MoveTime.smallCopy) {
            $0.maximumMovesIn = 4
            $0.maximumMoves = 4
            $0.recoveryShare = 50
        }
        bench.look()
        #expect(bench.active == [0, 1])
        // The reason names the configured limit.
        #expect(
            bench.wait(2) == "budget: the cluster is already running 2 moves (limit 4, 2 reserved for repairs)")
        for index in 3...5 {
            bench.setGroup(index, voters: [1, 2, 3])
            bench.add(index, .recover, add: [4], remove: [3], target: [1, 2, 4])
        }
        bench.look()
        #expect(bench.active == [0, 1, 3, 4] && bench.wait(2)?.hasPrefix("recovery-first") == true)
    }

    /// Recoveries keep to their share while other moves wait that may start. Otherwise they use everything.
    @Test func recoveryNeverStarvesOthers() {
        func active(drains: Int, share: Int = 50) -> [Int] {
            var bench = bench(targets: [4, 4, 4, 4, 4]) {
                $0.maximumMovesIn = 4
                $0.recoveryShare = share
            }
            for index in 5..<5 + drains {
                bench.setGroup(index, voters: [1, 2, 3])
                bench.add(index, .drain, add: [4], remove: [3], target: [1, 2, 4])
            }
            bench.look()
            return bench.active
        }
        #expect(active(drains: 0) == [0, 1, 2, 3])
        #expect(active(drains: 3) == [0, 1, 5, 6])
        #expect(active(drains: 3, share: 75) == [0, 1, 2, 5])
        #expect(active(drains: 3, share: 100) == [0, 1, 2, 5])
        #expect(active(drains: 3, share: 0) == [0, 5, 6, 7])
    }

    @Test func nothingIsBalancedWhileReplicasAreMissing() {
        var bench = bench(.balance, targets: [4, 5]) { _ in }
        bench.setGroup(2, voters: [1, 2, 3])
        bench.add(2, .recover, add: [6], remove: [3], target: [1, 2, 6])
        bench.setGroup(3, voters: [1, 2, 3])
        bench.add(3, .spread, add: [6], remove: [3], target: [1, 2, 6])
        bench.setGroup(4, voters: [1, 2, 3])
        bench.add(4, .leader, target: [2, 1, 3], leader: 2, for: .balance)
        bench.setGroup(5, voters: [1, 2, 3])
        bench.add(5, .leader, target: [2, 1, 3], leader: 2, for: .leadership)
        bench.setGroup(6, voters: [1, 2, 3, 4])
        bench.add(6, .balance, remove: [4], target: [1, 2, 3])
        bench.look()
        // Leaders that must not lead any more are replaced at once, and surplus replicas are removed at once.
        #expect(bench.active == [2, 3, 5, 6])
        #expect([0, 1, 4].allSatisfy { bench.wait($0)?.hasPrefix("recovery-first: ") == true })
        bench.setGroup(2, voters: [1, 2, 6], configuration: 2)
        bench.look()
        #expect(bench.active == [0, 1, 3, 4, 5, 6])
        // A dead node that may return is missing, too.
        bench = self.bench(.balance, targets: [4]) { _ in }
        bench.setStates([3: .dead])
        bench.survey()
        bench.look()
        #expect(bench.active == [] && bench.wait(0)?.hasPrefix("recovery-first: ") == true)
    }

    @Test func aBrakeHoldsEverything() {
        var bench = bench(targets: [4]) { _ in }
        bench.look(brake: Workbench.massFailure)
        #expect(bench.active == [] && bench.wait(0) == "held: blocked by mass-failure")
        bench.look(brake: .paused)
        #expect(bench.wait(0) == "paused: moves are paused")
        bench.setStates([3: .dead, 9: .left])
        bench.look(isCurrent: false)
        #expect(bench.wait(0)?.hasPrefix("superseded: ") == true)
    }

    @Test func onlySoManyReasonsAreTold() {
        let count = Scale().mostExplained + 10
        var bench = bench(targets: Array(repeating: 4, count: count)) { $0.maximumMovesIn = 1 }
        bench.look()
        #expect(bench.active == [0])
        #expect(bench.wait(Scale().mostExplained) == "budget: n4 is already receiving 1 replica (limit 1)")
        #expect(bench.wait(count - 1)?.hasPrefix("behind: ") == true)
    }

    // MARK: - Bytes

    /// A move of any size gets its turn, and then its bytes have to be paid for.
    @Test func bytesAreSpentOverTime() {
        var bench = Workbench {
            $0.maximumBytesPerSecond = 1_000
            $0.maximumMovesIn = 100
            $0.maximumMovesOut = 100
        }
        bench.setStates([3: .dead])
        for index in 0..<4 {
            bench.setGroup(index, voters: [1, 2, 3])
            bench.add(index, .recover, add: [4], remove: [3], target: [1, 2, 4], bytes: 10_000)
        }
        bench.look()
        #expect(
            bench.active == [0] && bench.wait(1) == "bytes-budget: the throttle of 1kB/s is reached")
        #expect(bench.move(0)?.transfer?.step?.bytesPerSecond == 1_000)
        for _ in 0..<9 { bench.look(after: .seconds(1)) }
        #expect(bench.active == [0])
        bench.look(after: .seconds(1))
        bench.look(after: .milliseconds(1))
        #expect(bench.active == [0, 1])
        for _ in 0..<10 { bench.look(after: .seconds(1)) }
        bench.look(after: .milliseconds(1))
        #expect(bench.active == [0, 1, 2])
    }

    /// If a target dies, only the bytes that were copied are paid for. The same holds if a reported size was wrong.
    @Test func whatWasNotCopiedIsGivenBack() {
        var bench = Workbench {
            $0.maximumBytesPerSecond = 1_000
            $0.maximumMovesIn = 10
        }
        for index in 0..<2 {
            bench.setGroup(index, voters: [1, 2, 3], size: 1_000_000)
            bench.add(index, .recover, add: [4], remove: [3], target: [1, 2, 4], bytes: index == 0 ? 1 << 48 : 1_000)
        }
        bench.setStates([3: .left])
        bench.look()
        bench.setGroup(0, voters: [1, 2, 3], learners: [(4, 2_500)], configuration: 2, size: 1_000_000)
        bench.look(after: .seconds(1))
        #expect(bench.active == [0])
        bench.setStates([3: .left, 4: .left])
        _ = bench.coordinator.situation.directives.merge(.fixture(.confirm, author: 4, lost: 4), at: bench.now)
        bench.look()
        #expect(bench.state(0) == .failed && bench.active == [])
        // 2,500 bytes were copied, of which two seconds have paid for 2,000.
        bench.setStates([3: .left])
        bench.look(after: .seconds(1))
        bench.look()
        #expect(bench.active == [1], "\(bench.wait(1) ?? "")")
    }

    @Test func withoutALimitNothingIsSaidOfBytes() {
        var bench = bench(targets: [4]) { _ in }
        bench.look()
        #expect(bench.active == [0] && bench.action(0) != nil && bench.move(0)?.transfer?.step?.bytesPerSecond == nil)
    }
}
