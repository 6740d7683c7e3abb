extension ClusterConfiguration {
    /// How much the coordinator may do by itself, the most careful choice first.
    public enum Act: String, Hashable, Codable, Sendable, CaseIterable, Comparable {
        /// It changes nothing, and proposes what it would do.
        case never
        /// It repairs, obeys orders, fills a node that joins empty, and returns leaders after a restart. Any other
        /// balancing is a proposal that waits for an operator.
        case onEvents = "on-events"
        /// It also balances.
        case always

        /// Orders by care: `never` comes first.
        public static func < (lhs: Act, rhs: Act) -> Bool { lhs != rhs && (lhs == .never || rhs == .always) }
    }

    /// What balancing evens out.
    public enum Balance: String, Hashable, Codable, Sendable, CaseIterable {
        /// The numbers of replicas and of leaders.
        case counts
        /// The bytes, the write traffic, and the leaders' write traffic.
        case load
    }
}
