import ArgumentParser

/// The value of an option that takes a time with units, or a number of seconds.
enum TimeLimit: Hashable {
    case seconds(Double)
    case withUnit(Span)

    var duration: Duration {
        switch self {
        case .seconds(let seconds): .milliseconds(Int64(seconds * 1000))
        case .withUnit(let span): span.duration
        }
    }

    /// Nil for a number without a unit.
    var span: Span? {
        if case .withUnit(let span) = self { span } else { nil }
    }

    static func read(_ text: String) throws -> TimeLimit {
        guard Double(text) != nil else { return .withUnit(try PlainNumber.read(text)) }
        let seconds: Double = try PlainNumber.read(text)
        guard (0...3600).contains(seconds) else {
            throw ValidationError("expected at most 3600 seconds, or a time with units, like 2h")
        }
        return .seconds(seconds)
    }
}
