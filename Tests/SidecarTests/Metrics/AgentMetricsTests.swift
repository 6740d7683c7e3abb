import Muster
import MusterAPI
import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster
@testable import Sidecar

@Suite(.realTime) struct AgentMetricsTests {
    private func metrics(of view: ClusterView = FakeSource.twoMembers, voters: [String] = ["n1"]) -> [Substring] {
        let queries = AgentQueries(source: FakeSource(view), cluster: "c", hasSeeds: false, voters: voters)
        return queries.metrics(MetricsRegistry()).split(separator: "\n")
    }

    @Test func onlyABrokerWithSeveralDisksHasTheirMetrics() {
        #expect(!metrics().contains { $0.contains("muster_disk_") })
        var view: ClusterView = FakeSource.twoMembers
        view.members[0].attributes?.facts.disks = DiskFacts(list: [
            DiskUse(path: "/a", capacity: 1_000, used: 900, state: .cordoned),
            DiskUse(path: "/b", capacity: 0, used: 0, state: .failed),
        ])
        let lines: [Substring] = metrics(of: view)
        #expect(lines.filter { $0.hasPrefix("muster_disk_used") } == [#"muster_disk_used_bytes{path="/a"} 900"#])
        #expect(lines.contains(#"muster_disk_state{path="/b",state="failed"} 1"#))
    }

    @Test func whatThereIsNow() {
        let lines = metrics()
        for line in [
            #"muster_members{state="alive"} 1"#, #"muster_members{state="dead"} 1"#, "muster_partitions 2",
            "muster_under_replicated_partitions 2", "muster_leaderless_partitions 1", "muster_unavailable_partitions 2",
            "muster_coordinator 1", "muster_coordinator_epoch 2", #"muster_holds{rule="stabilizing"} 1"#,
            #"muster_balancer_state{state="stalled"} 1"#, #"muster_balancer_state{state="ready"} 0"#,
            "muster_local_health_score 2", #"muster_moves{phase="catching_up"} 0"#, "muster_ready 0",
        ] {
            #expect(lines.contains { $0 == line }, "\(line)")
        }
    }

    /// `muster status` and Prometheus get the same numbers.
    @Test func partitionsAreCountedAsInTheStatus() {
        let status = AgentQueries(source: FakeSource(), cluster: "c", hasSeeds: false).status().partitions
        let lines = metrics()
        for line in [
            "muster_partitions \(status.total)", "muster_under_replicated_partitions \(status.underReplicated)",
            "muster_leaderless_partitions \(status.leaderless)",
        ] {
            #expect(lines.contains { $0 == line }, "\(line)")
        }
    }

    @Test func whatMoves() {
        let move = Move(
            partition: PartitionID(topic: "orders", index: 0), class: .recover, add: ["n3"], remove: ["n2"],
            leaderBefore: "n1", leaderAfter: "n1", bytes: 10, reasons: [Reason(rule: "lost", text: "n2 is dead")])
        func planned(_ state: PlanView.MoveState, done: UInt64, of total: UInt64) -> PlanView.MoveView {
            .init(move: move, state: state, bytesDone: done, bytesTotal: total, bytesPerSecond: .max)
        }
        var view = FakeSource.twoMembers
        view.plan = PlanView(
            epoch: 2, generation: 7,
            moves: [
                planned(.done, done: 10, of: 10), planned(.catchingUp, done: 4, of: 10),
                planned(.adding, done: 9, of: 3),
            ],
            refused: [], lowerBound: 0)
        let lines = metrics(of: view)
        for line in [
            #"muster_moves{phase="catching_up"} 1"#, #"muster_moves{phase="done"} 1"#, "muster_move_remaining_bytes 6",
            "muster_plan_version 7", "muster_refused_partitions 0",
        ] {
            #expect(lines.contains { $0 == line }, "\(line)")
        }
    }

    @Test func thePartitionsThatAreWrittenToAreNamed() {
        var view = FakeSource.twoMembers
        view.partitions[0].traffic = 4_096
        let name = "muster_partition_write_bytes_per_second"
        #expect(
            metrics(of: view).filter { $0.hasPrefix(name) } == ["\(name){partition=\"\(view.partitions[0].id)\"} 4096"])
    }

    @Test func onlyTheFiveHottestPartitionsAreListed() {
        var view = FakeSource.twoMembers
        var partition = view.partitions[0]
        view.partitions = [3, 0, 9, 1, 3, 7, 2, 8, 3, 1].enumerated().map { index, traffic in
            (partition.id, partition.traffic) = (PartitionID(topic: "t", index: index), UInt64(traffic))
            return partition
        }
        let load = ClusterLoad(view)
        #expect(load.hottest.map(\.partition.index) == [2, 7, 5, 0, 4])
        #expect(view.members.contains { load.record(of: $0).hottest == "t/2" })
    }

    @Test func nothingIsMadeUpBeforeTheNodeRuns() {
        let lines = metrics(of: ClusterView())
        #expect(lines.contains("muster_partitions 0"))
        #expect(!lines.contains { $0.contains("imbalance") || $0.contains("nan") || $0.contains("NaN") })
    }

    @Test func howPlansAreGettingOn() {
        var view = ClusterView()
        #expect(BalancerState(view, hasVoters: false) == .off && BalancerState(view, hasVoters: true) == .ready)
        view.coordination.holds = [HoldView(rule: "recover-delay", text: "", remaining: 5, subject: .node("n2"))]
        #expect(BalancerState(view, hasVoters: true) == .ready, "one node's replicas hold up nothing else")
        view.coordination.holds = [HoldView(rule: "stabilizing", text: "", remaining: 5)]
        #expect(BalancerState(view, hasVoters: true) == .starting)
        view.coordination.holds.append(HoldView(rule: "mass-failure", text: ""))
        #expect(BalancerState(view, hasVoters: true) == .stalled)
        #expect(BalancerState(view, hasVoters: false) == .off)
    }

    /// Every hold that an operator has ordered counts as a pause, and no other hold does.
    @Test func whatOperatorsHoldIsPaused() {
        let end = Instant(nanoseconds: 5)
        for hold in [Hold.paused, .rolledBack, .rollingBack, .cancelled(nil)] {
            var view = ClusterView()
            view.coordination.holds = [hold.view(at: Instant(nanoseconds: 0))]
            #expect(BalancerState(view, hasVoters: true) == .paused, "\(hold)")
            let lines = metrics(of: view).filter { $0.hasPrefix("muster_balancer_state{") && $0.hasSuffix(" 1") }
            #expect(lines == [#"muster_balancer_state{state="paused"} 1"#])
            #expect(!hold.view(at: end).isTrouble)
        }
        let others: [Hold] = [
            .noQuorum(missing: NameList(["b"]), voters: 3), .uncoordinated(voters: 3),
            .waitingForMembers(present: 1, expected: 3, silent: NameList([]), until: end),
            .uncertain(partitions: 2, expected: 3), .invalidInput("x"),
            .massFailure(missing: NameList(["b"]), known: 3, limit: 1),
            .minority(missing: NameList(["b"]), known: 3, percent: 50),
        ]
        for hold in others {
            var view = ClusterView()
            view.coordination.holds = [hold.view(at: Instant(nanoseconds: 0))]
            #expect([.stalled, .starting].contains(BalancerState(view, hasVoters: true)), "\(hold)")
            #expect(hold.view(at: end).isTrouble)
        }
        let settling = Hold.stabilizing(until: end).view(at: Instant(nanoseconds: 0))
        #expect(!settling.isTrouble)
    }
}
