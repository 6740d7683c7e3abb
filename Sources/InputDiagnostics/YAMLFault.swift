/// Why a text is not YAML, and where to look. The parser only names the place where it gives up, which may be the end
/// of the file.
package struct YAMLFault: Error {
    /// From 1.
    package var line: Int
    /// From 1.
    package var column: Int
    package var problem: String

    /// What the parser was reading.
    package struct Context {
        var kind: String
        var line: Int
        var column: Int

        package init(_ kind: String, line: Int, column: Int) {
            (self.kind, self.line, self.column) = (kind, line, column)
        }
    }

    /// - Parameters:
    ///   - problem: the parser's message.
    ///   - line: the place where it gave up, with `column`.
    ///   - context: what it was reading, if it says so.
    ///   - text: the whole text.
    package init(_ problem: String, line: Int, column: Int, reading context: Context?, in text: String) {
        (self.line, self.column, self.problem) = (line, column, problem + YAMLHint.hint(forLine: line, of: text))
        guard let context else { return }
        if context.kind.contains("quoted scalar"), problem.contains("unexpected") {
            (self.line, self.column) = (context.line, context.column)
            self.problem = "this quotation mark is never closed"
        } else if context.line < line, context.kind.contains("flow ") {
            let bracket = context.kind.contains("mapping") ? "{" : "["
            self.problem += "; the '\(bracket)' in line \(context.line) is still open"
        }
    }

    /// Creates a fault for a text that the parser cannot even read as characters.
    ///
    /// - Parameter offset: how many characters are before the fault; nil if that is unknown.
    package init(_ problem: String, offset: Int?, in text: String) {
        let before = text.prefix(offset ?? 0)
        let start = before.lastIndex(where: \.isNewline).map(before.index(after:)) ?? before.startIndex
        line = before.count(where: \.isNewline) + 1
        column = before[start...].unicodeScalars.count + 1
        self.problem = problem
    }
}
