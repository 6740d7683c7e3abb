import MusterAPI

/// The state of the plan.
enum PlanVerdict {
    /// Nothing is left to do.
    case nothingToDo
    /// There are moves to make, or moves wait for a time that is known.
    case movesToMake
    /// These nodes cannot meet every requirement.
    case infeasible
    /// Moves wait for an operator.
    case held
    /// There is no coordinator, so the plan may be old; or the agent does not know the state of the cluster yet.
    case stale

    /// Holds that delay no move: they are only remarks about a node.
    private static let remarks = ["flapping", "target-avoided", "drain-late", "target-refused"]

    init(_ status: Status) {
        let holds = status.coordination.holds.filter { !PlanVerdict.remarks.contains($0.rule) }
        let isHeld = holds.contains { $0.remainingSeconds == nil && $0.subject == nil }
        let isOpen = status.hasDiskWork || status.moves.map { $0.waiting + $0.running > 0 } ?? false
        // The leaders of a node in maintenance may have no other place. No plan waits for them.
        let isAsked = status.directives.contains {
            $0.state == .active && $0.left > 0 && $0.request.action != .maintenance
        }
        // A broker that is starting may restore a quorum with its first report.
        let awaitsBroker = status.dataFaults.contains { $0.rule == "broker-silent" }
        let isRefused = status.refused.contains { !awaitsBroker || $0.reason.rule != "group-without-majority" }
        self =
            if status.coordination.coordinator == nil || status.unreadyReason != nil {
                .stale
            } else if isOpen {
                isHeld ? .held : .movesToMake
            } else if holds.contains(where: { $0.remainingSeconds == nil }) {
                .held
            } else if !holds.isEmpty {
                .movesToMake
            } else if isRefused {
                .infeasible
            } else if isAsked || status.partitions.creating != nil
                || status.dataFaults.contains(where: { $0.needsOperator != true })
            {
                .movesToMake
            } else if !status.dataFaults.isEmpty {
                .infeasible
            } else {
                .nothingToDo
            }
    }
}
