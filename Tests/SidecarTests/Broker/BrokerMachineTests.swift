import Cluster
import MusterAPI
import Placement
import TestSupport
import Testing

@testable import Sidecar

/// Sessions, takeovers, and when waiters are resumed.
@Suite(.realTime) struct BrokerMachineTests {
    private typealias F = ContractFixture
    private typealias Machine = BrokerMachine<Int>
    private let start = SuspendingClock().now

    private func machine() -> Machine { Machine(settings: BrokerSettings(), at: start) }

    private func open(
        _ machine: inout Machine, since: UInt64? = nil, session: UInt64? = nil, isSame: Bool = false,
        at now: SuspendingClock.Instant? = nil
    ) throws(BrokerRefusal) -> UInt64 {
        try machine.open(since: since, session: session, isSameIncarnation: isSame, at: now ?? start).stream
    }

    /// Reads lines until the watcher has to wait. The stream's number serves as the waiter.
    private func read(
        _ machine: inout Machine, _ stream: UInt64, at now: SuspendingClock.Instant? = nil
    ) -> [DesiredWatch.Line] {
        var all: [DesiredWatch.Line] = []
        while case .lines(let lines)? = machine.next(stream, waiter: Int(stream), at: now ?? start) { all += lines }
        return all
    }

    private func isSuperseded(_ machine: inout Machine, _ stream: UInt64) -> Bool {
        if case .superseded? = machine.next(stream, waiter: 0, at: start) { true } else { false }
    }

    private func isReplaced(_ machine: inout Machine, _ stream: UInt64) -> Bool {
        if case .replaced? = machine.next(stream, waiter: 0, at: start) { true } else { false }
    }

    @Test func aWatcherWaitsAndIsWokenUp() throws {
        var machine = machine()
        let stream = try open(&machine)
        #expect(read(&machine, stream) == [.hello, .marker(revision: 0)])
        #expect(machine.desire([F.step(1)]) == Int(stream))
        #expect(machine.desire([F.step(1)]) == nil, "nothing changed")
        let lines = read(&machine, stream)
        #expect(lines == [.desired(.init(revision: 1, partition: F.partition(1), step: F.step(1)))])
        #expect(machine.nextDeadline == start + .seconds(5))
        #expect(machine.advance(to: start + .seconds(4)).waiter == nil)
        #expect(machine.advance(to: start + .seconds(5)).waiter == Int(stream))
        #expect(read(&machine, stream, at: start + .seconds(5)) == [.bookmark(revision: 1)])
        #expect(machine.advance(to: start + .seconds(9)).waiter == nil)
        #expect(machine.nextDeadline == start + .seconds(10))
    }

    @Test func everythingComesAnewFromTimeToTime() throws {
        var machine = machine()
        let stream = try open(&machine)
        _ = read(&machine, stream)
        let later = start + .seconds(300)
        #expect(machine.advance(to: later).waiter == Int(stream))
        #expect(read(&machine, stream, at: later) == [.reset(.resync), .marker(revision: 0)])
        #expect(read(&machine, stream, at: later + .seconds(5)) == [.bookmark(revision: 0)])
    }

