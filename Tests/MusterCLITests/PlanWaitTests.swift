import MusterAPI
import Testing

@testable import MusterCLI

@Suite struct PlanWaitTests {
    private func status(
        coordinator: String? = "n1", holds: [HoldRecord] = [], underReplicated: Int = 0, left: Int = 0,
        plan: PlanRecord? = nil
    ) -> Status {
        var status = Status(
            version: "1", cluster: "c", name: "n1", id: "", address: "", processID: 1, uptimeSeconds: 1, ready: true,
            members: .init(alive: 3, suspect: 0, dead: 0, left: 0),
            partitions: .init(total: 4, underReplicated: underReplicated, leaderless: 0),
            coordination: .init(coordinator: coordinator, epoch: 1, isLocal: true, holds: holds),
            moves: plan.map { plan in
                .init(
                    waiting: plan.moves.count { $0.state == .waiting }, running: 0,
                    done: plan.moves.count { $0.state == .done }, failed: 0, bytesDone: 0, bytesTotal: 0,
                    bytesPerSecond: 0)
            }, refused: plan?.refusedByReason ?? [],
            directives: left == 0
                ? []
                : [
                    DirectiveRecord(
                        request: DirectiveRequest(.drain, node: "n2"), author: "n1", ageSeconds: 1, state: .active,
                        left: left)
                ], stateDigest: "",
            traffic: .init(packetsSent: 0, packetsReceived: 0, bytesSent: 0, bytesReceived: 0, dropped: [:]),
            membership: ProtocolRecord(localHealth: 0, localHealthLimit: 8), replication: ReplicationRecord())
        status.faults = underReplicated == 0 ? [] : [FaultRecord(rule: "under-replicated", text: "", subject: "group")]
        if !status.refused.isEmpty {
            status.faults?.append(FaultRecord(rule: "cannot-place", text: "", subject: "plan"))
        }
        return status
    }

    private func plan(_ states: [PlanRecord.MoveState], isInfeasible: Bool = false) -> PlanRecord {
        PlanRecord(
            epoch: 1, generation: 1,
            moves: states.enumerated().map { index, state in
                PlanRecord.Move(
                    topic: "t", index: index, class: .drain, add: ["n3"], remove: ["n2"], leaderBefore: nil,
                    leaderAfter: nil, state: state, bytesDone: 0, bytesTotal: 1, reasons: [])
            },
            refused: isInfeasible
                ? [.init(topic: "t", index: 9, reason: .init(rule: "no-node", text: "nobody may hold it"))] : [],
            lowerBound: 0)
    }

    /// Right after a new disk was opened, `muster rebalance` said that there was no move to make.
    @Test func aRebalanceWaitsForAProposalThatIsAboutToCome() {
        #expect(status().proposalDelay == nil)
        #expect(status(holds: [HoldRecord(rule: "stabilizing", text: "", remainingSeconds: 3)]).proposalDelay != nil)
        var moving = status(plan: plan([.waiting]))
        #expect(moving.proposalDelay == "leaders are moving")
        moving.moves?.bytesTotal = 1
        #expect(moving.proposalDelay == nil)
        for (work, waits) in [("settling", true), ("proposed", false), ("idle", false)] {
            var uneven = status()
            uneven.disks = ["n1": DisksRecord(list: [], work: work, moves: 7, bytes: 1)]
            #expect((uneven.proposalDelay != nil) == waits)
        }
    }

    /// The refusals of a plan that has just ended may be gone in the next one.
    @Test func aRefusalBetweenTwoPlansEndsNoWait() {
        var blockage = Blockage()
        let start = ContinuousClock.now
        let results = [(0, true), (4, false), (6, true), (10, true), (11, true)].map {
            blockage.lasts($1, at: start + .seconds($0))
        }
        #expect(results == [false, false, false, false, true])
    }

