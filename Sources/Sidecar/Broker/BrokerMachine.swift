import Cluster
import MusterAPI
import Placement
import SidecarConfiguration

/// The state machine of the broker contract: sessions, desired steps and the broker's messages, without locks, tasks or
/// a clock.
///
/// `Waiter` is what waits for an event: a continuation in ``BrokerExchange``, a number in the tests. A waiter that is
/// resumed asks again.
struct BrokerMachine<Waiter> {
    typealias Time = SuspendingClock.Instant

    /// The result of a watcher's request for lines.
    enum Delivery {
        case lines([DesiredWatch.Line])
        /// The broker has opened a later stream in the same session, and gets further lines there.
        case replaced
        /// Another broker has taken over.
        case superseded
        /// The agent is stopping.
        case end
    }

    /// How a stream begins.
    enum Opening: String {
        /// In a new session, while no other broker watched.
        case new
        /// In a new session that replaces another broker's.
        case takeover
        /// In the present session.
        case resumed
    }

    private struct Watcher {
        /// The stream's number. A broker may open several streams in a session, one after the other.
        let stream: UInt64
        var watch: DesiredWatch
        var waiter: Waiter?
        /// When it got its last line.
        var toldAt: Time
        /// When its last snapshot began.
        var syncedAt: Time
    }

    let settings: BrokerSettings
    private(set) var desired = DesiredState()
    var account: BrokerAccount
    /// The present session; 0 before the first one.
    private(set) var session: UInt64 = 0
    /// The sequence number of the session's last report; nil before the first one.
    private var sequence: UInt64?
    private var watcher: Watcher?
    private var lastStream: UInt64 = 0
    /// The first stream of the present session.
    private var firstStream: UInt64 = 1
    private(set) var isEnded = false
    /// Counters by name.
    var counters: [String: UInt64] = [:]

    init(settings: BrokerSettings, at now: Time) {
        self.settings = settings
        account = BrokerAccount(expireAfter: settings.expireAfter, at: now)
    }

    /// Whether a broker watches the desired steps.
    var isWatched: Bool { watcher != nil }

    mutating func count(_ name: String) { counters[name, default: 0] &+= 1 }

    // MARK: - The node's side

    /// Replaces the desired steps. Returns the waiter to resume.
    mutating func desire(_ steps: [ReplicaStep]) -> Waiter? {
        let wasIdle = desired.count == 0
        guard desired.replace(with: steps) else { return nil }
        if wasIdle { account.forgetFormerReplicas() }
        // Only watchers need withdrawals, and the first one begins with a snapshot.
        if session == 0 { desired.forgetWithdrawals(beyond: 0) }
        return takeWaiter()
    }

    /// Handles timeouts.
    ///
    /// - Returns: the waiter to resume, and whether the broker's last report has just expired.
    mutating func advance(to now: Time) -> (waiter: Waiter?, hasExpired: Bool) {
        let hasExpired = account.advance(to: now)
        if hasExpired { count("expirations") }
        guard let watcher, isDue(watcher, at: now) else { return (nil, hasExpired) }
        return (takeWaiter(), hasExpired)
    }

    /// When ``advance(to:)`` has to be called next, if nothing happens before; nil: never.
    var nextDeadline: Time? {
        let deadlines = [
            account.deadline, watcher.map { $0.toldAt + settings.bookmarkInterval },
            watcher.flatMap { $0.watch.isFollowing ? $0.syncedAt + settings.resyncInterval : nil },
        ]
        return deadlines.lazy.compactMap(\.self).min()
    }

    /// Ends all streams. Returns the waiter to resume.
    mutating func end() -> Waiter? {
        isEnded = true
        return takeWaiter()
    }

    private mutating func takeWaiter() -> Waiter? {
        defer { watcher?.waiter = nil }
        return watcher?.waiter
    }

    private func isDue(_ watcher: Watcher, at now: Time) -> Bool {
        watcher.toldAt.duration(to: now) >= settings.bookmarkInterval
            || watcher.watch.isFollowing && watcher.syncedAt.duration(to: now) >= settings.resyncInterval
    }

    // MARK: - The watcher's side

