/// How the partitions of a topic differ, and what applications write to them.
struct TopicLoad: Hashable, Sendable {
    var topic: String
    /// The bytes that are written to the busiest partition per second, on average; nil: the brokers do not count them.
    var traffic: UInt64?
    /// How many times larger the largest partition is than the smallest, in thousandths. The same goes for the traffic,
    /// in another order.
    var skew: UInt64 = 1_000
    /// By how many percent the traffic rises and falls over a day. The sizes swing a fifth as much.
    var swing: UInt64 = 0
    /// The length of a day in nanoseconds.
    var day: UInt64 = 86_400_000_000_000

    /// The part of the largest amount that a partition has. As in real topics, few partitions are large.
    ///
    /// - Parameter rank: the partition's place among `count`, from 0 for the largest.
    func share(of amount: UInt64, rank: Int, among count: Int) -> UInt64 {
        guard skew > 1_000, count > 1 else { return amount }
        let divisor = 1_000 + (skew - 1_000) * UInt64(rank) / UInt64(count - 1)
        return divisor.dividingFullWidth(amount.multipliedFullWidth(by: 1_000)).quotient
    }

    /// An average amount at a time of the day.
    ///
    /// - Parameters:
    ///   - phase: the partition's offset in the day, in thousandths.
    ///   - damping: by how much the swing is divided.
    func amount(_ average: UInt64, at time: UInt64, phase: UInt64, damping: UInt64 = 1) -> UInt64 {
        let place = (time % day / (day / 1_000) + phase) % 1_000
        // From 0 to 2,000 and back.
        let height = 4 * min(place, 1_000 - place)
        let thousandths = 1_000 - swing * 10 / damping + height * swing / 100 / damping
        return UInt64(1_000).dividingFullWidth(average.multipliedFullWidth(by: thousandths)).quotient
    }
}
