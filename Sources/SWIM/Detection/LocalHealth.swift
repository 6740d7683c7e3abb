/// This member's own health, from 0 (good) up: Lifeguard's local health multiplier.
///
/// A member in poor health misses acks that were sent, and accuses healthy members. So it probes less often and waits
/// longer, by one interval per point. Source: Dadgar, Phillips, Currey, "Lifeguard" (arXiv 1707.00788), LHA-Probe.
struct LocalHealth: Codable {
    /// The worst score.
    let limit: Int
    /// The present score.
    private(set) var score = 0

    init(limit: Int) {
        self.limit = max(0, limit)
    }

    /// By how much intervals and timeouts are stretched.
    var multiplier: UInt64 { UInt64(score) + 1 }

    /// Something went wrong that may be this member's own fault.
    mutating func worsen(by points: Int = 1) {
        score = min(limit, score + points)
    }

    /// A probe was answered, or its failure is explained.
    mutating func improve(by points: Int = 1) {
        score = max(0, score - points)
    }
}
