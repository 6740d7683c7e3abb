import Cluster
import Logging
import Muster
import MusterAPI
import Placement
import SWIM
import SidecarConfiguration
import Synchronization

/// Connects a node, which desires steps, with a broker, which reports replicas. There is one for each agent whose
/// driver uses the contract.
///
/// The driver attaches the node while it runs. The API passes the broker's requests on. Only ``next(_:)`` waits.
final class BrokerExchange: Sendable {
    typealias Time = SuspendingClock.Instant
    private typealias Waiter = CheckedContinuation<Void, Never>
    private typealias Machine = BrokerMachine<Waiter>

    private struct Node {
        var context: BrokerContext
        var envelope: BrokerEnvelope
    }

    private struct State {
        var machine: Machine
        /// The node, while its driver runs.
        var node: Node?
        var lastProblem: (text: String, at: Time, trouble: Trouble)?
        /// The problems that persist.
        var troubles: Set<Trouble> = []
        /// The broker's groups that are not reported, each with the name of an unknown member.
        var unreported: [PartitionID: String] = [:]
        /// What the broker has last said about its node.
        var rules = BrokerRules()
        /// How often a command has reported again after a failure.
        var returns: UInt64 = 0
        /// When the broker closed its stream; nil once it has opened another one, or the node knows.
        var closedAt: Time?

        /// Tells the node what has come with a report.
        ///
        /// - Parameter run: a number that changes when the broker restarts. Each agent counts from the beginning.
        mutating func announce(_ told: BrokerRules?, run: UInt64) {
            guard let node else { return }
            let run = "\(node.envelope.incarnation) \(run)"
            guard told != nil || run != rules.run || rules.overdueSeconds != nil || rules.isStopped else { return }
            rules = told ?? rules
            // A report may have been on its way when the broker crashed.
            (rules.run, rules.overdueSeconds, rules.isStopped) = (run, nil, rules.isStopped && !machine.isWatched)
            node.context.announce(rules)
        }

        /// Tells the node when the last report is in doubt, and when it has expired after that.
        ///
        /// A leader that reports `inSync` shows the crash of a follower. Without that, only the follower's agent can.
        mutating func announceDoubt(isLate: Bool, at now: Time) {
            let isValid = machine.account.state == .reporting && !machine.isEnded
            if rules.overdueSeconds != nil {
                guard !isValid else { return }
                rules.overdueSeconds = nil
            } else {
                guard isValid, isLate, let reportedAt = machine.account.reportedAt,
                    machine.account.reports.contains(where: { $0.inSync.isEmpty && $0.hasNoneInSync != true })
                else { return }
                rules.overdueSeconds = UInt64(max(1, reportedAt.duration(to: now).components.seconds))
            }
            node?.context.announce(rules)
        }

        /// Tells the node that the broker has stopped, or that it had only lost its connection.
        mutating func announce(isStopped: Bool) {
            closedAt = nil
            guard rules.isStopped != isStopped, !machine.isEnded else { return }
            rules.isStopped = isStopped
            node?.context.announce(rules)
        }

        mutating func note(_ problem: String, _ trouble: Trouble, at now: Time) {
            lastProblem = (problem, now, trouble)
            troubles.insert(trouble)
        }

        /// Handles the broker's answer to a step. A refusal is reported to the node at once.
        mutating func acknowledge(_ word: BrokerWord, on partition: PartitionID) {
            if machine.acknowledge(word, on: partition) { node?.context.report(machine.reports) }
        }

        /// Whether the last problem persists.
        func isTroubled(at now: Time) -> Bool {
            guard let lastProblem, troubles.contains(lastProblem.trouble) else { return false }
            return !lastProblem.trouble.isPassing || lastProblem.at.duration(to: now) < .seconds(60)
        }
    }

    /// The kinds of problems with a broker. Each ends with the next success of the same kind.
    enum Trouble {
        /// A message of a watching broker is refused.
        case words
        /// A program does not report the broker's replicas.
        case look
        /// A program does not start a change.
        case change
        /// Some groups cannot be reported.
        case strangers
        /// Two brokers claim the same node.
        case takeover

        /// Whether the problem ends by itself after a minute, because no success need follow.
        var isPassing: Bool { self == .change || self == .takeover }
    }

    /// The shortest pause between two calls of ``advance()`` in ``keepTime()``.
    static let tick = Duration.milliseconds(200)

