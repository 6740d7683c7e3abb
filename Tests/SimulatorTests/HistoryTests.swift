import SWIM
import Testing

@testable import Simulator

/// The history that is drawn for a run.
@Suite struct HistoryTests {
    private func history(_ lines: String, seed: UInt64 = 3) throws -> (history: History, report: SimulationReport) {
        let scenario = try Scenario(
            parsing: """
                format: 1
                name: history
                run: {warmup: 10s, until: 60s}
                \(lines)
                """, file: "history.yaml")
        let (history, report) = Simulation.history(of: scenario, seed: seed)
        return (history, try #require(report))
    }

    private static let crash = """
        nodes: {count: 5, racks: 2}
        timeline: [{at: 20s, crash: n5}]
        expect: {never: [{member: healthy, is: dead}]}
        """

    @Test func takesTheSameCourseAsAnyRun() throws {
        let (history, report) = try history(HistoryTests.crash)
        let scenario = try Scenario(
            parsing: "format: 1\nname: history\nrun: {warmup: 10s, until: 60s}\n" + HistoryTests.crash, file: "x")
        #expect(report.traceHash == Simulation.run(scenario, seed: 3).traceHash)
        #expect(history.breaches.isEmpty && history.end == 60_000_000_000)
        #expect(history.lanes.map(\.place) == ["r1", "r2", "r1", "r2", "r1"])
    }

    @Test func endsTheHoldsOfADeposedCoordinator() throws {
        let (history, _) = try history(
            """
            nodes: {count: 3}
            voters: [n1, n2, n3]
            topics: [{name: orders, partitions: 1, replicas: 3}]
            timeline: [{at: 12s, for: 20s, split: [[n1]]}]
            expect: {always: [plan-settles]}
            """)
        let holds = history.spans.filter { $0.kind == .hold && $0.lane == 0 && $0.from > 12_000_000_000 }
        #expect(!holds.isEmpty && holds.allSatisfy { $0.to < history.end })
    }

    @Test func tellsWhoHeardOfADeathFromWhom() throws {
        let (history, _) = try history(HistoryTests.crash)
        #expect(history.faults.map(\.text) == ["crash n5"] && history.faults.first?.lanes == [4])
        let down = try #require(history.spans.first { $0.lane == 4 && $0.from == 20_000_000_000 })
        #expect(down.kind == .down && down.to == history.end)

        let suspicion = try #require(history.marks.first { $0.kind == .suspected && $0.lane == 4 })
        #expect(suspicion.count == 4 && suspicion.witnesses.count == 4 && !suspicion.isFalse)
        // The first witness has pinged the member, and asked others to ping it. There was no answer.
        let first = try #require(suspicion.witnesses.first)
        let ping = try #require(first.messages.first)
        #expect(
            ping.text == "ping" && ping.from == first.lane && ping.to == 4 && ping.failure == "no process was listening"
        )
        #expect(first.messages.contains { $0.text == "ping-req" && $0.arrivedAt != nil })
        #expect(!first.messages.contains { $0.from == 4 })
        // The other witnesses were told, or their own probes failed.
        let told = suspicion.witnesses.dropFirst().filter { $0.messages.count == 1 }
        #expect(!told.isEmpty)
        for witness in told {
            #expect(witness.messages[0].to == witness.lane && witness.messages[0].arrivedAt == witness.time)
            #expect(suspicion.witnesses.contains { $0.lane == witness.messages[0].from && $0.time < witness.time })
        }
        let death = try #require(history.marks.first { $0.kind == .died })
        #expect(death.lane == 4 && death.count == 4 && death.from > suspicion.from && death.to >= death.from)
    }

    @Test func tellsAWrongDeathFromARightOne() throws {
        let (history, _) = try history(
            """
            nodes: {count: 5}
            timeline: [{at: 20s, for: 25s, cut: n2 <-> *}]
            expect: {never: [{member: n2, is: dead}]}
            """)
        let deaths = history.marks.filter { $0.kind == .died && $0.lane == 1 }
        #expect(!deaths.isEmpty && deaths.allSatisfy(\.isFalse))
        #expect(history.marks.contains { $0.kind == .returned && $0.lane == 1 })
        #expect(history.faults.first?.lanes == [1] && history.faults.first?.to == 45_000_000_000)
        let breach = try #require(history.firstBreach)
        #expect(breach.lanes.contains(1) && breach.time == deaths[0].from)
        #expect(breach.knowledge.first?.hasPrefix("n2, which is up: ") == true)
    }

    @Test func showsPlansAndCopies() throws {
        let (history, _) = try history(
            """
            nodes: {count: 5, config: {recover_after: 5s, stabilize: 1s, renew: 1s}}
            voters: [n1, n2, n3]
            topics: [{name: t, partitions: 4, replicas: 3, size: 100MB}]
            timeline: [{at: 25s, crash: n5}]
            expect: {never: [{member: healthy, is: dead}]}
            """)
        let copies = history.spans.filter { $0.kind == .copy }
        // A voter that is demoted before its removal copies nothing.
        let recoveries = copies.filter { $0.from > 25_000_000_000 }
        #expect(!recoveries.isEmpty && recoveries.allSatisfy { $0.texts[0].hasPrefix("t/") && $0.lane != 4 })
        let plans = history.spans.filter { $0.kind == .plan }
        #expect(plans.contains { plan in copies.contains { plan.from <= $0.from && $0.from <= plan.to } })
        #expect(plans.allSatisfy { $0.to < history.end })
        #expect(history.spans.contains { $0.kind == .hold })
    }

    @Test func countsMarksThatAreTooMany() {
        var recorder = HistoryRecorder(
            History(
                title: "", about: "", source: "", end: 0,
                lanes: [.init(name: "a", place: ""), .init(name: "b", place: "")]))
        for number in 0..<20_010 {
            recorder.add(
                Transition(
                    time: UInt64(number), node: 0, kind: .event(.suspected), subject: 1,
                    incarnation: Incarnation(rawValue: UInt64(number))))
        }
        let history = recorder.finish(at: 30_000)
        #expect(history.marks.count == 20_000 && history.omittedMarks == 10)
    }
}
