import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// What only an unreachable member holds. The scenarios with `lone_consumers` test what the coordinator makes of it.
@Suite struct SoleCopyTests {
    private var bench: LedgerBench = LedgerBench()
    private var voting: ReplicaReport.Voting = .atOnce

    /// Polls a group on r1, r2 and the dead r4, beside a watched group without a leader.
    @discardableResult
    private mutating func poll(_ key: [String] = ["orders", "billing"], on members: [String] = ["r4"]) -> ReplicaReport?
    {
        var group = LedgerBench.group(["r1": 0, "r2": 0, "r4": nil])
        (group.key, group.voting) = (["orders"], voting)
        let id = WatchedGroup.ID(kind: "consumer", key: key, name: key.joined(separator: "/"))
        bench.watched =
            members.isEmpty ? [] : [WatchedGroup(id, leader: nil, members: members.map { .init(name: $0, lag: nil) })]
        return bench.look([group])?.first
    }

    private mutating func repair() -> RequestedChange? {
        let turn = bench.turns([LedgerBench.step(.demote(.fixture(4)), goal: [1, 2, 3])]).first
        return if case .change(let change)? = turn?.outcome { change } else { nil }
    }

    @Test mutating func aReportFollowsTheWatchedGroups() {
        #expect(poll(on: [])?.soleCopies == nil)
        #expect(poll()?.soleCopies == SoleCopies(holders: [.fixture(4)], names: ["consumer orders/billing"]))
        #expect(poll(on: [])?.soleCopies == nil)
    }

    @Test(arguments: [
        (["orders", "billing"], ["r1", "r2", "r4"]), (["orders", "billing"], ["r2", "r4"]),
        (["orders", "billing"], ["r3", "r4"]),
        (["orders2", "billing"], ["r4"]), (["orders"], ["r4"]),
    ])
    mutating func otherWatchedGroupsBlockNothing(key: [String], members: [String]) throws {
        #expect(try #require(poll(key, on: members) as ReplicaReport?).soleCopies == nil)
        #expect(repair()?.acceptsLoss == false)
    }

    @Test(arguments: [ReplicaStep.Action.addLearner(.fixture(3)), .demote(.fixture(4))])
    mutating func noStepRemovesTheHolder(action: ReplicaStep.Action) {
        // Only a group without votes can add a member beside a dead one.
        if case .addLearner = action { voting = .none }
        poll()
        #expect(bench.outcome(LedgerBench.step(action, goal: [1, 2, 3])) == "data-loss")
    }

    @Test(arguments: [4, 3] as [UInt64]) mutating func onlyTheHoldersAcceptanceCounts(accepted: UInt64) {
        let record = DirectiveEntry(
            .acceptedLoss(of: .fixture(accepted)), stamp: 1, author: .fixture(1), elapsed: 0, asOf: nil)
        _ = bench.directives.merge(record, at: bench.now)
        poll()
        #expect(repair()?.acceptsLoss == (accepted == 4 ? true : nil))
    }

    @Test(arguments: [true, false]) mutating func aPageCarriesThemOnlySinceProtocol11(hasPosition: Bool) throws {
        var report = try #require(poll() as ReplicaReport?).readable(
            inVersion: ProtocolVersion.acceptance, of: .fixture(1))
        let names = (0..<9).map { "consumer \($0)" + String(repeating: "x", count: 120) }
        report.soleCopies = SoleCopies(holders: [.fixture(4)], names: names)
        report.nonVoters = hasPosition ? [.fixture(4)] : []
        if hasPosition { report.position = ReplicaReport.Position(value: 300, isStill: true) }
        var page = ReplicaPage()
        page.append(report)
        let bytes = page.encoded()
        var reader = PacketReader(bytes.span.bytes)
        let read = try ReplicaPage.read(from: &reader)
        #expect(read == [report] && bytes.count <= page.size)
        #expect(report.soleCopies?.descriptions(in: LedgerBench.orders) == names.prefix(2) + ["7 more in orders/0"])
        #expect(report.readable(inVersion: ProtocolVersion.oldest, of: .fixture(1)).soleCopies == nil)
        #expect(report.readable(inVersion: ProtocolVersion.oldest, of: .fixture(1)).nonVoters == nil)
    }

    @Test func anAcceptanceIsStored() {
        let record = DirectiveEntry(
            .acceptedLoss(of: .fixture(4)), stamp: 1, author: .fixture(1), elapsed: 0, asOf: nil)
        let saved = RunningTimes(directives: [record], observations: []).bytes(at: bench.now)
        #expect(DirectiveRegister(restored: DirectivePages.restored(saved)).acceptsLoss(of: .fixture(4)))
    }

    @Test func anAcceptanceNeedsAMissingNodeAndProtocol11() throws {
        let harness = try ReplacementTests.settled(seed: 306)
        for (version, rule) in [
            (ProtocolVersion.oldest, "older-release"), (ProtocolVersion.acceptance, "nothing-to-confirm"),
        ] {
            harness.nodes[4].brain.describeItself(at: harness.now) { $0.protocolVersion = version }
            harness.run(for: .seconds(3))
            #expect(harness.order(3) { $0.accept(.acceptLoss(nodes: ["a"]), at: $1, into: &$2) }?.rule == rule)
        }
    }
}
