import Foundation

/// A compiled regular expression. Swift's own take minutes to search all sources.
struct Pattern {
    private let expression: NSRegularExpression

    init(_ text: String) throws {
        expression = try NSRegularExpression(pattern: text)
    }

    /// The text of a capture group in each match; by default the whole match.
    func matches(in text: String, group: Int = 0) -> [String] {
        expression.matches(in: text, range: NSRange(location: 0, length: text.utf16.count))
            .compactMap { Range($0.range(at: group), in: text) }.map { String(text[$0]) }
    }
}
