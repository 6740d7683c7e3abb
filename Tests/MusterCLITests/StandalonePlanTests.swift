import MusterAPI
import Placement
import SWIM
import Sidecar
import Testing

@testable import Cluster
@testable import MusterCLI

/// What the commands without agents make of a poll.
@Suite struct StandalonePlanTests {
    private static let start: Instant = Instant(nanoseconds: .seconds(1_000))

    private func group(_ index: Int, on list: [Int], bytes: UInt64 = 1_000) -> Look.Group {
        let names: [String] = list.map(String.init)
        var group: Look.Group = Look.Group(
            PartitionID(topic: "orders", index: index), wants: list.count, leader: names[0],
            members: names.sorted().map { Look.Member(name: $0, lag: 0) })
        (group.key, group.voting, group.order, group.prefers) = (["orders"], .none, names, names[0])
        (group.bytes, group.needs) = (bytes, min(2, list.count))
        return group
    }

    /// Of five brokers.
    private func poll(
        _ groups: [Look.Group], down: String? = nil, cordoned: String? = nil, controllers: [String: UInt64?] = [:]
    ) -> ClusterPoll {
        var look: Look = Look(Look.Heading(node: "1"), groups: groups)
        (look.heading.relays, look.heading.cancels, look.heading.batch) = (true, true, 1_000)
        (look.rules.cluster, look.rules.nodes) = ("this", ["1", "2", "3", "4", "5"])
        for index in groups.indices {
            look.groups[index].members = groups[index].members.map {
                $0.name == down ? .init(name: $0.name, lag: nil) : $0
            }
        }
        if !controllers.isEmpty {
            let members: [Look.Member] = controllers.map { .init(name: $0.key, lag: $0.value) }.sorted {
                $0.name < $1.name
            }
            look.watched = [.init(.init(kind: "quorum", key: [], name: "controllers"), leader: "1", members: members)]
            look.watched[0].isRelayed = true
        }
        let brokers: [ClusterPoll.Broker] = look.rules.nodes.filter { $0 != down }.map {
            ClusterPoll.Broker(name: $0, rules: BrokerRules(), isDrained: $0 == cordoned)
        }
        return ClusterPoll(look, brokers: brokers)
    }

    private func run(_ operation: ClusterOperation, _ poll: ClusterPoll) -> StandaloneRun {
        var configuration: ClusterConfiguration = ClusterConfiguration()
        configuration.managedPatterns = ["*"]
        return StandaloneRun(operation, after: poll, configuration: configuration, at: Self.start)
    }

    private func entry(_ index: Int, from former: [Int]?, to list: [Int]) -> SavedPlan.Entry {
        SavedPlan.Entry(
            partition: PartitionID(topic: "orders", index: index), replicas: list.map(String.init),
            former: former?.map(String.init))
    }

    private func refusal(of plan: SavedPlan, _ poll: ClusterPoll) -> String {
        run(.apply(plan), poll).preflight.objectionToCommand?.reason.text ?? ""
    }

    // MARK: - Health

    private func health(_ poll: ClusterPoll) -> String {
        var configuration = ClusterConfiguration()
        configuration.managedPatterns = ["*"]
        let verdict = StandaloneHealth(poll, configuration: configuration)
        #expect(verdict.isHealthy == verdict.headline.hasPrefix("healthy: "))
        return verdict.headline
    }

