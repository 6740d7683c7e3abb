import MusterAPI
import Testing

@testable import MusterCLI

/// `muster status` begins with what is wrong, and what to do about it.
@Suite struct StatusHeadlineTests {
    private static let notReady = FaultRecord(rule: "not-ready", text: "the agent is not ready", subject: "agent")
    private static let missing = FaultRecord(rule: "member-missing", text: "a member is missing", subject: "member")
    private static let waiting = FaultRecord(rule: "waiting-for-members", text: "not reported yet", subject: "plan")

    private func status(_ change: (inout Status) -> Void = { _ in }) -> Status {
        var status = Status(
            version: "1", cluster: "c", name: "n1", id: "", address: "", processID: 1, uptimeSeconds: 1, ready: true,
            members: .init(alive: 3, suspect: 0, dead: 0, left: 0),
            partitions: .init(total: 24, underReplicated: 0, leaderless: 0),
            coordination: .init(coordinator: "n1", epoch: 1, isLocal: true, holds: []), stateDigest: "",
            traffic: .init(packetsSent: 0, packetsReceived: 0, bytesSent: 0, bytesReceived: 0, dropped: [:]),
            membership: ProtocolRecord(localHealth: 0, localHealthLimit: 8), replication: ReplicationRecord())
        status.faults = []
        change(&status)
        if !status.ready { status.faults?.append(Self.notReady) }
        if status.absent != nil { status.faults?.append(Self.missing) }
        return status
    }

    @Test func anAgentThatListsNoFaultsIsNotHealthy() {
        #expect(line { $0.faults = nil } == "not healthy: this agent runs a release before 0.8.0: upgrade it")
    }

    @Test func aWarningAboutTheAPIHidesNoFault() {
        let text = line {
            ($0.ready, $0.members.alive) = (false, 1)
            $0.warnings = [ReasonRecord(rule: "token-unencrypted", text: "unencrypted")]
        }
        #expect(text.contains("no other members found yet"))
    }

    private func line(_ change: (inout Status) -> Void = { _ in }) -> String {
        let status = status(change)
        let line = StatusTable.headline(status).text
        #expect(line.hasPrefix("not healthy: ") == !status.isHealthy)
        #expect(StatusTable.render(status, isColoured: false).hasPrefix(line + "\nWHAT "))
        return line
    }

    @Test func aReassignmentIsShownAndIsNoProblem() {
        let text = StatusTable.render(status { $0.partitions.reassigning = 3 }, isColoured: false)
        #expect(text.hasPrefix("healthy") && text.contains("3 being reassigned by the broker"))
    }

    private func status(disksAre work: String) -> Status {
        let list: [DisksRecord.Disk] = [
            .init(path: "/a", capacity: 1_024, used: 512, state: "draining", empty: false),
            .init(path: "/b", capacity: 0, used: 0, state: "failed", empty: true),
        ]
        return status { $0.disks = ["n2": DisksRecord(list: list, work: work, moves: 2, bytes: 300)] }
    }

    @Test func disksAndTheirMovesAreShown() {
        let text: String = StatusTable.render(status(disksAre: "running"), isColoured: false)
        #expect(text.contains("2 moves between disks remaining"))
        #expect(text.contains("n2: /a 50 % of 1.0 KiB (draining), /b failed"))
        #expect(text.contains("n2: 2 moves between its disks, 300 B, running"))
        #expect(!StatusTable.render(status(), isColoured: false).contains("disk"))
    }

    @Test func planWaitWaitsForMovesBetweenDisksOnceTheyAreApproved() {
        var proposed: Status = status(disksAre: "proposed")
        #expect(PlanVerdict(proposed) == .nothingToDo)
        proposed.approval = ApprovalRecord(proposal: "0000002a", ending: nil)
        #expect(PlanVerdict(proposed) == .movesToMake)
        #expect(PlanVerdict(status(disksAre: "running")) == .movesToMake)
    }

