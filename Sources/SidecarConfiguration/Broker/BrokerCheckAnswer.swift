import MusterAPI

/// The adapter's answer to ``AdapterRequest/check``.
package struct BrokerCheckAnswer: Hashable, Decodable, Sendable {
    /// The most problems that are kept.
    private static let mostProblems = 100

    /// What is wrong and what to do, a sentence each. A check that has failed is a problem, too.
    package var problems: [String]
    /// What the adapter lacks although moves work, such as the permission to throttle them.
    package var warnings: [String] = []

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case problems, warnings, failed
    }

    /// Decodes an answer; keys that it does not have are refused.
    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        if let reason = try container.decodeIfPresent(String.self, forKey: .failed) {
            problems = ["the check failed: \(reason)"]
            return
        }
        let all = try container.decode([String].self, forKey: .problems)
        problems = Array(all.prefix(Self.mostProblems))
        if all.count > problems.count { problems.append("… and \(all.count - problems.count) more") }
        let optional = try container.decodeIfPresent([String].self, forKey: .warnings) ?? []
        warnings = Array(optional.prefix(Self.mostProblems))
    }
}
