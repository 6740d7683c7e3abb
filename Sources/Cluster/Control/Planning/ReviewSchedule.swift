import SWIM

/// When the coordinator next checks whether the planner's input has changed.
struct ReviewSchedule: Codable {
    /// At once after a change, else when time alone may change the input.
    private var dueAt = Instant(nanoseconds: 0)
    /// ``Diagnoses/losses`` at the last review.
    private(set) var losses: UInt64 = 0

    func isDue(at now: Instant) -> Bool { dueAt <= now }

    /// Asks for a review at the latest at this time. No request postpones an earlier one.
    mutating func request(by time: Instant) { dueAt = min(dueAt, time) }

    /// A review begins, and meets all requests so far.
    mutating func begin(losses: UInt64) { (dueAt, self.losses) = (Instant(nanoseconds: .max), losses) }
}
