/// What the `exec` driver writes to the standard input of its command, as one JSON object.
package struct ExecRequest: Hashable, Codable, Sendable {
    /// The cluster's name.
    package var cluster: String
    /// The agent's identity.
    package var node: String
    /// The agent's incarnation: it is higher at every start.
    package var incarnation: UInt64
    /// The version of the contract.
    package var version: Int
    /// The agent's name.
    package var name: String
    /// All steps that are desired now, as `desired` lines.
    package var desired: [DesiredRecord]

    /// Creates a request.
    package init(envelope: BrokerEnvelope, name: String, desired: [DesiredRecord]) {
        cluster = envelope.cluster
        node = envelope.node
        incarnation = envelope.incarnation
        version = BrokerContract.version
        self.name = name
        self.desired = desired
    }
}

/// What the command prints, as one JSON object: all replicas that the broker holds, and its answers.
package struct ExecReply: Hashable, Codable, Sendable {
    /// The cluster's name, as in the request.
    package var cluster: String
    /// The agent's identity, as in the request.
    package var node: String
    /// The agent's incarnation, as in the request.
    package var incarnation: UInt64
    /// All replicas that the broker holds.
    package var replicas: [ActualReplica]
    /// Answers to steps, if there are any.
    package var acks: [BrokerWord]?
    /// The node's disk space, alarms and failed disks; nil: as in the last reply that had them.
    package var condition: BrokerCondition?

    /// Creates a reply.
    package init(envelope: BrokerEnvelope, replicas: [ActualReplica], acks: [BrokerWord]? = nil) {
        cluster = envelope.cluster
        node = envelope.node
        incarnation = envelope.incarnation
        self.replicas = replicas
        self.acks = acks
    }

    /// The cluster, agent and incarnation that the reply is for.
    package var envelope: BrokerEnvelope { BrokerEnvelope(cluster: cluster, node: node, incarnation: incarnation) }

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case cluster, node, incarnation, replicas, acks, condition
    }

    /// Decodes a reply. Unknown keys are an error.
    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        cluster = try container.decode(String.self, forKey: .cluster)
        node = try container.decode(String.self, forKey: .node)
        incarnation = try container.decodeNumber(forKey: .incarnation)
        replicas = try container.decode([ActualReplica].self, forKey: .replicas)
        acks = try container.decodeIfPresent([BrokerWord].self, forKey: .acks)
        condition = try container.decodeIfPresent(BrokerCondition.self, forKey: .condition)
    }
}