    @Test func verdicts() {
        let paused = HoldRecord(rule: "paused", text: "paused")
        let delay = HoldRecord(rule: "recover-delay", text: "n3 is dead", subject: "n3", remainingSeconds: 60)
        #expect(PlanVerdict(status()) == .nothingToDo)
        for (rule, verdict) in [("group-down", PlanVerdict.movesToMake), ("disk-failed", .infeasible)] {
            var faulty = status()
            faulty.faults = [FaultRecord(rule: rule, text: "", subject: "broker", needsOperator: rule == "disk-failed")]
            #expect(PlanVerdict(faulty) == verdict)
        }
        #expect(PlanVerdict(status(plan: plan([.done, .done]))) == .nothingToDo)
        #expect(PlanVerdict(status(plan: plan([.done, .waiting]))) == .movesToMake)
        #expect(PlanVerdict(status(plan: plan([.done, .stalled, .cancelled]))) == .nothingToDo)
        #expect(PlanVerdict(status(plan: plan([.done], isInfeasible: true))) == .infeasible)
        #expect(PlanVerdict(status(holds: [paused], plan: plan([.waiting]))) == .held)
        #expect(PlanVerdict(status(holds: [paused])) == .held)
        #expect(PlanVerdict(status(holds: [delay], plan: plan([.done]))) == .movesToMake)
        #expect(PlanVerdict(status(underReplicated: 1, plan: plan([.done]))) == .movesToMake)
        #expect(PlanVerdict(status(left: 3)) == .movesToMake, "a drain whose plan is not made yet")
        #expect(PlanVerdict(status(coordinator: nil, plan: plan([.done]))) == .stale)
        var unknown = status()
        unknown.unreadyReason = "the broker has not reported yet"
        #expect(PlanVerdict(unknown) == .stale)
        // No move waits for a flapping node, and its hold does not hide what is infeasible.
        let flapping = HoldRecord(rule: "flapping", text: "n3 came and went", subject: "n3", remainingSeconds: 500)
        #expect(PlanVerdict(status(holds: [flapping], plan: plan([.done]))) == .nothingToDo)
        #expect(PlanVerdict(status(holds: [flapping], plan: plan([.done], isInfeasible: true))) == .infeasible)
    }

    @Test func aQuorumThatAwaitsABrokerIsNotInfeasible() {
        var state = status()
        state.refused = [.init(partition: "t/0", count: 1, reason: .init(rule: "group-without-majority", text: ""))]
        #expect(PlanVerdict(state) == .infeasible)
        state.faults = [FaultRecord(rule: "broker-silent", text: "", subject: "broker")]
        #expect(PlanVerdict(state) == .movesToMake)
        state.refused.append(.init(partition: "t/1", count: 1, reason: .init(rule: "no-node", text: "")))
        #expect(PlanVerdict(state) == .infeasible)
    }

    @Test func anAgentThatIsNotReadyGivesNoAdviceDuringTheWait() {
        var state = status(coordinator: nil, holds: [HoldRecord(rule: "no-quorum", text: "force the voters")])
        #expect(PlanCommand.Wait.progress(state).contains { $0.text.contains("force the voters") })
        state.unreadyReason = "no packets"
        #expect(PlanCommand.Wait.progress(state).map(\.text) == ["not ready: no packets"])
    }

    /// A wait for an impossible drain ends with the reason, once it is certain that nothing more will happen.
    @Test func anImpossibleDrainIsNotWaitedFor() {
        let request = DirectiveRequest(.drain, node: "n2")
        let stuck = status(left: 3, plan: plan([.done], isInfeasible: true))
        let record = stuck.directives[0]
        var outlook = DirectiveOutlook(request)
        let start = ContinuousClock.now
        #expect(outlook.look(at: record, stuck, now: start) == .open)
        #expect(outlook.obstacle?.hasPrefix("n2 cannot be drained: 3 replicas have nowhere to go\n") == true)
        // A move in between starts the time again.
        let moving = status(left: 3, plan: plan([.waiting], isInfeasible: true))
        #expect(outlook.look(at: record, moving, now: start + .seconds(4)) == .open && outlook.obstacle == nil)
        #expect(outlook.look(at: record, stuck, now: start + .seconds(6)) == .open)
        guard case .ended(let text) = outlook.look(at: record, stuck, now: start + .seconds(11)) else {
            Issue.record("it is still waited for")
            return
        }
        #expect(text.contains("cannot place t/9: nobody may hold it"))
    }

    /// A wait for maintenance ends when the node leads nothing.
    @Test func aNodeThatLeadsNothingMayBeStopped() {
        let request = DirectiveRequest(.maintenance, node: "n2", seconds: 60)
        var record = DirectiveRecord(request: request, author: "n1", ageSeconds: 1, state: .active, left: 2)
        var outlook = DirectiveOutlook(request)
        #expect(DirectiveText.line(record).hasPrefix("maintenance n2: 2 leaders left"))
        #expect(outlook.look(at: record, status(), now: .now) == .open)
        record.left = 0
        #expect(outlook.look(at: record, status(), now: .now) == .done)
    }

