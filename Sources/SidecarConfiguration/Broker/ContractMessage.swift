package import Foundation
import InputDiagnostics

/// Reads the messages of the broker contract, and locates mistakes in them.
package enum ContractMessage {
    /// Reads one JSON value.
    package static func read<Message: Decodable>(
        _ type: Message.Type, from data: Data
    ) throws(ContractViolation) -> Message {
        do {
            return try JSONDecoder().decode(type, from: data)
        } catch let error as DecodingError {
            throw violation(error, in: data)
        } catch {
            throw ContractViolation("the message", "\(error)")
        }
    }

    private static func violation(_ error: DecodingError, in data: Data) -> ContractViolation {
        switch error {
        case .keyNotFound(let key, let context):
            return ContractViolation(place(context.codingPath), "the key \"\(key.stringValue)\" is missing")
        case .typeMismatch(let type, let context):
            return ContractViolation(place(context.codingPath), "expected \(word(for: type))")
        case .valueNotFound(let type, let context):
            return ContractViolation(place(context.codingPath), "expected \(word(for: type))")
        case .dataCorrupted(let context):
            guard context.codingPath.isEmpty, let fault = JSONFault(in: data) else {
                return ContractViolation(place(context.codingPath), context.debugDescription)
            }
            guard !data.isEmpty else { return ContractViolation("the message", "is empty") }
            return ContractViolation(fault.place, fault.problem + quotation(of: data))
        @unknown default:
            return ContractViolation("the message", "\(error)")
        }
    }

    /// The start of a text that is no message at all, such as a runtime's warning; empty for a malformed message.
    private static func quotation(of data: Data) -> String {
        let text: String = String(decoding: data.prefix(200), as: UTF8.self)
        let line: Substring = text.drop(while: \.isWhitespace).prefix { !$0.isNewline }
        return line.isEmpty || line.hasPrefix("{") ? "" : "; received \(String(line).debugDescription)"
    }

    private static func place(_ keys: [any CodingKey]) -> String {
        keys.isEmpty ? "the message" : JSONFault.path(keys)
    }

    private static func word(for type: any Any.Type) -> String {
        if type == String.self { return "text" }
        if type == Bool.self { return "true or false" }
        if type is any FixedWidthInteger.Type { return "a non-negative integer" }
        // A dictionary is a collection, too.
        if type is any Collection.Type, !"\(type)".hasPrefix("Dictionary") { return "a list" }
        return "an object"
    }
}
