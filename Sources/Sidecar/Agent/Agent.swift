import Cluster
import CoreMetrics
import Foundation
import Glibc
package import Logging
import Muster
import MusterAPI
import PacketSecurity
import ServiceLifecycle
import Synchronization
import SystemCalls
import UnixSignals

/// The sidecar: a node with its driver and its API.
package struct Agent: Sendable {
    /// How long stopping may take, in addition to `leave_duration`, before everything is stopped at once.
    static let endTimeout = Duration.seconds(10)

    private static let lockingAdvice =
        "cannot lock memory, so the keys may be written to swap; allow 1 MiB: LimitMEMLOCK=1M for systemd, "
        + "--ulimit memlock=1048576 for docker, or 'ulimit -l 1024'"

    private let configuration: AgentConfiguration
    private let logger: Logger
    /// Reads the configuration again; nil if that is impossible.
    package var reread: (@Sendable () throws -> AgentConfiguration)?
    /// The log that the logger writes to; nil if it is not an agent's log.
    package var log: AgentLog?
    /// Whether the system keeps keys out of swap.
    var canLockMemory: @Sendable () -> Bool = { ProcessHardening.canLockMemory() }

    /// Creates an agent.
    package init(configuration: AgentConfiguration, logger: Logger) {
        self.configuration = configuration
        self.logger = logger
    }

    /// Runs until the node has left or something fails.
    ///
    /// On the first SIGTERM or SIGINT the node tells the other members that it leaves. The second one stops the agent
    /// at once, and the other members find the node dead. In both cases nothing is copied within `recover_after`,
    /// unless the configuration or an operator says that the node leaves for good. SIGHUP reloads the configuration.
    ///
    /// - Parameter stop: an additional event that stops the agent when this function returns; nil: none.
    /// - Throws: the error that prevents the node or the API from running; each error describes itself in one line.
    package func run(stoppingAfter stop: (@Sendable () async -> Void)? = nil) async throws {
        signal(SIGPIPE, SIG_IGN)
        // This comes before anything slow: the first process of a container loses signals that it does not wait for.
        let signals = await UnixSignalsSequence(trapping: [.sigterm, .sigint, .sighup])
        if !ProcessHardening.disableCoreDumps() { logger.warning("core dumps cannot be disabled") }
        OpenFileLimit.raise(to: 4_096)
        logger.info("agent starting", metadata: ["event": "agent-started", "version": "\(MusterVersion.current)"])
        for warning in configuration.warnings { logger.warning("\(warning)") }
        let parts = try makeParts()
        try await withThrowingTaskGroup(of: Ending.self) { tasks in
            func watch(_ work: @escaping @Sendable () async throws -> Void) {
                tasks.addTask {
                    try await work()
                    return .watcher
                }
            }
            watch { try await obey(signals, parts) }
            watch {
                for await _ in parts.leaveRequests {
                    parts.node.leaveForGood()
                    await parts.services.triggerGracefulShutdown()
                }
            }
            if let manager = parts.manager {
                watch { await Agent.notify(manager, of: parts.node, socketPath: configuration.socketPath) }
            }
            if configuration.listener != nil {
                watch {
                    while (try? await Task.sleep(for: CertificateWatch.interval)) != nil {
                        await parts.reloader.renewCertificate()
                    }
                }
            }
            watch { await parts.queries.history.run(parts.queries) }
            // By then the node has joined, and its broker has reported.
            watch { if (try? await Task.sleep(for: .seconds(60))) != nil { ProgramText.release() } }
            // A large plan takes much memory for a short time.
            watch { while (try? await Task.sleep(for: .seconds(20))) != nil { Heap.trim() } }
            if let stop {
                watch {
                    await stop()
                    if !Task.isCancelled { await parts.services.triggerGracefulShutdown() }
                }
            }
            tasks.addTask {
                try await parts.services.run()
                return .services
            }
            defer { tasks.cancelAll() }
            while let ending = try await tasks.next(), ending != .services {}
        }
    }

    /// What a running agent consists of.
    private struct Parts: Sendable {
        let node: MusterNode
        let queries: AgentQueries
        let services: ServiceGroup
        let reloader: Reloader
        let manager: ServiceNotification?
        /// The API's requests to leave for good.
        let leaveRequests: AsyncStream<Void>
    }

    private func makeParts() throws -> Parts {
        // The socket is checked before the state directory is touched, because two agents must not share a socket.
        let socket = SocketFile(path: configuration.socketPath)
        let (driver, exchange) = Agent.makeDriver(configuration, logger: logger)
        let registry = MetricsRegistry()
        var settings = configuration.node
        settings.hasRemoteSubscribers = true
        let node = try withMetricsFactory(registry) {
            try MusterNode(configuration: settings, driver: driver, logger: logger)
        }
        // This is checked while the keys are in memory, because there has to be room for another key.
        if !canLockMemory() { logger.warning("\(Agent.lockingAdvice)") }
        try socket.prepare()

        var queries = AgentQueries(
            source: node, cluster: configuration.node.clusterName, hasSeeds: !configuration.node.seeds.isEmpty,
            voters: configuration.node.cluster.voters, broker: exchange, hasBroker: driver != nil)
        (queries.words, queries.lookInterval) = (configuration.words, configuration.adapter?.interval)
        let connections = ConnectionLimits(free: OpenFileLimit.free, isRemote: configuration.listener != nil)
        queries.subscribers = connections.makeSubscriberLimits()
        queries.security = configuration.listener.map(ListenerSecurity.init)
        let manager = ServiceNotification(environment: ProcessInfo.processInfo.environment)
        let reloader = Reloader(
            configuration, node: node, broker: exchange, security: queries.security, read: reread, log: log,
            manager: manager, logger: logger)
        let (left, leaving) = AsyncStream.makeStream(of: Void.self)
        let router = APIRouter(
            queries: queries, logger: logger, leave: { leaving.yield() },
            reload: { () async throws(Problem) in try await reloader.reload() }, registry: registry,
            port: configuration.listener?.address.port)
        return Parts(
            node: node, queries: queries, services: services(for: node, router, at: socket, within: connections),
            reloader: reloader, manager: manager,
            leaveRequests: left)
    }

    /// Services stop in reverse order. So the API still answers while the node leaves, and event streams end with the
    /// node's own departure as the last event.
    private func services(
        for node: MusterNode, _ router: APIRouter, at socket: SocketFile, within connections: ConnectionLimits
    ) -> ServiceGroup {
        var services: [ServiceGroupConfiguration.ServiceConfiguration] = [
            .init(
                service: APIServer(
                    socket: socket, router: router, logger: logger, maximumConnections: connections.local),
                successTerminationBehavior: .gracefullyShutdownGroup)
        ]
        // If one of these fails, pending requests are answered first. Then the group ends with the error.
        func add(_ service: any Service) {
            services.append(
                .init(
                    service: service, successTerminationBehavior: .gracefullyShutdownGroup,
                    failureTerminationBehavior: .gracefullyShutdownGroup))
        }
        if let security = router.queries.security {
            add(
                APIListener(
                    address: security.current.address, security: security, router: router, logger: logger,
                    maximumConnections: connections.remote))
        }
        add(node)
        var group = ServiceGroupConfiguration(services: services, logger: logger)
        group.maximumGracefulShutdownDuration = Agent.longestEnd(configuration.node)
        return ServiceGroup(configuration: group)
    }

    /// - Throws: `CancellationError` at the second signal to stop.
    private func obey(_ signals: UnixSignalsSequence, _ parts: Parts) async throws {
        var isLeaving = false
        for await signal in signals {
            guard signal != .sighup else {
                // This loop does not wait for the reload, so that it handles the next signal at once. Errors in the
                // file are logged.
                Task { _ = try? await parts.reloader.reload() }
                continue
            }
            guard !isLeaving else {
                logger.warning("stopping immediately", metadata: ["signal": "\(signal)"])
                throw CancellationError()
            }
            isLeaving = true
            let leavesForGood = parts.reloader.leavesOnTermination.load(ordering: .relaxed)
            logger.info(
                leavesForGood ? "leaving" : "stopping",
                metadata: ["event": "agent-\(leavesForGood ? "leaving" : "stopping")", "signal": "\(signal)"])
            if leavesForGood { parts.node.leaveForGood() }
            await parts.services.triggerGracefulShutdown()
        }
    }

    /// How long a node may take to stop: `leave_duration`, and some time for everything else.
    static func longestEnd(_ node: NodeConfiguration) -> Duration {
        .nanoseconds(Int64(clamping: node.cluster.membership.leaveDuration)) + endTimeout
    }

    /// The kind of task that ended.
    private enum Ending {
        case services
        case watcher
    }
}