    /// How late a broker's report may be.
    private static let grace: Duration = .seconds(2)
    /// How long a broker may take to open its stream again.
    private static let reconnectTime: Duration = .milliseconds(100)

    /// The driver's kind, as in the configuration.
    let driver: String
    let cluster: String
    /// Questions that wait for the adapter's next look.
    let freshLooks = FreshLooks()
    /// Replaces the adapter's programs; nil while no adapter runs.
    let restartAdapter = Mutex<(@Sendable (AdapterSuccessor) -> Void)?>(nil)
    /// Asks the running adapter what would make a move fail; nil while no adapter runs.
    let checkAdapter = Mutex<(@Sendable () async -> [String]?)?>(nil)
    private let settings: BrokerSettings
    private let logger: Logger
    private let now: @Sendable () -> Time
    private let state: Mutex<State>

    init(
        driver: String, cluster: String, settings: BrokerSettings, logger: Logger,
        now: @escaping @Sendable () -> Time = { SuspendingClock().now }
    ) {
        self.driver = driver
        self.cluster = cluster
        self.settings = settings
        self.logger = logger
        self.now = now
        state = Mutex(State(machine: Machine(settings: settings, at: now())))
    }

    // MARK: - The node's side

    /// Starts to work for a node.
    func attach(_ context: BrokerContext) {
        let envelope = BrokerEnvelope(
            cluster: cluster, node: context.member.id.description, incarnation: context.member.bootEpoch)
        state.withLock { $0.node = Node(context: context, envelope: envelope) }
    }

    /// Replaces the desired steps.
    func desire(_ steps: [ReplicaStep]) {
        state.withLock { $0.machine.desire(steps) }?.resume()
    }

    /// Handles timeouts until the task is cancelled.
    func keepTime() async {
        // Anything that begins during this pause is due after this time at the earliest.
        let longest = min(settings.expireAfter, settings.bookmarkInterval, settings.resyncInterval, Self.grace)
        while !Task.isCancelled {
            advance()
            let deadline = state.withLock { $0.machine.nextDeadline }
            let pause = deadline.map { min(now().duration(to: $0), longest) } ?? longest
            try? await Task.sleep(for: max(pause, Self.tick))
        }
    }

    /// Handles timeouts. If the broker was silent for too long, its last report expires.
    func advance() {
        let now = now()
        let (waiter, hasExpired) = state.withLock { state in
            let outcome = state.machine.advance(to: now)
            // This is called under the lock, so that no later report arrives before it.
            if outcome.hasExpired { state.node?.context.reportAbsence() }
            if let closedAt = state.closedAt, closedAt + Self.reconnectTime <= now { state.announce(isStopped: true) }
            let isLate = isReportLate(state, at: now)
            state.announceDoubt(isLate: isLate, at: now)
            return outcome
        }
        waiter?.resume()
        if hasExpired { logExpiry() }
    }

    /// Whether the broker may have crashed since its last report: its command fails, or it has missed a report.
    private func isReportLate(_ state: borrowing State, at now: Time) -> Bool {
        guard let reportedAt = state.machine.account.reportedAt, reportedAt + Self.grace <= now else { return false }
        // A command has no session, and its own interval.
        guard state.machine.session > 0 else { return state.troubles.contains(.look) }
        return reportedAt + .seconds(settings.reportSeconds) + Self.grace <= now
    }

    /// Makes the last report expire now. An adapter's driver calls this in place of ``keepTime()``.
    func expire() {
        state.withLock { state in
            state.machine.account.expire()
            state.machine.count("expirations")
            state.node?.context.reportAbsence()
        }
        logExpiry()
    }

    private func logExpiry() {
        logger.warning(
            "the broker is not responding; its last report has expired", metadata: ["event": "broker-silent"])
    }

    /// Ends all streams, and refuses further requests.
    func end() {
        state.withLock { $0.machine.end() }?.resume()
    }

    // MARK: - The watcher's side

    /// A stream that was opened.
    struct Stream: Sendable {
        let number: UInt64
        let session: UInt64
    }

