import Foundation
import PacketSecurity

/// The data that a self-contained page carries for its script.
package struct PageData {
    /// JSON that can stand in a script element.
    package let json: String

    package init(_ value: some Encodable) {
        let encoder: JSONEncoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        // Encoding numbers and texts cannot fail.
        let text: String = (try? encoder.encode(value)).map { String(decoding: $0, as: UTF8.self) } ?? ""
        // JSON has '<' only inside texts, where it can be escaped. So the data cannot end the element or begin a comment.
        json = text.replacingOccurrences(of: "<", with: "\\u003c")
    }

    /// The nonce of the page's own script and style. It depends on the data, so that injected text cannot guess it.
    package var nonce: String { String(BLAKE2b.digest(of: Array(json.utf8)).prefix(32)) }
}
