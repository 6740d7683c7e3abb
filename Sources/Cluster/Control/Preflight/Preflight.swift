package import Placement

/// An operation that is checked before it starts.
package enum ClusterOperation: Hashable, Sendable {
    /// Drains, replacements and other directives, a new replication factor, or new voters.
    case order(OperatorOrder)
    case declare([TopicDeclaration])
    /// The local node leaves permanently: once it is drained, or as it is now.
    case leave(drainsFirst: Bool)
    case remove(node: String, isForced: Bool)
}

/// What an operation would make unavailable, what would be weaker afterwards, and which replicas it would move.
package struct Preflight: Sendable {
    /// A flag with which an operator accepts a risk.
    package enum Override: String, Sendable {
        case force, yes, now
    }

    package enum Severity: Hashable, Sendable {
        /// The cluster would tolerate fewer failures afterwards.
        case warning
        /// The operation would stop writes, lose data, leave no coordinator, or stay unfinished. Nil: no flag helps.
        case refusal(unless: Override?)
        /// The node rejects the operation itself, whatever the flags.
        case invalid
    }

    package struct Finding: Hashable, Sendable {
        package var severity: Severity
        package var reason: Reason
        /// What to do first, so that the finding goes away.
        package var remedy: Remedy?

        init(_ risk: Risk, _ text: String, remedy: Remedy? = nil) {
            (severity, reason, self.remedy) = (risk.severity, Reason(rule: risk.code, text: text), remedy)
        }

        /// Of the node's own objections, a flag overrides only that to fewer replicas.
        init(objection: Reason) {
            severity = ObjectionCode(of: objection) == .lowersReplicas ? .refusal(unless: .yes) : .invalid
            reason = objection
        }

        static func unchecked(_ subject: String, because reason: String) -> Finding {
            Finding(.notChecked, "Muster cannot predict \(subject): \(reason)")
        }
    }

    /// How one partition's replicas would change.
    package struct Reassignment: Hashable, Sendable {
        package var partition: PartitionID
        package var add: [String]
        package var remove: [String]
        /// The bytes that all new replicas copy together.
        package var bytes: UInt64
    }

    package var findings: [Finding] = []
    /// In the order of their partitions.
    package var reassignments: [Reassignment] = []

    /// An operation without any effect on replicas or availability.
    package init() {}

    /// The bytes that would be copied.
    package var bytes: UInt64 { reassignments.reduce(0) { $0.addingSaturating($1.bytes) } }

    /// The first risk that an operator has not accepted with these flags.
    package func refusal(despite overrides: [Override] = []) -> Finding? {
        findings.first { finding in
            guard case .refusal(let needed) = finding.severity else { return false }
            return !overrides.contains { $0 == needed }
        }
    }

    /// Why some replicas that the operation moves have no place; nil if all have one.
    package var obstacle: DirectiveObjection? {
        findings.first { $0.severity != .invalid && $0.reason.rule == DirectiveObjection.Rule.nowhereToGo.rawValue }
            .map { DirectiveObjection(.nowhereToGo, $0.reason.text) }
    }
}

extension [PartitionID] {
    /// `orders/0 and 3 more`
    var summary: String { (first?.description ?? "") + (count > 1 ? " and \(count - 1) more" : "") }
}
