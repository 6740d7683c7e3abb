import MusterText

/// A special space that YAML reads as a letter. Text that was copied from web pages and word processors may contain it.
/// `name: n1` is then one word, or a line belongs to another section.
package struct YAMLSpace: Hashable, Sendable {
    /// From 1.
    package var line: Int
    /// From 1, in characters.
    package var column: Int
    /// A description of the character.
    package var name: String

    /// The first special space where only an ordinary one makes sense: before a key or a value, or at the end of a
    /// line. Between the words of a text it belongs to the text. In quotes, in comments and in texts of several lines
    /// it is harmless, too.
    ///
    /// - Complexity: O(*n*)
    package init?(in text: String) {
        guard text.utf8.contains(where: { $0 >= 0xC2 }), text.unicodeScalars.contains(where: { Self.name($0) != nil })
        else { return nil }
        var scanner = Scanner()
        for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
            guard let (column, space) = scanner.look(at: Array(line.unicodeScalars)) else { continue }
            self.line = index + 1
            self.column = column + 1
            name = "\(Self.name(space) ?? "") (U+\(Hexadecimal.text(UInt64(space.value), digits: 4).uppercased()))"
            return
        }
        return nil
    }

    fileprivate static func name(_ scalar: Unicode.Scalar) -> String? {
        switch scalar.value {
        case 0xA0, 0x2007, 0x202F: "a no-break space"
        case 0x200B, 0x2060, 0xFEFF: "an invisible character"
        case 0x1680, 0x2000...0x200A, 0x205F, 0x3000: "an unusual space"
        default: nil
        }
    }

    /// Reads a text line by line.
    private struct Scanner {
        /// The mark that closes a text in quotes.
        var quote: Unicode.Scalar?
        /// How many brackets are open.
        var depth = 0
        /// The indentation of the line that began a text of several lines.
        var block: Int?

        /// The first such space in a line.
        mutating func look(at line: [Unicode.Scalar]) -> (column: Int, space: Unicode.Scalar)? {
            let indent = line.prefix { $0 == " " }.count
            if let block {
                if indent > block || indent == line.count { return nil }
                self.block = nil
            }
            // Whether a key or a value may begin here, and whether the line already has a key.
            var (mayBegin, hasKey) = (true, false)
            // The first special space after the last word.
            var last: (Int, Unicode.Scalar)?
            var word = ""
            var index = 0
            while index < line.count {
                let scalar = line[index]
                defer { index += 1 }
                if let mark = quote {
                    if scalar == "\\", mark == "\"" {
                        index += 1
                    } else if scalar == mark {
                        quote = nil
                    }
                    continue
                }
                if YAMLSpace.name(scalar) != nil {
                    if mayBegin { return (index, scalar) }
                    last = last ?? (index, scalar)
                    continue
                }
                let isBlank = scalar == " " || scalar == "\t"
                if isBlank { continue }
                let isApart = index == 0 || line[index - 1] == " " || line[index - 1] == "\t"
                if scalar == "#", isApart { break }
                if isApart { word = "" }
                last = nil
                word.unicodeScalars.append(scalar)
                let next = index + 1 < line.count ? line[index + 1] : " "
                let isFollowed = next == " " || next == "\t" || YAMLSpace.name(next) != nil
                switch scalar {
                case "\"" where mayBegin, "'" where mayBegin:
                    quote = scalar
                    mayBegin = false
                case "[", "{":
                    if mayBegin || depth > 0 { depth += 1 }
                    mayBegin = depth > 0
                case "]", "}":
                    depth = max(0, depth - 1)
                    mayBegin = false
                case ",": mayBegin = depth > 0
                case ":" where isFollowed && (!hasKey || depth > 0): (mayBegin, hasKey) = (true, true)
                case "-" where mayBegin && isFollowed, "?" where mayBegin && isFollowed: break
                default: mayBegin = false
                }
            }
            if let first = word.first, first == "|" || first == ">",
                word.dropFirst().allSatisfy({ "+-123456789".contains($0) })
            {
                block = indent
            }
            return quote == nil ? last : nil
        }
    }
}
