import SWIM
import Testing

@testable import Cluster

@Suite struct MoveBatchesTests {
    private struct Run {
        var batches = MoveBatches()
        var configuration = ClusterConfiguration()
        var now = Instant(nanoseconds: 0)

        init() { configuration.maximumMoves = 5_000 }

        /// Starts as many moves as may start. Returns their times.
        mutating func fill() -> [Instant] {
            var starts: [Instant] = []
            while !batches.isFull, starts.count < 10_000 {
                batches.noteStart(configuration.scale, at: now)
                starts.append(now)
            }
            return starts
        }

        mutating func wait(_ seconds: UInt64, running: [Instant] = []) {
            now = now + .seconds(seconds)
            batches.note(running, configuration, at: now)
        }
    }

    @Test(arguments: [
        (2, [2_000, 4_000, 5_000, 5_000]), (10, [2_000, 2_000, 2_000]), (25, [2_000, 800, 320, 128, 100]),
    ])
    func theSizeFollowsTheBrokersSpeed(seconds: Int, sizes: [Int]) {
        var run = Run()
        for size in sizes {
            #expect(run.fill().count == size)
            run.wait(UInt64(seconds))
        }
    }

    @Test func theNextBatchWaitsForMostOfTheLast() {
        var run = Run()
        let starts = run.fill()
        run.wait(5, running: Array(starts.prefix(251)))
        #expect(run.batches.isFull)
        run.wait(5, running: Array(starts.prefix(250)))
        #expect(!run.batches.isFull)
    }

    @Test func stuckMovesDelayOnlyOneBatch() {
        var run = Run()
        let stuck = run.fill()
        run.wait(29, running: stuck)
        #expect(run.batches.isFull)
        run.wait(1, running: stuck)
        #expect(run.fill().count == 666)
        run.wait(1, running: stuck)
        #expect(run.fill().count == 1_332)
    }
}
