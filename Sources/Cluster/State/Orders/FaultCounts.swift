import Placement
import SWIM

/// The kinds of faults that a cluster has, and how many nodes each is about. A roll tells old faults from new ones by this.
struct FaultCounts: Hashable, Codable {
    struct Entry: Hashable, Codable {
        /// A digest of the fault's rule.
        var rule: UInt64
        var nodes: UInt64
    }

    /// So many fit into a packet. Further kinds count as new.
    private static let mostEntries = 24

    var entries: [Entry] = []

    /// A healthy cluster.
    init() {}

    var isEmpty: Bool { entries.isEmpty }

    /// Whether there is another kind of fault than before, or one is about more nodes.
    func isWorse(than former: FaultCounts) -> Bool { common(with: former) != self }

    /// The faults that both have.
    func common(with other: FaultCounts) -> FaultCounts {
        var common = FaultCounts()
        common.entries = entries.compactMap { entry in
            other.nodes(of: entry.rule).map { Entry(rule: entry.rule, nodes: min($0, entry.nodes)) }
        }
        return common
    }

    func nodes(of rule: UInt64) -> UInt64? { entries.filter { $0.rule == rule }.map(\.nodes).max() }

    init(from reader: inout PacketReader) throws(WireError) {
        for _ in 0..<(try reader.readNumber(upTo: Self.mostEntries)) {
            entries.append(Entry(rule: try reader.read(), nodes: try reader.readNumber()))
        }
    }

    func write(to writer: inout ValueWriter) {
        let written = entries.prefix(Self.mostEntries)
        writer.write(number: written.count)
        for entry in written {
            writer.write(entry.rule)
            writer.write(number: entry.nodes)
        }
    }
}
