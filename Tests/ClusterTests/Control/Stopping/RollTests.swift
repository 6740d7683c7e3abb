import Placement
import SWIM
import Testing

@testable import Cluster

extension Roll {
    /// This turn, with all nodes at one stage, or with `stages`.
    func shown(_ stage: RollView.Stage, _ stages: [RollView.Stage]? = nil) -> RollConductor.Shown {
        RollConductor.Shown(self, stage: stage, stages: stages ?? nodes.map { _ in stage })
    }
}

/// The conductor, formats and refusals of a rolling restart. The scenarios `roll-…` test its course.
@Suite struct RollTests {
    private func conductor(resuming former: Roll? = nil) throws -> RollConductor {
        try #require(
            RollConductor(RollPlan(nodes: ["a", "b", "c"], resuming: former), token: 1, timeout: .seconds(100)))
    }

    @Test func aConductorRestartsEachNodeOnceAndResumes() throws {
        var conductor = try conductor()
        #expect(conductor.next(after: nil, at: 0) == .give)
        conductor.noteGiven(at: 0)
        var rival = conductor.turn
        rival.token = 2
        #expect(conductor.next(after: rival.shown(.mayRestart), at: 1) == .wait)
        #expect(conductor.next(after: conductor.turn.shown(.mayRestart), at: 2) == .restart)
        #expect(conductor.next(after: conductor.turn.shown(.mayRestart), at: .seconds(11)) == .give)
        conductor.noteCommandsEnded(at: .seconds(11))
        #expect(
            conductor.next(after: conductor.turn.shown(.done), at: .seconds(12)) == .give
                && conductor.turn.nodes == ["b"])
        conductor.noteCommandsEnded(at: .seconds(13))
        #expect(try self.conductor(resuming: conductor.turn).turn == conductor.turn)
        #expect(conductor.turn.completing(["a", "c"]) == ["a", "b", "c"] && conductor.turn.completing(["a"]) == ["a"])
    }

    /// A broker that hangs seems to be recovering, and then awaits its restart again.
    @Test(arguments: [RollView.Stage.returning, .done])
    func anInterruptedRollKeepsItsTurnUntilTheNodeIsBack(last: RollView.Stage) throws {
        var conductor = try conductor()
        conductor.noteCommandsEnded(at: 0)
        conductor.noteGiven(at: 0)
        conductor.interrupt()
        for stage in [RollView.Stage.awaitingRestart, .recovering, .awaitingRestart, .recovering] {
            #expect(conductor.next(after: conductor.turn.shown(stage), at: 1) == .wait)
        }
        #expect(conductor.next(after: conductor.turn.shown(last), at: 2) == .end && conductor.turn.nodes == ["a"])
    }

    @Test func aTurnThatIsResumedWithARebootBeginsAgain() throws {
        var former = try conductor()
        former.noteCommandsEnded(at: 0)
        let resumed = RollConductor(
            RollPlan(nodes: ["a", "b", "c"], resuming: former.turn), token: 2, needsReboot: true, timeout: .seconds(100)
        )
        #expect(resumed?.turn.nodes == ["a"] && resumed?.turn.isRestarted == false)
    }

    @Test func aTurnIsRepeatedToAnAgentThatHasMissedIt() throws {
        var conductor = try conductor()
        let former = conductor.turn
        conductor.noteCommandsEnded(at: 0)
        conductor.noteGiven(at: 0)
        #expect(conductor.next(after: conductor.turn.shown(.recovering), at: .seconds(3)) == .wait)
        #expect(conductor.next(after: former.shown(.mayRestart), at: .seconds(3)) == .give)
    }

    @Test func aLostConnectionIsAFailureOnlyIfTheBrokerStaysUp() throws {
        var conductor = try conductor()
        conductor.noteCommandsEnded(disconnected: ["a"], at: 0)
        #expect(conductor.next(after: conductor.turn.shown(.recovering), at: .seconds(70)) == .give)
        #expect(conductor.next(after: conductor.turn.shown(.awaitingRestart), at: .seconds(70)) == .fail(.disconnected))
        #expect(!conductor.turn.isRestarted)
    }

    private func rack() throws -> RollConductor {
        var plan = RollPlan(nodes: ["a", "b"], racks: ["a": "x", "b": "x"])
        while plan.question != nil { plan.answer(conflict: nil) }
        return try #require(RollConductor(plan, token: 1, timeout: .seconds(100)))
    }

    @Test func aFailedRoundKeepsItsTurnUntilTheOtherNodesAreDown() throws {
        var conductor = try rack()
        conductor.noteCommandsEnded(failed: ["a"], at: 0)
        #expect(conductor.next(after: nil, at: 0) == .give)
        #expect(conductor.next(after: conductor.turn.shown(.awaitingRestart), at: 1) == .give)
        let down = conductor.turn.shown(.awaitingRestart, [.awaitingRestart, .recovering])
        #expect(conductor.next(after: down, at: 2) == .fail(.commandFailed) && !conductor.lastTurn.isRestarted)
    }

    @Test func onlyANodeWithALostConnectionHasToGoDownSoon() throws {
        var conductor = try rack()
        conductor.noteCommandsEnded(disconnected: ["b"], at: 0)
        let shown = conductor.turn.shown(.awaitingRestart, [.awaitingRestart, .recovering])
        #expect(conductor.next(after: shown, at: .seconds(70)) == .give)
        #expect(conductor.next(after: shown, at: .seconds(100)) == .fail(.notRestarted))
    }

    @Test func aRestartBeforeTheCommandIsNoEvidence() throws {
        var conductor = try conductor()
        #expect(conductor.next(after: conductor.turn.shown(.recovering), at: 0) == .fail(.restartedEarly))
    }

    @Test func restartRecordsHideNothingFromTheLastRelease() {
        let now = Instant(nanoseconds: 0)
        let restart = RestartRecord(node: "a", token: .max, bootEpoch: 7, run: 9, evidence: .newRun)
        let record = DirectiveEntry(
            .restart(restart), stamp: 3, author: MemberID(high: 1, low: 2), elapsed: 0, asOf: now)
        let voters = VoterList(["a", "b", "c"]).written(in: 4)
        let bytes = RunningTimes(directives: [record], voters: voters, observations: []).bytes(at: now)
        #expect(RunningTimes(restored: bytes).directives.map(\.restart) == [restart])
        // 0.8.0 reads restart records, but no drain that accepts stalls.
        let drain = DiskOrder(DiskName(node: "a", path: "/d"), isDrain: true, acceptsStalls: true)
        let newer = DirectiveEntry(.disk(drain), stamp: 3, author: MemberID(high: 1, low: 2), elapsed: 0, asOf: now)
        let later = RunningTimes(directives: [newer], voters: voters, observations: []).bytes(at: now)
        #expect(later.starts(with: RunningTimes(directives: [], voters: voters, observations: []).bytes(at: now)))
        let mark = RunningTimes.laterMark
        var reader = PacketReader(mark.span.bytes)
        let observation = try? Observation(from: &reader)
        #expect(observation == nil)
        // New voters compare this digest with that of the former ones.
        #expect(DirectiveRegister(restored: [record]).digest == DirectiveRegister().digest)
    }

    @Test func aRollThatPutTheQuorumLeaderLastIsResumed() {
        let order = Roll.order(["a", "b", "c", "d"], last: "b")
        #expect(order == ["a", "c", "d", "b"])
        for node in order {
            let turn = Roll(token: 1, list: Roll.list(of: order), nodes: [node], accepted: [])
            #expect(turn.completing(order.sorted()) == order)
            #expect(turn.completing(order.sorted().filter { $0 != node }) == order)
        }
    }

    @Test func rebootRecordsComeAfterAllThatTheLastReleaseReads() {
        let now = Instant(nanoseconds: 0)
        var roll = Roll(token: 1, list: 2, nodes: ["a"], accepted: [])
        roll.needsReboot = true
        let contents: [DirectiveEntry.Content] = [
            .roll(roll), .restart(RestartRecord(node: "a", token: 1, bootEpoch: 7, evidence: .newBoot, hostBoot: 5)),
            .restart(RestartRecord(node: "b", token: 0, bootEpoch: 7, run: 9, evidence: .newRun)),
        ]
        let records = contents.map {
            DirectiveEntry($0, stamp: 3, author: MemberID(high: 1, low: 2), elapsed: 0, asOf: now)
        }
        let restored = RunningTimes(restored: RunningTimes(directives: records).bytes(at: now)).directives
        #expect(restored.map(\.content) == contents)
        #expect(DirectiveRegister(restored: records).firstVersion == ProtocolVersion.oldest)
    }

    @Test(arguments: [HostStatus.Shutdown.later, .imminent])
    func otherStopsCountAScheduledShutdown(shutdown: HostStatus.Shutdown) throws {
        let harness = try ReplacementTests.settled(seed: 307)
        let id = harness.nodes[3].id
        func announce(_ shutdown: HostStatus.Shutdown?) {
            harness.announce(HostStatus(shutdown: shutdown), 3)
            harness.run(for: .seconds(10))
        }
        func isWaitedFor() -> Bool {
            [0, 1, 2, 4].contains { other in
                harness.nodes[0].brain.stopAnswer(for: harness.nodes[other].id, at: harness.now).earlier == [id]
            }
        }
        announce(shutdown)
        #expect(isWaitedFor())
        #expect(harness.view(of: 0).partitions.contains { $0.group?.leader == id } == (shutdown == .later))
        announce(nil)
        #expect(!isWaitedFor())
    }

    @Test func aScheduledShutdownNamesTheOthersThatAreImminent() throws {
        let harness = try ReplacementTests.settled(seed: 307)
        for index in 0...2 { harness.announce(HostStatus(shutdown: .imminent), index) }
        harness.run(for: .seconds(10))
        let warning = try #require(harness.view(of: 0).warnings.first { $0.rule == "shutdown-scheduled" })
        #expect(warning.text.hasPrefix("a shutdown is scheduled on a, and "), "\(warning.text)")
        #expect(warning.text.contains("are about to stop too"), "\(warning.text)")
    }

    @Test func onlyARestartThatWorsensAFaultHasAnObstacle() throws {
        let harness = try ReplacementTests.settled(seed: 307)
        func obstacle(_ index: Int, _ name: String) -> RollObstacle? {
            let answer = harness.nodes[0].brain.stopAnswer(for: harness.nodes[index].id, at: harness.now)
            return RollObstacle(toRestarting: name, answer, in: harness.view(of: 0))
        }
        #expect(obstacle(3, "d") == nil)
        harness.command(.direct(.pause), 0)
        harness.crashBroker(2)
        harness.command(.brokerAbsent, 2)
        harness.run(for: .seconds(3))
        #expect(obstacle(2, "c") == nil && obstacle(3, "d") != nil)
        harness.crash(2)
        harness.run(for: .seconds(20))
        #expect(obstacle(2, "c") == .agentMissing)
        let needed = [1, 3].map { harness.nodes[0].brain.isLastVoter(harness.nodes[$0].id) }
        #expect(needed == [true, false])
    }
}
