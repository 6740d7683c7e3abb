/// The answer to a change.
enum Outcome: Equatable {
    /// The change has begun, or nothing was left to do.
    case begun
    case refused(String)
    /// It is not known whether the change has begun.
    case failed(String)
    /// No time was left to try it. The agent asks again after its next poll, but only after 30 s for one that failed.
    case deferred

    /// What a server's answer to a change means.
    init(_ answer: JSON) {
        let error = answer["error"]
        self = error.exists ? .refused(error["description"].text ?? "NATS gave no reason") : .begun
    }

    var value: JSONValue {
        switch self {
        case .begun: [:]
        case .deferred: ["deferred": true]
        case .refused(let reason): ["refused": .text(reason.asOneLine)]
        case .failed(let reason): ["failed": .text(reason.asOneLine)]
        }
    }
}

extension String {
    /// The text with single spaces for all white space, and cut to a length that the contract allows.
    var asOneLine: String {
        String(unicodeScalars.prefix(1000)).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}
