import Foundation
import SidecarConfiguration

/// A token for the API over TCP.
struct APIToken: Hashable, Sendable, CustomStringConvertible, CustomReflectable {
    /// The allowed lengths.
    static let lengths = 16...1024

    private let bytes: [UInt8]

    /// Creates a token from printable text without spaces; nil if the text is anything else, or too short or too long.
    init?(_ text: some StringProtocol) {
        guard Self.lengths.contains(text.utf8.count), text.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            return nil
        }
        bytes = Array(text.utf8)
    }

    /// Reads a token from a file with one line.
    init(contentsOf file: AgentSettings.NamedFile) throws(ConfigurationError) {
        let text = try file.readSecret()
        guard let token = APIToken(text.trimmingCharacters(in: .whitespacesAndNewlines)) else {
            throw ConfigurationError(
                file.origin, "there is no token in \(file.path)",
                expected: "\(Self.lengths.lowerBound) to \(Self.lengths.upperBound) printable characters without spaces"
            )
        }
        self = token
    }

    /// Whether an Authorization header contains this token.
    ///
    /// - Complexity: the time does not depend on how many characters are right.
    func opens(_ authorization: String) -> Bool {
        let words = authorization.split(separator: " ", maxSplits: 1)
        guard words.count == 2, words[0].lowercased() == "bearer" else { return false }
        let given = Array(words[1].utf8)
        guard given.count == bytes.count else { return false }
        return zip(given, bytes).reduce(0) { $0 | ($1.0 ^ $1.1) } == 0
    }

    /// A placeholder instead of the token.
    var description: String { "token" }
    /// No children, so that the token is not shown.
    var customMirror: Mirror { Mirror(self, children: []) }
}
