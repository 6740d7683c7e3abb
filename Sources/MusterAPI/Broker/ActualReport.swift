/// A broker's report about its replicas: all of them, or those that have changed since its last report. The body of a `POST` to
/// ``APIPath/brokerActual``.
package struct ActualReport: Hashable, Codable, Sendable {
    /// The cluster's name.
    package var cluster: String
    /// The agent's identity.
    package var node: String
    /// The agent's incarnation, which identifies one start of the agent.
    package var incarnation: UInt64
    /// The session from the `hello`.
    package var session: UInt64
    /// A number that rises with every report of the session, so that the agent can ignore reports that arrive late.
    package var sequence: UInt64
    /// Whether the report contains all replicas that the broker holds. The first report of a session must be full.
    package var full: Bool
    /// The replicas; in a report that is not full, those that are new or have changed.
    package var replicas: [ActualReplica]
    /// Partitions of which the broker no longer holds a replica. Only in a report that is not full.
    package var removed: [String]?
    /// The node's disk space, alarms and failed disks; nil: as in the last report that had them.
    package var condition: BrokerCondition?

    /// Creates a report.
    package init(
        envelope: BrokerEnvelope, session: UInt64, sequence: UInt64, full: Bool, replicas: [ActualReplica],
        removed: [String]? = nil
    ) {
        cluster = envelope.cluster
        node = envelope.node
        incarnation = envelope.incarnation
        self.session = session
        self.sequence = sequence
        self.full = full
        self.replicas = replicas
        self.removed = removed
    }

    /// The cluster, agent and incarnation that the report is for.
    package var envelope: BrokerEnvelope { BrokerEnvelope(cluster: cluster, node: node, incarnation: incarnation) }

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case cluster, node, incarnation, session, sequence, full, replicas, removed, condition
    }

    /// Decodes a report. Unknown keys are an error.
    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        cluster = try container.decode(String.self, forKey: .cluster)
        node = try container.decode(String.self, forKey: .node)
        incarnation = try container.decodeNumber(forKey: .incarnation)
        session = try container.decodeNumber(forKey: .session)
        sequence = try container.decodeNumber(forKey: .sequence)
        full = try container.decode(Bool.self, forKey: .full)
        replicas = try container.decode([ActualReplica].self, forKey: .replicas)
        removed = try container.decodeIfPresent([String].self, forKey: .removed)
        condition = try container.decodeIfPresent(BrokerCondition.self, forKey: .condition)
    }
}
