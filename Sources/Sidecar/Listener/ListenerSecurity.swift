import Synchronization

/// The tokens and the certificate in force. Each request reads the former and each new connection the latter, so a reload
/// closes nothing.
final class ListenerSecurity: Sendable {
    private let configuration: Mutex<ListenerConfiguration>

    init(_ configuration: ListenerConfiguration) {
        self.configuration = Mutex(configuration)
    }

    var current: ListenerConfiguration { configuration.withLock { $0 } }

    func renew(_ next: ListenerConfiguration) { configuration.withLock { $0 = next } }
}
