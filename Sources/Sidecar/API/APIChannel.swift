import HummingbirdCore
import Logging
import NIOCore

/// Sets up a connection: HTTP, over TLS if the address has a certificate at that moment.
struct APIChannel<HTTP: ServerChildChannel>: ServerChildChannel {
    let http: HTTP
    let security: ListenerSecurity?

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP.Value> {
        guard let certificate = security?.current.certificate else {
            return http.setup(channel: channel, logger: logger)
        }
        return certificate.secure(channel, logger).flatMap { http.setup(channel: channel, logger: logger) }
    }

    @concurrent
    func handle(value: HTTP.Value, logger: Logger) async {
        await http.handle(value: value, logger: logger)
    }
}
