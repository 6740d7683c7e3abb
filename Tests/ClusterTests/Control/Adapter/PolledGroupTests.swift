import Placement
import SWIM
import Testing

@testable import Cluster

/// Groups that applications declare on brokers that were not written for Muster.
@Suite struct PolledGroupTests {
    private func report(_ topic: String, voters: [UInt64], wanted: Int? = nil) -> ReplicaReport {
        var report = ReplicaReport(
            partition: PartitionID(topic: topic, index: 0), group: .fixture(voters), bytes: 1, totalBytes: 1,
            isCaughtUp: true)
        report.wantedReplicas = wanted
        report.votesAtOnce = true
        return report
    }

    private func table(_ patterns: [String], _ reports: [(UInt64, [ReplicaReport])]) -> ReplicaTable {
        var table = ReplicaTable(
            topics: [TopicDeclaration(name: "orders", partitions: 1, replicationFactor: 2)], managing: patterns)
        for (owner, reports) in reports {
            _ = table.replace(page: 0, of: .fixture(owner), with: reports, version: 1)
        }
        return table
    }

    private func factor(_ table: ReplicaTable, _ topic: String) -> Int? {
        table.row(of: PartitionID(topic: topic, index: 0))?.replicationFactor
    }

    @Test func whatIsReportedIsManagedIfAPatternSaysSo() {
        let reports = [
            report("audit.2026", voters: [1, 2]), report("mail", voters: [1], wanted: 3), report("orders", voters: [1]),
        ]
        let all = table(["*"], [(1, reports)])
        #expect(factor(all, "audit.2026") == 2 && factor(all, "mail") == 3 && factor(all, "orders") == 2)
        let some = table(["audit.*"], [(1, reports)])
        #expect(factor(some, "audit.2026") == 2 && factor(some, "mail") == 0)
    }

    /// `orders` is declared, so no exclusion applies to it.
    @Test(arguments: [["*", "!audit.*", "!orders"], ["!audit.*", "audit.2026", "m*"]])
    func anExclusionOverridesEveryPattern(patterns: [String]) {
        let names = ["audit.2026", "mail", "orders"]
        let table = table(patterns, [(1, names.map { report($0, voters: [1], wanted: 3) })])
        #expect(names.map { factor(table, $0) } == [0, 3, 2])
    }

    /// An application may want more replicas than there are nodes. Only a topic that Muster declares counts these as
    /// missing.
    @Test func noMoreReplicasThanNodesAreMissed() throws {
        let table = table(["*"], [(1, [report("mail", voters: [1, 2, 3], wanted: 5), report("orders", voters: [1])])])
        let factors = try ["mail", "orders"].map { topic in
            let row = try #require(table.row(of: PartitionID(topic: topic, index: 0)))
            return [1, 3, 9].map { row.replicationFactor(among: $0) }
        }
        #expect(factors == [[1, 3, 5], [2, 2, 2]])

        // Groups name n4 and n5. The agent of one may be restarting. An operator has removed the other.
        var bench = Workbench()
        bench.setGroup(0, voters: [1, 4, 5])
        bench.setStates([4: .left, 5: .left, 6: .left])
        bench.describe("n5") { $0.isRemoved = true }
        bench.survey()
        #expect(bench.coordinator.situation.nodeCount == 7)
    }

