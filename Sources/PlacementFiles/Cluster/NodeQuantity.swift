import InputDiagnostics

/// Reads weights and numbers of bytes as users write them.
enum NodeQuantity {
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
    static func bytes(_ text: some StringProtocol) -> UInt64? {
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
