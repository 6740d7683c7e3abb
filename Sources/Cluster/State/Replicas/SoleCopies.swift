import MusterText
import Placement
import SWIM

/// What only unreachable members of a group hold, and the broker erases together with their replicas: the position of an
/// unreplicated consumer, for example.
struct SoleCopies: Hashable, Codable, Sendable {
    /// The most bytes of one description, and of all together. A report has to fit into a page.
    private static let longestName: Int = 200
    private static let longestNames: Int = 280

    /// Voters of the group; at least one.
    var holders: [MemberID]
    /// The first descriptions, such as `consumer orders/billing`.
    private var names: [String] = []
    /// How many further ones there are.
    private var unnamed: Int

    init(holders: [MemberID], names all: [String]) {
        self.holders = holders
        var size = 0
        for name in all.prefix(NameList.mostNames).map({ $0.printable(atMost: Self.longestName) }) {
            size += name.utf8.count
            if size <= Self.longestNames { names.append(name) }
        }
        unnamed = all.count - names.count
    }

    func descriptions(in partition: PartitionID) -> [String] {
        names + (unnamed > 0 ? ["\(unnamed) more in \(partition)"] : [])
    }

    /// The same without some holders; nil if none is left.
    func without(holders isExcused: (MemberID) -> Bool) -> SoleCopies? {
        var rest = self
        rest.holders.removeAll(where: isExcused)
        return rest.holders.isEmpty ? nil : rest
    }
}

/// The descriptions on the wire: how many are not named · how many are · their texts. The page writes the holders.
extension SoleCopies {
    var namesSize: Int { ValueWriter.size(of: UInt64(unnamed)) + names.reduce(1) { $0 + ValueWriter.size(of: $1) } }

    func writeNames(to writer: inout ValueWriter) {
        writer.write(number: unnamed)
        writer.write(number: names.count)
        for name in names { writer.write(name) }
    }

    init(holders: [MemberID], from reader: inout PacketReader) throws(WireError) {
        self.holders = holders
        unnamed = try reader.readNumber(upTo: Int(Int32.max))
        names = try reader.readTexts(upTo: NameList.mostNames)
    }
}

extension ReplicaTable.Row {
    /// The sole copies that any agent reports. An agent that cannot poll its broker would repeat old news forever.
    func soleCopies(by evidence: some BrokerEvidence) -> SoleCopies? {
        var found: SoleCopies?
        for place in holders.indices {
            guard let copies = holders[place].report.soleCopies, evidence.standing(of: holders[place].owner).isSpeaking
            else { continue }
            let further = copies.holders.filter { found?.holders.contains($0) == false }
            found = found ?? copies
            found?.holders += further
        }
        return found
    }
}

extension ReplicaTable {
    /// What the broker would erase if some members' replicas were replaced, by partition.
    ///
    /// - Complexity: O(replicas)
    func soleCopies(on members: [MemberID], by evidence: some BrokerEvidence) -> [(id: PartitionID, copies: SoleCopies)]
    {
        guard !members.isEmpty else { return [] }
        return order.compactMap { number in
            let row = rows[Int(number)]
            return row.soleCopies(by: evidence)?.without { !members.contains($0) }.map { (row.id, $0) }
        }
    }
}
