/// Numbers and bytes as hexadecimal text.
package enum Hexadecimal {
    /// Lower case, padded with zeros to at least `digits`.
    package static func text(_ value: UInt64, digits: Int) -> String {
        let text = String(value, radix: 16)
        return String(repeating: "0", count: max(0, digits - text.utf8.count)) + text
    }

    /// Two lower-case digits for each byte.
    package static func text(_ bytes: [UInt8]) -> String { bytes.map { text(UInt64($0), digits: 2) }.joined() }

    /// Each byte as a mark and two upper-case digits, such as `%2F`.
    package static func escaped(_ bytes: some Sequence<UInt8>, mark: String) -> String {
        bytes.map { mark + text(UInt64($0), digits: 2).uppercased() }.joined()
    }

    /// Reads two digits for each byte; nil if the text contains anything else.
    package static func bytes(_ text: some StringProtocol) -> [UInt8]? {
        let digits = text.utf8.map { UInt8(Character(UnicodeScalar($0)).hexDigitValue ?? 16) }
        guard digits.count.isMultiple(of: 2), !digits.contains(16) else { return nil }
        return stride(from: 0, to: digits.count, by: 2).map { digits[$0] << 4 | digits[$0 + 1] }
    }
}
