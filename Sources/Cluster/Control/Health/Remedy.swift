/// What an operator can do about a state that Muster cannot leave by itself.
///
/// It is a value so that the simulator can follow it, and check that it is accepted and that it helps.
package struct Remedy: Hashable, Sendable {
    package enum Action: Hashable, Sendable {
        case confirm
        /// A confirmation that also accepts the loss of what only the missing nodes hold.
        case confirmDataLoss
        case resume
        case uncordon(String)
        case remove(String)
        case setVoters([String], isForced: Bool)
        /// Something outside Muster, in the imperative: `start n3`.
        case manual(String)
    }

    /// What must be true, and only the operator can know.
    package enum Condition: Hashable, Sendable {
        case none
        /// These nodes will not return.
        case lost([String])
        case otherBalancerOff
    }

    /// The rule of the fault, hold, warning or refusal that it clears.
    package var rule: String
    package var action: Action
    package var condition: Condition
    /// The node on whose host to act; nil if any will do.
    package var host: String?
    /// The nodes that it is for; empty if it is for none in particular.
    var nodes: [String]
    /// The broker's command line for a manual action.
    package var shell: String?
    /// What it may lose.
    package var risk: String?
    /// The nodes whose brokers it may restart: nil if it restarts none, and empty if it does not say which.
    var restarts: [String]?
    /// What is wrong with the one group that it is for.
    private var problem: String?

    init(_ rule: String, _ action: Action, if condition: Condition = .none, on host: String? = nil) {
        self.rule = rule
        self.action = action
        self.condition = condition
        self.host = host
        nodes = host.map { [$0] } ?? []
    }

    /// The command comes last, so that it can be pasted.
    init(_ step: RecoveryStep) {
        let warning = step.risk.map { " (risk: \($0))" } ?? ""
        let command = step.command.map { "; on \(step.host), run: \($0)" } ?? ""
        self.init(
            step.rule, .manual(step.action + warning + command), if: step.lost.isEmpty ? .none : .lost(step.lost),
            on: step.host)
        (problem, shell, risk) = (step.problem, step.command, step.risk)
        restarts = step.restarts
    }

    /// The same, marked as advice to restart brokers.
    func restarting(_ nodes: [String]) -> Remedy {
        var remedy = self
        remedy.restarts = nodes
        return remedy
    }

    /// The same advice, changed so that no restart loses messages that are only in memory. Nil if the broker has a
    /// procedure that has to come first.
    func protecting(_ groups: [VolatileGroup]) -> Remedy? {
        guard let restarts, case .manual(let text) = action else { return self }
        let affected = groups.filter { restarts.isEmpty || $0.nodes.contains(where: restarts.contains) }
        guard !affected.contains(where: \.hasProcedure) else { return nil }
        guard let group = affected.first(where: { !$0.isLed }) ?? affected.first else { return self }
        let nodes = Set(affected.flatMap(\.nodes)).sorted().filter { restarts.isEmpty || restarts.contains($0) }
        let loss =
            "a restart of \(NameList(nodes).text) can lose messages that are only in memory, as in \(group.partition)"
        var remedy = self
        if group.isLed {
            remedy.action = .manual("\(loss), so first move them with 'muster drain'; then, \(text)")
        } else {
            // Nothing can be copied from a group without a leader.
            remedy.action = .manual(
                "start any broker that is down; only if that does not help: \(text) (risk: \(loss))")
            remedy.risk = loss
        }
        return remedy
    }

    /// Whether it is the remedy for a hold. Several nodes may have holds with one rule.
    package func ends(_ hold: HoldView) -> Bool {
        guard rule == hold.rule else { return false }
        if case .uncordon(let node) = action { return hold.subject == .node(node) }
        guard !nodes.isEmpty, case .node(let node) = hold.subject else { return true }
        return nodes.contains(node)
    }

    /// `if n3 is lost permanently, run 'muster remove n3'`
    package var text: String { (problem.map { $0 + ": " } ?? "") + advice }

    private var advice: String {
        switch condition {
        case .none: action.text
        case .lost(let nodes):
            "if \(NameList(nodes).text) \(nodes.count == 1 ? "is" : "are") lost permanently, \(action.text)"
        case .otherBalancerOff: "once the other balancer is disabled, \(action.text)"
        }
    }
}

extension Remedy.Action {
    /// The arguments of `muster`; nil if it is no command of Muster.
    package var arguments: [String]? {
        switch self {
        case .confirm: ["plan", "confirm"]
        case .confirmDataLoss: ["plan", "confirm", "--accept-data-loss"]
        case .resume: ["plan", "resume"]
        case .uncordon(let node): ["uncordon", node]
        case .remove(let node): ["remove", node]
        case .setVoters(let names, let isForced): ["voters", "set"] + names + (isForced ? ["--force"] : [])
        case .manual: nil
        }
    }

    var commandLine: String? { arguments.map { (["muster"] + $0.map(ShellWord.quoted)).joined(separator: " ") } }

    var text: String {
        if case .manual(let text) = self { return text }
        return "run '\(commandLine ?? "")'"
    }
}
