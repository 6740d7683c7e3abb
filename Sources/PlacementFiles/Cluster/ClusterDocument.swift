import Placement

/// The JSON form of a `ClusterFile`.
struct ClusterDocument: Decodable {
    var nodes: [NodeDocument]
    var partitions: [PartitionDocument]
    var constraints: [ConstraintDocument]
    var broker: String?
    var quorum: [String]
    var leastInSync: [String: Int]
    var leaders: [PartitionID: String]
    var outOfSync: [PartitionID: [String]]
    var omissions: [String]

    /// All constraints, each with its place in the file.
    var rules: [(place: String, rules: [PlacementRule])] {
        var all = constraints.enumerated().map { ("constraints[\($0)]", $1.rules) }
        for (index, node) in nodes.enumerated() where !node.rules.isEmpty {
            all.append(("nodes[\(index)].constraints", node.rules))
        }
        for (index, partition) in partitions.enumerated() where !partition.rules.isEmpty {
            all.append(("partitions[\(index)].constraints", partition.rules))
        }
        return all
    }

    init(from decoder: any Decoder) throws {
        let fields = try Fields(
            decoder,
            known: [
                "nodes", "partitions", "constraints", "broker", "quorum", "minInSync", "leaders", "outOfSync",
                "leftOut",
            ])
        constraints = try fields.optional("constraints") ?? []
        nodes = try fields.required("nodes")
        partitions = try fields.required("partitions")
        broker = try fields.optional("broker")
        quorum = try (fields.optional("quorum") as [NodeReference]?)?.map(\.text) ?? []
        leastInSync = try fields.optional("minInSync") ?? [:]
        if let wrong = leastInSync.values.sorted().first(where: { !PartitionDocument.replicationFactors.contains($0) })
        {
            throw fields.problem("minInSync", "\(wrong) is not from 1 to \(Int16.max)")
        }
        leaders = try Self.byPartition(NodeReference.self, "leaders", in: fields).mapValues(\.text)
        outOfSync = try Self.byPartition([NodeReference].self, "outOfSync", in: fields).mapValues { $0.map(\.text) }
        omissions = try fields.optional("leftOut") ?? []
        if let wrong = omissions.lazy.compactMap(ClusterCheck.problem).first { throw fields.problem("leftOut", wrong) }
    }

    private static func byPartition<Value: Decodable>(_: Value.Type, _ key: String, in fields: Fields) throws
        -> [PartitionID: Value]
    {
        let named: [String: Value] = try fields.optional(key) ?? [:]
        var values: [PartitionID: Value] = [:]
        for (name, value) in named.sorted(by: { $0.key < $1.key }) {
            guard let id = PartitionID(name) else {
                throw fields.problem(key, "'\(name)' is not a partition; expected, for example, orders/3")
            }
            values[id] = value
        }
        return values
    }
}

/// A node.
struct NodeDocument: Decodable {
    var node: Node
    var disk: ClusterFile.Disk?
    /// The rules from its own `constraints`.
    var rules: [PlacementRule]

    init(from decoder: any Decoder) throws {
        let fields = try Fields(decoder, known: ["id", "domain", "weight", "state", "capacity", "disk", "constraints"])
        let id: NodeReference = try fields.required("id")
        let domain = try fields.domain("domain") ?? []
        guard domain.count <= ClusterFile.domainLimit else {
            throw fields.problem(
                "domain", "has \(domain.count) levels; expected \(ClusterFile.domainLimit) or fewer")
        }
        let weight: Double = try fields.optional("weight") ?? 1
        guard let thousandths = NodeQuantity.weight(weight) else {
            throw fields.problem(
                "weight",
                weight > 0 && weight < 1
                    ? "\(weight) is too small; expected 0 for no replicas, or at least 0.001"
                    : "\(weight) is not a weight; expected 0 to 1000")
        }
        let word: String = try fields.optional("state") ?? Node.State.up.rawValue
        guard let state = Node.State(rawValue: word) else {
            throw fields.problem(
                "state", "'\(word)' is not a state\(Fields.hint(word, Node.State.allCases.map(\.rawValue)))")
        }
        node = Node(
            id: id.text, domain: domain, weight: thousandths, state: state,
            capacity: try fields.bytes("capacity"))
        disk = try (fields.optional("disk") as DiskDocument?)?.disk
        let constraints: NodeConstraintDocument? = try fields.optional("constraints")
        rules = constraints?.rules(for: id.text) ?? []
    }
}

/// A node's disk.
struct DiskDocument: Decodable {
    var disk: ClusterFile.Disk

    init(from decoder: any Decoder) throws {
        let fields = try Fields(decoder, known: ["size", "free", "reserve"])
        guard let size = try fields.bytes("size"), let free = try fields.bytes("free"), size > 0, free <= size else {
            throw fields.problem("expected a 'size' above 0, and 'free' of at most that size")
        }
        disk = ClusterFile.Disk(size: size, free: free, reserve: try fields.bytes("reserve") ?? 0)
    }
}

/// A partition with its replicas.
struct PartitionDocument: Decodable {
    var partition: Partition
    /// The rules from its own `constraints`.
    var rules: [PlacementRule]

    static let replicationFactors = 1...Int(Int16.max)

    init(from decoder: any Decoder) throws {
        let fields = try Fields(
            decoder,
            known: ["topic", "partition", "replicationFactor", "replicas", "bytes", "load", "constraints"])
        let topic: String = try fields.required("topic")
        guard !topic.isEmpty else { throw fields.problem("topic", "is empty") }
        let index: Int = try fields.required("partition")
        guard index >= 0 else { throw fields.problem("partition", "\(index) is negative; expected 0 or more") }
        let factor: Int = try fields.required("replicationFactor")
        guard Self.replicationFactors.contains(factor) else {
            throw fields.problem("replicationFactor", "\(factor) is not from 1 to \(Int16.max)")
        }
        let replicas: [NodeReference] = try fields.required("replicas")
        partition = Partition(
            id: PartitionID(topic: topic, index: index), replicationFactor: factor, replicas: replicas.map(\.text),
            bytes: try fields.bytes("bytes") ?? 0, load: try fields.amount("load"))
        let constraints: DemandsDocument? = try fields.optional("constraints")
        rules = constraints?.demands.map { PlacementRule(topic: topic, index: index, $0) } ?? []
    }
}

/// A node's id: a string, or an integer like the ids of Kafka's brokers.
struct NodeReference: Decodable {
    var text: String

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let string = try? container.decode(String.self) {
            text = string
        } else if let number = try? container.decode(Int.self) {
            text = String(number)
        } else {
            throw DecodingError.dataCorruptedError(in: container, debugDescription: "expected a string or an integer")
        }
        guard !text.isEmpty else {
            throw DecodingError.dataCorruptedError(in: container, debugDescription: "is empty")
        }
    }
}

/// The name of a failure domain.
struct DomainName: Decodable {
    var text: String

    init(from decoder: any Decoder) throws {
        text = try NodeReference(from: decoder).text
    }
}
