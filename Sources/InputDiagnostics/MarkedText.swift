package import Foundation

/// Decodes files with a byte-order mark, files in UTF-16, and text that was copied from a web page with the fences of a
/// code block.
package enum MarkedText {
    /// What is wrong with a file for which ``utf8(_:)`` returns nil.
    package static let unmarkedUTF16 = "looks like UTF-16 without a byte-order mark"

    /// The text in UTF-8, without its byte-order mark and without the fences of a code block. Nil if it begins as UTF-16
    /// without a mark does: its zero bytes are valid UTF-8, so a parser's error would not name the cause.
    package static func utf8(_ data: Data) -> Data? {
        let zeros: [Bool] = data.prefix(4).map { $0 == 0 }
        guard zeros != [false, true, false, true], zeros != [true, false, true, false] else { return nil }
        return unfenced(unmarked(data))
    }

    /// The text without the lines that begin and end a code block in Markdown: "```json" and "```". They are replaced
    /// by spaces, so that every other line keeps its number.
    private static func unfenced(_ data: Data) -> Data {
        guard let start = data.firstIndex(where: { !isBlank($0) }), data[start...].starts(with: fence) else {
            return data
        }
        var text = data
        func blank(_ range: Range<Data.Index>) {
            text.replaceSubrange(range, with: repeatElement(UInt8(ascii: " "), count: range.count))
        }
        blank(start..<(data[start...].firstIndex(of: UInt8(ascii: "\n")) ?? data.endIndex))
        if let last = text.lastIndex(where: { !isBlank($0) }) {
            let line = text[...last].lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 } ?? text.startIndex
            if text[line...last].drop(while: isBlank).elementsEqual(fence) { blank(line..<last + 1) }
        }
        return text
    }

    private static let fence = Array("```".utf8)

    private static func isBlank(_ byte: UInt8) -> Bool {
        [UInt8(ascii: " "), UInt8(ascii: "\t"), UInt8(ascii: "\r"), UInt8(ascii: "\n")].contains(byte)
    }

    /// The text in UTF-8, without its byte-order mark. Data stays unchanged if it contradicts its mark.
    ///
    /// Windows PowerShell writes UTF-16 with `>`, and some editors and spreadsheets mark UTF-8.
    private static func unmarked(_ data: Data) -> Data {
        if data.starts(with: [0xEF, 0xBB, 0xBF]) { return data.dropFirst(3) }
        guard data.starts(with: [0xFF, 0xFE]) || data.starts(with: [0xFE, 0xFF]), data.count.isMultiple(of: 2) else {
            return data
        }
        return String(data: data, encoding: .utf16).map { Data($0.utf8) } ?? data
    }
}
