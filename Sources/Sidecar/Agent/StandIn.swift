import Hummingbird
import HummingbirdCore
package import Logging
import MusterAPI
import NIOCore
import SWIM
import ServiceLifecycle
import SidecarConfiguration

/// Answers on the addresses of an agent that does not run.
package struct StandIn: Sendable {
    private static let rule = "agent-not-running"

    private let reason: String
    private let socket: SocketFile
    private let address: Endpoint?
    private let security: ListenerSecurity?
    private let logger: Logger

    /// - Parameter configuration: nil if it cannot be read. Then the addresses come from the environment.
    package init(reason: String, configuration: AgentConfiguration?, environment: [String: String], logger: Logger) {
        self.reason = reason
        self.logger = logger
        socket = SocketFile(
            path: configuration?.socketPath ?? environment["MUSTER_API_SOCKET"] ?? "/run/muster/api.sock")
        security = configuration?.listener.map(ListenerSecurity.init)
        address =
            configuration?.listener?.address
            ?? environment["MUSTER_API_LISTEN"].flatMap {
                WrittenAddress.endpoint($0, port: WrittenAddress.apiPort)
            }
    }

    /// Answers until a function returns. An address that cannot be used is logged and left out.
    package func serve(during wait: () async -> Void) async {
        var groups: [ServiceGroup] = []
        do {
            try socket.prepare()
            groups.append(group(on: .unixDomainSocket(path: socket.path), saying: reason) { try? socket.adopt() })
        } catch {
            logger.warning("\(error)")
        }
        if let address {
            // Other hosts do not learn the reason, because it may quote the configuration.
            let place = BindAddress.hostname(address.host, port: Int(address.port))
            groups.append(group(on: place, security: security, saying: "the log says why") {})
        }
        // A cancelled server drops the connections that it has just accepted, and NIO traps then. So the servers have
        // tasks of their own, and shut down gracefully.
        let servers = groups.map { group in
            Task {
                do {
                    try await group.run()
                } catch {
                    logger.warning("cannot respond in place of the agent: \(error)")
                }
            }
        }
        await wait()
        for group in groups { await group.triggerGracefulShutdown() }
        for server in servers { await server.value }
    }

    private func group(
        on address: BindAddress, security: ListenerSecurity? = nil, saying reason: String,
        isRunning: @escaping @Sendable () -> Void
    ) -> ServiceGroup {
        let service = RequestService(
            responder: Self.router(saying: reason).buildResponder(),
            configuration: .init(address: address, availableConnectionsDelegate: MaximumAvailableConnections(128)),
            security: security, logger: logger, isRunning: { _ in isRunning() })
        var configuration = ServiceGroupConfiguration(services: [service], logger: logger)
        // A client that does not finish its request must not hold up the agent's start.
        configuration.maximumGracefulShutdownDuration = .seconds(2)
        return ServiceGroup(configuration: configuration)
    }

    private static func router(saying reason: String) -> Router<ConnectionContext> {
        let problem = Problem(
            type: rule, title: "the agent is not running", status: 503, detail: "the agent is not running: \(reason)")
        let metrics = PrometheusText.encode([MetricFamily(isReady: false), MetricFamily(warnings: [(rule, 1)])])
        let router = Router(context: ConnectionContext.self, options: .autoGenerateHeadEndpoints)
        router.add(middleware: ProblemMiddleware())
        // A restart of the container would not help.
        router.get(RouterPath(APIPath.live)) { _, _ in try APIRouter.answer(["live": true]) }
        router.get(RouterPath(APIPath.ready)) { _, _ in
            try APIRouter.answer(Readiness(ready: false, reason: problem.detail), status: .serviceUnavailable)
        }
        router.get(RouterPath(APIPath.metrics)) { _, _ in
            Response(
                status: .ok, headers: [.contentType: MediaType.metrics, .cacheControl: "no-store"],
                body: ResponseBody(byteBuffer: ByteBuffer(string: metrics)))
        }
        for method in [HTTPRequest.Method.get, .post, .put, .delete] {
            router.on("**", method: method) { _, _ -> Response in throw problem }
        }
        return router
    }
}
