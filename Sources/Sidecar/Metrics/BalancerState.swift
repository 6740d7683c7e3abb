import Cluster
import MusterAPI

/// The state of rebalancing in one word, similar to other brokers' balancers.
enum BalancerState: String, CaseIterable {
    /// No member may coordinate, or `placement.act` is `never`.
    case off
    /// An operator has paused plans, rolled the last one back, or cancelled all moves.
    case paused
    /// Nothing is left to do.
    case ready
    /// A plan will be made as soon as members and reports are stable.
    case starting
    /// There are unfinished moves.
    case inProgress = "in_progress"
    /// Everything waits until something changes or an operator decides.
    case stalled

    init(_ view: ClusterView, hasVoters: Bool) {
        let holds = view.coordination.holds.filter { $0.subject == .cluster }
        self =
            if !hasVoters || view.act == .never {
                .off
            } else if holds.contains(where: { HoldRecord(rule: $0.rule, text: $0.text).isOrdered }) {
                .paused
            } else if holds.contains(where: { $0.remaining == nil }) {
                .stalled
            } else if !holds.isEmpty {
                .starting
            } else {
                view.plan?.moves.contains { !$0.state.isOver } == true ? .inProgress : .ready
            }
    }
}
