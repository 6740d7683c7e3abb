import InputDiagnostics
import MusterText

/// A mistake in a configuration: what is wrong, where, and what is expected.
///
/// Reads as `file:line:column: what is wrong; expected …; did you mean "…"?`. For a value that did not come from a file,
/// the place is the name of the environment variable or of the option.
package struct ConfigurationError: Error, Hashable, Sendable, CustomStringConvertible {
    /// Where the wrong value came from.
    package var origin: ConfigurationOrigin
    /// What is wrong.
    package var problem: String
    /// What is expected; nil if `problem` says it.
    package var expectation: String?
    /// The valid word that is most similar to the wrong one, if there is one.
    package var suggestion: String?

    /// Creates an error.
    package init(_ origin: ConfigurationOrigin, _ problem: String, expected: String? = nil, suggestion: String? = nil) {
        self.origin = origin
        self.problem = problem.legible
        self.expectation = expected
        self.suggestion = suggestion
    }

    /// The whole error in one line.
    package var description: String {
        var text = "\(origin): \(problem)"
        if let expectation { text += "; expected \(expectation)" }
        if let suggestion { text += "; did you mean \"\(suggestion)\"?" }
        return text
    }
}
