import MusterText
import SWIM

/// What a broker says about its node, as far as other members need it. Nil: the broker does not tell.
package struct BrokerFacts: Hashable, Codable, Sendable {
    /// The most bytes of replicas that the node has room for, with those that it holds. 0: its disk is full.
    package var room: UInt64?
    /// Its rack, as the broker spells it.
    package var rack: String?
    /// A digest of the identity of the broker's cluster.
    var cluster: UInt64?
    /// The tags that groups can require.
    package var tags: [String]?
    /// The groups on the node that Muster does not move, for people.
    package var unmoved: String?
    /// Whether its broker slows its copies down to a rate. False: it could, but Muster may not ask it to.
    package var throttles: Bool?
    /// Nil unless it has several.
    package var disks: DiskFacts?
    /// Those of the ``unmoved`` groups that stay after a drain, and have no other member.
    package var onlyCopies: String?
    /// Why the broker's version cannot move replicas safely, and what to do. Muster then only monitors the cluster.
    package var unsafeMoves: String?

    /// The most bytes of a text.
    static let longestText = 255

    private enum Key: String {
        case room = "muster.room"
        case rack = "muster.rack"
        case cluster = "muster.cluster"
        case tags = "muster.broker-tags"
        case unmoved = "muster.unmoved"
        case throttles = "muster.throttles"
        case onlyCopies = "muster.only-copies"
        case unsafeMoves = "muster.unsafe-moves"
    }

    /// The facts that safety rests on, as labels.
    var labels: [NodeAttributes.Tag] {
        Self.labels([
            (.room, room.map { "\($0)" }), (.rack, rack), (.cluster, cluster.map { String($0, radix: 16) }),
            (.throttles, throttles.map { "\($0)" }), (.onlyCopies, onlyCopies), (.unsafeMoves, unsafeMoves),
        ])
    }

    /// The facts that are left out first if the node's attributes do not fit into a packet.
    var lesserLabels: [NodeAttributes.Tag] {
        // A tag with a comma would be read as two. Then the tags stay unknown, and the broker's refusals tell.
        let list = tags.flatMap {
            $0.contains { $0.utf8.contains(UInt8(ascii: ",")) } ? nil : $0.joined(separator: ",")
        }
        return Self.labels([(.tags, list), (.unmoved, unmoved)]) + (disks?.labels ?? [])
    }

    private static func labels(_ values: [(Key, String?)]) -> [NodeAttributes.Tag] {
        values.compactMap { key, value in value.map { NodeAttributes.Tag(key: key.rawValue, value: $0) } }
    }

    /// Reads a label. Returns whether it is one of these facts.
    mutating func read(_ label: NodeAttributes.Tag) -> Bool {
        guard let key = Key(rawValue: label.key) else { return false }
        switch key {
        case .room: room = UInt64(label.value)
        case .rack: rack = label.value
        case .cluster: cluster = UInt64(label.value, radix: 16)
        case .throttles: throttles = Bool(label.value)
        case .tags: tags = label.value.split(separator: ",").map(String.init)
        case .onlyCopies: onlyCopies = label.value.printable(atMost: Self.longestText)
        case .unsafeMoves: unsafeMoves = label.value.printable(atMost: Self.longestText)
        case .unmoved: unmoved = label.value.printable(atMost: Self.longestText)
        }
        return true
    }
}
