/// The name of a partition: a topic and an index within it. Written `orders/3`.
public struct PartitionID: Hashable, Codable, Sendable {
    /// The topic's name.
    public var topic: String
    /// The partition's index within the topic, from 0.
    public var index: Int

    /// Creates the name of a partition.
    public init(topic: String, index: Int) {
        self.topic = topic
        self.index = index
    }

    /// Compares the indices first, because that is much cheaper than comparing the topics.
    public static func == (lhs: PartitionID, rhs: PartitionID) -> Bool {
        lhs.index == rhs.index && lhs.topic == rhs.topic
    }
}

extension PartitionID: Comparable {
    /// Orders by topic (by its UTF-8 bytes), then by index.
    public static func < (lhs: PartitionID, rhs: PartitionID) -> Bool {
        guard lhs.topic != rhs.topic else { return lhs.index < rhs.index }
        // ASCII strings have the order of their bytes, and compare much faster as strings.
        if lhs.topic.utf8Span.isKnownASCII, rhs.topic.utf8Span.isKnownASCII { return lhs.topic < rhs.topic }
        return lhs.topic.utf8.lexicographicallyPrecedes(rhs.topic.utf8)
    }
}

extension PartitionID: LosslessStringConvertible {
    /// Parses `topic/index`. The index follows the last slash.
    public init?(_ description: String) {
        guard let slash = description.utf8.lastIndex(of: UInt8(ascii: "/")) else { return nil }
        let topic = description[..<slash]
        let digits = description[description.index(after: slash)...]
        guard !topic.isEmpty, !digits.isEmpty, digits.utf8.allSatisfy({ (0x30...0x39).contains($0) }),
            let index = Int(digits)
        else { return nil }
        self.init(topic: String(topic), index: index)
    }

    /// `topic/index`.
    public var description: String { "\(topic)/\(index)" }
}
