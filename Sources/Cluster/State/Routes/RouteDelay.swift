package import SWIM

/// Keeps a view from a subscriber while a restarted agent's report is arriving, so that no route goes and comes back.
package struct RouteDelay: Sendable {
    /// The longest delay. The rest of the report never comes if the broker is down.
    package static let limit: Nanoseconds = .seconds(2)

    /// When the subscriber gets the newest view in any case; nil if no view waits.
    package private(set) var deadline: Instant?

    package init() {}

    /// Whether the newest view has to wait.
    package mutating func holds(awaitsReports: Bool, at now: Instant) -> Bool {
        let end = deadline ?? now + Self.limit
        deadline = awaitsReports && now < end ? end : nil
        return deadline != nil
    }
}
