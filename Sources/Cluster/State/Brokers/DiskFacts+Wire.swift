import MusterText
import Placement

/// The facts as labels, which have to fit into a node's attributes. Numbers are hexadecimal, and end with a comma.
///
/// The summary has: the work · the moves · their bytes in KiB · for each disk, the first letter of its metadata log, or a
/// dash. Where that is missing, any disk may hold the log · flags, 1: moves are unsafe; 2: replicas have moved;
/// 4: a failed disk is being drained.
///
/// A label of the list has the index of its first disk, and for each disk: its state · its capacity in KiB, unless that
/// is the same as before · its use in 65,536ths · how many scalars its path shares with the one before · how many
/// follow · these.
extension DiskFacts {
    private enum Key: String {
        case summary = "muster.disks"
        case list = "muster.disk-list"
        case evicted = "muster.evicted"
        case problem = "muster.disk-problem"
    }

    private struct Reader {
        var rest: Substring.UnicodeScalarView

        mutating func word() -> String {
            let word: Substring.UnicodeScalarView = rest.prefix { $0 != "," }
            rest = rest.dropFirst(word.count + 1)
            return String(Substring(word))
        }

        /// Small enough for a size in KiB.
        mutating func number() -> UInt64? { UInt64(word(), radix: 16).map { min($0, (1 << 43) - 1) } }
    }

    /// The others follow as these leave.
    private static let mostEvicted: Int = 8
    /// More do not fit into a node's attributes.
    private static let mostListed: Int = 128
    private static let longestProblem: Int = 250
    private static let steps: UInt64 = 1 << 16

    private static func text(_ numbers: [UInt64?]) -> String {
        numbers.map { ($0.map { String($0, radix: 16) } ?? "") + "," }.joined()
    }

    /// The most important first.
    var labels: [NodeAttributes.Tag] {
        let flags: UInt64 = (isUnsafe ? 1 : 0) | (hasMoved ? 2 : 0) | (isRebuilding ? 4 : 0)
        let logs = list.prefix(Self.mostListed).map { $0.metadata?.rawValue.prefix(1) ?? "-" }.joined()
        var values: [(key: Key, text: String)] = [
            (.summary, "\(work.rawValue)," + Self.text([moves, bytes >> 10]) + "\(logs)," + Self.text([flags]))
        ]
        values += evicted.prefix(1).map { (.evicted, $0.description) }
        for index in list.indices {
            let entry: String = entry(index)
            if let last = values.last, last.key == .list, last.text.utf8.count + entry.utf8.count <= 255 {
                values[values.count - 1].text += entry
            } else {
                values.append((.list, Self.text([UInt64(index)]) + entry))
            }
        }
        if let problem { values.append((.problem, problem.printable(atMost: Self.longestProblem))) }
        values += evicted.prefix(Self.mostEvicted).dropFirst().map { (.evicted, $0.description) }
        return values.map { NodeAttributes.Tag(key: $0.key.rawValue, value: $0.text) }
    }

    private func entry(_ index: Int) -> String {
        let (disk, former): (DiskUse, DiskUse?) = (list[index], index > 0 ? list[index - 1] : nil)
        let shared: Int = zip((former?.path ?? "").unicodeScalars, disk.path.unicodeScalars).prefix { $0 == $1 }.count
        let own: Substring.UnicodeScalarView = disk.path.unicodeScalars.dropFirst(shared)
        let state: Int = 2 * (DiskUse.State.allCases.firstIndex(of: disk.state) ?? 0) + (disk.isEmpty ? 1 : 0)
        let use: UInt64 = min(2 * Self.steps, disk.used.scaled(by: Self.steps, over: disk.capacity))
        let capacity: UInt64? = disk.capacity == former?.capacity ? nil : disk.capacity >> 10
        return Self.text([UInt64(state), capacity, use, UInt64(shared), UInt64(own.count)]) + Substring(own)
    }

    static func isLabel(_ label: NodeAttributes.Tag) -> Bool { Key(rawValue: label.key) != nil }

    /// Reads ``labels``. Nil without a summary.
    init?(labels: [NodeAttributes.Tag]) {
        guard let summary = labels.first(where: { $0.key == Key.summary.rawValue }) else { return nil }
        var reader = Reader(rest: summary.value.unicodeScalars[...])
        self.init(
            work: Work(rawValue: reader.word()) ?? .idle, moves: reader.number() ?? 0,
            bytes: (reader.number() ?? 0) << 10)
        var logs = reader.word()[...]
        let flags = reader.number() ?? 0
        (isUnsafe, hasMoved, isRebuilding) = (flags & 1 != 0, flags & 2 != 0, flags & 4 != 0)
        for label in labels {
            reader = Reader(rest: label.value.unicodeScalars[...])
            switch Key(rawValue: label.key) {
            case .summary, nil: break
            case .problem: problem = label.value
            case .evicted: if let partition = PartitionID(label.value) { evicted.append(partition) }
            case .list:
                // A label that did not fit ends the list.
                guard reader.number().map({ Int($0) }) == list.count else { break }
                while !reader.rest.isEmpty, var disk = Self.disk(from: &reader, after: list.last) {
                    let letter = logs.popFirst()
                    let known = DiskUse.Metadata.allCases.first { $0.rawValue.first == letter }
                    disk.metadata = letter == "-" ? nil : known ?? .unknown
                    list.append(disk)
                }
            }
        }
    }

    private static func disk(from reader: inout Reader, after former: DiskUse?) -> DiskUse? {
        guard let state = reader.number(), let capacity = reader.number().map({ $0 << 10 }) ?? former?.capacity,
            let use = reader.number(), let shared = reader.number(), let count = reader.number()
        else { return nil }
        let start: Substring = Substring((former?.path ?? "").unicodeScalars.prefix(Int(shared)))
        defer { reader.rest = reader.rest.dropFirst(Int(count)) }
        let states: [DiskUse.State] = DiskUse.State.allCases
        return DiskUse(
            path: String(start + Substring(reader.rest.prefix(Int(count)))), capacity: capacity,
            used: capacity.scaled(by: min(use, 2 * steps), over: steps),
            state: states[min(Int(state / 2), states.count - 1)], isEmpty: state % 2 == 1)
    }
}
