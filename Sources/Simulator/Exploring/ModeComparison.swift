import Placement

/// What became of one drawn operation with agents and without.
package struct ModeComparison: Sendable {
    /// A kind of difference between the answers of the two modes.
    package struct Difference: Hashable, Sendable {
        package var operation: String
        package var withAgents: String
        package var withoutAgents: String
        /// Nil if it is a fault.
        package var reason: IntendedDifference?
    }

    /// An expectation that has failed in one mode.
    package struct Failure: Sendable {
        package var mode: OperationDraw.Mode
        package var name: String
        package var detail: String
    }

    package let seed: UInt64
    package let operation: String
    /// Nil if the answers are the same.
    package let difference: Difference?
    package let failures: [Failure]
    /// Nil: Muster has given none.
    package let answers: (withAgents: OperationAnswer?, withoutAgents: OperationAnswer?)

    package init(seed: UInt64) throws(ScenarioError) {
        let draw = OperationDraw(seed: seed)
        let agents = try OperationRun(draw, in: .agents, seed: seed)
        let commands = try OperationRun(draw, in: .commands, seed: seed)
        (self.seed, operation, answers) = (seed, draw.operation.name, (agents.answer, commands.answer))
        let (first, second) = (agents.answer?.verdict ?? "no answer", commands.answer?.verdict ?? "no answer")
        let reason = agents.answer.flatMap { own in
            commands.answer.flatMap { IntendedDifference(of: draw, withAgents: own, withoutAgents: $0) }
        }
        difference =
            first == second
            ? nil : Difference(operation: operation, withAgents: first, withoutAgents: second, reason: reason)
        var failures =
            agents.failures.map { Failure(mode: .agents, name: $0.name, detail: $0.detail) }
            + commands.failures.map { Failure(mode: .commands, name: $0.name, detail: $0.detail) }
        if let (own, other) = zip(agents.layouts, commands.layouts).first(where: { $0 != $1 }) {
            let detail = "\(own.partition) is \(own.text), and without agents \(other.text)"
            failures.append(Failure(mode: .agents, name: "both modes start alike", detail: detail))
        }
        self.failures = failures
    }
}

extension OperationRun.Layout {
    fileprivate var text: String {
        let paths = disks.compactMap { $0.map(Scenario.BrokerModel.Disks.path(of:)) }
        let leader = !hasLeader ? "no leader" : isLeaderPreferred ? "its preferred leader" : "another leader"
        return "on \((members + paths).joined(separator: " ")) with \(leader)"
    }
}
