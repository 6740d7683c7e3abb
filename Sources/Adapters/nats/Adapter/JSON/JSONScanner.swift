/// Checks a JSON text, and notes where each value and each key is.
struct JSONScanner {
    /// A value or a key. The tokens of an array's or object's content follow its own.
    struct Token {
        var start: Int32
        var end: Int32
        /// The index of the first token after this one's content.
        var next: Int32

        var range: Range<Int> { Int(start)..<Int(end) }
    }

    static let deepest = 64
    /// With this many tokens, a text takes 96 MiB more.
    static let mostTokens = 8 << 20

    private let bytes: [UInt8]
    private var position = 0
    private var tokens: [Token] = []

    private init(bytes: [UInt8]) { self.bytes = bytes }

    /// Returns nil unless the bytes are one value within the limits.
    static func tokens(of bytes: [UInt8]) -> [Token]? {
        guard bytes.count <= Int32.max else { return nil }
        var scanner = JSONScanner(bytes: bytes)
        // A server's answers have a token for every ten bytes.
        scanner.tokens.reserveCapacity(min(bytes.count / 8, mostTokens))
        return scanner.value(depth: 0) && scanner.peek() == nil ? scanner.tokens : nil
    }

    /// The escape at the start of some bytes, as a code unit of UTF-16.
    static func escape(at bytes: ArraySlice<UInt8>) -> (unit: UInt16, length: Int)? {
        guard let letter = bytes.dropFirst().first else { return nil }
        switch Unicode.Scalar(letter) {
        case "\"", "\\", "/": return (UInt16(letter), 2)
        case "b": return (8, 2)
        case "t": return (9, 2)
        case "n": return (10, 2)
        case "f": return (12, 2)
        case "r": return (13, 2)
        case "u":
            let digits = bytes.dropFirst(2).prefix(4).compactMap(\.hexadecimalValue)
            return digits.count == 4 ? (digits.reduce(0) { $0 << 4 | UInt16($1) }, 6) : nil
        default: return nil
        }
    }

    private mutating func value(depth: Int) -> Bool {
        guard let first = peek(), depth <= Self.deepest, tokens.count < Self.mostTokens else { return false }
        let index = tokens.count
        tokens.append(Token(start: Int32(position), end: 0, next: 0))
        let isValid =
            switch Unicode.Scalar(first) {
            case "{": content(until: "}", depth: depth + 1)
            case "[": content(until: "]", depth: depth + 1)
            case "\"": string()
            case "t": word("true")
            case "f": word("false")
            case "n": word("null")
            default: number()
            }
        tokens[index].end = Int32(position)
        tokens[index].next = Int32(tokens.count)
        return isValid
    }

    private mutating func content(until end: Unicode.Scalar, depth: Int) -> Bool {
        position += 1
        if take(end) { return true }
        repeat {
            if end == "}" {
                guard peek() == UInt8(ascii: "\""), value(depth: depth), take(":") else { return false }
            }
            guard value(depth: depth) else { return false }
        } while take(",")
        return take(end)
    }

    private mutating func string() -> Bool {
        var next = position + 1
        while next < bytes.count, bytes[next] >= 0x20 {
            if bytes[next] == UInt8(ascii: "\"") {
                position = next + 1
                return true
            }
            if bytes[next] == UInt8(ascii: "\\") {
                guard let escape = Self.escape(at: bytes[next...]) else { return false }
                next += escape.length
            } else {
                next += 1
            }
        }
        return false
    }

    private mutating func word(_ word: StaticString) -> Bool {
        guard word.withUTF8Buffer({ [bytes, position] in bytes[position...].starts(with: $0) }) else { return false }
        position += word.utf8CodeUnitCount
        return true
    }

    private mutating func number() -> Bool {
        _ = skip("-")
        guard skip("0") || digits() else { return false }
        if skip("."), !digits() { return false }
        guard skip("e") || skip("E") else { return true }
        _ = skip("+") || skip("-")
        return digits()
    }

    private mutating func digits() -> Bool {
        let start = position
        while position < bytes.count, bytes[position].isDigit { position += 1 }
        return position > start
    }

    /// The next byte after white space.
    private mutating func peek() -> UInt8? {
        while position < bytes.count, bytes[position].isSpace { position += 1 }
        return position < bytes.count ? bytes[position] : nil
    }

    /// Reads a character if it comes next after white space.
    private mutating func take(_ character: Unicode.Scalar) -> Bool { peek() != nil && skip(character) }

    /// Reads a character if it comes next.
    private mutating func skip(_ character: Unicode.Scalar) -> Bool {
        guard position < bytes.count, bytes[position] == UInt8(ascii: character) else { return false }
        position += 1
        return true
    }
}

extension UInt8 {
    var isDigit: Bool { self &- UInt8(ascii: "0") < 10 }

    var isSpace: Bool { self == 0x20 || self == 0x09 || self == 0x0A || self == 0x0D }

    var hexadecimalValue: UInt8? { Character(Unicode.Scalar(self)).hexDigitValue.map(UInt8.init) }
}