    /// Opens a stream of the desired steps.
    func open(since: UInt64?, incarnation: UInt64?, session: UInt64?) throws(BrokerRefusal) -> Stream {
        let now = now()
        let result = state.withLock { state -> Result<(Stream, Machine.Opening, Waiter?), BrokerRefusal> in
            do throws(BrokerRefusal) {
                guard let node = state.node else { throw .notReady }
                let (number, opening, waiter) = try state.machine.open(
                    since: since, session: session, isSameIncarnation: incarnation == node.envelope.incarnation,
                    at: now)
                // A broker that has restarted is up with its first report.
                state.announce(isStopped: state.rules.isStopped && opening != .resumed)
                if opening == .takeover { state.note("a broker took over from another one", .takeover, at: now) }
                return .success((Stream(number: number, session: state.machine.session), opening, waiter))
            } catch {
                state.machine.count("refused_" + error.word)
                return .failure(error)
            }
        }
        let (stream, opening, waiter) = try result.get()
        waiter?.resume()
        logger.log(
            level: opening == .takeover ? .notice : .info,
            opening == .takeover ? "a broker took over from another one" : "a broker is watching the desired steps",
            metadata: ["session": "\(stream.session)", "opening": "\(opening)"])
        return stream
    }

    /// Waits for the next lines of a stream. Returns them, and whether they are the last ones.
    func next(_ stream: Stream) async -> (lines: [DesiredRecord], isLast: Bool) {
        while true {
            if Task.isCancelled { return ([], true) }
            let delivered: (lines: [DesiredRecord], isLast: Bool)? = await withTaskCancellationHandler {
                var delivery: (lines: [DesiredRecord], isLast: Bool)?
                await withCheckedContinuation { continuation in
                    delivery = take(stream, waiter: continuation)
                    if delivery != nil { continuation.resume() }
                }
                return delivery
            } onCancel: {
                close(stream)
            }
            if let delivered { return delivered }
        }
    }

    private func take(
        _ stream: Stream, waiter: Waiter
    ) -> (lines: [DesiredRecord], isLast: Bool)? {
        let now = now()
        let (delivery, node) = state.withLock { state in
            (state.machine.next(stream.number, waiter: waiter, at: now), state.node)
        }
        // Streams are opened only while there is a node.
        guard let delivery, let node else { return nil }
        switch delivery {
        case .lines(let lines): return (lines.map { record($0, stream, node) }, false)
        case .replaced: return ([], true)
        case .superseded: return ([DesiredRecord(.superseded, from: node.envelope)], true)
        case .end: return ([DesiredRecord(.end, from: node.envelope)], true)
        }
    }

    private func record(_ line: DesiredWatch.Line, _ stream: Stream, _ node: Node) -> DesiredRecord {
        switch line {
        case .hello:
            var record = DesiredRecord(.hello, from: node.envelope)
            record.version = BrokerContract.version
            record.name = node.context.member.name
            record.session = stream.session
            record.reportSeconds = settings.reportSeconds
            record.bookmarkSeconds = settings.bookmarkSeconds
            return record
        case .reset(let reason):
            var record = DesiredRecord(.reset, from: node.envelope)
            record.reason = reason.rawValue
            return record
        case .desired(let change):
            return DesiredRecord(change, from: node.envelope, name: name(node))
        case .marker(let revision):
            return DesiredRecord(.marker, from: node.envelope, revision: revision)
        case .bookmark(let revision):
            return DesiredRecord(.bookmark, from: node.envelope, revision: revision)
        }
    }

    private func name(_ node: Node) -> (MemberID) -> String {
        { node.context.name($0) ?? $0.description }
    }

    /// Closes a stream. The broker's session continues, but it counts as down unless it opens another one at once.
    func close(_ stream: Stream) {
        let now = now()
        let (waiter, wasLast) = state.withLock { state in
            let wasWatched = state.machine.isWatched
            let waiter = state.machine.close(stream.number)
            let wasLast = wasWatched && !state.machine.isWatched
            if wasLast { state.closedAt = now }
            return (waiter, wasLast)
        }
        waiter?.resume()
        guard wasLast else { return }
        Task { [weak self] in
            try await Task.sleep(for: Self.reconnectTime, clock: .suspending)
            self?.advance()
        }
    }

    // MARK: - The broker's messages

    /// Handles a report of a watching broker.
    func report(_ report: ActualReport) throws(BrokerRefusal) -> BrokerReceipt {
        let content = Self.read(report.replicas, removed: report.removed, isFull: report.full)
        let rules = Self.read(report.condition)
        return try receive(report.envelope, session: report.session) { state throws(BrokerRefusal) in
            let ((replicas, removed), rules) = (try content.get(), try rules.get())
            try state.machine.report(
                replicas, removed: removed, isFull: report.full, sequence: report.sequence, session: report.session,
                at: now())
            // This is called under the lock, so that reports arrive in order.
            state.node?.context.report(state.machine.reports)
            state.announce(rules, run: report.session)
        }
    }

