import ArgumentParser
import InputDiagnostics

/// Reads the numbers and times of options. Leading zeros are refused, because some programs take them for octal.
enum PlainNumber {
    /// Reads an option's value.
    ///
    /// - Throws: an error that says what to write instead.
    static func read<Value: ExpressibleByArgument>(_ text: String) throws -> Value {
        if let plain = LeadingZeros.removed(from: text) { throw ValidationError("write \(plain)") }
        guard let value = Value(argument: text) else {
            guard Value.self == Span.self else { throw ValidationError("expected a number") }
            throw ValidationError(unitAdvice(for: text) ?? "expected a time with units, like 90s or 1h30m")
        }
        return value
    }

    /// What to write instead of a time without its unit; nil for any other text.
    static func unitAdvice(for text: String) -> String? {
        Double(text) == nil || Span(argument: text + "s") == nil ? nil : "a time needs its unit, such as \(text)s"
    }
}
