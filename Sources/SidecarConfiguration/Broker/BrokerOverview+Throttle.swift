import MusterAPI

extension BrokerOverview {
    /// A setting in the broker with which Muster throttles replication.
    package struct Throttle: Hashable, Decodable, Sendable {
        package enum State: String, Decodable, Sendable {
            /// It limits a running copy. The broker cannot tell whether an agent still maintains it.
            case active
            /// No agent maintains it.
            case leftover
            /// No agent maintains it, and it stops replication.
            case paused
        }

        /// The most throttles in an overview.
        static let most = 1_000_000
        private static let longestName = 4_096
        /// A command may have to repeat the entries of other tools, one for each replica of a topic.
        private static let longestCommand = 1 << 20

        /// A noun phrase for display.
        package var name: String
        /// The node whose setting it is; nil for a topic's setting.
        package var node: String?
        package var state: State
        /// The shell command that removes it.
        package var remove: String

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case name, node, state, remove
        }

        /// Decodes a throttle, and rejects unknown keys.
        package init(from decoder: any Decoder) throws {
            try decoder.refuseUnknownKeys(besides: CodingKeys.self)
            let container = try decoder.container(keyedBy: CodingKeys.self)
            name = try container.decode(String.self, forKey: .name)
            node = try container.decodeIfPresent(String.self, forKey: .node)
            state = try container.decode(State.self, forKey: .state)
            remove = try container.decode(String.self, forKey: .remove)
        }

        /// Rejects text that cannot be printed as one line.
        func check(at place: String) throws(ContractViolation) {
            try BrokerLook.check(texts: [name], most: 1, longest: Self.longestName, at: "\(place).name")
            try BrokerLook.check(texts: [remove], most: 1, longest: Self.longestCommand, at: "\(place).remove")
            if let node { try BrokerLook.check(name: node, at: "\(place).node") }
        }
    }
}
