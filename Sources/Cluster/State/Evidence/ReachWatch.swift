import SWIM

/// Whether others reach this node. A plain value.
///
/// Behind a firewall that only lets answers in, or with a wrong `node.advertise`, all probes of this node are answered,
/// and its member list looks good. But almost no probe of the others arrives. They suspect this node again and again,
/// and it can only refute.
struct ReachWatch: Codable {
    /// How many answers and refutations are needed for a verdict. Members are asked as often as they ask. A node that
    /// has to refute probes less often, so answers alone would take a minute.
    static let leastAnswers: UInt64 = 10
    /// The node counts as unreached if there was at least one refutation per this many answers.
    static let answersPerRefutation: UInt64 = 6

    private struct Counts: Codable {
        var questions: UInt64 = 0
        var answers: UInt64 = 0
        var refutations: UInt64 = 0

        init() {}

        init(_ statistics: MembershipStatistics) {
            questions =
                statistics.received[Int(MessageKind.ping.rawValue)]
                &+ statistics.received[Int(MessageKind.pingRequest.rawValue)]
            answers = statistics.directAcks
            refutations = statistics.refutations
        }
    }

    /// Whether almost no packets arrive that others begin.
    private(set) var isUnreached = false
    /// The counters at the beginning of the present period.
    private var start = Counts()

    /// Looks at the counters.
    ///
    /// - Parameter isAlone: whether no other member is present, so that none can ask.
    mutating func note(_ statistics: MembershipStatistics, isAlone: Bool) {
        let counts = Counts(statistics)
        guard !isAlone else {
            start = counts
            isUnreached = false
            return
        }
        let answers = counts.answers &- start.answers
        let (questions, refutations) = (counts.questions &- start.questions, counts.refutations &- start.refutations)
        guard answers &+ refutations >= ReachWatch.leastAnswers else { return }
        // Suspicions come at irregular times, so only probes that arrive end the verdict.
        isUnreached =
            questions <= answers / 2 && (isUnreached || refutations >= answers / ReachWatch.answersPerRefutation)
        if answers >= 2 * ReachWatch.leastAnswers || questions > answers / 2 { start = counts }
    }

    /// Whether ``note(_:isAlone:)`` may change the verdict. A node that is not suspected is reached.
    func isDue(_ statistics: MembershipStatistics) -> Bool {
        isUnreached || statistics.refutations != start.refutations
    }
}
