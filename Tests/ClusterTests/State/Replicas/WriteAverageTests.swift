import Placement
import SWIM
import Testing

@testable import Cluster

@Suite struct WriteAverageTests {
    private struct Writer {
        var average = WriteAverage()
        var (counter, second): (UInt64, UInt64) = (7_000_000_000, 1_000)

        /// The broker renews its counter every `renewal` seconds, and the agent looks every two.
        mutating func write(_ rate: UInt64, for seconds: UInt64, renewal: UInt64 = 2) {
            for _ in 0..<seconds / 2 {
                second += 2
                if second % renewal == 0 { counter += rate * renewal }
                average.note(counter, at: Instant(nanoseconds: .seconds(second)))
            }
        }

        func isNear(_ rate: UInt64) -> Bool { average.rate.map { max($0, rate) - min($0, rate) <= rate / 12 } ?? false }
    }

    @Test(arguments: [2, 10, 30] as [UInt64]) func aFirstFigureComesWithinThreeMinutes(renewal: UInt64) {
        var writer = Writer()
        writer.write(1_000_000, for: 60, renewal: renewal)
        #expect(writer.average.rate == nil)
        writer.write(1_000_000, for: 120, renewal: renewal)
        #expect(writer.isNear(1_000_000), "\(writer.average)")
    }

    @Test func anIdlePartitionHasAFigureToo() {
        var writer = Writer()
        writer.write(0, for: 200)
        #expect(writer.average.rate == 0)
    }

    @Test func aBusyQuarterOfAnHourHardlyShowsAndALastingChangeDoes() {
        var writer = Writer()
        writer.write(1_000_000, for: 8 * 3_600)
        writer.write(2_000_000, for: 900)
        #expect(writer.isNear(1_000_000), "\(writer.average)")
        writer.write(2_000_000, for: 24 * 3_600)
        #expect(writer.isNear(2_000_000), "\(writer.average)")
    }

    @Test func aCounterThatBeginsAgainOrPausesChangesNothing() {
        var writer = Writer()
        writer.write(1_000_000, for: 600)
        let before = writer.average.rate
        writer.counter = 0
        writer.write(1_000_000, for: 60)
        // The replica has caught up after an absence.
        (writer.second, writer.counter) = (writer.second + 3_600, writer.counter + 50_000_000_000)
        writer.write(1_000_000, for: 60)
        #expect(writer.average.rate == before)
    }

    @Test func noCounterOverflowsIt() {
        var (average, random) = (WriteAverage(rate: .max, span: .max), RandomGenerator(seed: 1))
        for second in 0..<20_000 as Range<UInt64> {
            average.note(second % 2 == 0 ? random.below(100) : .max, at: Instant(nanoseconds: .seconds(170 * second)))
            #expect(average.rate ?? .max <= WriteAverage.largestRate)
        }
    }

    @Test func growthIsPublishedSeldomAndNewsAtOnce() {
        let earlier = ReplicaReport.fixture(1)
        var later = ReplicaReport.fixture(1, bytes: 2_000_000, total: 2_000_000)
        #expect(later.urgency(since: earlier) == .growth)
        later.traffic = 5
        #expect(later.urgency(since: earlier) == .progress)
        later.isCaughtUp = false
        #expect(later.urgency(since: earlier) == .news)
    }
}
