extension Unicode.Scalar {
    /// Whether it is a control character, which a terminal obeys instead of showing it.
    @inlinable package var isControl: Bool { value < 0x20 || (0x7F...0x9F).contains(value) }
}

extension StringProtocol {
    /// Whether there is no control character in it.
    ///
    /// - Complexity: O(*n*)
    @inlinable package var isPrintable: Bool {
        // Nearly every text is plain ASCII, which need not be decoded.
        let isPlain = utf8.withContiguousStorageIfAvailable { $0.allSatisfy { (0x20..<0x7F).contains($0) } }
        return isPlain ?? false || !unicodeScalars.contains { $0.isControl }
    }
}

extension String {
    /// The text with a question mark in place of each control character.
    package var printable: String { printable(replacement: "?") }

    /// The text with a replacement for each control character, cut to a number of bytes.
    package func printable(replacement: Unicode.Scalar? = nil, atMost bytes: Int = .max) -> String {
        guard utf8.count > bytes || !isPrintable else { return self }
        var text = ""
        for original in unicodeScalars {
            guard let scalar = original.isControl ? replacement : original else { continue }
            guard text.utf8.count + UTF8.width(scalar) <= bytes else { break }
            text.unicodeScalars.append(scalar)
        }
        return text
    }

    /// A printable text that fits on a screen, for quotes from a file. Of a long text only the beginning and the end
    /// are kept, where messages say what is wrong.
    package var legible: String {
        guard utf8.count > 1_000 else { return printable }
        return (String(unicodeScalars.prefix(500)) + "…" + String(unicodeScalars.suffix(250))).printable
    }
}
