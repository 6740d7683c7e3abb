package import Placement
import SWIM

/// An order that gives some topics another number of replicas. It ends once they have it, so that the broker's own tools
/// can change it again.
package struct Resize: Hashable, Codable, Sendable {
    /// The topics' names, in which `*` stands for any text.
    package var pattern: String
    package var replicas: Int
    /// Whether the operator has confirmed that replicas are deleted.
    package var mayLower: Bool

    package init(pattern: String, replicas: Int, mayLower: Bool = false) {
        (self.pattern, self.replicas, self.mayLower) = (pattern, replicas, mayLower)
    }

    /// The order that deletes the replicas beyond a declared number.
    package init(lowering topic: TopicDeclaration) {
        self.init(pattern: topic.name, replicas: topic.replicationFactor, mayLower: true)
    }

    func covers(_ topic: String) -> Bool { pattern.matches(topic) }

    /// Whether only a wildcard selects one of the broker's internal topics, such as Kafka's `__consumer_offsets`.
    func sweepsUp(_ topic: String) -> Bool { topic.hasPrefix("__") && !pattern.hasPrefix("__") }

    /// Whether it may change a partition. Others may have created or grown that since the order was checked.
    func mayChange(_ topic: String, factor: Int, minInSync: Int?) -> Bool {
        guard factor > replicas else { return true }
        guard !sweepsUp(topic) else { return false }
        return mayLower && minInSync ?? 0 <= replicas
    }
}

extension Resize {
    init(from reader: inout PacketReader) throws(WireError) {
        self.init(pattern: try reader.readText(), replicas: try reader.readNumber(upTo: ReplicaPage.largestGroup))
        mayLower = try reader.readFlag()
        guard !pattern.isEmpty, replicas > 0 else { throw .badValue }
    }

    /// pattern · replicas · whether it may lower
    func write(to writer: inout ValueWriter) {
        writer.write(pattern)
        writer.write(number: replicas)
        writer.write(mayLower ? 1 : 0 as UInt8)
    }
}

/// The orders for other numbers of replicas that apply.
struct Resizes {
    /// The newest first.
    private(set) var records: [DirectiveEntry] = []

    init() {}

    init(_ directives: DirectiveRegister) { records = directives.resizes }

    /// The newest one for a partition that Muster manages.
    ///
    /// Only brokers without votes take whole lists of replicas. For the others a declaration sets the number, and the
    /// order only confirms that the replicas beyond it are deleted.
    func record(for row: ReplicaTable.Row) -> DirectiveEntry? {
        guard !records.isEmpty, row.replicationFactor > 0, row.voting != .promoted else { return nil }
        guard let record = records.first(where: { $0.resize?.covers(row.id.topic) == true }) else { return nil }
        if row.voting == .atOnce {
            return record.resize?.mayLower == true && record.resize?.replicas == row.replicationFactor ? record : nil
        }
        let minimum = row.holders.lazy.compactMap(\.report.minInSync).max()
        return record.resize?.mayChange(row.id.topic, factor: row.replicationFactor, minInSync: minimum) == true
            ? record : nil
    }

    /// How many replicas a partition is to get; nil if no order says so.
    func replicas(of row: ReplicaTable.Row) -> Int? { record(for: row)?.resize?.replicas }
}

/// An order for another number of replicas, and how far it is.
package struct ResizeView: Hashable, Sendable {
    package var resize: Resize
    /// How many partitions do not have that number yet.
    package var left: Int
    /// Why it has ended; nil while it applies.
    package var ending: Reason?
}

/// What Muster cannot do with the topics of a broker that does not know it, and the broker's own commands for that.
///
/// ``TopicCommand`` lists the placeholders in the commands.
package struct BrokerTopics: Hashable, Codable, Sendable {
    /// Whether the broker alone says how many replicas a topic has, so that a declaration only gives constraints.
    package var ownsReplicas: Bool
    package var create: String
    /// Adds partitions; nil if each topic has one.
    package var extend: String?
    /// Changes the number of replicas; nil if a ``Resize`` does.
    package var resize: String?

    package init(ownsReplicas: Bool, create: String, extend: String? = nil, resize: String? = nil) {
        (self.ownsReplicas, self.create, self.extend, self.resize) = (ownsReplicas, create, extend, resize)
    }
}
