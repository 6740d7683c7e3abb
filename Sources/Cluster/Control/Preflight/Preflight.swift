package import Placement

/// What an operation would make unavailable, what would be weaker afterwards, and which replicas it would move.
package struct Preflight: Sendable {
    package enum Severity: Hashable, Sendable {
        /// The cluster would tolerate fewer failures afterwards.
        case warning
        /// The operation would stop writes, lose data, leave no coordinator, or stay unfinished. Nil: no flag helps.
        case refusal(unless: RiskFlag?)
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

        /// No flag overrides it.
        init(refusing reason: Reason) { (severity, self.reason) = (.refusal(unless: nil), reason) }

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
    /// The partitions that it should change and leaves out, because they are lost. In order.
    package var skipped: [PartitionID] = []
    /// The nodes that it gives up as lost.
    package var lostNodes: [String] = []
    /// The absent nodes that have the only copy of something. ``OperatorOrder/acceptLoss(nodes:)`` lets their repairs run.
    package var soleHolders: [String] = []
    /// Whether the agent has only just started, and will soon know more.
    package var isEarly: Bool = false

    /// An operation without any effect on replicas or availability.
    package init() {}

    /// The bytes that would be copied.
    package var bytes: UInt64 { reassignments.reduce(0) { $0.addingSaturating($1.bytes) } }

    /// The first risk that an operator has not accepted with these flags.
    package func refusal(despite overrides: [RiskFlag] = []) -> Finding? {
        findings.first { finding in
            guard case .refusal(let needed) = finding.severity else { return false }
            return !overrides.contains { $0 == needed }
        }
    }

    /// The first finding that keeps a command from starting. It asks before it deletes replicas.
    package var objectionToCommand: Finding? { findings.first { $0.severity == .invalid } ?? refusal(despite: [.yes]) }

    /// Why some replicas that the operation moves have no place; nil if all have one.
    package var obstacle: DirectiveObjection? {
        findings.first { $0.severity != .invalid && $0.reason.rule == DirectiveObjection.Rule.nowhereToGo.rawValue }
            .map { DirectiveObjection(.nowhereToGo, $0.reason.text) }
    }
}

extension [PartitionID] {
    /// `orders/0 and 3 more`
    var summary: String { (first?.description ?? "") + (count > 1 ? " and \(count - 1) more" : "") }

    /// The same with up to twenty names.
    var listing: String {
        prefix(20).map(\.description).joined(separator: ", ") + (count > 20 ? " and \(count - 20) more" : "")
    }
}
