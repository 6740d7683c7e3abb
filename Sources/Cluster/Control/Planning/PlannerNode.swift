package import Placement
package import SWIM

/// A member as the planner sees it, to explain why a replica is where it is.
package struct PlannerNode: Sendable {
    /// Why the planner sees a member as something else than it is or was told to be.
    package struct Remark: Sendable {
        /// What it is: `up`, `dead` or `replaced`.
        package var state: String
        package var reason: Reason
        /// The time after which it ends by itself.
        package var remaining: Nanoseconds?

        package init(state: String, reason: Reason, remaining: Nanoseconds? = nil) {
            self.state = state
            self.reason = reason
            self.remaining = remaining
        }
    }

    package var member: MemberID
    /// What the planner is told.
    package var node: Node
    package var remark: Remark?

    package init(member: MemberID, node: Node, remark: Remark? = nil) {
        self.member = member
        self.node = node
        self.remark = remark
    }
}

extension Situation {
    /// Every member as the planner sees it, including those that plans leave out because they hold nothing.
    ///
    /// - Parameters:
    ///   - targets: the nodes that receive replicas now.
    ///   - holds: the coordinator's holds.
    /// - Complexity: O(members × directives)
    func plannerNodes(targets: [String], holds: [HoldView]) -> [PlannerNode] {
        var reasons: [String: HoldView] = [:]
        for hold in holds {
            if case .node(let name) = hold.subject, reasons[name] == nil { reasons[name] = hold }
        }
        return roster.entries.compactMap { entry in
            let isTarget = targets.contains(entry.name)
            guard var node = node(for: entry, isTarget: true) else { return nil }
            // Plans leave this member out: it gets nothing before it is back.
            if !entry.isPresent, self.node(for: entry, isTarget: isTarget) == nil { node.state = .dead }
            return PlannerNode(
                member: entry.id, node: node, remark: remark(on: entry, as: node.state, because: reasons[entry.name]))
        }
    }

    private func remark(
        on entry: Roster.Entry, as state: Node.State, because hold: HoldView?
    ) -> PlannerNode.Remark? {
        func held(_ state: String) -> PlannerNode.Remark? {
            hold.map { PlannerNode.Remark(state: state, reason: $0.reason, remaining: $0.remaining) }
        }
        let name = entry.name
        guard entry.isPresent else { return state == .dead ? nil : held("dead") }
        switch order(for: entry) {
        case .replace(_, let successor)?:
            guard state == .draining else { return held("replaced") }
            let reason = MoveReasonCode.replacement.reason("\(successor) takes over the replicas of \(name)")
            return PlannerNode.Remark(state: "replaced", reason: reason)
        case nil:
            if let predecessor = predecessor(of: entry) {
                let text = "\(name) is replacing \(predecessor), and gets no other replicas until that is done"
                return PlannerNode.Remark(state: "up", reason: MoveReasonCode.replacement.reason(text))
            }
            guard state != .up else { return nil }
            if entry.isFull, hold == nil {
                let text = "the disk of \(name) has no capacity for more replicas"
                return PlannerNode.Remark(state: "up", reason: ClusterWarning.Code.diskFull.reason(text))
            }
            guard !entry.hasSaidAll, hold == nil else { return held("up") }
            let text = "\(name) has not reported its rack and replicas yet"
            return PlannerNode.Remark(state: "up", reason: HoldCode.waitingForMembers.reason(text))
        default:
            return nil
        }
    }
}
