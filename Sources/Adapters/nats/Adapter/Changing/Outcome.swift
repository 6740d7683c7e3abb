/// The answer to a change.
enum Outcome: Equatable {
    /// The change has begun, or nothing was left to do.
    case begun
    case refused(String)
    /// It is not known whether the change has begun.
    case failed(String)
    /// It was not tried. The agent asks again after its next poll, but only after 30 s for one that failed.
    case deferred
    /// NATS cannot take the request now, for a reason that has nothing to do with the change's target.
    case unavailable(String)

    /// NATS's errors while a group has no leader, or a stream's servers are away.
    private static let outages: [UInt64] = [10004, 10008, 10009, 10118, 10119, 10194, 10195]
    /// Its errors while an earlier change is still running. That may be this very change.
    private static let conflicts: [UInt64] = [10124, 10202, 10226]

    /// What a server's answer to a change means.
    init(_ answer: JSON) {
        let error = answer["error"]
        let (code, reason) = (error["err_code"].number ?? 0, error["description"].text ?? "NATS gave no reason")
        if !error.exists {
            self = .begun
        } else if Self.outages.contains(code) {
            self = .unavailable(reason)
        } else {
            self = Self.conflicts.contains(code) ? .failed(reason) : .refused(reason)
        }
    }

    var isUnavailable: Bool { if case .unavailable = self { true } else { false } }

    /// Only a batch may defer a change. A refusal would count against the target, and the next plan would avoid it.
    var inBatch: Outcome { isUnavailable ? .deferred : self }

    var value: JSONValue {
        switch self {
        case .begun: [:]
        case .deferred: ["deferred": true]
        case .refused(let reason): ["refused": .text(reason.asOneLine)]
        case .failed(let reason), .unavailable(let reason): ["failed": .text(reason.asOneLine)]
        }
    }
}

extension String {
    /// The text with single spaces for all white space, and cut to a length that the contract allows.
    var asOneLine: String {
        String(unicodeScalars.prefix(1000)).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}
