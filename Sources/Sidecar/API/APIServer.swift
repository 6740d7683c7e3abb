import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import NIOPosix
import ServiceLifecycle

/// Serves the API on a Unix socket.
///
/// Clean-up programs may remove old sockets. Then no new client can reach the agent, so the socket is created again.
/// Existing connections continue.
struct APIServer: Service {
    let socket: SocketFile
    let router: APIRouter
    let logger: Logger
    /// The largest number of connections at the same time.
    var maximumConnections = 2_048
    /// How often to check that the socket still exists.
    var watchInterval = Duration.seconds(5)
    /// Called as soon as requests are answered.
    var isReady: @Sendable () -> Void = {}

    /// An event while the server runs.
    private enum Turn {
        /// The socket was removed.
        case lost
        /// The agent is stopping.
        case end
        /// A listener has ended, after its last connection.
        case closed
    }

    func run() async throws {
        try socket.prepare()
        defer { socket.remove() }
        try await withThrowingTaskGroup(of: Turn.self) { turns in
            var listener = Listener(self)
            var (count, failure) = (1, "")
            turns.addTask { [listener] in try await listener.run() }
            turns.addTask { await waitUntilLost() }
            while count > 0, let turn = try await turns.next() {
                switch turn {
                case .closed: count -= 1
                case .end: break
                case .lost:
                    turns.addTask { await waitUntilLost() }
                    do throws(SocketFileError) {
                        try socket.prepare()
                    } catch {
                        if error.description != failure {
                            logger.error(
                                "the socket was removed, and cannot be recreated", metadata: ["error": "\(error)"])
                        }
                        failure = error.description
                        continue
                    }
                    logger.warning("the socket was removed; recreating it", metadata: ["event": "socket-removed"])
                    failure = ""
                    await listener.stopAccepting()
                    listener = Listener(self)
                    count += 1
                    turns.addTask { [listener] in try await listener.run() }
                }
            }
            turns.cancelAll()
        }
    }

    /// Checks now and then whether the socket was removed, and returns when it was.
    ///
    /// An event loop checks, because a task that sleeps for seconds needs a new thread each time. In an idle agent that
    /// took a tenth of all processor time.
    private func waitUntilLost() async -> Turn {
        let (losses, found) = AsyncStream.makeStream(of: Void.self)
        let interval = TimeAmount(watchInterval)
        let check = MultiThreadedEventLoopGroup.singleton.any().scheduleRepeatedTask(
            initialDelay: interval, delay: interval
        ) { [socket] _ in
            if socket.isLost { found.yield() }
        }
        defer { check.cancel() }
        let isLost = await cancelWhenGracefulShutdown { await losses.contains { _ in true } }
        return isLost ? .lost : .end
    }

    /// One socket, with its connections.
    private final class Listener: Sendable {
        /// A separate group, so that this listener can be stopped alone.
        private let group: ServiceGroup
        private let channel: AsyncStream<any Channel>

        init(_ server: APIServer) {
            let (socket, logger, isReady) = (server.socket, server.logger, server.isReady)
            let (channel, found) = AsyncStream.makeStream(of: (any Channel).self)
            let service = RequestService(
                responder: server.router.make().buildResponder(),
                configuration: .init(
                    address: .unixDomainSocket(path: socket.path), reuseAddress: false,
                    availableConnectionsDelegate: ConnectionGate(
                        maximum: server.maximumConnections, on: "api.socket", logger: logger)),
                logger: logger,
                isRunning: { channel in
                    do {
                        try socket.adopt()
                    } catch {
                        logger.error("the socket's mode cannot be set", metadata: ["error": "\(error)"])
                    }
                    logger.info("API ready", metadata: ["socket": "\(socket.path)"])
                    if !socket.isForGroup {
                        logger.info(
                            "only the agent's own user can open the socket; 'chmod 750' on its directory gives the group access"
                        )
                    }
                    found.yield(channel)
                    isReady()
                })
            self.channel = channel
            group = ServiceGroup(
                configuration: .init(
                    services: [.init(service: service, successTerminationBehavior: .gracefullyShutdownGroup)],
                    logger: logger))
        }

        /// Serves until the last connection is closed.
        func run() async throws -> Turn {
            try await group.run()
            return .closed
        }

        /// Stops accepting connections. Existing ones continue. Closing the listening socket removes the file at its
        /// path, so this waits for it.
        func stopAccepting() async {
            await group.triggerGracefulShutdown()
            for await channel in channel {
                try? await channel.closeFuture.get()
                return
            }
        }
    }
}
