import MusterAPI
import Testing

@testable import MusterCLI

@Suite struct FollowedListTests {
    /// A list of the members that are not dead, with its clock in tenths of a second.
    private struct Bench {
        let start = ContinuousClock.now
        var list: FollowedList
        var time = 0
        var fails = false
        /// When the command ran, and what it got.
        var runs: [String] = []
        var now: ContinuousClock.Instant { start + .milliseconds(100 * time) }

        init() { list = FollowedList(at: start) { $0.state != .dead } }

        mutating func take(_ line: UpdateRecord, thenWait tenths: Int) {
            list.take(line, at: now)
            wait(tenths)
        }

        mutating func wait(_ tenths: Int) {
            for _ in 0..<tenths {
                if let members = list.takeList(at: now) {
                    runs.append("\(time): " + members.map(\.name).joined(separator: " "))
                    if fails { _ = list.noteFailure(at: now) } else { list.noteSuccess() }
                }
                time += 1
            }
        }
    }

    @Test func theFirstListIsPassedAtOnceAndLaterOnesOnlyIfTheyDiffer() {
        var bench = Bench()
        bench.take(.snapshot("b:alive a:alive c:dead"), thenWait: 20)
        bench.take(.change(.forgotten, "c:dead"), thenWait: 20)
        bench.take(.change(.updated, "a:alive:2.0"), thenWait: 20)
        bench.take(.change(.suspected, "b:suspect"), thenWait: 2)
        bench.take(.change(.refuted, "b:alive:1.1"), thenWait: 38)
        bench.take(.change(.died, "b:dead"), thenWait: 20)
        #expect(bench.runs == ["0: a b", "110: a"])
    }

    @Test func aBrokerThatIsDownCausesARunAtOnce() {
        var (bench, line) = (Bench(), UpdateRecord.change(.updated, "a:alive"))
        bench.take(.snapshot("a:alive"), thenWait: 20)
        (line.member!.brokerState, line.member!.formerBrokerState) = (.down, .up)
        bench.take(line, thenWait: 20)
        #expect(bench.runs == ["0: a", "20: a"])
    }

    @Test func aStreamOfChangesCausesARunEveryFiveSeconds() {
        var bench = Bench()
        bench.take(.snapshot(""), thenWait: 10)
        for number in 0..<30 { bench.take(.change(.joined, "n\(number):alive"), thenWait: 3) }
        bench.wait(50)
        #expect(bench.runs.map { $0.prefix { $0 != ":" } } == ["0", "60", "107"])
    }

    @Test func aStaleListIsNeverPassed() {
        var bench = Bench()
        bench.take(.snapshot("a:alive", stale: "syncing"), thenWait: 50)
        bench.take(.snapshot("a:alive b:alive"), thenWait: 50)
        var death = UpdateRecord.change(.died, "b:dead")
        death.stale = "cut off"
        bench.take(death, thenWait: 100)
        bench.take(.snapshot("a:alive b:alive"), thenWait: 50)
        bench.take(.change(.died, "b:dead"), thenWait: 5)
        bench.list.interrupt()
        bench.wait(100)
        #expect(bench.runs == ["50: a b"])
    }

    @Test func aFailedCommandIsRetriedWithGrowingPauses() {
        var bench = Bench()
        bench.fails = true
        bench.take(.snapshot("a:alive"), thenWait: 60)
        bench.fails = false
        bench.wait(600)
        #expect(bench.runs == ["0: a", "10: a", "30: a", "70: a"])
    }
}
