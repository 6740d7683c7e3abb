import Cluster
import Placement

/// What the preflight has said to an operator's operation, with agents or without.
package struct OperationAnswer: Hashable, Sendable {
    /// The code of each refusal, with the flag that accepts it: `stops-writes (--accept-stalls)`. Sorted.
    package let refusals: [String]
    /// The codes of the warnings, sorted.
    package let warnings: [String]
    /// How many partitions would get other replicas.
    package let moves: Int
    /// The text of the first refusal; nil if there is none.
    package let cause: String?
    /// Whether it has announced nothing that would keep the operation from its result.
    let promisesResult: Bool

    /// - Parameter isConfirmed: whether the operator has agreed to the deletion of replicas.
    init(_ preflight: Preflight, isConfirmed: Bool) {
        var (refusals, warnings) = (Set<String>(), Set<String>())
        for finding in preflight.findings {
            switch finding.severity {
            case .warning: warnings.insert(finding.reason.rule)
            case .refusal(.yes) where isConfirmed: break
            case .refusal(let flag?): refusals.insert("\(finding.reason.rule) (--\(flag.rawValue))")
            case .refusal(nil), .invalid: refusals.insert(finding.reason.rule)
            }
        }
        cause = refusals.isEmpty ? nil : preflight.findings.first { $0.severity != .warning }?.reason.text
        promisesResult = refusals.isEmpty && warnings.isDisjoint(with: ["moves-wait", "under-replicated"])
        (self.refusals, self.warnings, moves) = (refusals.sorted(), warnings.sorted(), preflight.reassignments.count)
    }

    /// Whether the operation starts without a flag that accepts a risk.
    package var isAccepted: Bool { refusals.isEmpty }

    /// The part in which the two modes have to agree.
    package var verdict: String { isAccepted ? "accepted" : refusals.joined(separator: ", ") }
}
