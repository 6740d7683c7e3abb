import Cluster
import MusterAPI
import MusterText
import Placement
import PlacementFiles
import Sidecar
import SidecarConfiguration
import Simulator

/// The lines about the brokers and the agents.
extension ScenarioText {
    private static let usualSettings: [String: String] = Scenario.defaultConfiguration.failureSettings
    /// The settings that a scenario may lack, because they are unset by default.
    private static let unsetPaths = ["placement.maximum_bytes_per_second", "placement.balance_except"]

    /// The agents' value of a setting, or else that which they would have beside this broker.
    ///
    /// A cluster without agents is rehearsed as it is. So no balancing changes it before the fault.
    func setting(_ path: String) -> String? {
        if let settings = portrait.settings { return settings[path] }
        return path == "placement.act" ? "on-events" : portrait.kind?.defaults[path] ?? Self.usualSettings[path]
    }

    var brokerLines: [String] {
        let links = "links: {default: {latency: {uniform: {min: 1ms, max: 5ms}}}}  # assumed"
        guard !cluster.partitions.isEmpty else { return [links] }
        var lines = [
            "brokers:",
            "  bandwidth: \(NumberText.exact(bytes: Self.bandwidth))/s  # assumed: how fast one node copies",
        ]
        switch portrait.brokers {
        case .like(let kind)?: lines.append("  like: \(kind.rawValue)")
        case .foreign(let hasVotes)?:
            lines += ["  foreign: true", "  votes: \(hasVotes ? "at-once" : "none")  # assumed"]
        case .own?: break
        case nil:
            let kinds = BrokerKind.allCases.map(\.rawValue).joined(separator: ", ")
            lines.append("  foreign: true  # assumed: replace this with 'like:' and one of \(kinds)")
        }
        if let interval = portrait.settings?["driver.adapter.interval"] {
            lines.append("  report: \(YAMLText.word(interval))")
        }
        if portrait.kind == .kafka, cluster.partitions.contains(where: { cluster.leastInSync[$0.id.topic] == nil }) {
            lines.append("  needs: 1  # assumed: min.insync.replicas, where the table below has none")
        }
        if portrait.kind == .kafka,
            cluster.partitions.contains(where: { cluster.leastInSync[$0.id.topic] ?? 0 > $0.replicationFactor })
        {
            lines.append(
                "  caps_needs: true  # assumed: Kafka 3.7 or later, which needs no more replicas than there are")
        }
        if !portrait.agentless.isEmpty { lines.append("  agentless: \(names.list(portrait.agentless))") }
        return lines + quorumLines + [links] + voterLines
    }

    private var quorumLines: [String] {
        guard portrait.brokers != .own else { return [] }
        let ids = cluster.nodes.map(\.id).filter { !portrait.brokerless.contains($0) }
        if cluster.quorum.isEmpty, portrait.kind == .nats {
            return ["  quorum: \(names.list(ids))  # assumed", "  needs_quorum: true"]
        }
        let inside = cluster.quorum.filter(Set(ids).contains)
        if !inside.isEmpty, inside.count < cluster.quorum.count {
            return [
                "  quorum: \(names.list(inside))  # assumed: without its \(Units.count(cluster.quorum.count - inside.count, "member")) that Muster does not see",
                "  needs_quorum: true",
            ]
        }
        guard !inside.isEmpty else {
            return [
                "  # assumed: the brokers' metadata quorum, such as their controllers, survives every failure here"
            ]
        }
        return ["  quorum: \(names.list(cluster.quorum))", "  needs_quorum: true"]
    }

    private var voterLines: [String] {
        if let voters = portrait.voters { return voters.isEmpty ? [] : ["voters: \(names.list(voters))"] }
        let candidates = running.map { VoterStanding.Candidate(name: $0.id, domain: $0.domain) }
        let voters = VoterStanding.spread(running.count >= 3 ? 3 : 1, among: candidates)
        return ["voters: \(names.list(voters.map(\.name)))  # assumed"]
    }

    /// The settings that differ from the simulator's, and always those that decide whether and when a repair begins.
    var configLines: [String] {
        let first = ["placement.recover_after", "placement.act"]
        let others = (Self.usualSettings.keys + Self.unsetPaths).sorted().filter {
            !first.contains($0) && setting($0) != Self.usualSettings[$0]
        }
        let entries = ((cluster.partitions.isEmpty ? [] : first) + others).compactMap { path -> String? in
            guard let value = setting(path), let word = path.split(separator: ".").last.map(String.init) else {
                return nil
            }
            let text =
                word == "balance_except"
                ? YAMLText.list(value.split(separator: ",").map(String.init)) : YAMLText.word(value)
            return "\(word): \(text)"
        }
        guard !entries.isEmpty, portrait.settings != nil || !cluster.partitions.isEmpty else { return [] }
        let rows = stride(from: 0, to: entries.count, by: 5).map { entries[$0...].prefix(5).joined(separator: ", ") }
        let remark = portrait.settings == nil ? "assumed: the agents' settings" : "as on the queried agent"
        return ["  config:  # \(remark)", "    {" + rows.joined(separator: ",\n     ") + "}"]
    }
}
