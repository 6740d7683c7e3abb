import SWIM

/// The voters, as a node's file names them or as a coordinator has changed them.
///
/// A change takes two steps. The joint list needs a majority of the old voters and one of the new. Only once both have
/// saved it does the list of the new voters follow. A voter promises nothing to a candidate with an earlier list than its
/// own, so no two majorities can elect apart. Source: Ongaro, "Consensus: bridging theory and practice" (2014), 4.3.
struct VoterList: Hashable, Codable {
    /// Which coordinator wrote a list, and how many were written before it. A file's list has zeros.
    struct Stamp: Hashable, Comparable, Codable {
        var epoch: UInt64 = 0
        var number: UInt64 = 0

        static func < (lhs: Stamp, rhs: Stamp) -> Bool { (lhs.epoch, lhs.number) < (rhs.epoch, rhs.number) }
    }

    /// The most bytes of all names of a list with commas between them. That fits a label of a node.
    static let longestText = 255

    var stamp = Stamp()
    /// The names of the nodes that may coordinate, sorted.
    var voters: [String]
    /// The next voters in a joint list. Otherwise the former ones, whose last plan the next coordinator continues.
    var others: [String] = []
    var isJoint = false

    init(_ names: [String]) {
        var seen: Set<String> = []
        voters = names.filter { seen.insert($0).inserted }.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
    }

    /// Whether a coordinator has written it.
    var isWritten: Bool { stamp != Stamp() }

    /// The groups of which each must have a majority.
    var electorates: [[String]] { isJoint ? [voters, others] : [voters] }

    /// Whether a node keeps the orders and the observations.
    func isKeeper(_ name: String) -> Bool { electorates.contains { $0.contains(name) } }

    /// The next step towards other voters.
    ///
    /// - Parameter wanted: not read if this list is joint, because that change ends first.
    func step(towards wanted: [String]) -> VoterList {
        var next = self
        if isJoint {
            (next.voters, next.others, next.isJoint) = (others, voters, false)
        } else {
            (next.others, next.isJoint) = (wanted, true)
        }
        return next
    }

    /// The same list as the next one of an epoch.
    func written(in epoch: UInt64) -> VoterList {
        var next = self
        next.stamp = Stamp(epoch: epoch, number: stamp.number &+ 1)
        return next
    }
}

extension VoterList {
    init(from reader: inout PacketReader) throws(WireError) {
        stamp = Stamp(epoch: try reader.readEpoch(), number: try reader.readNumber())
        isJoint = try reader.readFlag()
        (voters, others) = (try Self.readNames(from: &reader), try Self.readNames(from: &reader))
        guard !voters.isEmpty, !isJoint || !others.isEmpty else { throw .badValue }
    }

    /// epoch · number · whether it is joint · voters · others
    func write(to writer: inout ValueWriter) {
        writer.write(number: stamp.epoch)
        writer.write(number: stamp.number)
        writer.write(isJoint ? 1 : 0 as UInt8)
        Self.write(voters, to: &writer)
        Self.write(others, to: &writer)
    }

    static func write(_ names: [String], to writer: inout ValueWriter) {
        writer.write(number: min(names.count, SharedSettings.mostVoters))
        for name in names.prefix(SharedSettings.mostVoters) { writer.write(name, atMost: 255) }
    }

    @_lifetime(reader: copy reader)
    static func readNames(from reader: inout PacketReader) throws(WireError) -> [String] {
        VoterList(try reader.readTexts(upTo: SharedSettings.mostVoters)).voters
    }
}
