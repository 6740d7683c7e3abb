extension Status {
    /// Whether the cluster is healthy: then `muster health` and `muster status` end with 0. A state that is not known yet is not healthy.
    package var isHealthy: Bool { healthy != false && knownFaults.isEmpty }

    /// The agent's list of faults. An agent that sends none must not pass for healthy.
    package var knownFaults: [FaultRecord] {
        let text = "this agent runs a release before 0.8.0: upgrade it"
        return faults ?? [FaultRecord(rule: "older-release", text: text, subject: "agent", needsOperator: true)]
    }

    /// The faults with one subject.
    package func faults(of subject: String) -> [FaultRecord] { knownFaults.filter { $0.subject == subject } }

    /// What is wrong with brokers and their groups. No plan is over before these are.
    package var dataFaults: [FaultRecord] { knownFaults.filter { $0.subject == "broker" || $0.subject == "group" } }
}
