import Placement

/// What a scenario expects an agent to tell its operator.
enum Statement: Hashable, Sendable {
    /// Any message that contains this text.
    case text(String)
    /// A fault, warning, hold, refusal or wait with this code, whose message mentions all of these names.
    case code(String, about: [String])

    /// Whether an agent makes it.
    ///
    /// - Parameter remarks: the agent's messages that have no code.
    func isMade(by reasons: [Reason], remarks: [String]) -> Bool {
        switch self {
        case .text(let text):
            (reasons.map(\.text) + remarks).contains { $0.contains(text) }
        case .code(let code, let names):
            reasons.contains { $0.rule == code && names.allSatisfy(Self.words(in: $0.text[...]).contains) }
        }
    }

    /// The words of a message, without their punctuation.
    static func words(in text: Substring) -> [String] {
        text.split { " ,;:()'".contains($0) }.map(String.init)
    }
}
