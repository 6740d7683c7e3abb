import Placement

/// Selects topics by their names. In a pattern `*` stands for any text, and `!` in front makes it an exclusion.
package struct TopicPatterns: Hashable, Sendable {
    private let patterns: [String]

    /// The order of the patterns does not matter.
    package init(_ patterns: [String]) { self.patterns = patterns }

    /// Whether there are exclusions, and nothing to exclude them from.
    package var areOnlyExclusions: Bool { !patterns.isEmpty && patterns.allSatisfy(Self.isExclusion) }

    /// Whether a topic fits a pattern and no exclusion.
    package func select(_ topic: String) -> Bool {
        patterns.contains { !Self.isExclusion($0) && $0.matches(topic) }
            && !patterns.contains { Self.isExclusion($0) && String($0.unicodeScalars.dropFirst()).matches(topic) }
    }

    private static func isExclusion(_ pattern: String) -> Bool { pattern.utf8.first == UInt8(ascii: "!") }
}