    /// Opens a stream, in the present session if the broker names it. Otherwise a new session begins, and replaces the
    /// present one.
    ///
    /// - Parameters:
    ///   - since: the last revision that the broker has, if any.
    ///   - session: the broker's last session, if any.
    ///   - isSameIncarnation: whether these two belong to this start of the agent.
    /// - Returns: the stream's number, how it begins, and the waiter to resume.
    mutating func open(
        since: UInt64?, session former: UInt64?, isSameIncarnation: Bool, at now: Time
    ) throws(BrokerRefusal) -> (stream: UInt64, opening: Opening, waiter: Waiter?) {
        guard !isEnded else { throw .notReady }
        let opening: Opening
        if let former, isSameIncarnation {
            guard former <= session, former > 0 else { throw .noSession }
            guard former == session else { throw .superseded }
            opening = .resumed
            count("reconnects")
        } else {
            opening = watcher == nil ? .new : .takeover
            if opening == .takeover { count("takeovers") }
            session += 1
            firstStream = lastStream + 1
            sequence = nil
            count("sessions")
        }
        let waiter = takeWaiter()
        lastStream += 1
        watcher = Watcher(
            stream: lastStream,
            watch: DesiredWatch(since: since, isSameIncarnation: isSameIncarnation, state: desired),
            toldAt: now, syncedAt: now)
        return (lastStream, opening, waiter)
    }

    /// The next lines of a stream. If there are none, returns nil and keeps the waiter.
    mutating func next(_ stream: UInt64, waiter: Waiter, at now: Time) -> Delivery? {
        guard !isEnded else { return .end }
        guard var watcher, watcher.stream == stream else {
            return stream < firstStream ? .superseded : .replaced
        }
        defer { self.watcher = watcher }
        var lines = watcher.watch.next(from: desired)
        if lines.isEmpty, watcher.syncedAt.duration(to: now) >= settings.resyncInterval {
            lines = watcher.watch.resync(from: desired)
            watcher.syncedAt = now
        }
        if lines.isEmpty, watcher.toldAt.duration(to: now) >= settings.bookmarkInterval {
            lines = [.bookmark(revision: watcher.watch.revision)]
        }
        guard lines.isEmpty else {
            watcher.toldAt = now
            return .lines(lines)
        }
        watcher.waiter = waiter
        return nil
    }

    /// Closes a stream. The session continues. Returns the waiter to resume.
    mutating func close(_ stream: UInt64) -> Waiter? {
        guard watcher?.stream == stream else { return nil }
        defer { watcher = nil }
        return takeWaiter()
    }

    // MARK: - The broker's messages

    /// Checks that a message belongs to the present session.
    func check(session number: UInt64) throws(BrokerRefusal) {
        guard !isEnded else { throw .notReady }
        guard number > 0, number <= session else { throw .noSession }
        guard number == session else { throw .superseded }
    }

    /// Handles a valid report.
    mutating func report(
        _ replicas: [BrokerAccount.Replica], removed: [PartitionID], isFull: Bool, sequence number: UInt64,
        session: UInt64, at now: Time
    ) throws(BrokerRefusal) {
        try check(session: session)
        if let sequence, number <= sequence { throw .oldReport(sequence: sequence) }
        if isFull {
            account.replace(with: replicas, at: now)
        } else {
            guard sequence != nil else { throw .fullReportNeeded }
            guard account.update(replicas, removed: removed, at: now) else {
                throw .violation(
                    ContractViolation("replicas", "more than \(BrokerContract.largestReport) in total"))
            }
        }
        sequence = number
        count("reports")
    }

    /// Handles a valid answer. An answer to a step that is not desired is only counted.
    ///
    /// - Returns: whether ``reports`` has changed.
    @discardableResult
    mutating func acknowledge(_ word: BrokerWord, on partition: PartitionID) -> Bool {
        guard let step = desired.step(of: partition), step.answers(word) else {
            count("late_acks")
            return false
        }
        let before = account.words[partition]
        account.remember(word, on: partition)
        count("acks_" + word.result.rawValue)
        return (word.result == .refused || before?.result == .refused) && word.reason != before?.reason
    }

    /// All replicas for the node. If the broker refuses a replica's desired step, the report contains the reason.
    ///
    /// - Complexity: O(desired steps), and O(replicas) if a step is refused.
    var reports: [ReplicaReport] {
        var reports = account.reports
        for change in desired.snapshot {
            guard let word = account.words[change.partition], word.result == .refused,
                change.step?.answers(word) ?? false, let place = reports.place(of: change.partition)
            else { continue }
            reports[place].refusal = word.reason?.text ?? "no reason given"
        }
        return reports
    }
}

extension ReplicaStep {
    /// Whether a broker's answer is about this step.
    fileprivate func answers(_ word: BrokerWord) -> Bool { epoch == word.epoch && generation == word.generation }
}
