import InputDiagnostics
import Placement

/// One line of a list of brokers as cells. The list was written by hand, or saved from a spreadsheet.
///
/// Semicolons, commas or tabs separate the cells, or spaces if the line has none of these. A cell that contains spaces
/// or separators is in quotes, in which two quotes stand for one. A row of a table in Markdown begins with `|`.
struct BrokerRow {
    struct Cell {
        var text: String
        var isQuoted: Bool
    }

    private(set) var cells: [Cell] = []
    /// The character between the cells; nil: spaces.
    let separator: Character?
    /// Whether a cell in quotes continues in the next line.
    private(set) var isOpen = false

    /// - Parameter usual: the character between the cells of the heading.
    init(_ line: Substring, separator usual: Character? = nil) {
        let isDrawn = line.trimmed.first == "|" && line.trimmed.last == "|"
        let (whole, usual) = isDrawn ? (line.trimmed.dropFirst(), "|") : (line, usual)
        let isUsual = usual.map { Self.contains($0, in: whole) } ?? false
        // An empty cell at the beginning of a row counts.
        let line = isUsual ? whole : whole.trimmed
        let separator = isUsual ? usual : [";", ",", "\t"].first { Self.contains($0, in: line) }
        self.separator = separator
        var text = ""
        var (isInside, isQuoted) = (false, false)
        var rest = line
        func finish(_ cells: inout [Cell]) {
            if !isQuoted { text = String(text.trimmed) }
            if separator != nil || isQuoted || !text.isEmpty { cells.append(Cell(text: text, isQuoted: isQuoted)) }
            (text, isQuoted) = ("", false)
        }
        while let character = rest.popFirst() {
            if character == "\"" {
                if isInside, rest.first == "\"" {
                    text.append(character)
                    rest.removeFirst()
                } else {
                    if !isInside, text.allSatisfy(\.isWhitespace) { (text, isQuoted) = ("", true) }
                    isInside.toggle()
                }
            } else if !isInside, character == separator || separator == nil && character.isWhitespace {
                finish(&cells)
            } else if !isInside, character == "#", Self.isNote(rest, behind: text, cells.count, separator) {
                break
            } else if isInside || !isQuoted {
                text.append(character)
            }
        }
        isOpen = isInside && isQuoted && (separator != nil || cells.isEmpty)
        finish(&cells)
        while let last = cells.last, last.text.isEmpty { cells.removeLast() }
    }

    /// The character between the cells of all rows, if this is a line such as `sep=;`, which Excel writes first.
    static func separator(declaredIn line: Substring) -> Character? {
        let text = line.drop { $0 == "\"" || $0 == " " }
        guard text.prefix(4).lowercased() == "sep=", let separator = text.dropFirst(4).first, separator != "\"",
            text.dropFirst(5).allSatisfy({ $0 == separator || $0 == "\"" || $0.isWhitespace })
        else { return nil }
        return separator
    }

    /// Whether a line only separates the rows of a drawn table: `|---|---|`, `+----+`.
    static func isRule(_ line: Substring) -> Bool { line.contains("--") && line.allSatisfy("-+|: ".contains) }

    /// Whether `#` begins a comment. The name of a rack may contain it.
    private static func isNote(_ rest: Substring, behind text: String, _ cells: Int, _ separator: Character?) -> Bool {
        guard text.isEmpty ? separator == nil && cells > 0 : text.last?.isWhitespace ?? false else { return false }
        return rest.first?.isWhitespace ?? true || cells > 1
    }

    private static func contains(_ separator: Character, in line: Substring) -> Bool {
        var isInside = false
        for character in line {
            if character == "\"" { isInside.toggle() }
            if character == separator, !isInside { return true }
        }
        return false
    }
}

extension StringProtocol {
    /// Without white space around it.
    var trimmed: SubSequence {
        var text = self[...]
        while let first = text.first, first.isWhitespace { text.removeFirst() }
        while let last = text.last, last.isWhitespace { text.removeLast() }
        return text
    }
}
