import MusterAPI

/// The rows of `muster status` about the agent's broker.
enum BrokerRows {
    /// The broker's state, and the last problem if anything was refused or has failed.
    static func rows(_ broker: BrokerRecord) -> [[Table.Cell]] {
        var text = "\(broker.driver), "
        switch broker.state {
        case .waiting: text += "has not reported yet"
        case .reporting, .expired:
            let age = broker.reportAgeSeconds.map { Units.duration($0) } ?? "never"
            text += broker.state == .expired ? "silent" : "reporting"
            text += broker.reportAgeSeconds == nil ? ", never reported" : ", last report \(age) ago"
        }
        if broker.driver == "watch", !broker.connected { text += ", not connected" }
        let changes: String = broker.desired == 0 ? "no changes" : Units.count(broker.desired, "change")
        text += "; \(Units.count(broker.replicas, "replica")), \(changes) pending"
        let isTroubled = broker.isTroubled == true
        let style: Style =
            broker.state == .expired ? .red : broker.state == .reporting && !isTroubled ? .green : .yellow
        var rows: [[Table.Cell]] = [["broker", .init(text, style)]]
        // Problems that are over are not shown.
        guard isTroubled || broker.state != .reporting else { return rows }
        let odd = broker.counters.keys.sorted().filter {
            broker.counters[$0] != 0 && ($0.hasPrefix("refused_") || $0.hasPrefix("failed_") || $0 == "takeovers")
        }
        if !odd.isEmpty {
            let counts = odd.map { name in
                let count = broker.counters[name] ?? 0
                guard name != "takeovers" else { return Units.count(count, "takeover") }
                return "\(count) \(name.replacing("_", with: " ").replacing("-", with: " "))"
            }
            rows.append(["broker problems", .init(counts.joined(separator: ", "), .yellow)])
        }
        if let problem = broker.lastProblem {
            let age = Units.duration(broker.lastProblemAgeSeconds ?? 0)
            rows.append(["last problem", .init("\(age) ago: \(problem)", isTroubled ? .red : .plain)])
        }
        return rows
    }
}