    @Test(arguments: [
        ("*", "", true), ("*", "a/b", true), ("a*", "ba", false), ("a*c", "abcbc", true), ("a*c", "abcb", false),
        ("a.b", "a.b", true), ("a.b", "axb", false), ("*é*", "caféteria", true), ("", "a", false), ("**a", "a", true),
    ])
    func patternsFit(pattern: String, text: String, fits: Bool) { #expect(pattern.matches(text) == fits) }

    /// An application deletes a group while a node is dead. The dead node's last report would keep the group for ever.
    @Test func whatNobodyThereReportsIsGone() throws {
        let table = table(["*"], [(3, [report("mail", voters: [1, 2, 3]), report("lost", voters: [3])])])
        var serving = NodeStanding(agent: .alive)
        serving.hasReportedAll = true
        let evidence = NodeStandings([(.fixture(1), serving), (.fixture(2), serving)])
        let rows = try ["mail", "lost"].map { try #require(table.row(of: PartitionID(topic: $0, index: 0))) }
        #expect(evidence.group(of: rows[0]) == nil)
        // No present node could know whether this group still exists.
        #expect(evidence.group(of: rows[1]) != nil)
    }

    @Test func reportsAreReadAsTheyWereSent() throws {
        var reports = [report("a", voters: [1, 2], wanted: 3), report("b", voters: [1]), .fixture(1)]
        let bytes = Entries.page(reports).encoded()
        var reader = PacketReader(bytes.span.bytes)
        #expect(try ReplicaPage.read(from: &reader) == reports)
        // The same goes for the reports of brokers whose groups do not vote.
        (reports[0].voting, reports[0].preferredLeader) = (.none, .fixture(2))
        (reports[1].voting, reports[1].upcomingVoters) = (.none, [.fixture(4), .fixture(1)])
        let later = Entries.page(reports)
        var rest = PacketReader(later.encoded().span.bytes)
        #expect(try ReplicaPage.read(from: &rest) == reports && later.size >= later.encoded().count)
    }

    // MARK: - The order of a change

    private func next(
        _ target: [UInt64], voters: [UInt64], leader: UInt64? = nil, gone: [UInt64] = [], copying: [UInt64] = [],
        voting: ReplicaReport.Voting = .atOnce, upcoming: [UInt64] = [], isUpcomingLost: Bool = false,
        wantedLeader: UInt64? = nil, receivers: [UInt64] = []
    ) -> StepRules.Next {
        var health = Replicas(
            (1...9).map { (.fixture($0), gone.contains($0) ? .gone : copying.contains($0) ? .catchingUp : .inSync) })
        health.voting = voting
        (health.upcomingVoters, health.lost) = (
            upcoming.map { .fixture($0) }, isUpcomingLost ? gone.map { .fixture($0) } : []
        )
        let change = GroupChange(target: target.map { .fixture($0) }, leader: wantedLeader.map { .fixture($0) })
        return change.next(.fixture(voters, leader: leader), health, receivers: receivers.map { .fixture($0) })
    }

    /// A new member has a vote, but no data. With a dead member beside it, the group would have to wait for its copy.
    @Test func theDeadGoFirst() {
        #expect(next([1, 2, 4], voters: [1, 2, 3], gone: [3], copying: [4]) == .step(.demote(.fixture(3)), .removing))
        #expect(next([1, 2, 4], voters: [1, 2]) == .step(.addLearner(.fixture(4)), .adding))
        #expect(next([1, 2, 4], voters: [1, 2, 4], copying: [4], receivers: [4]) == .wait(.catchingUp))
        #expect(next([1, 2, 4], voters: [1, 2, 4], copying: [2], receivers: [4]) == .done)
    }

    /// NATS replaces a dead member in one step, and before the copy is complete. Its full link can make the new member
    /// late.
    @Test func aNewMemberThatIsNotReachedHasNotArrived() {
        #expect(next([1, 2, 4], voters: [1, 2, 4], gone: [4], receivers: [4]) == .wait(.catchingUp))
        #expect(next([1, 2, 4], voters: [1, 2, 4], gone: [2], receivers: [4]) == .done)
    }

    /// With a new member beside the one that is behind, only two of four would hold everything, and the group would
    /// wait for a whole copy.
    @Test func whoIsBehindAndLeavesGoesFirst() {
        #expect(next([1, 2, 5], voters: [1, 2, 3], copying: [3, 5]) == .step(.demote(.fixture(3)), .removing))
        #expect(next([1, 5], voters: [1, 2], copying: [2, 5]) == .step(.demote(.fixture(2)), .removing))
        #expect(next([1, 5], voters: [1], copying: [5]) == .step(.addLearner(.fixture(5)), .adding))
    }

    @Test func whoIsThereGoesLast() {
        #expect(next([1, 2, 4], voters: [1, 2, 3]) == .step(.addLearner(.fixture(4)), .adding))
        #expect(next([1, 2, 4], voters: [1, 2, 3, 4], copying: [4]) == .wait(.catchingUp))
        #expect(next([1, 2, 4], voters: [1, 2, 3, 4]) == .step(.demote(.fixture(3)), .removing))
        // A leader hands over before it is demoted.
        #expect(next([1, 2, 4], voters: [1, 2, 3, 4], leader: 3) != .step(.demote(.fixture(3)), .removing))
        #expect(
            next([1, 2, 4], voters: [1, 2, 4, 3], leader: 3) == .step(.transferLeader(to: .fixture(1)), .transferring))
    }

    @Test func oneMemberIsEnoughWhereNobodyVotes() {
        for (voting, expected) in [
            (.atOnce, .wait(.removing)), (.none, .step(.addLearner(.fixture(4)), .adding)),
        ] as [(ReplicaReport.Voting, StepRules.Next)] {
            #expect(next([1, 4], voters: [1, 2], gone: [2], copying: [4], voting: voting) == expected)
        }
    }

    /// An operator may have asked the broker for the change. If the broker waits for a lost member, the group needs
    /// another goal.
    @Test func whatTheBrokerDoesByItselfIsWaitedFor() {
        func outcome(isLost: Bool) -> StepRules.Next {
            next(
                [1, 5], voters: [1, 2, 4], gone: [4], copying: [4], voting: .none, upcoming: [1, 4],
                isUpcomingLost: isLost)
        }
        #expect(outcome(isLost: false) == .wait(.catchingUp))
        #expect(outcome(isLost: true) == .step(.addLearner(.fixture(5)), .adding))
    }

    /// Otherwise the change would not end before the member is back, and nothing else could be planned for the group.
    @Test func aDeadMemberHoldsUpNoLeader() {
        func outcome(leader: UInt64, gone: [UInt64] = [], copying: [UInt64] = []) -> StepRules.Next {
            next([1, 2, 3], voters: [1, 2, 3], leader: leader, gone: gone, copying: copying, wantedLeader: 2)
        }
        #expect(outcome(leader: 1, gone: [3]) == .step(.transferLeader(to: .fixture(2)), .transferring))
        #expect(outcome(leader: 2, gone: [3]) == .done)
        #expect(outcome(leader: 1, gone: [2]) == .done)
        #expect(outcome(leader: 1, copying: [3]) == .wait(.catchingUp))
    }

    /// Such groups elect by themselves, and they are not changed while they cannot decide.
    @Test func nobodyIsMadeTheLeader() {
        #expect(next([1, 2, 3], voters: [1, 2, 3], leader: 1, gone: [1]) == .wait(.catchingUp))
        #expect(next([1, 4, 5], voters: [1, 2, 3], gone: [2, 3]) == .wait(.removing))
    }
}
