package import Placement
import SWIM

/// An order to empty one disk of a node, or to open it again. That node's agent carries it out.
package struct DiskOrder: Hashable, Codable, Sendable {
    package var disk: DiskName
    /// A drain applies until an uncordon replaces it, or the broker no longer has the disk.
    package var isDrain: Bool
    /// Whether a drain may also copy replicas to other nodes if that stops their writes. Needs protocol 11.
    package var acceptsStalls: Bool

    package init(_ disk: DiskName, isDrain: Bool, acceptsStalls: Bool = false) {
        (self.disk, self.isDrain, self.acceptsStalls) = (disk, isDrain, isDrain && acceptsStalls)
    }
}

extension DiskOrder {
    init(from reader: inout PacketReader) throws(WireError) {
        let disk: DiskName = DiskName(node: try reader.readName(), path: try reader.readText())
        let kind: UInt8 = try reader.read()
        guard kind <= 2 else { throw .badValue }
        self.init(disk, isDrain: kind > 0, acceptsStalls: kind == 2)
    }

    /// node · path · 0: an uncordon; 1: a drain; 2: a drain that accepts stalls
    func write(to writer: inout ValueWriter) {
        writer.write(disk.node)
        writer.write(disk.path)
        writer.write(acceptsStalls ? 2 : isDrain ? 1 : 0 as UInt8)
    }
}

extension DiskName {
    /// Why this is none of the disks of its node; nil if it is one.
    ///
    /// - Parameter paths: nil if the node reports no disks.
    package func objection(among paths: [String]?) -> Reason? {
        guard let paths else {
            return ObjectionCode.unknownDisk.reason(
                "node \(node) has only one disk, or does not report its disks")
        }
        guard !paths.contains(path) else { return nil }
        return ObjectionCode.unknownDisk.reason(
            "node \(node) has no disk \(path), only \(paths.joined(separator: ", "))")
    }
}
