/// The fields that every message of the contract has. They keep messages of other agents, and of earlier starts, apart.
package struct BrokerEnvelope: Hashable, Codable, Sendable {
    /// The cluster's name.
    package var cluster: String
    /// The agent's identity: 32 hexadecimal digits.
    package var node: String
    /// The agent's incarnation: it is higher at every start.
    package var incarnation: UInt64

    /// Creates an envelope.
    package init(cluster: String, node: String, incarnation: UInt64) {
        self.cluster = cluster
        self.node = node
        self.incarnation = incarnation
    }
}