    /// A move that is under way, in a terminal of 80 columns.
    @Test func aPlanFitsATerminal() {
        var record = plan([.catchingUp, .waiting])
        record.moves[0].bytesDone = 42
        record.moves[0].bytesTotal = 100
        record.moves[0].bytesPerSecond = 12 << 20
        record.moves[0].remainingSeconds = 15
        record.moves[0].reasons = [.init(rule: "node-draining", text: "n2 is being drained")]
        record.moves[1].wait = .init(rule: "budget", text: "n3 receives 2 of 2")
        let text = PlanTable.report(record, isColoured: false)
        #expect(
            text.contains("t/0        drain  n2 > n3  catchingUp     42%  42 B of 100 B; 12.0 MiB/s; 15s left; n2 is"))
        #expect(text.contains("waits: n3 receives 2 of 2"))
    }

    /// Holds come before directives, and running moves before finished ones. Long texts continue on the next line.
    @Test func whatMattersComesFirst() throws {
        var record = plan([.done, .waiting, .catchingUp], isInfeasible: true)
        record.directives = status(left: 3).directives
        record.holds = [
            .init(rule: "recover-delay", text: "n3 is dead and may come back; its replicas wait", remainingSeconds: 61)
        ]
        let text = PlanTable.report(record, isColoured: false, width: 60)
        #expect(
            text.hasPrefix(
                """
                plan 1.1: 1 of 3 moves done, 3 replicas to copy
                cannot place  t/9: nobody may hold it
                held          recover-delay: n3 is dead and may come back;
                              its replicas wait (1m01s left)
                directive     drain n2: 3 replicas left (accepted by n1 1.0s
                              ago)

                """))
        let places = try ["t/2 ", "t/1 ", "t/0 "].map { try #require(text.firstRange(of: $0)).lowerBound }
        #expect(places == places.sorted())
    }

    /// Of a large plan only the first moves are shown, with the number of the others.
    @Test func aLargePlanIsNotAScreenful() {
        var record = plan(Array(repeating: .waiting, count: 3000) + [.adding])
        record.holds = (0..<30).map { HoldRecord(rule: "recover-delay", text: "n\($0) is away", subject: "n\($0)") }
        let text = PlanTable.report(record, isColoured: false, most: 40, width: nil)
        #expect(text.split(separator: "\n").count < 60)
        #expect(text.contains("t/3000 ") && text.hasSuffix("\n… and 2961 more moves; --all shows them"))
        #expect(text.contains("held  … and 18 more: --output json has all"))
        #expect(PlanTable.report(record, isColoured: false, width: nil).split(separator: "\n").count > 3030)
    }

    @Test func whatIsDoneIsToldAsDone() {
        #expect(PlanTable.summary(plan([.done, .done])) == "plan 1.1: 2 of 2 moves done, 2 replicas copied")
        var move = plan([.done]).moves[0]
        move.remove = []
        move.leaderAfter = "n3"
        move.reasons = [.init(rule: "replica-missing", text: "0 of 3 replicas exist")]
        #expect(MoveText.note(move) == "new partition")
        let uncordon = DirectiveRecord(
            request: DirectiveRequest(.uncordon, node: "n1"), author: "n1", ageSeconds: 1, state: .void,
            reason: .init(rule: "done", text: "it took effect immediately"))
        #expect(DirectiveText.line(uncordon) == "uncordon n1: done (accepted by n1 1.0s ago)")
    }

    @Test func whatABrokerRefusesStandsBelowTheMoves() {
        var moves = Status.Moves(
            waiting: 0, running: 2, done: 0, failed: 0, bytesDone: 0, bytesTotal: 0, bytesPerSecond: 0)
        #expect(MoveText.rows(moves, holds: []).count == 1)
        let reason = ReasonRecord(rule: "broker-refuses", text: "the broker on n2 rejected it: no leader")
        moves.refused = [RefusalRecord(partition: "orders/3", count: 2, reason: reason)]
        let text = "orders/3 and 1 more: the broker on n2 rejected it: no leader"
        #expect(MoveText.rows(moves, holds: []).last?.map(\.text) == ["refused", text])
        #expect(MoveText.lines(moves, holds: []).map(\.text).last == "refused: " + text)
    }

    @Test func finishedMovesAreNoProgressOfAnOperationWithWorkLeft() {
        var moves = Status.Moves(
            waiting: 0, running: 0, done: 67, failed: 0, bytesDone: 0, bytesTotal: 0, bytesPerSecond: 0)
        #expect(MoveText.areOfEarlierPlan(moves, left: 257) && !MoveText.areOfEarlierPlan(moves, left: 0))
        moves.running = 1
        #expect(!MoveText.areOfEarlierPlan(moves, left: 257))
    }

    @Test func aTimeThatTheAgentWithholdsIsNotEstimated() {
        var moves = Status.Moves(
            waiting: 0, running: 2, done: 0, failed: 0, bytesDone: 0, bytesTotal: 5 << 20, bytesPerSecond: 1 << 20)
        moves.repairs = 1
        #expect(MoveText.summary(moves).text.hasSuffix("copied, 1.0 MiB/s"))
    }

    /// While all moves are held, no remaining time is shown.
    @Test func noTimeIsPromisedForWhatIsHeld() {
        var moves = Status.Moves(
            waiting: 9, running: 3, done: 0, failed: 0, bytesDone: 1 << 20, bytesTotal: 5 << 20, bytesPerSecond: 1 << 20
        )
        moves.remainingSeconds = 4
        #expect(MoveText.summary(moves).text.hasSuffix("1.0 MiB/s, 4.0s left"))
        let paused = HoldRecord(rule: "paused", text: "plans are paused")
        #expect(MoveText.summary(moves, holds: [paused]).text.hasSuffix("copied, 1.0 MiB/s"))
    }
}
