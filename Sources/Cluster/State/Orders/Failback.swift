import Placement
import SWIM

/// Partitions that a node has led before it handed over or failed, and that it gets back.
///
/// A failback is kept like a directive, so the next coordinator returns the same partitions.
struct Failback: Hashable, Codable {
    /// Stands for a partition. Two partitions with the same mark cost one needless change of a leader.
    typealias Mark = UInt32

    /// The most marks in one record, which has to fit a page.
    private static let mostMarks = 160

    var node: String
    var page: Int
    var marks: [Mark]

    static func mark(of partition: PartitionID) -> Mark {
        Mark(truncatingIfNeeded: RandomGenerator.mix(partition.topic.digest &+ UInt64(partition.index)))
    }

    /// The records for all that a node has led; none if that is nothing.
    static func pages(of node: String, _ marks: [Mark]) -> [Failback] {
        stride(from: 0, to: marks.count, by: mostMarks).map { first in
            Failback(node: node, page: first / mostMarks, marks: Array(marks[first...].prefix(mostMarks)))
        }
    }
}

extension Failback {
    init(from reader: inout PacketReader) throws(WireError) {
        self.init(node: try reader.readName(), page: try reader.readNumber(upTo: Int(UInt16.max)), marks: [])
        for _ in 0..<(try reader.readNumber(upTo: Self.mostMarks)) { marks.append(try reader.read()) }
    }

    /// node · page · number of marks · marks
    ///
    /// - Parameter isOver: whether the failback has ended, so that its marks can be left out.
    func write(to writer: inout ValueWriter, isOver: Bool) {
        writer.write(node)
        writer.write(number: page)
        writer.write(number: isOver ? 0 : marks.count)
        for mark in isOver ? [] : marks {
            for shift in [24, 16, 8, 0] as [Mark] { writer.write(UInt8(truncatingIfNeeded: mark >> shift)) }
        }
    }
}