    /// Handles an answer of a watching broker.
    func acknowledge(_ ack: BrokerAck) throws(BrokerRefusal) -> BrokerReceipt {
        let partition = Self.read(ack.word, at: "")
        return try receive(ack.envelope, session: ack.session) { state throws(BrokerRefusal) in
            state.acknowledge(ack.word, on: try partition.get())
        }
    }

    private func receive(
        _ envelope: BrokerEnvelope, session: UInt64, _ body: (inout State) throws(BrokerRefusal) -> Void
    ) throws(BrokerRefusal) -> BrokerReceipt {
        let (result, isBack) = state.withLock { state -> (Result<BrokerReceipt, BrokerRefusal>, Bool) in
            do throws(BrokerRefusal) {
                let node = try Self.check(envelope, state)
                try state.machine.check(session: session)
                let wasSilent = state.machine.account.state != .reporting
                try body(&state)
                let isBack = wasSilent && state.machine.account.state == .reporting
                state.troubles.remove(.words)
                let receipt = BrokerReceipt(
                    envelope: node.envelope, session: session, replicas: state.machine.account.reports.count)
                return (.success(receipt), isBack)
            } catch {
                state.machine.count("refused_" + error.word)
                state.note(error.problem.description, .words, at: now())
                return (.failure(error), false)
            }
        }
        if isBack {
            logger.info("the broker is reporting", metadata: ["event": "broker-reports", "session": "\(session)"])
        }
        return try result.get()
    }

    /// Handles the output of a command: all replicas of the broker, and its answers.
    func accept(_ reply: ExecReply) throws(BrokerRefusal) {
        let content = Self.read(reply.replicas, removed: nil, isFull: true)
        let acks = (reply.acks ?? []).enumerated().map { index, word in
            Self.read(word, at: "acks[\(index)]").map { (partition: $0, word: word) }
        }
        try state.withLock { state -> Result<Void, BrokerRefusal> in
            do throws(BrokerRefusal) {
                _ = try Self.check(reply.envelope, state)
                let (replicas, rules) = (try content.get().replicas, try Self.read(reply.condition).get())
                var words: [(partition: PartitionID, word: BrokerWord)] = []
                for ack in acks { words.append(try ack.get()) }
                state.machine.account.replace(with: replicas, at: now())
                state.machine.count("reports")
                if state.troubles.remove(.look) != nil { state.returns += 1 }
                for (partition, word) in words { state.machine.acknowledge(word, on: partition) }
                state.node?.context.report(state.machine.reports)
                state.announce(rules, run: state.returns)
                return .success(())
            } catch {
                return .failure(error)
            }
        }.get()
    }

    /// Notes the reports that the node made of an adapter's look.
    ///
    /// - Parameters:
    ///   - reports: all replicas of the broker, sorted by partition; nil: it is not known yet whether these are all.
    ///   - unreported: the groups that cannot be reported, each with the name of an unknown member.
    ///   - hidden: how many replicas the adapter cannot see.
    func accept(_ reports: [ReplicaReport]?, unreported: [PartitionID: String], hidden: Int = 0) {
        let first = unreported.min { $0.key < $1.key }
        let isBack = state.withLock { state in
            guard !state.machine.isEnded else { return false }
            let wasSilent = state.machine.account.state != .reporting
            state.unreported = unreported
            state.troubles.remove(.look)
            guard let reports else { return false }
            state.troubles.remove(.strangers)
            if let (partition, name) = first {
                state.note("\(partition) is not reported: \(Self.reason(name))", .strangers, at: now())
            } else if hidden > 0 {
                let replicas = Units.count(hidden, "replica")
                state.note(
                    "it cannot see \(replicas) of this broker; grant its user more permissions", .strangers, at: now())
            }
            state.machine.account.replace(withSorted: reports, at: now())
            state.machine.count("reports")
            return wasSilent
        }
        if isBack { logger.info("the broker is reporting", metadata: ["event": "broker-reports"]) }
    }

    private static func reason(_ name: String) -> String {
        "no agent reports \(name) as its broker"
    }

    /// Notes an adapter's answer to a step. The node knows it already.
    func acknowledge(_ word: BrokerWord, on partition: PartitionID) {
        state.withLock { _ = $0.machine.acknowledge(word, on: partition) }
    }

