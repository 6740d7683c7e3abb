/// A value in a JSON text, or the absence of one.
///
/// A server lists megabytes about its streams, and the adapter needs a tenth of it. So the text is scanned once, and only
/// the values that are asked for are decoded. Foundation's decoder would build all of them.
package struct JSON {
    private final class Document {
        let bytes: [UInt8]
        let tokens: [JSONScanner.Token]

        init(bytes: [UInt8], tokens: [JSONScanner.Token]) {
            self.bytes = bytes
            self.tokens = tokens
        }
    }

    private let document: Document
    /// The value's token; nil if there is no such value.
    private let index: Int?

    /// Returns nil unless the bytes are one JSON value within the limits of `JSONScanner`.
    package init?(_ bytes: [UInt8]) {
        guard let tokens = JSONScanner.tokens(of: bytes) else { return nil }
        self.init(Document(bytes: bytes, tokens: tokens), 0)
    }

    private init(_ document: Document, _ index: Int?) {
        self.document = document
        self.index = index
    }

    /// The length of the whole text in bytes.
    var size: Int { document.bytes.count }

    private var firstByte: UInt8? { index.map { document.bytes[Int(document.tokens[$0].start)] } }

    /// Whether there is a value other than null.
    package var exists: Bool { firstByte != nil && firstByte != UInt8(ascii: "n") }

    var isTrue: Bool { firstByte == UInt8(ascii: "t") }

    /// A member of an object. Keys are compared as they are written, without decoding escapes.
    package subscript(key: StaticString) -> JSON {
        guard let index, firstByte == UInt8(ascii: "{") else { return JSON(document, nil) }
        let (bytes, tokens) = (document.bytes, document.tokens)
        var member = index + 1
        while member < tokens[index].next {
            let content = Int(tokens[member].start) + 1..<Int(tokens[member].end) - 1
            if content.count == key.utf8CodeUnitCount, key.withUTF8Buffer({ $0.elementsEqual(bytes[content]) }) {
                return JSON(document, member + 1)
            }
            member = Int(tokens[member + 1].next)
        }
        return JSON(document, nil)
    }

    /// The elements of an array; empty for any other value.
    var elements: [JSON] {
        guard let index, firstByte == UInt8(ascii: "[") else { return [] }
        var elements: [JSON] = []
        var element = index + 1
        while element < document.tokens[index].next {
            elements.append(JSON(document, element))
            element = Int(document.tokens[element].next)
        }
        return elements
    }

    /// The keys and values of an object; empty for any other value.
    var members: [(key: String, value: JSON)] {
        guard let index, firstByte == UInt8(ascii: "{") else { return [] }
        var members: [(key: String, value: JSON)] = []
        var member = index + 1
        while member < document.tokens[index].next {
            members.append((JSON(document, member).text ?? "", JSON(document, member + 1)))
            member = Int(document.tokens[member + 1].next)
        }
        return members
    }

    /// The strings in an array.
    var texts: [String] { elements.compactMap(\.text) }

    /// The value as printable ASCII that can stand between a shell's single quotes. Its strings have no opening brace,
    /// which the agent or the `nats` tool could take for a placeholder.
    var portableText: String? {
        guard let index, exists else { return nil }
        var (text, isInString, isEscaped) = ("", false, false)
        for unit in String(decoding: document.bytes[document.tokens[index].range], as: UTF8.self).utf16 {
            let character = Unicode.Scalar(unit).flatMap { (" "..."~").contains($0) ? $0 : nil }
            if let character, !isInString || (character != "'" && character != "{") {
                text.unicodeScalars.append(character)
            } else if isInString {
                text += "\\u" + String(0x10000 + Int(unit), radix: 16).dropFirst()
            }
            if character == "\"", !isEscaped { isInString.toggle() }
            isEscaped = character == "\\" && !isEscaped
        }
        return text
    }

    /// A whole number that is not negative.
    var number: UInt64? {
        guard let index else { return nil }
        var value: UInt64 = 0
        for byte in document.bytes[document.tokens[index].range] {
            let (tens, isLarge) = value.multipliedReportingOverflow(by: 10)
            let (sum, isLarger) = tens.addingReportingOverflow(UInt64(byte &- UInt8(ascii: "0")))
            guard byte.isDigit, !isLarge, !isLarger else { return nil }
            value = sum
        }
        return value
    }

    /// A string. Invalid UTF-8 and lone surrogates become replacement characters.
    package var text: String? {
        guard let index, firstByte == UInt8(ascii: "\"") else { return nil }
        var rest = document.bytes[document.tokens[index].range].dropFirst().dropLast()
        var text = ""
        while let backslash = rest.firstIndex(of: UInt8(ascii: "\\")) {
            text += String(decoding: rest[..<backslash], as: UTF8.self)
            rest = rest[backslash...]
            // The two escapes of a surrogate pair are decoded together.
            var units: [UInt16] = []
            while rest.first == UInt8(ascii: "\\"), let escape = JSONScanner.escape(at: rest) {
                units.append(escape.unit)
                rest = rest.dropFirst(escape.length)
            }
            guard !units.isEmpty else { return nil }
            text += String(decoding: units, as: UTF16.self)
        }
        return text + String(decoding: rest, as: UTF8.self)
    }
}
