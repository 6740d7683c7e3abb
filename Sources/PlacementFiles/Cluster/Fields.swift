import InputDiagnostics
import MusterText

/// The fields of a JSON object. An unknown field is an error.
struct Fields {
    private let container: KeyedDecodingContainer<AnyKey>

    /// Opens an object.
    ///
    /// - Throws: `DecodingError` if the value is no object, or has an unknown field.
    init(_ decoder: any Decoder, known: [String]) throws {
        container = try decoder.container(keyedBy: AnyKey.self)
        let unknown = container.allKeys.filter { !known.contains($0.stringValue) }
        // The keys come in no fixed order.
        if let key = unknown.min(by: { $0.stringValue < $1.stringValue }) {
            throw DecodingError.dataCorrupted(
                DecodingError.Context(
                    codingPath: container.codingPath + [key],
                    debugDescription: "is not a known field\(Self.hint(key.stringValue, known))"))
        }
    }

    func required<Value: Decodable>(_ name: String) throws -> Value {
        try placed(name) { try container.decode(Value.self, forKey: AnyKey(name)) }
    }

    /// The value of a field; nil if it is missing or null.
    func optional<Value: Decodable>(_ name: String) throws -> Value? {
        try placed(name) { try container.decodeIfPresent(Value.self, forKey: AnyKey(name)) }
    }

    /// Adds the field's name to the error for a number that does not fit its type. Foundation's own error does not say
    /// where the number is.
    private func placed<Value>(_ name: String, _ decode: () throws -> Value) throws -> Value {
        do {
            return try decode()
        } catch  where !(error is DecodingError) {
            throw problem(name, "is a number that is too large, or has a fraction where an integer is expected")
        }
    }

    /// An integer of 0 or more, such as a number of bytes; nil if it is missing.
    func amount(_ name: String) throws -> UInt64? {
        guard let value: Int = try optional(name) else { return nil }
        guard value >= 0 else { throw problem(name, "\(value) is negative; expected 0 or more") }
        return UInt64(value)
    }

    /// A number of bytes, or a string with a unit such as `"500Gi"`; nil if it is missing.
    func bytes(_ name: String) throws -> UInt64? {
        guard let text = try? optional(name) as String? else { return try amount(name) }
        guard let bytes = NodeQuantity.bytes(text), bytes <= Int.max else {
            throw problem(name, "'\(text)' is not a number of bytes; expected, for example, 500GB or 2TiB")
        }
        return bytes
    }

    /// A list, or its only element without brackets; nil if it is missing.
    func list<Element: Decodable>(_ name: String) throws -> [Element]? {
        if let element = try? optional(name) as Element? { return [element] }
        return try optional(name)
    }

    /// The path of a failure domain: a list, or a string such as `"eu/r1"`; nil if it is missing.
    func domain(_ name: String) throws -> [String]? {
        if let path = try? optional(name) as DomainName? { return path.text.split(separator: "/").map(String.init) }
        return try (optional(name) as [DomainName]?)?.map(\.text)
    }

    /// An error about the object as a whole.
    func problem(_ message: String) -> DecodingError {
        .dataCorrupted(DecodingError.Context(codingPath: container.codingPath, debugDescription: message))
    }

    /// An error about the value of a field.
    func problem(_ name: String, _ message: String) -> DecodingError {
        .dataCorrupted(
            DecodingError.Context(
                codingPath: container.codingPath + [AnyKey(name)], debugDescription: message))
    }

    /// Suggests the nearest known word, or lists all known words.
    static func hint(_ word: String, _ known: [String]) -> String {
        if let near = EditDistance.nearest(to: word, among: known) { return "; did you mean '\(near)'?" }
        return "; expected one of \(known.joined(separator: ", "))"
    }
}
