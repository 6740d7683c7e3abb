/// A broker's answer to a step, with the agent and session that it is for. The body of a `POST` to ``APIPath/brokerAck``.
package struct BrokerAck: Hashable, Codable, Sendable {
    /// The cluster's name.
    package var cluster: String
    /// The agent's identity.
    package var node: String
    /// The agent's incarnation, which identifies one start of the agent.
    package var incarnation: UInt64
    /// The session from the `hello`.
    package var session: UInt64
    /// The answer.
    package var word: BrokerWord

    /// Creates an ack.
    package init(envelope: BrokerEnvelope, session: UInt64, word: BrokerWord) {
        cluster = envelope.cluster
        node = envelope.node
        incarnation = envelope.incarnation
        self.session = session
        self.word = word
    }

    /// The cluster, agent and incarnation that the ack is for.
    package var envelope: BrokerEnvelope { BrokerEnvelope(cluster: cluster, node: node, incarnation: incarnation) }

    private enum EnvelopeKeys: String, CodingKey {
        case cluster, node, incarnation, session
    }

    private enum AllKeys: String, CodingKey, CaseIterable {
        case cluster, node, incarnation, session
        case partition, epoch, generation, op, result, reason, configIndex, term
    }

    /// Decodes an ack. Unknown keys are an error.
    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: AllKeys.self)
        let container = try decoder.container(keyedBy: EnvelopeKeys.self)
        cluster = try container.decode(String.self, forKey: .cluster)
        node = try container.decode(String.self, forKey: .node)
        incarnation = try container.decodeNumber(forKey: .incarnation)
        session = try container.decodeNumber(forKey: .session)
        word = try BrokerWord(from: decoder.container(keyedBy: BrokerWord.CodingKeys.self))
    }

    /// Encodes the answer and the envelope side by side in one object.
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: EnvelopeKeys.self)
        try container.encode(cluster, forKey: .cluster)
        try container.encode(node, forKey: .node)
        try container.encode(incarnation, forKey: .incarnation)
        try container.encode(session, forKey: .session)
        try word.encode(to: encoder)
    }
}
