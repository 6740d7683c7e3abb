import SWIM

/// What a node is to get without an operator's approval, because something has happened to it.
///
/// A backfill is kept like a directive, so the next coordinator honours it, too.
struct Backfill: Hashable, Codable {
    var node: String
    /// Whether it gets its share of the replicas. In any case it gets leaders.
    var isForReplicas: Bool
    /// It gets no more leaders than this, and no more than its share. Only 0.3.0 sets a limit here.
    var leaders = Backfill.anyLeaders

    static let anyLeaders = Int(Int32.max)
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
