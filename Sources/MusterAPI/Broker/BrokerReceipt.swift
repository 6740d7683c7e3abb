/// The agent's answer to a report or an ack that it accepted.
package struct BrokerReceipt: Hashable, Codable, Sendable {
    /// The cluster's name.
    package var cluster: String
    /// The agent's identity.
    package var node: String
    /// The agent's incarnation.
    package var incarnation: UInt64
    /// The session of the report or ack.
    package var session: UInt64
    /// How many replicas of this broker the agent now knows.
    package var replicas: Int

    /// Creates a receipt.
    package init(envelope: BrokerEnvelope, session: UInt64, replicas: Int) {
        cluster = envelope.cluster
        node = envelope.node
        incarnation = envelope.incarnation
        self.session = session
        self.replicas = replicas
    }
}
