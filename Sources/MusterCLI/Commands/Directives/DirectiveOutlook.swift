import MusterAPI

/// Whether a directive is done, and whether it still can be. A plain value; time is an argument.
struct DirectiveOutlook {
    /// The state of the directive.
    enum Finding: Equatable {
        /// Not done yet.
        case open
        /// Done.
        case done
        /// It will not be done, for this reason.
        case ended(String)
    }

    /// How long there have to be no moves before the directive counts as impossible: it takes a moment to get into a plan.
    static let patience = Duration.seconds(5)

    private let request: DirectiveRequest
    private var blockage: Blockage = Blockage()
    /// Why the directive cannot be done, as far as is known now; nil if nothing prevents it.
    private(set) var obstacle: String?

    init(_ request: DirectiveRequest) {
        self.request = request
    }

    /// Updates the outlook from the present state of the directive and the cluster.
    mutating func look(
        at record: DirectiveRecord, _ status: Status, now: ContinuousClock.Instant
    ) -> Finding {
        switch record.state {
        case .done: return .done
        // A node in maintenance can stop once it leads nothing.
        case .active where request.action == .maintenance && record.left == 0: return .done
        case .active: break
        case .void:
            let reason = record.reason.map { ": \($0.text) (\($0.rule))" } ?? ""
            return .ended("\(request.text) is no longer active\(reason)")
        }
        let verdict = PlanVerdict(status)
        obstacle = verdict == .infeasible ? text(record, status) : nil
        let isIdle = record.left > 0 && (verdict == .infeasible || verdict == .nothingToDo)
        return blockage.lasts(isIdle, at: now) ? .ended(text(record, status)) : .open
    }

    /// `n6 cannot be emptied: 3 replicas have no other place`, and what has none.
    private func text(_ record: DirectiveRecord, _ status: Status) -> String {
        let node = request.node ?? ""
        guard request.action != .maintenance else {
            return "\(node) still leads \(Units.count(record.left, "partition")) that no other node can lead"
        }
        let lacks = record.left == 1 ? "1 replica has" : "\(record.left) replicas have"
        return "\(node) cannot be drained: \(lacks) nowhere to go"
            + status.refused.map { "\n  cannot place \(RefusalText.line($0))" }.joined()
    }
}

/// Tells an operation that cannot go on from one that is between two plans.
struct Blockage {
    private var since: ContinuousClock.Instant?

    /// Whether nothing has moved for ``DirectiveOutlook/patience``.
    mutating func lasts(_ isBlocked: Bool, at now: ContinuousClock.Instant) -> Bool {
        since = isBlocked ? since ?? now : nil
        return since.map { now - $0 >= DirectiveOutlook.patience } ?? false
    }
}