    @Test func aProposalForDisksAloneHasNoEmptyTable() {
        var plan: PlanRecord = PlanRecord(epoch: 1, generation: 1, moves: [], refused: [], lowerBound: 0)
        plan.proposal = ProposalRecord(id: "0000002a", moveCount: 2, copies: 2, bytes: 300, seconds: 20, balance: [])
        #expect(
            PlanTable.report(plan, isColoured: false, status: status(disksAre: "proposed"), width: nil) == """
                proposal    0000002a: 2 moves, 300 B to copy in about 20s; start it with 'muster plan approve 0000002a'
                disk moves  n2: 2 moves between its disks, 300 B, proposed
                """)
    }

    @Test func aProposalStatesItsRisk() {
        var plan = PlanRecord(epoch: 1, generation: 1, moves: [], refused: [], lowerBound: 0)
        plan.proposal = ProposalRecord(id: "0000002a", moveCount: 2, copies: 2, bytes: 300, seconds: 20, balance: [])
        plan.proposal?.risk = "one failure can stop writes"
        let lines = PlanTable.report(plan, isColoured: false, width: nil).split(separator: "\n")
        #expect(lines.contains { $0.hasPrefix("risk ") && $0.hasSuffix(" one failure can stop writes") })
    }

    @Test func aStatusHasNoCountersOfPackets() {
        var status = status { $0.traffic.dropped = ["pending_full": 12] }
        (status.ready, status.faults) = (false, [Self.notReady])
        let text = StatusTable.render(status, isColoured: false)
        #expect(!text.contains("pending_full") && !text.contains("packet"))
    }

    private static func dead(_ status: inout Status) {
        status.members = .init(alive: 2, suspect: 0, dead: 1, left: 0)
        status.absent = ["n3"]
    }

    @Test func allIsWell() { #expect(line() == "healthy: 3 members, 24 partitions, coordinator n1") }

    /// The agent's page shows the same line, so the agent words it.
    @Test func theAgentWordsTheLine() {
        let status = status { $0.headline = "healthy: so says the agent" }
        #expect(StatusTable.headline(status).text == "healthy: so says the agent")
    }

    @Test func aNodeThatIsAlone() {
        let alone = { (status: inout Status) in
            status.ready = false
            status.members.alive = 1
            status.coordination = .init(
                coordinator: nil, epoch: 0, isLocal: false, holds: [.init(rule: "no-quorum", text: "no answer from n2")]
            )
        }
        #expect(line(alone) == "not healthy: no other members found yet; the agent is still contacting its seeds")
        #expect(
            line {
                alone(&$0)
                $0.warnings = [.init(rule: "seed-family", text: "the seed x cannot be sent anything")]
            } == "not healthy: the seed x cannot be sent anything")
    }

    /// A state that is not known yet is not healthy.
    @Test func nothingIsKnownYet() {
        #expect(
            line {
                $0.ready = false
                $0.unreadyReason = "the broker has not reported yet"
                $0.partitions.total = 0
            } == "not healthy: the broker has not reported yet")
        let waiting = HoldRecord(rule: "waiting-for-members", text: "not reported yet: n2", remainingSeconds: 42)
        #expect(
            line { ($0.coordination.holds, $0.faults) = ([waiting], [Self.waiting]) }
                == "not healthy: not reported yet: n2 (42s left)")
        #expect(
            line {
                $0.coordination.coordinator = nil
                $0.coordination.voters = ["n1"]
                $0.faults = [FaultRecord(rule: "uncoordinated", text: "there is no coordinator", subject: "plan")]
            } == "not healthy: there is no coordinator")
        // After a power cut, a voter that does not return is in no member list.
        let voter = ReasonRecord(
            rule: "unknown-voter", text: "\"cluster.voters\" lists n3, but no such member has joined")
        #expect(
            line { ($0.warnings, $0.faults) = ([voter], [FaultRecord(rule: voter.rule, text: "", subject: "member")]) }
                == "not healthy: \"cluster.voters\" lists n3, but no such member has joined")
        // Holds that an operator has ordered, or that follow every change, are no trouble.
        let paused = HoldRecord(rule: "rolled-back", text: "the plan was rolled back")
        #expect(line { $0.coordination.holds = [paused] }.hasPrefix("healthy, but the plan was rolled back"))
        let settling = HoldRecord(rule: "stabilizing", text: "members changed", remainingSeconds: 5)
        #expect(line { $0.coordination.holds = [settling] }.hasPrefix("healthy: "))
    }

    /// An agent that hears no other member may be cut off itself, and must not advise to give members up.
    @Test func anAgentThatMayBeCutOff() {
        let isolated = { (status: inout Status) in
            status.ready = false
            status.members = .init(alive: 1, suspect: 0, dead: 2, left: 0)
            status.absent = ["n1", "n2"]
            status.unreadyReason = "this host no longer has its advertised address 10.9.0.3"
            status.warnings = [
                .init(rule: "address-lost", text: "this host no longer has its advertised address 10.9.0.3"),
                .init(rule: "seed-unsendable", text: "the system sends nothing to 10.9.0.1"),
            ]
        }
        #expect(line(isolated) == "not healthy: this host no longer has its advertised address 10.9.0.3 (1 more below)")
        #expect(
            line {
                $0.members = .init(alive: 2, suspect: 0, dead: 3, left: 0)
                $0.absent = ["n3", "n4", "n5"]
                $0.coordination.quorumLostSeconds = 9
            }
                == "not healthy: no response from n3, n4, n5: check this host's own network first, then start them"
        )
    }

    @Test func onlyADeadBrokersReplicasAreRebuilt() {
        let text = line {
            ($0.members.dead, $0.absent) = (2, ["n4", "n5"])
            $0.coordination.holds = [
                .init(rule: "agent-missing", text: "its broker runs", subject: "n4", remainingSeconds: nil),
                .init(rule: "recover-delay", text: "n5 is down", subject: "n5", remainingSeconds: 61),
            ]
        }
        #expect(text.hasPrefix("not healthy: n5 is down: start it within 1m01s, or Muster rebuilds its replicas"))
    }

    @Test func theFirstLineIsNotRepeated() {
        let status = status {
            $0.faults = [FaultRecord(rule: "broker-silent", text: "n2 is silent", subject: "broker")]
            $0.warnings = [ReasonRecord(rule: "broker-silent", text: "n2 is silent")]
        }
        let text = StatusTable.render(status, isColoured: false)
        #expect(text.ranges(of: "n2 is silent").count == 1 && text.contains("broker-silent"))
    }

    @Test func aMemberThatIsAway() {
        #expect(
            line {
                Self.dead(&$0)
                $0.partitions.underReplicated = 8
                $0.coordination.holds = [
                    .init(rule: "recover-delay", text: "n3 is down", subject: "n3", remainingSeconds: 61)
                ]
                $0.coordination.holds[0].remedy = "confirm it"
            } == "not healthy: n3 is down: start it within 1m01s, or Muster rebuilds its replicas on nodes with "
                + "capacity (confirm it)")
        #expect(
            line {
                Self.dead(&$0)
                $0.remedies = [RemedyRecord(rule: "member-missing", text: "remove it", command: ["remove", "n3"])]
            } == "not healthy: n3 is dead, but no partition is under-replicated: start it; remove it"
        )
        // Muster also waits for a member that was stopped in good order.
        #expect(
            line {
                $0.members = .init(alive: 2, suspect: 0, dead: 0, left: 1)
                $0.absent = ["n3"]
                $0.partitions = .init(total: 24, underReplicated: 8, leaderless: 3)
                $0.coordination.holds = [
                    .init(rule: "recover-delay", text: "n3 is down", subject: "n3", remainingSeconds: 56)
                ]
            }.hasPrefix(
                "not healthy: n3 is down: start it within 56s, or Muster rebuilds its replicas on nodes with capacity"))
        #expect(
            line {
                $0.members.suspect = 2
                $0.absent = ["n2", "n3"]
            } == "not healthy: no response from n2, n3; failure detection will show shortly whether they are dead")
    }

    /// Three nodes with three replicas each: the two that are left cannot replace the third.
    @Test func aDeadMemberThatNoOtherCanReplace() {
        let status = status {
            Self.dead(&$0)
            $0.partitions.underReplicated = 24
            let reason = ReasonRecord(rule: "not-enough-nodes", text: "3 replicas required, 2 nodes can hold one")
            $0.refused = [RefusalRecord(partition: "orders/0", count: 24, reason: reason)]
        }
        #expect(
            StatusHeadline.problems(status) == [
                "n3 is dead, and too few nodes are left for some replicas: start it, or add a node",
                "cannot place orders/0 and 23 more: 3 replicas required, 2 nodes can hold one",
            ])
    }

    /// A hold on everything comes before its consequences.
    @Test func theWorstComesFirst() {
        #expect(
            line {
                Self.dead(&$0)
                $0.coordination.holds = [.init(rule: "mass-failure", text: "no answer from n3")]
                $0.coordination.holds[0].remedy = "confirm it"
                $0.warnings = [.init(rule: "unknown-key", text: "1 packet dropped")]
            } == "not healthy: no answer from n3 (confirm it) (2 more below)")
    }

    @Test func partitionsThatLackSomething() {
        #expect(
            line {
                $0.partitions.underReplicated = 8
                $0.faults = [
                    .init(
                        rule: "under-replicated", text: "8 partitions with too few replicas in sync", subject: "group")
                ]
                $0.moves = .init(
                    waiting: 3, running: 0, done: 1, failed: 0, bytesDone: 0, bytesTotal: 0, bytesPerSecond: 0)
            }
                == "not healthy: 8 partitions with too few replicas in sync; Muster is repairing: 1 of 4 moves done"
        )
        #expect(
            line {
                $0.partitions.leaderless = 2
                $0.faults = [
                    .init(rule: "no-leader", text: "2 partitions without a leader", subject: "group"), Self.waiting,
                ]
                $0.coordination.holds = [
                    .init(rule: "flapping", text: "n3 came and went too often", subject: "n3", remainingSeconds: 9),
                    .init(rule: "waiting-for-members", text: "not reported yet: n1", remainingSeconds: 36),
                ]
            } == "not healthy: 2 partitions without a leader; not reported yet: n1 (36s left)")
        #expect(
            line { $0.coordination.holds = [.init(rule: "flapping", text: "n3 is flapping", subject: "n3")] }
                == "healthy, but n3 is flapping")
        #expect(
            line {
                $0.partitions.leaderless = 1
                $0.faults = [.init(rule: "no-leader", text: "1 partition without a leader", subject: "group")]
                $0.coordination.coordinator = nil
            }
                == "not healthy: 1 partition without a leader; there is no coordinator: start a majority of "
                + "the nodes in 'cluster.voters'"
        )
    }

    /// An adapter's failure does not show in the member list.
    @Test func aProgramThatFails() {
        let broker = { (state: BrokerRecord.State, isTroubled: Bool?) in
            var broker = BrokerRecord(
                driver: "adapter", state: state, session: 0, connected: false, reportAgeSeconds: 40, expirySeconds: 30,
                replicas: 3, desired: 0, revision: 1, counters: ["failed_look_status": 9],
                lastProblem: "the command exited with status 1; its error was: no cookie", lastProblemAgeSeconds: 2)
            broker.isTroubled = isTroubled
            return broker
        }
        #expect(
            line { $0.broker = broker(.reporting, true) }
                == "healthy, but there is a problem with the broker's adapter: the command exited with status 1; its "
                + "error was: no cookie")
        #expect(
            line { ($0.broker, $0.faults) = (broker(.expired, true), [Self.notReady]) }.hasPrefix(
                "not healthy: the broker's adapter has not reported for 40s: the command exited"))
        #expect(line { $0.broker = broker(.reporting, false) }.hasPrefix("healthy: "))
        // A problem that is over has no rows.
        #expect(BrokerRows.rows(broker(.reporting, false)).count == 1)
        #expect(BrokerRows.rows(broker(.reporting, true)).count == 3)
    }

    /// A broker whose agent is away may still lead.
    @Test func aLeaderThatIsNotKnown() {
        let row = { (status: Status) in StatusTable.coordination(status)[0][1].text }
        #expect(
            row(
                status {
                    Self.dead(&$0)
                    $0.partitions = .init(total: 24, underReplicated: 8, leaderless: 3)
                    $0.partitions.leaderUnknown = 2
                })
                == "24, 8 under-replicated, 1 leaderless, 2 with an unknown leader: the agent on n3 is down")
        #expect(
            row(
                status {
                    $0.partitions = .init(total: 24, underReplicated: 2, leaderless: 2)
                    $0.partitions.leaderUnknown = 2
                }
            ).hasSuffix("their agents are down, or have not reported yet"))
        var partition = PartitionRecord(
            topic: "t", index: 0, replicationFactor: 3, leader: nil,
            replicas: [
                .init(member: "n3", role: .leader, state: .missing, bytes: 0, totalBytes: 0),
                .init(member: "n1", role: .follower, state: .inSync, bytes: 0, totalBytes: 0),
                .init(member: "n2", role: .follower, state: .inSync, bytes: 0, totalBytes: 0),
            ], inSync: 2, underReplicated: true, epoch: 1, configIndex: 1)
        #expect(PartitionTable.render([partition], isColoured: false).hasSuffix("  leaderless"))
        partition.away = ["n3"]
        #expect(
            PartitionTable.render([partition], isColoured: false).hasSuffix(
                "  leader unknown: the agent on n3 is down"))
    }

    @Test func aHeadlineAloneDoesNotPointBelow() {
        let line = StatusTable.headlineAlone(status { $0.problems = ["one", "two", "three"] }).text
        #expect(line.hasSuffix("one (2 more in 'muster status')"))
    }

    @Test func replicasThatHaveNoNodeAreNotCalledComplete() {
        let text = line {
            Self.dead(&$0)
            $0.partitions = .init(total: 24, underReplicated: 0, leaderless: 0)
            $0.warnings = [.init(rule: "few-nodes", text: "24 partitions need more replicas than there are nodes")]
        }
        #expect(text.contains("n3 is dead, and too few nodes are left for all replicas"))
    }

    @Test func aCommandIsNotWrapped() {
        #expect(
            Table.broken("it is lost; on n1, run: drop 'my  queue' now", to: 12)
                == ["it is lost;", "on n1, run:", "drop 'my  queue' now"])
    }

    @Test func noRepairIsPromisedWithoutAQuorum() {
        let stranded = status {
            Self.dead(&$0)
            $0.partitions.withoutMajority = 2
            $0.coordination.holds = [.init(rule: "recover-delay", text: "", subject: "n3", remainingSeconds: 56)]
        }
        #expect(RepairText.outlook(stranded).hasPrefix("Muster cannot repair 2 partitions"))
        #expect(StatusTable.headline(stranded).text.contains("except for 2 stranded partitions"))
    }

    @Test func aLeaderThatCannotStopIsToldTheNextStep() {
        let record = StopRecord(node: "n2", safe: false, leaders: 3, endangered: 0, unprotected: 0)
        #expect(StopText.lineWithNextStep(record).hasSuffix("on n2, run: muster ok-to-stop --self --hand-over --wait"))
    }

    @Test func theNextStepOfSeveralNodesAcceptsNoRisk() {
        var record = StopRecord(node: "n2", safe: false, leaders: 3, endangered: 0, unprotected: 0)
        (record.with, record.flags) = (["n3"], ["accept-stalls"])
        #expect(StopText.lineWithNextStep(record).hasSuffix("; stop fewer nodes"))
    }

    @Test func aWaitForTopicsShowsNoEarlierPlan() {
        let earlier = status {
            $0.moves = .init(
                waiting: 0, running: 0, done: 24, failed: 0, bytesDone: 0, bytesTotal: 0, bytesPerSecond: 0)
            $0.coordination.holds = [.init(rule: "stabilizing", text: "", subject: nil, remainingSeconds: 1)]
        }
        #expect(TopicWait.progress(earlier).map(\.text) == ["waiting for the replicas"])
    }

    @Test func aLineEndsWithItsCommand() {
        let line = StatusHeadline.line(status(), problems: ["it is split; run: stop; start", "another"])
        #expect(line.hasSuffix("it is split (1 more below); run: stop; start"))
    }
}
