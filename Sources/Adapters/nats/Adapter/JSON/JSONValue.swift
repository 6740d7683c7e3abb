/// A JSON value that the adapter writes. Members of objects keep their order.
enum JSONValue: Sendable {
    /// An object leaves out a member with this value.
    case absent
    case null
    case flag(Bool)
    case number(UInt64)
    case text(String)
    case array([JSONValue])
    case object([(String, JSONValue)])
    /// A value that has been encoded before.
    case verbatim([UInt8])

    /// The text, or `absent`.
    init(_ text: String?) { self = text.map(JSONValue.text) ?? .absent }

    static func texts(_ texts: some Sequence<String>) -> JSONValue { .array(texts.map(JSONValue.text)) }

    /// This value if a condition holds, and otherwise `absent`.
    func only(if condition: Bool) -> JSONValue { condition ? self : .absent }

    /// The value as UTF-8, on one line.
    var encoded: [UInt8] {
        var bytes: [UInt8] = []
        write(to: &bytes)
        return bytes
    }

    private func write(to bytes: inout [UInt8]) {
        switch self {
        case .absent, .null: bytes += "null".utf8
        case .flag(let flag): bytes += (flag ? "true" : "false").utf8
        case .number(let number): bytes += String(number).utf8
        case .verbatim(let encoded): bytes += encoded
        case .text(let text): Self.write(text, to: &bytes)
        case .array(let elements):
            bytes.append(UInt8(ascii: "["))
            for (index, element) in elements.enumerated() {
                if index > 0 { bytes.append(UInt8(ascii: ",")) }
                element.write(to: &bytes)
            }
            bytes.append(UInt8(ascii: "]"))
        case .object(let members):
            bytes.append(UInt8(ascii: "{"))
            let start = bytes.count
            for (key, value) in members {
                if case .absent = value { continue }
                if bytes.count > start { bytes.append(UInt8(ascii: ",")) }
                Self.write(key, to: &bytes)
                bytes.append(UInt8(ascii: ":"))
                value.write(to: &bytes)
            }
            bytes.append(UInt8(ascii: "}"))
        }
    }

    private static func write(_ text: String, to bytes: inout [UInt8]) {
        bytes.append(UInt8(ascii: "\""))
        for byte in text.utf8 {
            switch byte {
            case UInt8(ascii: "\""), UInt8(ascii: "\\"): bytes += [UInt8(ascii: "\\"), byte]
            case ..<0x20: bytes += "\\u00\(byte >> 4)\(String(byte & 15, radix: 16))".utf8
            default: bytes.append(byte)
            }
        }
        bytes.append(UInt8(ascii: "\""))
    }
}

extension JSONValue: ExpressibleByDictionaryLiteral, ExpressibleByBooleanLiteral, ExpressibleByStringLiteral {
    init(dictionaryLiteral members: (String, JSONValue)...) { self = .object(members) }

    init(booleanLiteral flag: Bool) { self = .flag(flag) }

    init(stringLiteral text: String) { self = .text(text) }
}