    @Test func healthFollowsPartitionsAndControllers() {
        let groups = [group(0, on: [1, 2, 3])]
        #expect(
            health(poll(groups, cordoned: "4", controllers: ["1": 0, "8": 0])) == "healthy: 5 brokers, 1 partition")
        #expect(health(poll(groups, down: "5")) == "healthy: 4 brokers, 1 partition")
        #expect(health(poll(groups, down: "3")).hasPrefix("not healthy: no response from node 3"))
        #expect(health(poll(groups, controllers: ["1": 0, "8": 0, "9": nil])).contains("controller 9 is down"))
        var behind = groups
        behind[0].members[1] = Look.Member(name: "2", lag: 5)
        #expect(health(poll(behind)).contains("1 partition with too few replicas in sync (lagging on node 2)"))
        behind[0].members[2] = Look.Member(name: "3", lag: 5)
        #expect(health(poll(behind)).contains("below min.insync.replicas"))
    }

    @Test func healthFollowsEachDisk() {
        func health(_ change: (inout BrokerRules) -> Void) -> String {
            let whole = poll([group(0, on: [1, 2, 3])])
            var brokers = whole.brokers
            var rules = BrokerRules()
            change(&rules)
            brokers[1].rules = rules
            return self.health(ClusterPoll(whole.look, brokers: brokers))
        }
        func disks(_ free: UInt64) -> BrokerDisks {
            BrokerDisks([.init(path: "/a", capacity: 100, free: 90), .init(path: "/b", capacity: 100, free: free)])
        }
        #expect(health { $0.disks = disks(6) }.hasPrefix("healthy"))
        #expect(health { $0.disks = disks(5) }.hasPrefix("not healthy: /b of node 2 is 95 % full or more"))
        #expect(health { $0.room = .init(capacity: 100, free: 2) }.hasPrefix("not healthy: the disk of node 2 is 95 %"))
        #expect(health { $0.failedDisks = ["/b"] }.hasPrefix("not healthy: a disk of node 2 has failed (/b)"))
    }

    // MARK: - Saved plans

    @Test func aPlanThatKafkaWouldNotCarryOutIsRefused() {
        let groups: [Look.Group] = [group(0, on: [1, 2, 3])]
        let plan: SavedPlan = SavedPlan(entries: [entry(0, from: [1, 2, 3], to: [1, 2, 4])])
        #expect(refusal(of: plan, poll(groups)) == "")
        #expect(refusal(of: plan, poll(groups, down: "3")) == "")
        #expect(refusal(of: plan, poll(groups, down: "4")).contains("on broker 4, which is down"))
        #expect(refusal(of: plan, poll(groups, down: "2")).contains("broker 2 is down"))
        #expect(refusal(of: plan, poll(groups, cordoned: "4")).contains("'muster uncordon 4'"))
        #expect(refusal(of: SavedPlan(entries: plan.entries, uncordons: ["4"]), poll(groups, cordoned: "4")) == "")
        #expect(refusal(of: SavedPlan(entries: plan.entries, cluster: "that"), poll(groups)).contains("cluster that"))
        #expect(refusal(of: plan, poll([group(0, on: [1, 2, 5])])).hasPrefix("orders/0 is on 1,2,5, but the plan"))
        #expect(refusal(of: plan, poll([group(1, on: [1, 2, 3])])).hasPrefix("orders/0 does not exist"))
        #expect(refusal(of: SavedPlan(entries: [entry(0, from: nil, to: [9])]), poll(groups)).contains("broker 9"))
        #expect(refusal(of: SavedPlan(entries: [entry(0, from: nil, to: [1])]), poll(groups)).contains("min.insync"))
    }

    @Test func aPlanMayNameTheOnlyDirectoryOfABroker() throws {
        var moved = entry(0, from: [1, 2], to: [1, 3])
        moved.disks = [DiskName(node: "1", path: "/data"), DiskName(node: "3", path: "/data")]
        moved.formerDisks = [DiskName(node: "1", path: "/data"), DiskName(node: "2", path: "/data")]
        let plan = SavedPlan(entries: [moved])
        #expect(refusal(of: plan, poll([group(0, on: [1, 2])])) == "")
        let back = run(.apply(try #require(plan.rollback)), poll([group(0, on: [1, 3])]))
        #expect(back.preflight.findings.isEmpty && back.moves.map(\.add) == [["2"]])
    }

    @Test func aBrokerThatKeepsReplicasIsNotCordoned() {
        let plan: SavedPlan = SavedPlan(entries: [entry(0, from: [1, 3], to: [1, 4])], cordons: ["3"])
        #expect(run(.apply(plan), poll([group(0, on: [1, 3])])).operation.cordoned == ["3"])
        let later: StandaloneRun = run(.apply(plan), poll([group(0, on: [1, 3]), group(1, on: [3, 2])]))
        #expect(later.operation.cordoned.isEmpty)
        #expect(later.preflight.findings.contains { $0.reason.text.hasPrefix("broker 3 keeps replicas") })
    }

    /// The outcome of a run whose moves Kafka has made by the second poll.
    private func outcome(of operation: ClusterOperation, _ first: ClusterPoll, then second: ClusterPoll)
        -> StandaloneRun.Outcome?
    {
        var run = run(operation, first)
        #expect(run.preflight.objectionToCommand == nil)
        run.start(resuming: nil, at: Self.start)
        for second in (1...5).map({ (poll: second, at: Self.start + .seconds($0)) }) {
            while let action = run.next(at: second.at) {
                if case .exit(let outcome, _) = action { return outcome }
                guard case .poll = action else { continue }
                run.pollEnded(second.poll.changes(since: run.look), beganAt: second.at, at: second.at)
            }
        }
        return nil
    }

    @Test func aRebalanceElectsThePreferredLeadersThatItLeavesInPlace() {
        let even = (0..<5).map { group($0, on: [$0 + 1, ($0 + 1) % 5 + 1]) }
        var idle = even
        idle[1].leader = "3"
        let planned = run(.rebalance, poll(idle))
        #expect(planned.moves.map { "\($0.partition) \($0.leaderAfter ?? "")" } == ["orders/1 2"])
        #expect(run(.apply(planned.savedPlan(cordons: [])), poll(idle)).moves == planned.moves)
        #expect(outcome(of: .rebalance, poll(idle), then: poll(even)) == .done)
        #expect(outcome(of: .rebalance, poll(idle), then: poll(idle)) == nil)
        #expect(outcome(of: .rebalance, poll(idle), then: poll(idle, down: "2")) != .done)
        #expect(run(.rebalance, poll(even)).moves.isEmpty)
    }

    @Test func aSavedDrainFailsIfItsBrokerIsNotEmpty() {
        let plan = SavedPlan(entries: [entry(0, from: [1, 3], to: [1, 4])], cordons: ["3"])
        let (before, after, newer) = (group(0, on: [1, 3]), group(0, on: [1, 4]), group(1, on: [3, 2]))
        #expect(outcome(of: .apply(plan), poll([before]), then: poll([after])) == .done)
        #expect(
            outcome(of: .apply(plan), poll([before, newer]), then: poll([after, newer]))
                == .failed("broker 3 is not empty: it still has orders/1; run 'muster drain 3'"))
    }

    @Test func aDeletedTopicIsNamedAndSkipped() {
        let plan = SavedPlan(entries: [entry(0, from: [1, 3], to: [1, 4]), entry(1, from: [2, 3], to: [2, 4])])
        let first = poll([group(0, on: [1, 3])])
        #expect(
            run(.apply(plan), first).preflight.findings.contains {
                $0.reason.text.hasPrefix("skipping orders/1, whose")
            })
        #expect(outcome(of: .apply(plan), first, then: poll([group(0, on: [1, 4])])) == .done)
    }

    @Test func aPlanSkipsALostPartitionAndAnUnknownTopicAndFails() {
        var lost = group(1, on: [3])
        lost.leader = nil
        let entries = [
            entry(0, from: [1, 2], to: [1, 4]), entry(1, from: [3], to: [4]), entry(2, from: nil, to: [4]),
        ]
        let result = outcome(
            of: .apply(SavedPlan(entries: entries)), poll([group(0, on: [1, 2]), lost], down: "3"),
            then: poll([group(0, on: [1, 4]), lost], down: "3"))
        #expect(result == .failed("the plan is incomplete:\n  orders/1 has no leader\n  orders/2 does not exist"))
    }

    @Test func aPartialRollbackDoesWhatItCanAndFails() throws {
        let plan = SavedPlan(entries: [entry(0, from: [1, 3], to: [1, 4]), entry(1, from: [2, 3], to: [2, 4])])
        let moved = group(1, on: [2, 5])
        let result = outcome(
            of: .apply(try #require(plan.rollback)), poll([group(0, on: [1, 4]), moved]),
            then: poll([group(0, on: [1, 3]), moved]))
        #expect(
            result
                == .failed("the rollback is incomplete:\n  orders/1 is on 2,5, but the plan moves it from 2,4 to 2,3"))
    }

    @Test func aLostPartitionDoesNotBlockTheOthers() {
        var lost = group(1, on: [3])
        lost.leader = nil
        let first = poll([group(0, on: [1, 2, 3]), lost], down: "3")
        let removal = run(.remove(["3"]), first)
        #expect(removal.preflight.skipped == [lost.partition])
        #expect(removal.moves.map(\.partition.index) == [0])
        let target = Int(removal.moves.first?.add.first ?? "") ?? 0
        #expect(
            outcome(of: .remove(["3"]), first, then: poll([group(0, on: [1, 2, target]), lost], down: "3"))
                == .failed("broker 3 is not empty: it still has orders/1, which cannot be rebuilt"))
    }

    @Test func aLostPartitionDoesNotBlockANewFactor() throws {
        var lost = group(1, on: [3])
        lost.leader = nil
        let (first, raise) = (poll([group(0, on: [1]), lost], down: "3"), Resize(pattern: "orders", replicas: 2))
        let target = try #require(run(.order(.resize(raise)), first).moves.first?.add.first.flatMap { Int($0) })
        #expect(
            outcome(of: .order(.resize(raise)), first, then: poll([group(0, on: [1, target]), lost], down: "3"))
                == .failed("orders/1 cannot be copied, because no replica is left"))
    }

    @Test func onlyOneFlagAcceptsStoppedWrites() {
        var tight = group(0, on: [1, 3])
        tight.copyStopsWrites = true
        let preflight = run(.drain(["3"]), poll([tight])).preflight
        #expect(preflight.refusal(despite: [.yes, .force, .acceptDataLoss])?.reason.rule == "stops-writes")
        #expect(preflight.refusal(despite: [.acceptStalls]) == nil)
    }

    @Test func aRollbackLiftsOnlyTheCordonOfItsDrain() {
        for (cordoned, lifted) in [(nil, ["3"]), ("3", [])] as [(String?, [String])] {
            let first: ClusterPoll = poll([group(0, on: [1, 3])], cordoned: cordoned)
            let drain: StandaloneRun = run(.drain(["3"]), first)
            #expect(drain.savedPlan(cordons: drain.newCordons(in: first)).rollback?.uncordons == lifted)
        }
    }

    @Test func aFollowerThatLagsBesideACopyIsAFormerReplica() {
        var moving: Look.Group = group(0, on: [1, 2, 4, 3])
        (moving.wants, moving.becomes) = (3, ["1", "2", "4"])
        (moving.members[1].lag, moving.members[3].lag) = (10, 900)
        #expect(moving.formerList == ["1", "2", "3"])
    }

    @Test func theTableHasTheLargestMovesAndJSONHasAll() {
        let groups: [Look.Group] = (0..<1_100).map { group($0, on: [1], bytes: $0 == 1_050 ? 9_000_000 : 0) }
        let run: StandaloneRun = run(
            .apply(SavedPlan(entries: (0..<1_100).map { entry($0, from: nil, to: [2]) })), poll(groups))
        let plan: StandalonePlan = StandalonePlan(
            run, PreflightRecord(run.preflight, despite: [], mostMoves: .max), traffic: [:], cordons: [], uncordons: [])
        #expect(plan.preflight.moves.count == 1_100)
        #expect(plan.text.split(separator: "\n")[1].hasPrefix("orders/1050 "))
    }

    // MARK: - Progress

    @Test func anInterruptedRunCountsOnlyWhatHasMoved() {
        let first: ClusterPoll = poll((0..<3).map { group($0, on: [1, 3]) })
        var run: StandaloneRun = run(.drain(["3"]), first)
        run.start(resuming: nil, at: Self.start)
        _ = run.next(at: Self.start)
        run.interrupt(at: Self.start)
        run.pollEnded(first.changes(since: run.look), beganAt: Self.start, at: Self.start)
        #expect(run.progress.total == 3 && run.progress.left == 3)
    }

    @Test func theTimeLeftFollowsTheCopies() {
        var meter: WorkMeter = WorkMeter()
        func note(_ seconds: ClosedRange<UInt64>, _ megabytes: (UInt64) -> UInt64) -> UInt64? {
            for second in seconds {
                meter.note(bytes: megabytes(second) << 20, moves: 0, at: Self.start + .seconds(second))
            }
            return meter.timeLeft.map { $0 / .seconds(1) }
        }
        #expect(note(0...9) { _ in 1_000 } == nil)
        #expect(note(10...60) { 1_100 - 10 * $0 } == 50)
        #expect(note(61...100) { 560 - $0 } == 460)
        #expect(note(101...200) { _ in 460 } ?? 0 > 10_000)
    }

    // MARK: - Stops

    private func stop(_ names: String..., in poll: ClusterPoll, terms: StopTerms = StopTerms()) -> StopRecord {
        StopRecord(PolledStop(poll), of: names[0], with: Array(names.dropFirst()), terms: terms)
    }

    @Test func aSecondPollWithoutChangesGivesTheSameAnswer() {
        let first = poll([group(0, on: [1, 2, 3])], down: "3")
        #expect(!stop("1", in: first.applying(first.changes(since: first.look))).safe)
    }

    @Test func theOnlyReplicaStopsOnlyIfThatIsAccepted() {
        let lone = poll([group(0, on: [1])])
        #expect(stop("1", in: lone).isFinalNo && stop("1", in: lone).flags == ["accept-stalls"])
        #expect(stop("1", in: lone, terms: StopTerms(accepted: [.acceptStalls])).safe)
    }

    @Test func aRackWithHalfOfTheReplicasCanStop() {
        let stretched = poll([group(0, on: [1, 2, 3, 4])])
        #expect(stop("1", "2", in: stretched).safe)
        #expect(stop("1", "2", "3", in: stretched).isFinalNo)
    }

    @Test func aRackMayHoldAControllerWhoseRackIsUnknown() {
        let dedicated = poll([group(0, on: [1, 2, 3])], controllers: ["7": 0, "8": 0, "9": 0])
        let rack = StopTerms(isRack: true)
        #expect(stop("1", in: dedicated, terms: rack).flags == ["accept-unseen"])
        #expect(stop("1", in: dedicated, terms: rack).isFinalNo)
        #expect(stop("1", "7", in: dedicated, terms: rack).safe)
        #expect(!stop("7", "1", "8", in: dedicated, terms: rack).safe)
    }

    @Test func brokersAreJudgedTogetherByTheirReplicas() {
        let groups: [Look.Group] = [group(0, on: [1, 2, 3])]
        #expect(stop("1", in: poll(groups)).safe)
        #expect(stop("1", "4", in: poll(groups)).safe)
        #expect(stop("1", "2", in: poll(groups)).reason?.contains("because broker 2 is also stopping") == true)
        #expect(
            stop("1", in: poll(groups, down: "3")).reason
                == "orders/0 would fall below min.insync.replicas; down or not in sync: 3")
        #expect(stop("3", in: poll(groups, down: "3")).safe)
        #expect(stop("1", in: poll([group(0, on: [1, 2])])).isFinalNo)
    }

    @Test func theControllerQuorumKeepsItsMajority() {
        let whole: ClusterPoll = poll([], controllers: ["1": 0, "2": 0, "9": 0])
        #expect(stop("9", in: whole).safe)
        #expect(!stop("1", "9", in: whole).safe)
        #expect(!stop("9", in: poll([], controllers: ["1": 0, "2": nil, "9": 0])).safe)
        #expect(stop("1", in: poll([], controllers: ["1": 0])).isFinalNo)
    }
}
