import SWIM

/// A node's share of the leaders, and perhaps of the replicas, which it gets without an operator's approval.
///
/// A node gets replicas if it has joined empty, or returns after it was drained or given up. It gets only leaders if it
/// has lost them, and no ``Failback`` says which they were. A backfill is kept like a directive, so the next coordinator
/// continues it. It ends once a plan has nothing more for the node.
struct Backfill: Hashable, Codable {
    /// The value of ``leaders`` that sets no limit.
    static let anyLeaders = Int(Int32.max)

    var node: String
    /// Whether it gets replicas, too.
    var isForReplicas: Bool
    /// The most leaders that it gets, even if its share is larger. Only records that 0.3.0 has stored have a limit.
    var leaders = Backfill.anyLeaders
}

extension Backfill {
    init(from reader: inout PacketReader) throws(WireError) {
        node = try reader.readName()
        isForReplicas = try reader.readFlag()
        leaders = try reader.readNumber(upTo: Self.anyLeaders)
    }

    /// node · whether it is for replicas · leaders
    func write(to writer: inout ValueWriter) {
        writer.write(node)
        writer.write(isForReplicas ? 1 : 0 as UInt8)
        writer.write(number: leaders)
    }
}
