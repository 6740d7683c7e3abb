import SWIM

/// The sizes from which a cluster counts as large, so that work is deferred, batched or abridged.
///
/// A simulation may count each partition many times. Then a small cluster runs the code of a large one.
package struct Scale: Hashable, Codable, Sendable {
    /// How many partitions each one counts for.
    package var factor: Int

    package init(factor: Int = 1) { self.factor = factor }

    /// Whether ticks and views are worth another thread.
    func isLarge(partitions: Int) -> Bool { partitions * factor >= 1_000 }

    /// The most moves that are published at a time.
    package var largestPlan: Int { max(4, limit(10_000)) }
    /// In a plan with more moves, each gives only its first reason, and does not say that it waits for its turn.
    var longPlan: Int { limit(1_000) }
    /// The most moves for which the particular reason to wait is given.
    var mostExplained: Int { limit(100) }
    /// How many waiting moves a tick checks at the head of the plan, and again further on.
    var mostPassedOver: Int { limit(500) }
    /// How many brief moves the first batch has, and how many the smallest.
    var batchSizes: (first: Int, least: Int) { (max(4, limit(2_000)), limit(100)) }
    /// A page of reports takes new ones up to this size.
    var pageFill: Int { max(100, 700 / factor) }

    /// The pause after work on some items, so that it takes a fixed share of the time. Small work needs none.
    ///
    /// - Parameter each: the pause for one item, some ten to a hundred times its cost.
    func pause(after items: Int, each: Nanoseconds, atMost longest: Nanoseconds) -> Nanoseconds {
        items * factor < 256 ? 0 : min(longest, each * UInt64(items * factor))
    }

    private func limit(_ count: Int) -> Int { max(2, count / factor) }
}

extension Nanoseconds {
    static func microseconds(_ count: UInt64) -> Nanoseconds { count * 1_000 }
}
