import Glibc
import Hummingbird
import HummingbirdCore
import Logging
import Muster
import NIOCore
import SWIM
import ServiceLifecycle

/// Serves the API over TCP, for orchestrators, Prometheus and programs on other hosts.
struct APIListener: Service {
    /// The listener cannot use the address.
    struct Failure: Error, CustomStringConvertible {
        var address: Endpoint
        var code: Int32

        var description: String { "api.listen: cannot listen on \(address): \(String(cString: strerror(code)))" }
    }

    let address: Endpoint
    let security: ListenerSecurity
    let router: APIRouter
    let logger: Logger
    /// The largest number of connections at the same time.
    var maximumConnections = 128
    /// Called with the port as soon as requests are answered.
    var isReady: @Sendable (Int) -> Void = { _ in }

    /// Serves requests. If the host gets the address only after the agent's start, as at boot, this waits for it.
    func run() async throws {
        var isTold = false
        while true {
            do {
                return try await serve()
            } catch let error as IOError {
                guard error.errnoCode == EADDRNOTAVAIL else {
                    throw Failure(address: address, code: error.errnoCode)
                }
            }
            if !isTold {
                logger.warning(
                    "api.listen: this host does not have the address \(address.host) yet; waiting for it",
                    metadata: ["event": "address-missing"])
            }
            isTold = true
            let isOver = (try? await cancelWhenGracefulShutdown { try await Task.sleep(for: .seconds(1)) }) == nil
            if isOver { return }
        }
    }

    private func serve() async throws {
        let (logger, isReady, security) = (logger, isReady, security)
        let (access, usesTLS) = (security.current.access, security.current.certificate != nil)
        let service = RequestService(
            responder: router.make(for: security).buildResponder(),
            configuration: .init(
                address: .hostname(address.host, port: Int(address.port)),
                availableConnectionsDelegate: ConnectionGate(
                    maximum: maximumConnections, on: "api.listen", logger: logger)),
            security: security, logger: logger,
            isRunning: { channel in
                let bound = channel.localAddress
                let served =
                    access == .healthOnly
                    ? "health checks and metrics" : access == .loopback ? "queries" : "the whole API"
                logger.info(
                    "listening for \(served)",
                    metadata: ["address": "\(bound?.ipAddress ?? ""):\(bound?.port ?? 0)", "tls": "\(usesTLS)"])
                isReady(bound?.port ?? 0)
            })
        try await service.run()
    }
}
