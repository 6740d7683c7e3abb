import Cluster
import Logging
import Muster
import MusterAPI
import SidecarConfiguration
import Synchronization
import SystemCalls

/// Manages the groups of a broker that does not know Muster, through a small program that answers line by line.
///
/// The contract with the program is in the article <doc:Adapters>. The node decides what the program may change.
struct AdapterDriver: BrokerDriver {
    var endsWithNode: Bool { false }
    /// How long after a change the broker's state is read again. The effect of the change decides what comes next.
    static let pause = Duration.milliseconds(200)

    /// The least time between two looks while the rate of a copy follows its progress.
    static let pacedPause = Duration.milliseconds(500)

    /// How often a look that rests asks whether a whole one is due.
    private static let restStep = Duration.milliseconds(50)

    let exchange: BrokerExchange
    let looks: BrokerCommand
    let changes: BrokerCommand
    let interval: Duration
    /// The expected name of the broker; nil if `node.broker` is not set.
    let brokerName: String?
    let file: AdapterMemoryFile
    let logger: Logger
    /// Nil for an adapter that does not come with Muster.
    var kind: BrokerKind?

    func run(_ context: BrokerContext) async throws {
        exchange.attach(context)
        defer { exchange.end() }
        let memory = readMemory()
        _ = await context.adapterInput(
            .attach(memory.restored, changeTimeout: UInt64(changes.timeout / .nanoseconds(1))))
        let session = AdapterSession(
            node: context.adapterInput, expectedName: brokerName, looks: looks, changes: changes,
            memory: AdapterMemoryKeeper(file: file, saved: memory))
        // Requests that arrive while one is handled are merged into one.
        let (lookWishes, look) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let (changeWishes, change) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let (pauses, pause) = AsyncStream.makeStream(of: Duration.self, bufferingPolicy: .bufferingNewest(1))
        let (returns, returned) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let lookAtAll = { @Sendable in
            session.isWholeLookDue.store(true, ordering: .relaxed)
            look.yield()
        }
        exchange.freshLooks.open(lookAtAll)
        defer { exchange.freshLooks.close() }
        exchange.restartAdapter.withLock {
            $0 = { environment in
                session.restart(with: environment)
                lookAtAll()
            }
        }
        defer { exchange.restartAdapter.withLock { $0 = nil } }
        exchange.checkAdapter.withLock { $0 = { await session.check() } }
        defer { exchange.checkAdapter.withLock { $0 = nil } }
        await withTaskGroup { group in
            group.addTask { await exchange.keepTime() }
            if let kind, kind.hasUnsoundVersions {
                group.addTask { await VersionWatch(kind: kind, command: looks, exchange: exchange).run(returns) }
            }
            group.addTask {
                while !Task.isCancelled {
                    lookAtAll()
                    try? await Task.sleep(for: interval)
                }
            }
            group.addTask {
                for await time in pauses {
                    try? await Task.sleep(for: time)
                    look.yield()
                }
            }
            group.addTask {
                var log = AdapterLog(exchange: exchange, logger: logger)
                var (needsFreshLook, isAnswering) = (false, false)
                for await _ in lookWishes where !Task.isCancelled {
                    let questions = exchange.freshLooks.take()
                    let began = ContinuousClock.now
                    let result = await session.look(isFresh: !questions.isEmpty || needsFreshLook)
                    let cost = began.duration(to: .now)
                    let output = try? result.output.get()
                    if output != nil, !isAnswering { returned.yield() }
                    isAnswering = output != nil
                    needsFreshLook = output?.needsFreshLook ?? false
                    if needsFreshLook { look.yield() }
                    if output?.isPaced == true { pause.yield(min(interval, Self.pacedPause)) }
                    // Changes are based on a successful reading of the present groups.
                    if !Task.isCancelled, log.take(result) { change.yield() }
                    for question in questions { question.resume() }
                    if case .success = result.output { await rest(after: cost, in: session) }
                }
            }
            group.addTask {
                var log = AdapterLog(exchange: exchange, logger: logger)
                for await _ in changeWishes {
                    var hasBegun = false
                    while !Task.isCancelled {
                        let results = await session.change()
                        guard !Task.isCancelled else { return }
                        guard !results.isEmpty else { break }
                        for result in results { log.take(result) }
                        if results.contains(where: { $0.answer == .begun }) { hasBegun = true }
                    }
                    // An earlier poll would only take CPU time from the changes that are left.
                    if hasBegun { pause.yield(Self.pause) }
                }
            }
            var known: Set<ReplicaStep> = []
            for await steps in context.desired {
                exchange.desire(steps)
                // A step that has ended leaves nothing to check.
                if !known.isStrictSuperset(of: steps) { look.yield() }
                known = Set(steps)
            }
            group.cancelAll()
        }
        if let failure = await session.stop() {
            logger.warning(
                "a replication throttle may remain in the broker; 'muster inspect' shows how to remove it",
                metadata: ["error": "\(failure)"])
        }
    }

    /// Leaves the broker alone after a look, unless an operator asks. So looks that only follow moves take at most a third
    /// of the time, and those that the interval asks for at most half.
    private func rest(after cost: Duration, in session: AdapterSession) async {
        let began = ContinuousClock.now
        // Two looks and a rest have to fit into the time for which a look is valid.
        let least = min(cost, looks.timeout / 2)
        while !Task.isCancelled, !exchange.freshLooks.isAsked {
            let end = began + (session.isWholeLookDue.load(ordering: .relaxed) ? least : cost * 2)
            guard .now < end else { return }
            try? await Task.sleep(until: min(end, .now + Self.restStep))
        }
    }

    private func readMemory() -> AdapterMemory {
        do {
            return try file.read() ?? AdapterMemory()
        } catch {
            logger.error(
                "the adapter's saved state cannot be read; steps from earlier coordinators will not be fenced",
                metadata: ["file": "\(file.path)", "error": "\(error)"])
            return AdapterMemory()
        }
    }
}
