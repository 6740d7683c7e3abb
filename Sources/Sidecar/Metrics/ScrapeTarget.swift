import Cluster
import Muster
import SWIM

/// The address of a member's metrics, in the format of Prometheus' `http_sd_configs`.
struct ScrapeTarget: Codable, Hashable, Sendable {
    /// The label with the address of a member's metrics. Agents with `api.listen` set it themselves.
    static let tag = "metrics"

    var targets: [String]
    /// Labels for relabelling. Prometheus drops those that begin with two underscores afterwards.
    var labels: [String: String]

    /// The targets of all members that are expected to run. A stopped agent stays a target, so that Prometheus sees it
    /// as down.
    ///
    /// - Parameter port: the port for members without the label; nil: leave these members out.
    static func all(in view: ClusterView, cluster: String, port: UInt16?) -> [ScrapeTarget] {
        let present = Set(view.members.lazy.filter(\.member.state.isPresent).map(\.member.name))
        return view.currentMembers.compactMap { member in
            let isReplaced = !member.member.state.isPresent && present.contains(member.member.name)
            guard !member.isGoneForGood, !isReplaced, member.member.endpoint.port != 0 else { return nil }
            let tags = member.attributes?.tags ?? []
            let told = tags.last { $0.key == tag }?.value
            let isAddress = told.map { SeedAddress($0) != nil } ?? false
            guard let address = isAddress ? told : port.map({ member.member.address(port: $0) }) else { return nil }
            var labels = ["__meta_muster_cluster": cluster, "__meta_muster_member": member.member.name]
            if let domain = member.attributes?.domain, !domain.isEmpty {
                labels["__meta_muster_domain"] = domain.joined(separator: "/")
            }
            for tag in tags { labels["__meta_muster_tag_" + name(tag.key)] = tag.value }
            return ScrapeTarget(targets: [address], labels: labels)
        }
    }

    /// A text with only the characters that a label's name allows.
    private static func name(_ text: String) -> String {
        String(text.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" })
    }
}

extension Member {
    /// The member's address with another port.
    fileprivate func address(port: UInt16) -> String {
        "\(Endpoint(high: endpoint.high, low: endpoint.low, port: port))"
    }
}

extension NodeConfiguration {
    /// Announces the address of this agent's metrics to the other members. Does nothing if the label is already set, or
    /// if other members cannot reach the address.
    mutating func announceMetrics(at listener: Endpoint) {
        let own = advertise ?? bind
        let isSpecific = Endpoint(high: listener.high, low: listener.low, port: 1).isRoutable
        let host = isSpecific ? listener : own
        guard listener.port != 0, host.isLoopback == own.isLoopback,
            !cluster.attributes.tags.contains(where: { $0.key == ScrapeTarget.tag })
        else { return }
        let address = Endpoint(high: host.high, low: host.low, port: listener.port)
        cluster.attributes.tags.append(.init(key: ScrapeTarget.tag, value: "\(address)"))
    }
}
