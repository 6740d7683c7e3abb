import Glibc
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import NIOPosix
import ServiceLifecycle

/// Answers requests on one address.
///
/// Hummingbird's own `Application` does the same, but it wakes up every second to update the text of the date. That
/// would cost an idle agent a quarter of its processor time.
struct RequestService: Service {
    let responder: RouterResponder<ConnectionContext>
    let configuration: ServerConfiguration
    /// Nil for a Unix socket.
    var security: ListenerSecurity?
    let logger: Logger
    /// Called as soon as requests are answered.
    let isRunning: @Sendable (any Channel) async -> Void

    /// Limits for a connection. One without a request is closed soon, because it takes the place of a health check.
    private static let limits = HTTP1Channel.Configuration(
        idleTimeout: .seconds(10),
        httpDecoderConfiguration: .init(
            maxHeaderFieldSize: 8 << 10, maxHeaderListSize: 16 << 10, maxHeaderFieldCount: 100))

    func run() async throws {
        // The server's own messages matter only if something is wrong.
        var logger = logger
        logger.logLevel = max(logger.logLevel, .warning)
        let builder = HTTPServerBuilder { [security] in
            APIChannel(http: HTTP1Channel(responder: $0, configuration: Self.limits), security: security)
        }
        let server = try builder.buildServer(
            configuration: configuration, eventLoopGroup: MultiThreadedEventLoopGroup.singleton, logger: logger
        ) { [logger, responder] request, writer, channel in
            let context = ConnectionContext(source: .init(channel: channel, logger: logger))
            // The router has already turned all other errors into responses.
            var response = try await responder.respond(to: request, context: context)
            response.headers[.date] = RequestService.date(time(nil))
            try await writer.write(response: response.head, body: response.body)
            if response.headers[.connection] == "close" { channel.close(promise: nil) }
        } onServerRunning: {
            await isRunning($0)
        }
        try await server.run()
    }

    /// A time in HTTP's format.
    static func date(_ time: time_t) -> String {
        var (time, parts) = (time, tm())
        gmtime_r(&time, &parts)
        return String(unsafeUninitializedCapacity: 32) { text in
            text.withMemoryRebound(to: CChar.self) {
                strftime($0.baseAddress!, $0.count, "%a, %d %b %Y %H:%M:%S GMT", &parts)
            }
        }
    }
}
