import SWIM

/// Names of members in a hold: the first few, and how many there are.
struct NameList: Hashable, Codable {
    /// How many are named.
    static let mostNames = 5
    /// The most bytes of a name.
    private static let longestName = 64

    private(set) var names: [String]
    private(set) var count: Int

    init(_ all: [String]) {
        names = Array(all.sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }.prefix(NameList.mostNames))
        count = all.count
    }

    /// Counts another name, which is only made if it is one of the first.
    mutating func append(_ name: @autoclosure () -> String) {
        if names.count < NameList.mostNames { names.append(name()) }
        count += 1
    }

    /// `n1, n3 and 4 more`.
    var text: String {
        names.joined(separator: ", ") + (count > names.count ? " and \(count - names.count) more" : "")
    }

    /// How many there are · how many are named · their names
    func write(to writer: inout ValueWriter) {
        writer.write(number: count)
        writer.write(number: names.count)
        for name in names { writer.write(name, atMost: NameList.longestName) }
    }

    init(from reader: inout PacketReader) throws(WireError) {
        count = try reader.readNumber(upTo: Int(Int32.max))
        names = try reader.readTexts(upTo: NameList.mostNames)
    }
}