    @Test func aNewSessionTakesOver() throws {
        var machine = machine()
        let former = try open(&machine)
        _ = read(&machine, former)
        try machine.report([], removed: [], isFull: true, sequence: 1, session: 1, at: start)
        let opened = try machine.open(since: nil, session: nil, isSameIncarnation: false, at: start)
        #expect(opened.waiter == Int(former) && opened.opening == .takeover)
        #expect(machine.session == 2 && machine.counters["takeovers"] == 1)
        #expect(isSuperseded(&machine, former))
        #expect(throws: BrokerRefusal.superseded) { try machine.check(session: 1) }
        #expect(throws: BrokerRefusal.superseded) { try open(&machine, since: 0, session: 1, isSame: true) }
        #expect(throws: BrokerRefusal.noSession) { try machine.check(session: 3) }
        #expect(throws: BrokerRefusal.noSession) { try machine.check(session: 0) }
        // The former broker's report stays valid until the new one sends a full report.
        #expect(machine.account.state == .reporting)
        #expect(throws: BrokerRefusal.fullReportNeeded) {
            try machine.report([], removed: [], isFull: false, sequence: 1, session: 2, at: start)
        }
        try machine.report([], removed: [], isFull: true, sequence: 1, session: 2, at: start)
    }

    @Test func theSameBrokerReconnects() throws {
        var machine = machine()
        let former = try open(&machine)
        _ = read(&machine, former)
        try machine.report([], removed: [], isFull: true, sequence: 5, session: 1, at: start)
        let latter = try open(&machine, since: 0, session: 1, isSame: true)
        #expect(machine.session == 1 && machine.counters["takeovers"] == nil)
        // The former connection ends without a message, because a broker that gets "superseded" has to stop.
        #expect(isReplaced(&machine, former))
        #expect(read(&machine, latter) == [.hello, .bookmark(revision: 0)])
        // The session continues, and so do its reports.
        try machine.report([], removed: [], isFull: false, sequence: 6, session: 1, at: start)
        // Closing the former connection does not close the new one.
        #expect(machine.close(former) == nil && machine.isWatched)
        #expect(machine.close(latter) == Int(latter) && !machine.isWatched)
        try machine.check(session: 1)
        _ = try open(&machine)
        #expect(isSuperseded(&machine, former) && isSuperseded(&machine, latter))
    }

    /// A session and a revision of another start of the agent are unknown.
    @Test func aSessionOfAnotherIncarnationIsANewOne() throws {
        var machine = machine()
        let stream = try open(&machine, since: 12, session: 9, isSame: false)
        #expect(machine.session == 1)
        #expect(read(&machine, stream) == [.hello, .reset(.otherIncarnation), .marker(revision: 0)])
        #expect(throws: BrokerRefusal.noSession) { try open(&machine, session: 9, isSame: true) }
    }

    @Test func reportsThatWereOvertakenAreRefused() throws {
        var machine = machine()
        #expect(throws: BrokerRefusal.noSession) {
            try machine.report([], removed: [], isFull: true, sequence: 1, session: 1, at: start)
        }
        _ = try open(&machine)
        try machine.report(try F.read([F.replica(1)]), removed: [], isFull: true, sequence: 4, session: 1, at: start)
        for sequence in [3, 4] as [UInt64] {
            #expect(throws: BrokerRefusal.oldReport(sequence: 4)) {
                try machine.report([], removed: [], isFull: true, sequence: sequence, session: 1, at: start)
            }
        }
        #expect(machine.account.reports.count == 1)
    }

    @Test func wordsOnWhatIsNotDesiredAreNoWords() throws {
        var machine = machine()
        _ = machine.desire([F.step(1, generation: 2)])
        machine.acknowledge(F.word(1, generation: 1), on: F.partition(1))
        machine.acknowledge(F.word(1, epoch: 2, generation: 2), on: F.partition(1))
        machine.acknowledge(F.word(2, generation: 2), on: F.partition(2))
        #expect(machine.account.words.isEmpty && machine.counters["late_acks"] == 3)
        machine.acknowledge(F.word(1, generation: 2, .refused), on: F.partition(1))
        #expect(machine.account.words[F.partition(1)]?.reason?.rule == "no-quorum")
        #expect(machine.counters["acks_refused"] == 1)
    }

    @Test func formerReplicasAreForgotten() throws {
        var machine = machine()
        machine.account.replace(with: try F.read([F.replica(0)]), at: start)
        for index in 0..<10 {
            _ = machine.desire([F.step(index)])
            machine.acknowledge(F.word(index, index == 1 ? .refused : .done), on: F.partition(index))
            _ = machine.desire([])
        }
        #expect(machine.account.words.keys.sorted() == [F.partition(0), F.partition(1), F.partition(9)])
        #expect(machine.desired.floor == machine.desired.revision)
    }

    /// The other members learn of the refusal until the step is done or another one is desired.
    @Test func whatTheBrokerRefusesIsReported() throws {
        var machine = machine()
        _ = try open(&machine)
        try machine.report(
            try F.read([F.replica(1), F.replica(2)]), removed: [], isFull: true, sequence: 1, session: 1, at: start)
        _ = machine.desire([F.step(1, generation: 2)])
        var isNew = machine.acknowledge(F.word(1, generation: 2, .refused), on: F.partition(1))
        #expect(isNew)
        isNew = machine.acknowledge(F.word(1, generation: 2, .refused), on: F.partition(1))
        #expect(!isNew)
        #expect(machine.reports.map { $0.refusal != nil } == [true, false])
        _ = machine.desire([F.step(1, generation: 3)])
        #expect(machine.reports.allSatisfy { $0.refusal == nil })
        isNew = machine.acknowledge(F.word(1, generation: 3), on: F.partition(1))
        #expect(isNew)
    }

    @Test func theEndIsTheEnd() throws {
        var machine = machine()
        let stream = try open(&machine)
        _ = read(&machine, stream)
        #expect(machine.end() == Int(stream))
        guard case .end? = machine.next(stream, waiter: 0, at: start) else {
            Issue.record("the stream goes on")
            return
        }
        #expect(throws: BrokerRefusal.notReady) { try open(&machine) }
        #expect(throws: BrokerRefusal.notReady) { try machine.check(session: 1) }
    }
}
