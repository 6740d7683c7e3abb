import Placement
import SWIM

/// Consecutive partitions of one topic.
struct PartitionRange: Hashable, Codable, Sendable {
    /// The topic's name.
    var topic: String
    /// Their indices within the topic.
    var indices: ClosedRange<Int>

    /// Whether all partitions of this range come before those of another one.
    func precedes(_ other: PartitionRange) -> Bool {
        PartitionID(topic: topic, index: indices.upperBound)
            < PartitionID(topic: other.topic, index: other.indices.lowerBound)
    }
}

extension PartitionRange {
    /// topic · first index · how many more
    var bytes: [UInt8] {
        var writer = ValueWriter()
        writer.write(PartitionID(topic: topic, index: indices.lowerBound))
        writer.write(number: indices.count - 1)
        return writer.bytes
    }

    init(from reader: inout PacketReader) throws(WireError) {
        let first = try reader.readPartition()
        let last = first.index + (try reader.readNumber(upTo: PartitionID.largestIndex - first.index))
        self.init(topic: first.topic, indices: first.index...last)
    }
}
