import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// Every reason not to act, and that it ends.
@Suite struct HoldTests {
    private func holds(_ harness: Harness) -> [Reason] {
        harness.coordinator.map { harness.view(of: $0).coordination.holds.map(\.reason) } ?? []
    }

    @Test func theFirstPlanWaitsForTheExpectedMembers() {
        let harness = Harness(topics: ReplacementTests.topics, seed: 80)
        harness.crash(4)
        harness.start()
        harness.run(for: .seconds(20))
        #expect(harness.brokers.committed == 0)
        #expect(
            holds(harness).contains(Reason(rule: "waiting-for-members", text: "4 of 5 expected members have joined")))
        harness.restart(4)
        #expect(harness.run(atMost: .seconds(40)) { harness.shortfall == nil })
    }

    @Test func theFirstPlanWaitsForReports() {
        let harness = Harness(topics: ReplacementTests.topics, seed: 81)
        harness.hasBrokers = false
        harness.start()
        for index in 0..<4 { harness.command(.report([]), index) }
        harness.run(for: .seconds(20))
        #expect(harness.brokers.committed == 0)
        #expect(
            holds(harness).contains(
                Reason(rule: "waiting-for-members", text: "no complete report yet from e")))
        harness.hasBrokers = true
        harness.command(.report([]), 4)
        #expect(harness.run(atMost: .seconds(40)) { harness.shortfall == nil })
    }

    @Test(.long) func aWholeRackMayDie() throws {
        // Two of five nodes are in one rack. That is as many as the largest rack has, and a majority is left.
        let harness = try ReplacementTests.settled(seed: 82)
        harness.crash(0)
        harness.crash(3)
        let isWhole = {
            harness.brokers.groups.allSatisfy { group in
                let voters = group.committed!.voters.compactMap { harness.node($0) }
                return voters.count == 3 && voters.allSatisfy { $0.isUp && group.isCaughtUp($0.id) }
            }
        }
        #expect(harness.run(atMost: .seconds(60)) { isWhole() })
        #expect(harness.brokers.violations == [])
    }

    @Test(.long) func moreThanARackIsHeld() throws {
        // Nine nodes, each in a rack of its own. Two dead nodes are more than any rack has, and more than a tenth.
        let harness = Harness(count: 9, topics: ReplacementTests.topics, seed: 83) { index, configuration in
            configuration.attributes = NodeAttributes(domain: ["r\(index)"])
        }
        harness.start()
        try #require(harness.run(atMost: .seconds(60)) { harness.brokers.groups.allSatisfy { $0.committed != nil } })
        harness.run(for: .seconds(10))
        harness.crash(7)
        harness.crash(8)
        harness.run(for: .seconds(15))
        let text = "no response from h, i: 2 of 9 members at once, more than the limit of 1;"
        #expect(
            holds(harness).contains { $0.rule == "mass-failure" && $0.text.hasPrefix(text) }, "\(holds(harness))")
        let committed = harness.brokers.committed
        harness.run(for: .seconds(20))
        #expect(harness.brokers.committed == committed)
        // One comes back: the other one is replaced.
        harness.restart(7)
        let dead = harness.nodes[8].id
        #expect(
            harness.run(atMost: .seconds(60)) {
                harness.brokers.groups.allSatisfy {
                    !$0.committed!.voters.contains(dead) && $0.committed!.learners.isEmpty
                }
            })
        #expect(harness.brokers.violations == [])
    }

    @Test(.long) func aRestartOfAllMovesNothing() throws {
        let harness = try ReplacementTests.settled(seed: 84) { $1.recoverAfter = .seconds(60) }
        let before = harness.brokers.groups.map { $0.committed!.voters }
        for index in 0..<5 { harness.crash(index) }
        harness.run(for: .seconds(5))
        // Three come back first. The others are known only from the groups, and from what voters remember.
        for index in 0..<3 { harness.restart(index) }
        harness.run(for: .seconds(20))
        let reasons = holds(harness)
        #expect(reasons.contains { $0.rule == "recover-delay" && $0.text.hasPrefix("e ") }, "\(reasons)")
        #expect(harness.brokers.groups.map { $0.committed!.voters } == before)
        for index in 3..<5 { harness.restart(index) }
        #expect(harness.run(atMost: .seconds(40)) { harness.shortfall == nil && harness.isConverged })
        harness.run(for: .seconds(10))
        #expect(harness.brokers.groups.map { $0.committed!.voters } == before)
    }

    /// The texts name the missing members, and what an operator can do. The remaining time is a separate number,
    /// because it runs.
    @Test func theTextsSayWhoIsMissingAndWhatToDo() {
        let now = Instant(nanoseconds: 100_000_000_000)
        let three = NameList(["b9", "b7", "b8"])
        let advice = "; repairs are blocked until that changes or an operator confirms the loss"
        let texts: [(Hold, Nanoseconds?, String)] = [
            (
                .noQuorum(missing: NameList(["b1", "b2"]), voters: 3), nil,
                "no response from b1, b2: 1 of 3 voters is up; nothing moves until 1 more is running"
            ),
            (
                .noQuorum(missing: NameList(["b1", "b2", "b3", "b4"]), voters: 5), nil,
                "no response from b1, b2, b3, b4: 1 of 5 voters is up; nothing moves until 2 more are running"
            ),
            (
                .noQuorum(missing: NameList([]), voters: 3), nil,
                "Muster's 3 voters have no quorum; nothing moves until a majority responds"
            ),
            (
                .stabilizing(until: now + .seconds(2)), .seconds(2),
                "members or replicas have just changed; waiting for them to stabilize"
            ),
            (
                .recoverDelay(name: "b7", until: now + .seconds(888)), .seconds(888),
                "b7 is down; its replicas will be rebuilt after the recovery delay"
            ),
            (
                .massFailure(missing: three, known: 12, limit: 2), nil,
                "no response from b7, b8, b9: 3 of 12 members at once, more than the limit of 2" + advice
            ),
            (
                .minority(missing: three, known: 6, percent: 50), nil,
                "no response from b7, b8, b9: 3 of 6 members, no majority is left" + advice
            ),
            (
                .minority(missing: NameList((1...8).map { "b\($0)" }), known: 19, percent: 60), nil,
                "no response from b1, b2, b3, b4, b5 and 3 more: 8 of 19 members, no more than 60 % are left" + advice
            ),
            (
                .unconfirmed(name: "b7", deathVotes: 1, needed: 2), nil,
                "b7 seems dead, but only 1 of 2 required voters agree" + advice
            ),
            (
                .maintenance(name: "b7", until: now + .seconds(30)), .seconds(30),
                "b7 is down for maintenance; its replicas stay in place"
            ),
            (
                .flapping(name: "b7", until: now + .seconds(30)), .seconds(30),
                "b7 is flapping, so it gets no new replicas for a while, and no leaders back"
            ),
            (.drainLate(name: "b7", left: 1), nil, "1 replica is still on b7 after the drain's deadline"),
            (
                .uncoordinated(voters: 3), nil,
                "a majority of the 3 voters is up, but no coordinator has been elected"
            ),
        ]
        for (hold, remaining, text) in texts {
            let view = hold.view(at: now)
            #expect(view.text == text && view.remaining == remaining)
        }
    }
}

@Suite struct RosterTests {
    private func entry(_ number: UInt64, _ name: String, _ state: MemberState) -> Roster.Entry {
        Roster.Entry(
            id: .fixture(number), name: name, state: state, since: Instant(nanoseconds: 0), attributes: nil,
            hasReported: true)
    }

    @Test func aNameBelongsToThePresent() {
        let roster = Roster([entry(1, "a", .dead), entry(2, "a", .alive), entry(3, "a", .left), entry(4, "b", .dead)])
        #expect(roster.name(of: .fixture(2)) == "a" && roster.id(named: "a") == .fixture(2))
        #expect(roster.name(of: .fixture(4)) == "b")
        for number in [1, 3] as [UInt64] {
            let name = "a~" + MemberID.fixture(number).description.prefix(8)
            #expect(roster.name(of: .fixture(number)) == name && roster.id(named: name) == .fixture(number))
        }
        #expect(roster.name(of: .fixture(9)) == "unknown~" + MemberID.fixture(9).description.prefix(8))
    }
}
