import MusterAPI

/// How long a Pod's broker keeps running after Kubernetes has asked it to stop. A plain value.
struct StopHold {
    /// How long to wait without a reason. In this time an agent restarts, or hears which others are about to stop.
    static let patience = Duration.seconds(5)
    /// How long a known harm counts without being confirmed. A look at the broker may fail, or the agent may restart.
    static let harmMemory = Duration.seconds(30)
    /// How long to wait for a coordinator that moves no leader.
    static let handOverPatience = Duration.seconds(20)

    private let limit: Duration
    private var deadline = StopHold.patience
    private var fewestLeaders = Int.max
    private var progressAt = Duration.zero

    /// - Parameter limit: the longest wait.
    init(limit: Duration) {
        self.limit = limit
    }

    /// Whether to ask again.
    ///
    /// - Parameters:
    ///   - record: the agent's answer; nil if there was none.
    ///   - now: the time since the first question.
    mutating func continues(after record: StopRecord?, at now: Duration) -> Bool {
        if let record {
            guard !record.safe, record.onlyStalls != true else { return false }
            // Leaders may be unable to move until the other replicas are in sync.
            if record.hurts == true || record.leaders < fewestLeaders { progressAt = now }
            fewestLeaders = min(fewestLeaders, record.leaders)
            if record.hurts == true {
                deadline = now + Self.harmMemory
            } else if record.handsOver == true, now - progressAt < Self.handOverPatience {
                deadline = max(deadline, now + Self.patience)
            }
        }
        return now < min(deadline, limit)
    }
}
