/// Reads the topics and partitions in the output of `kafka-topics --describe`, one after the other.
///
/// Each record begins with `Topic:`, and is mostly one line. Lines that a terminal has wrapped, at any place, are
/// joined. A text from a web page may have lost the breaks between its lines, or have something in front of each. Lines
/// that other programs have printed are skipped.
struct DescribedRecords {
    struct Record {
        /// The number of its first line, from 1.
        var line: Int
        var fields: DescribedFields
    }

    /// The first line that belongs to no record, and that no known program prints.
    private(set) var stranger: (line: Int, text: String)?

    private let file: String
    private let text: [UInt8]
    private var position = 0
    private var number = 0
    private var isAtLineStart = true
    /// The beginning of the next record, if it has been read.
    private var next: ArraySlice<UInt8>?

    /// Longer lines are rejected. Records do not grow beyond this.
    private static let longest = 64 << 10
    private static let beginning = Array("Topic:".utf8)
    /// The messages of a tool that has failed.
    private static let failures = ["Error while executing", "Exception in thread"].map { Array($0.utf8) }

    init(_ text: String, file: String) {
        self.file = file
        self.text = Array(ConsoleText.plain(text).utf8)
    }

    mutating func nextRecord() throws(ClusterFileError) -> Record? {
        while next == nil, let line = try nextLine() {
            if line.starts(with: Self.beginning) { next = line } else { try passOver(line) }
        }
        guard let first = next else { return nil }
        next = nil
        var record = Record(line: number, fields: DescribedFields(first))
        var whole: [UInt8]?
        while let line = try nextLine() {
            if line.starts(with: Self.beginning) {
                next = line
                break
            }
            if line.isEmpty || ConsoleText.isNoise(line) { continue }
            guard (whole?.count ?? first.count) + line.count <= Self.longest else {
                try passOver(line)
                continue
            }
            let joined = (whole ?? Array(first)) + line
            let fields = DescribedFields(joined[...])
            if !record.fields.isWhole || record.fields.isTopic || fields.isSoundPartition {
                (whole, record.fields) = (joined, fields)
            } else {
                try passOver(line)
            }
        }
        return record
    }

    /// The next line without the white space around it. If a record begins within the line, only the part before it.
    private mutating func nextLine() throws(ClusterFileError) -> ArraySlice<UInt8>? {
        guard position < text.count else { return nil }
        if isAtLineStart { number += 1 }
        let start = position
        var end = position
        while end < text.count, text[end] != 0x0A, text[end] != 0x0D, end == start || !isBeginning(end) { end += 1 }
        guard end - start <= Self.longest else {
            throw ClusterFileError(
                file: file, place: "line \(number)", message: "is longer than \(Self.longest >> 10) KiB")
        }
        var line = text[start..<end]
        isAtLineStart = end == text.count || text[end] == 0x0A || text[end] == 0x0D
        position = isAtLineStart ? end + 1 : end
        if isAtLineStart, end + 1 < text.count, text[end] == 0x0D, text[end + 1] == 0x0A { position += 1 }
        while let byte = line.first, byte.isJSONSpace { line.removeFirst() }
        while let byte = line.last, byte.isJSONSpace { line.removeLast() }
        return line
    }

    /// Whether a record begins at an offset, after a space.
    @inline(__always)
    private func isBeginning(_ index: Int) -> Bool {
        text[index] == UInt8(ascii: "T") && text[index - 1].isJSONSpace && text[index...].starts(with: Self.beginning)
    }

    /// Handles a line that belongs to no record.
    private mutating func passOver(_ line: ArraySlice<UInt8>) throws(ClusterFileError) {
        if line.isEmpty || ConsoleText.isNoise(line) { return }
        let text = String(decoding: line.prefix(240), as: UTF8.self).prefix(60)
        if Self.failures.contains(where: line.starts) {
            throw ClusterFileError(
                file: file, place: "line \(number)",
                message: "the tool failed, so topics may be missing: '\(text)'")
        }
        let fields = DescribedFields(line)
        if fields.has(.partition) || fields.has(.replicas) || fields.has(.inSync) {
            throw ClusterFileError(
                file: file, place: "line \(number)", message: "expected 'Topic: NAME …', found '\(text)'")
        }
        if stranger == nil { stranger = (number, String(text)) }
    }
}
