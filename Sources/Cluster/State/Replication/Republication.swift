import SWIM

/// When this node has to publish its entries again, because other members hold versions that it has not made.
///
/// An attacker that forges such versions can cause this as often as it likes, and it costs as many entries as the node
/// has. So everything is published at once, but not again before ``interval`` has passed.
struct Republication: Codable {
    /// The shortest time between two publications of everything.
    static let interval: Nanoseconds = .seconds(1)

    /// When the next publication is due; nil if none is requested.
    private(set) var deadline: Instant?
    private var lastAt: Instant?
    private var includesTenure = false

    /// Requests a publication of everything.
    ///
    /// - Parameter includingTenure: whether the other members hold entries of a tenure as coordinator.
    mutating func request(includingTenure: Bool, at now: Instant) {
        includesTenure = includesTenure || includingTenure
        deadline = deadline ?? max(now, lastAt.map { $0 + Republication.interval } ?? now)
    }

    /// Nil if no publication is due, otherwise whether it includes the entries of a tenure.
    mutating func take(at now: Instant) -> Bool? {
        guard let deadline, deadline <= now else { return nil }
        defer { includesTenure = false }
        self.deadline = nil
        lastAt = now
        return includesTenure
    }
}
