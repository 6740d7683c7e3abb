import HummingbirdCore
import Logging

/// Makes further connections wait while an address has its maximum, and logs that.
struct ConnectionGate: AvailableConnectionsDelegate {
    private static let logInterval: Duration = .seconds(60)

    private let maximum: Int
    private let setting: String
    private let logger: Logger
    private var count: Int = 0
    private var loggedAt: ContinuousClock.Instant?

    /// - Parameter setting: the setting with the address.
    init(maximum: Int, on setting: String, logger: Logger) {
        (self.maximum, self.setting, self.logger) = (maximum, setting, logger)
    }

    mutating func connectionOpened() {
        count += 1
        guard count >= maximum, loggedAt.map({ .now - $0 >= Self.logInterval }) ?? true else { return }
        loggedAt = .now
        logger.warning(
            "\(setting) has its maximum of \(maximum) connections; new clients wait, including health checks",
            metadata: ["event": "connections-full"])
    }

    mutating func connectionClosed() { count -= 1 }

    func isAcceptingNewConnections() -> Bool { count < maximum }
}
