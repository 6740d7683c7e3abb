import InputDiagnostics
import MusterText

/// What is wrong with a scenario file, and where.
public struct ScenarioError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The file name that the parser was given.
    public let file: String
    /// The line, from 1.
    public let line: Int
    /// The column in Unicode scalars, from 1.
    public let column: Int
    /// One sentence without a full stop.
    public let message: String

    init(file: String, line: Int, column: Int, message: String) {
        (self.file, self.line, self.column, self.message) = (file, line, column, message.legible)
    }

    /// `file:line:column: message`, as compilers print it.
    public var description: String { "\(file):\(line):\(column): \(message)" }

    /// `; did you mean 'x'?` for the candidate nearest to a word, or nothing if none is similar.
    static func suggestion(for word: String, among candidates: [String]) -> String {
        // The agent's configuration has another name for it.
        let word = word == "replication_factor" ? "replicas" : word
        return EditDistance.nearest(to: word, among: candidates).map { "; did you mean '\($0)'?" } ?? ""
    }
}
