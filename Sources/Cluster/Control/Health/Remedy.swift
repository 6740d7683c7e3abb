/// What an operator can do about a state that Muster cannot leave by itself.
///
/// It is a value so that the simulator can follow it, and check that it is accepted and that it helps.
package struct Remedy: Hashable, Sendable {
    package enum Action: Hashable, Sendable {
        case confirm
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

    init(_ rule: String, _ action: Action, if condition: Condition = .none) {
        self.rule = rule
        self.action = action
        self.condition = condition
    }

    /// Whether it is the remedy for a hold. Several nodes may have holds with one rule.
    package func ends(_ hold: HoldView) -> Bool {
        if case .uncordon(let node) = action, hold.subject != .node(node) { return false }
        return rule == hold.rule
    }

    /// `if n3 is lost permanently, run 'muster remove n3'`
    package var text: String {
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
