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
            let fault = JSONFault(error, in: data) { "the key \"\($0)\"" }
            let received = fault.problem.hasPrefix("not JSON") ? quotation(of: data) : ""
            throw ContractViolation(fault.place.isEmpty ? "the message" : fault.place, fault.problem + received)
        } catch {
            throw ContractViolation("the message", "\(error)")
        }
    }

    /// The start of a text that is no message at all, such as a runtime's warning; empty for a malformed message.
    private static func quotation(of data: Data) -> String {
        let text: String = String(decoding: data.prefix(200), as: UTF8.self)
        let line: Substring = text.drop(while: \.isWhitespace).prefix { !$0.isNewline }
        return line.isEmpty || line.hasPrefix("{") ? "" : "; received \(String(line).debugDescription)"
    }
}
