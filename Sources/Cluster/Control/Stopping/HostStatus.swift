package import SWIM

/// What the operating system reports about the machine of a node.
package struct HostStatus: Hashable, Codable, Sendable {
    /// A shutdown that is due within this time is imminent. Before that, the node keeps its leaders.
    package static let notice = StopRequest.lifetime

    /// A shutdown or reboot that has been scheduled.
    package enum Shutdown: UInt8, Codable, Sendable {
        case later
        case imminent
    }

    /// A digest of an identifier that is new after each boot; nil if the system has none.
    var boot: UInt64?
    package var shutdown: Shutdown?

    package init(bootID: String? = nil, shutdown: Shutdown? = nil) {
        boot = bootID?.digest
        self.shutdown = shutdown
    }

    /// How far the shutdown has brought the node; nil if none is scheduled.
    var stopStage: StopStage? {
        shutdown.map { $0 == .imminent ? .agreed : .scheduled }
    }
}
