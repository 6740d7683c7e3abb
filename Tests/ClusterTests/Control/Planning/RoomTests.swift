import SWIM
import Testing

@testable import Cluster

/// How much room a node says that it has.
@Suite struct RoomTests {
    private var watch = RoomWatch()

    private mutating func room(free: UInt64, held: UInt64, second: UInt64) -> UInt64? {
        watch.note(.init(capacity: 100_000, free: free), held: held, at: Instant(nanoseconds: .seconds(second)))
        return watch.room
    }

    @Test(
        arguments: [
            (1_000, 0, 850), (400, 0, 250), (150, 0, 0), (10, 0, 0), (1_000, 500, 450), (540, 500, 0),
            (1_000, 5_000, 0),
        ] as [(UInt64, UInt64, UInt64)])
    func movesStopAtTheFirstLimit(free: UInt64, reserve: UInt64, spare: UInt64) {
        #expect(BrokerRules.Room(capacity: 1_000, free: free, reserve: reserve).spare == spare)
    }

    @Test func theLargestDiskDoesNotOverflow() {
        let largest: UInt64 = 1 << 53 - 1
        var watch = RoomWatch()
        watch.note(.init(capacity: largest, free: largest), held: 1 << 62, at: Instant(nanoseconds: 0))
        #expect(watch.room.map { $0 > 1 << 62 } == true)
    }

    @Test mutating func replicasThatGrowDoNotChangeIt() {
        let first = room(free: 90_000, held: 5_000, second: 0)
        #expect(first.map { (77_000...80_000).contains($0) } == true)
        for second: UInt64 in 1...30 {
            #expect(room(free: 90_000 - second * 500, held: 5_000 + second * 500, second: second) == first)
        }
    }

    @Test mutating func lessCountsAtOnceAndMoreOnlyIfItLasts() {
        let first = room(free: 50_000, held: 0, second: 0)
        // The broker shows a finished copy, and its free space is still that of before.
        #expect(room(free: 50_000, held: 20_000, second: 2) == first)
        #expect(room(free: 30_000, held: 20_000, second: 6) == first)
        #expect(room(free: 15_000, held: 20_000, second: 8) == 0)
        #expect(room(free: 60_000, held: 0, second: 10) == 0)
        #expect(room(free: 40_000, held: 0, second: 15) == 0)
        #expect(room(free: 60_000, held: 0, second: 20).map { (24_000...25_000).contains($0) } == true)
    }

    @Test(arguments: 0..<20 as Range<UInt64>) mutating func itIsNeverMoreThanTheTruth(seed: UInt64) {
        var random = RandomGenerator(seed: seed)
        for second: UInt64 in 0..<300 {
            let (free, held) = (10_000 + seed * 1_000 + random.next() % 20_000, random.next() % 5_000)
            let spare = free - min(free, 15_000)
            #expect(room(free: free, held: held, second: second * 4) ?? .max <= (spare == 0 ? 0 : held + spare))
        }
    }
}