    /// Counts a failure of a command, and remembers its description.
    func noteFailure(_ word: String, _ problem: String, _ trouble: Trouble = .look) {
        state.withLock { state in
            state.machine.count("failed_" + word)
            state.note(problem, trouble, at: now())
        }
    }

    /// Notes that a change was started successfully.
    func noteChange() {
        _ = state.withLock { $0.troubles.remove(.change) }
    }

    /// The input for a command: all desired steps. Nil while no node is attached.
    func request() -> ExecRequest? {
        let (node, changes) = state.withLock { ($0.node, $0.machine.desired.snapshot) }
        guard let node else { return nil }
        return ExecRequest(
            envelope: node.envelope, name: node.context.member.name,
            desired: changes.map { DesiredRecord($0, from: node.envelope, name: name(node)) })
    }

    private static func check(_ envelope: BrokerEnvelope, _ state: borrowing State) throws(BrokerRefusal) -> Node {
        guard let node = state.node, !state.machine.isEnded else { throw .notReady }
        guard envelope.cluster == node.envelope.cluster, envelope.node == node.envelope.node else { throw .wrongNode }
        guard envelope.incarnation == node.envelope.incarnation else {
            throw .wrongIncarnation(node.envelope.incarnation)
        }
        return node
    }

    private static func read(
        _ records: [ActualReplica], removed: [String]?, isFull: Bool
    ) -> Result<(replicas: [BrokerAccount.Replica], removed: [PartitionID]), BrokerRefusal> {
        do throws(ContractViolation) {
            if isFull, removed != nil {
                throw ContractViolation("removed", "not allowed in a full report")
            }
            let replicas = try ReportReading.replicas(records)
            return .success((replicas, try ReportReading.removed(removed ?? [], besides: records)))
        } catch {
            return .failure(.violation(error))
        }
    }

    private static func read(_ word: BrokerWord, at place: String) -> Result<PartitionID, BrokerRefusal> {
        do throws(ContractViolation) {
            return .success(try ReportReading.word(word, at: place))
        } catch {
            return .failure(.violation(error))
        }
    }

    private static func read(_ condition: BrokerCondition?) -> Result<BrokerRules?, BrokerRefusal> {
        do throws(ContractViolation) {
            return .success(try condition.map(BrokerRules.init))
        } catch {
            return .failure(.violation(error))
        }
    }

    // MARK: - Questions

    /// The state of the connection between the agent and its broker.
    ///
    /// - Parameter isDetailed: whether to include the broker's answers and its reported replicas.
    func record(isDetailed: Bool) -> BrokerRecord {
        let now = now()
        // Copied, so that the lock is not held while very many replicas are converted.
        let state = state.withLock { $0 }
        let machine = state.machine
        let account = machine.account
        var record = BrokerRecord(
            driver: driver, state: account.state, session: machine.session, connected: machine.isWatched,
            reportAgeSeconds: account.reportedAt.map { $0.duration(to: now).inSeconds },
            expirySeconds: machine.settings.expireAfter.inSeconds, replicas: account.reports.count,
            desired: machine.desired.count, revision: machine.desired.revision, counters: machine.counters,
            lastProblem: state.lastProblem?.text,
            lastProblemAgeSeconds: state.lastProblem.map { $0.at.duration(to: now).inSeconds })
        record.isTroubled = state.isTroubled(at: now)
        guard isDetailed else { return record }
        record.words = account.words.sorted { $0.key < $1.key }.map(\.value)
        record.actual = account.shown
        if !state.unreported.isEmpty {
            record.unreported = Dictionary(
                uniqueKeysWithValues: state.unreported.map { ($0.key.description, Self.reason($0.value)) })
        }
        return record
    }

    /// The broker's groups that are not managed, one record for each reason.
    var unmanaged: [RefusalRecord] {
        let groups = state.withLock { $0.unreported }.sorted { $0.key < $1.key }
        return RefusalRecord.byReason(
            groups.map { ($0.key.description, ReasonRecord(rule: "no-agent", text: Self.reason($0.value))) })
    }

    /// The broker's last answer for each partition.
    var words: [PartitionID: BrokerWord] { state.withLock { $0.machine.account.words } }

    /// Whether the last poll of the broker has succeeded.
    var isAnswering: Bool {
        record(isDetailed: false).state == .reporting && state.withLock { !$0.troubles.contains(.look) }
    }
}

extension Duration {
    /// The duration in seconds.
    fileprivate var inSeconds: Double {
        Double(components.seconds) + Double(components.attoseconds) / 1e18
    }
}
