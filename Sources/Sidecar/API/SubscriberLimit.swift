import Logging
import MusterAPI
import Synchronization

/// Counts the subscribers on one address, and refuses those beyond its limit. A subscriber keeps its connection, so
/// without a limit of their own they would leave none for probes, scrapes and commands.
final class SubscriberLimit: Sendable {
    /// The place of one subscriber. It is free again once this object is released.
    final class Place: Sendable {
        private let owner: SubscriberLimit

        fileprivate init(in owner: SubscriberLimit) {
            self.owner = owner
        }

        deinit {
            owner.state.withLock { $0.count -= 1 }
        }
    }

    static let rule = "too-many-subscribers"
    /// How long a refusal causes a warning. Clients try again much sooner.
    private static let memory = Duration.seconds(40)

    private let limit: Int
    private let text: String
    private let state = Mutex<(count: Int, refusedAt: ContinuousClock.Instant?)>((0, nil))

    /// - Parameter setting: the setting with the address, for messages.
    init(_ limit: Int, on setting: String) {
        self.limit = limit
        text =
            "this agent serves its limit of \(limit) subscribers on '\(setting)', and refuses further ones: "
            + "spread them over more agents"
    }

    /// Nil unless a subscriber was refused lately.
    var warning: ReasonRecord? {
        state.withLock { Self.isRecent($0.refusedAt) } ? ReasonRecord(rule: Self.rule, text: text) : nil
    }

    /// Takes a place for a new subscriber. The first of a series of refusals is logged.
    func admit(logger: Logger) throws(Problem) -> Place {
        let (isAdmitted, isFirstRefusal) = state.withLock { state in
            guard state.count >= limit else {
                state.count += 1
                return (true, false)
            }
            defer { state.refusedAt = .now }
            return (false, !Self.isRecent(state.refusedAt))
        }
        if isAdmitted { return Place(in: self) }
        if isFirstRefusal { logger.warning("\(text)", metadata: ["event": "subscriber-refused"]) }
        throw Problem(type: Self.rule, title: "too many subscribers", status: 503, detail: text)
    }

    private static func isRecent(_ time: ContinuousClock.Instant?) -> Bool { time.map { .now - $0 < memory } ?? false }
}
