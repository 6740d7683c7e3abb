import InputDiagnostics

/// Reads weights and numbers of bytes as users write them.
package enum NodeQuantity {
    /// The largest weight, a thousand times the default.
    private static let largestWeight = 1_000.0

    /// A weight in thousandths; nil if it is invalid. A weight that would be rounded to 0 is invalid, because 0 means
    /// "no replicas".
    static func weight(_ value: Double) -> UInt32? {
        guard value.isFinite, value >= 0, value <= largestWeight else { return nil }
        let thousandths = UInt32((value * 1_000).rounded())
        return thousandths > 0 || value == 0 ? thousandths : nil
    }

    /// The same from a text. It may have a decimal comma, as some spreadsheets write it.
    static func weight(_ text: some StringProtocol) -> UInt32? { number(text).flatMap { weight($0) } }

    /// A whole number without its decimals: a table whose column has gaps is saved with `1.0` for 1. A number with
    /// three zeros after the point stays as it is, because these may be thousands.
    static func whole(_ text: String) -> String {
        guard let point = text.firstIndex(where: { $0 == "." || $0 == "," }), point > text.startIndex,
            text[..<point].allSatisfy({ $0.isASCII && $0.isNumber }),
            case let zeros = text[text.index(after: point)...],
            !zeros.isEmpty, zeros.count != 3, zeros.allSatisfy({ $0 == "0" })
        else { return text }
        return String(text[..<point])
    }

    /// A number of bytes, alone or with a unit: `2199023255552`, `5E+11`, `500GB`, `1.5 TiB`. Nil if it is invalid.
    package static func bytes(_ text: some StringProtocol) -> UInt64? {
        let text = ungrouped(String(text.map { $0.isWhitespace ? " " : $0 }))
        if mayHaveThousands(text, after: ",") { return nil }
        if let bytes = WrittenQuantity.bytes(String(text)) { return bytes < 1 << 63 ? bytes : nil }
        // Spreadsheets also write bare numbers, exponents, decimal commas, and units in any case.
        if let bytes = UInt64(text), LeadingZeros.removed(from: text) == nil { return bytes }
        if let bytes = UInt64(whole(String(text))), LeadingZeros.removed(from: text) == nil { return bytes }
        if text.contains(where: { $0 == "E" || $0 == "e" }), let value = number(text), value < 0x1p63,
            value == value.rounded()
        {
            return UInt64(value)
        }
        let word = text.lowercased()
        guard let unit = WrittenQuantity.sizeUnits.first(where: { word.hasSuffix($0.name.lowercased()) }) else {
            return nil
        }
        var digits = word.dropLast(unit.name.count)
        while digits.last == " " { digits.removeLast() }
        guard let value = number(digits), value >= 0, value * Double(unit.factor) < 0x1p63 else { return nil }
        return UInt64((value * Double(unit.factor)).rounded())
    }

    /// Whether a number's only separator may stand before thousands as well as before decimals: `1,500 GB`.
    static func mayHaveThousands(_ text: String, after separator: Character) -> Bool {
        let groups = text.prefix { $0.isNumber || $0 == "," || $0 == "." }.split(separator: separator)
        return groups.count == 2 && areThousands(groups) && !text.lowercased().contains("e+")
    }

    /// What to write in place of such a number.
    static func ambiguity(of text: String, at separator: Character) -> String {
        let other = separator == "," ? "." : ","
        let decimal = text.replacing(String(separator), with: other)
        return "'\(text)' may have thousands or decimals; write '\(text.filter { $0 != separator })'"
            + (separator == "," ? " or '\(decimal)'" : ", or put the unit into the cell")
    }

    /// A number without the separators of its thousands, where they can be nothing else: `2,000,000`, `1 500 GB`.
    private static func ungrouped(_ text: String) -> String {
        for separator in ",.' " {
            var number = text.prefix { $0.isNumber || $0 == separator }
            while number.last == separator { number.removeLast() }
            let groups = number.split(separator: separator, omittingEmptySubsequences: false)
            let rest = text[number.endIndex...]
            let isClear = groups.count > 2 || !",.".contains(separator) || rest.first == "." || rest.first == ","
            if groups.count > 1, areThousands(groups), isClear { return groups.joined() + rest }
        }
        return text
    }

    private static func areThousands(_ groups: [Substring]) -> Bool {
        (1...3).contains(groups[0].count) && groups[0].first != "0" && groups.dropFirst().allSatisfy { $0.count == 3 }
            && groups.joined().allSatisfy(\.isNumber)
    }

    /// Reads a number, also in the form in which spreadsheets write large ones: `5.00E+11`.
    private static func number(_ text: some StringProtocol) -> Double? {
        let digits = text.prefix { $0 != "E" && $0 != "e" }
        let exponent = text[digits.endIndex...].dropFirst()
        guard exponent.drop(while: { $0 == "+" || $0 == "-" }).allSatisfy({ $0.isASCII && $0.isNumber }),
            exponent.count <= 4,
            digits.allSatisfy({ $0.isASCII && $0.isNumber || $0 == "." || $0 == "," }),
            LeadingZeros.removed(from: text) == nil
        else { return nil }
        return Double(String(text.map { $0 == "," ? "." : $0 }))
    }
}
