import Cluster
import MusterAPI
import Placement
import SWIM
import SidecarConfiguration
import SystemCalls
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct BrokerExchangeTests {
    private typealias F = ContractFixture
    private let clock = HandClock()
    private let node = ReportingNode()

    private func exchange() -> BrokerExchange {
        let clock = clock
        let exchange = BrokerExchange(
            driver: "watch", cluster: "c", settings: BrokerSettings(), logger: F.logger, now: { clock.now })
        exchange.attach(node.context)
        return exchange
    }

    @Test func theNodeHearsWhatTheBrokerReportsAndWhenItIsGone() throws {
        let exchange = exchange()
        #expect(exchange.record(isDetailed: false).state == .waiting)
        let stream = try exchange.open(since: nil, incarnation: nil, session: nil)
        #expect(stream.session == 1)
        let receipt = try exchange.report(F.report([F.replica(2), F.replica(1)], sequence: 1))
        #expect(receipt == BrokerReceipt(envelope: F.envelope, session: 1, replicas: 2))
        _ = try exchange.report(F.report([], sequence: 2, full: false, removed: ["t/1"]))
        clock.advance(by: .seconds(31))
        exchange.advance()
        exchange.advance()
        var record = exchange.record(isDetailed: true)
        #expect(record.state == .expired && record.reportAgeSeconds == 31 && record.actual?.map(\.partition) == ["t/2"])
        // A report without changes renews the last one.
        _ = try exchange.report(F.report([], sequence: 3, full: false))
        record = exchange.record(isDetailed: true)
        #expect(record.state == .reporting && record.counters["reports"] == 3)
        #expect(
            node.all == [
                .report([F.partition(1), F.partition(2)]), .report([F.partition(2)]), .absence,
                .report([F.partition(2)]),
            ])
    }

    @Test func theNodeHearsTheBrokersConditionAfterItsReplicas() throws {
        let exchange = exchange()
        _ = try exchange.open(since: nil, incarnation: nil, session: nil)
        var report = F.report([F.replica(1)], sequence: 1)
        report.condition = BrokerCondition(alarms: ["disk\n"])
        #expect(throws: BrokerRefusal.self) { try exchange.report(report) }
        report.condition = BrokerCondition(room: .init(capacity: 9, free: 4), alarms: ["memory", "disk", "disk"])
        _ = try exchange.report(report)
        var rules = BrokerRules()
        (rules.room, rules.alarms) = (.init(capacity: 9, free: 4), ["disk", "memory"])
        #expect(node.all == [.report([F.partition(1)]), .rules(rules)])
    }

    /// The ages of the reports that the node has heard to be overdue.
    private var overdueAges: [UInt64] {
        node.all.compactMap { if case .rules(let rules) = $0 { rules.overdueSeconds } else { nil } }
    }

    @Test func aBrokerThatNoLeaderVouchesForIsInDoubtBeforeItExpires() throws {
        let exchange = exchange()
        _ = try exchange.open(since: nil, incarnation: nil, session: nil)
        _ = try exchange.report(F.report([F.replica(1)], sequence: 1))
        for _ in 0..<14 {
            clock.advance(by: .seconds(1))
            exchange.advance()
        }
        #expect(overdueAges == [12] && !node.all.contains(.absence))
    }

    @Test(arguments: [true, false]) func aBrokerThatClosesItsStreamIsDownUnlessItReconnects(reconnects: Bool) throws {
        let exchange = exchange()
        let stream = try exchange.open(since: nil, incarnation: nil, session: nil)
        _ = try exchange.report(F.report([F.replica(1)], sequence: 1))
        exchange.close(stream)
        if reconnects { _ = try exchange.open(since: nil, incarnation: F.envelope.incarnation, session: 1) }
        clock.advance(by: .milliseconds(100))
        exchange.advance()
        var rules = BrokerRules()
        rules.isStopped = true
        #expect(Array(node.all.dropFirst()) == (reconnects ? [] : [.rules(rules)]))
    }

    @Test func aFailedCommandPutsItsLastReportInDoubt() throws {
        let exchange = exchange()
        try exchange.accept(ExecReply(envelope: F.envelope, replicas: [F.replica(1)], acks: nil))
        clock.advance(by: .seconds(20))
        exchange.advance()
        #expect(overdueAges.isEmpty)
        exchange.noteFailure("status", "the broker is down")
        exchange.advance()
        #expect(overdueAges == [20])
    }

    @Test func aNewSessionIsANewRun() throws {
        let exchange = exchange()
        for session in [1, 2] as [UInt64] {
            _ = try exchange.open(since: nil, incarnation: nil, session: nil)
            _ = try exchange.report(F.report([], session: session, sequence: 1))
            _ = try exchange.report(F.report([], session: session, sequence: 2))
            #expect(node.runCount == Int(session))
        }
    }

    @Test func aReplyAfterAFailedCommandIsANewRun() throws {
        let exchange = exchange()
        let reply = ExecReply(envelope: F.envelope, replicas: [], acks: nil)
        for _ in 0..<2 { try exchange.accept(reply) }
        #expect(node.runCount == 1)
        exchange.noteFailure("status", "the broker is down")
        try exchange.accept(reply)
        #expect(node.runCount == 2)
    }

    @Test func whatIsRefusedChangesNothingAndIsCounted() throws {
        let exchange = exchange()
        _ = try exchange.open(since: nil, incarnation: nil, session: nil)
        _ = try exchange.report(F.report([F.replica(1)], sequence: 1))
        let before = node.all
        var wrong = F.report([], sequence: 2)
        wrong.cluster = "d"
        #expect(throws: BrokerRefusal.wrongNode) { try exchange.report(wrong) }
        wrong = F.report([], sequence: 2)
        wrong.node = F.b.description
        #expect(throws: BrokerRefusal.wrongNode) { try exchange.report(wrong) }
        wrong = F.report([], sequence: 2)
        wrong.incarnation = 6
        #expect(throws: BrokerRefusal.wrongIncarnation(7)) { try exchange.report(wrong) }
        #expect(throws: BrokerRefusal.noSession) { try exchange.report(F.report([], session: 2, sequence: 2)) }
        #expect(throws: BrokerRefusal.oldReport(sequence: 1)) { try exchange.report(F.report([], sequence: 1)) }
        var bad = F.replica(2)
        bad.bytes = 11
        #expect(throws: BrokerRefusal.violation(ContractViolation("replicas[1].bytes", "more than totalBytes"))) {
            try exchange.report(F.report([F.replica(3), bad], sequence: 2))
        }
        #expect(throws: BrokerRefusal.violation(ContractViolation("removed", "not allowed in a full report"))) {
            try exchange.report(F.report([], sequence: 2, removed: ["t/1"]))
        }
        let record = exchange.record(isDetailed: true)
        #expect(node.all == before && record.actual?.count == 1)
        #expect(record.counters["refused_wrong-node"] == 2 && record.counters["refused_bad-message"] == 2)
        #expect(record.lastProblem == "removed: not allowed in a full report" && record.isTroubled == true)
        // The next valid report ends the problem.
        _ = try exchange.report(F.report([F.replica(1)], sequence: 2))
        #expect(exchange.record(isDetailed: false).isTroubled == false)
    }

    /// Each kind of problem ends with the next success of the same kind.
    @Test func troublesEndWithTheirCauses() {
        let exchange = exchange()
        func isTroubled() -> Bool? { exchange.record(isDetailed: false).isTroubled }
        #expect(isTroubled() == false)
        exchange.noteFailure("look_status", "the command exited with status 1")
        #expect(isTroubled() == true)
        exchange.accept([], unreported: [:])
        #expect(isTroubled() == false)
        exchange.accept([], unreported: [PartitionID(topic: "t", index: 1): "rabbit@x"])
        #expect(exchange.unmanaged.map(\.partition) == ["t/1"])
        #expect(isTroubled() == true)
        exchange.accept([], unreported: [:])
        exchange.noteFailure("change_status", "t/1: the command exited with status 1", .change)
        exchange.accept([], unreported: [:])
        #expect(isTroubled() == true, "looks say nothing of changes")
        exchange.noteChange()
        #expect(isTroubled() == false)
        exchange.noteFailure("change_status", "t/1: the command exited with status 1", .change)
        clock.advance(by: .seconds(60))
        #expect(isTroubled() == false, "nobody wants the change any more")
    }

    /// The last line that a program prints is usually the reason for its end.
    @Test func aFailureHasTheProgramsLastWords() {
        let traceback = "Traceback (most recent call last):\n  File \"a.py\"\nKeyError: 'cookie'\n \n"
        #expect(
            BrokerCommandFailure.exited(status: 1).description(with: Array(traceback.utf8))
                == "the command exited with status 1; its error was: KeyError: 'cookie'")
        #expect(BrokerCommandFailure.timedOut.description(with: []) == BrokerCommandFailure.timedOut.description)
    }

    @Test func aWatcherHearsAllOfItInOrder() async throws {
        let exchange = exchange()
        exchange.desire([F.step(1)])
        let stream = try exchange.open(since: nil, incarnation: nil, session: nil)
        async let first = Self.collect(exchange, stream, until: .marker)
        let (hello, step) = (await first[0], await first[1])
        #expect(hello.type == .hello && hello.session == 1 && hello.name == "n1")
        #expect(hello.reportSeconds == 10 && hello.bookmarkSeconds == 5)
        #expect(hello.version == BrokerContract.version && hello.node == F.a.description && hello.incarnation == 7)
        #expect(step.partition == "t/1" && step.names == [F.a.description: "n1", F.b.description: "n2"])
        // While the watcher waits, and before it asks.
        async let next = Self.collect(exchange, stream, until: .withdrawn)
        exchange.desire([])
        #expect(await next.map(\.partition) == ["t/1"])
        exchange.end()
        #expect(await Self.collect(exchange, stream, until: .end).map(\.type) == [.end])
    }

    @Test func aWatcherThatIsSupersededHearsIt() async throws {
        let exchange = exchange()
        let former = try exchange.open(since: nil, incarnation: nil, session: nil)
        _ = await Self.collect(exchange, former, until: .marker)
        async let last = Self.collect(exchange, former, until: .superseded)
        let latter = try exchange.open(since: nil, incarnation: nil, session: nil)
        #expect(await last.map(\.type) == [.superseded])
        exchange.close(former)
        #expect(exchange.record(isDetailed: false).connected)
        exchange.close(latter)
        #expect(!exchange.record(isDetailed: false).connected)
    }

    @Test func aWatcherThatReconnectsEndsItsFormerStreamWithoutALine() async throws {
        let exchange = exchange()
        let former = try exchange.open(since: nil, incarnation: nil, session: nil)
        _ = await Self.collect(exchange, former, until: .marker)
        async let last = exchange.next(former)
        let latter = try exchange.open(since: 0, incarnation: 7, session: former.session)
        #expect(latter.session == former.session)
        let (lines, isLast) = await last
        #expect(lines == [] && isLast)
        #expect(await Self.collect(exchange, latter, until: .bookmark).map(\.type) == [.hello, .bookmark])
    }

    /// The contract has only whole seconds.
    @Test(arguments: [
        (Duration.seconds(8), Duration.seconds(2), 2 as UInt64, 2 as UInt64),
        (.seconds(30), .milliseconds(2_500), 10, 3),
        (.milliseconds(1_500), .milliseconds(200), 1, 1),
    ])
    func intervalsAreWholeSeconds(expiry: Duration, bookmark: Duration, report: UInt64, line: UInt64) {
        let settings = BrokerSettings(expireAfter: expiry, bookmarkInterval: bookmark)
        #expect(settings.reportSeconds == report && settings.bookmarkSeconds == line)
    }

    @Test func whoIsCancelledStopsWaiting() async throws {
        let exchange = exchange()
        let stream = try exchange.open(since: nil, incarnation: nil, session: nil)
        _ = await Self.collect(exchange, stream, until: .marker)
        let waiting = Task { await exchange.next(stream).isLast }
        waiting.cancel()
        #expect(await waiting.value)
    }

    @Test func withoutANodeNothingIsTaken() {
        let exchange = BrokerExchange(driver: "watch", cluster: "c", settings: BrokerSettings(), logger: F.logger)
        #expect(throws: BrokerRefusal.notReady) { try exchange.open(since: nil, incarnation: nil, session: nil) }
        #expect(throws: BrokerRefusal.notReady) { try exchange.report(F.report([], sequence: 1)) }
        #expect(exchange.request() == nil)
        exchange.attach(node.context)
        exchange.end()
        #expect(throws: BrokerRefusal.notReady) { try exchange.open(since: nil, incarnation: nil, session: nil) }
        #expect(throws: BrokerRefusal.notReady) { try exchange.report(F.report([], sequence: 1)) }
    }

    private static func collect(
        _ exchange: BrokerExchange, _ stream: BrokerExchange.Stream, until kind: DesiredRecord.Kind
    ) async -> [DesiredRecord] {
        var all: [DesiredRecord] = []
        while all.last?.type != kind {
            let (lines, isLast) = await exchange.next(stream)
            all += lines
            if isLast { break }
        }
        return all
    }
}
