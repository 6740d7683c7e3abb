import SWIM

/// Whether this node has probed the other members since one of its probes last failed.
///
/// Each failed probe slows down the next ones. So if half of a small cluster is lost, the last loss may be noticed a quarter
/// of a minute after the first, and until then the losses look like single ones.
struct DeathSearch: Codable {
    /// So many answers are always enough. In a larger cluster the others find the rest at once.
    private static let mostAnswers = 8

    /// Whether members may be dead that this node has not probed yet.
    private(set) var isOpen = false
    /// The counters when a probe last failed.
    private var failures: UInt64?
    private var answers: UInt64 = 0

    mutating func note(_ membership: borrowing Membership) {
        let (statistics, others, isSlow) = (
            membership.statistics, membership.presentCount - 1, membership.localHealth > 0
        )
        let answered = statistics.directAcks &+ statistics.indirectAcks
        // Of the failures before this node began to coordinate, only its local health tells.
        if statistics.failedProbes != failures { (isOpen, answers) = (failures != nil || isSlow, answered) }
        failures = statistics.failedProbes
        // Two probes of one member are at most 2n − 1 apart.
        if answered &- answers >= max(0, min(2 * others - 1, DeathSearch.mostAnswers)) { isOpen = false }
    }
}
