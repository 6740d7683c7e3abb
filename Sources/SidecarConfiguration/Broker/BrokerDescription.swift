import MusterAPI
import MusterText
import SWIM

/// What a broker says about itself. Only adapters that come with Muster are asked for it.
package struct BrokerDescription: Hashable, Sendable {
    /// The most hosts that a broker may list.
    static let mostHosts = 65_536

    /// The broker's name and version for people, for example `Kafka 3.8.0`.
    package var broker: String
    /// The name of the broker that was asked, in its own words.
    package var node: String
    /// The hosts of all nodes that the broker lists, this one included.
    package var hosts: [String]
    /// The broker's rack in its own configuration.
    package var rack: String?
    /// The racks of the hosts that have one.
    package var racks: [String: String]

    package init(broker: String, node: String, hosts: [String], rack: String? = nil, racks: [String: String] = [:]) {
        self.broker = broker
        self.node = node
        self.hosts = hosts
        self.rack = rack
        self.racks = racks
    }

    /// Refuses impossible values.
    package func check() throws(ContractViolation) {
        for (place, text) in [("broker", broker), ("node", node), ("rack", rack ?? "-")] {
            guard (1...255).contains(text.utf8.count), text.isPrintable else {
                throw ContractViolation(place, "expected 1 to 255 bytes of printable text")
            }
        }
        guard (1...Self.mostHosts).contains(hosts.count) else {
            throw ContractViolation("hosts", "expected 1 to \(Self.mostHosts) hosts")
        }
        for (index, host) in hosts.enumerated() {
            guard (1...253).contains(host.utf8.count), host.isPrintable, !host.contains(" ") else {
                throw ContractViolation("hosts[\(index)]", "expected a host's name or address")
            }
        }
    }
}

/// The adapter's answer: a description, or why there is none.
package enum BrokerDescriptionAnswer: Hashable, Decodable, Sendable {
    case description(BrokerDescription)
    case failed(String)

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case broker, node, hosts, rack, racks, failed
    }

    /// Decodes an answer; keys that it does not have are refused.
    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        if let reason = try container.decodeIfPresent(String.self, forKey: .failed) {
            self = .failed(reason)
            return
        }
        self = .description(
            BrokerDescription(
                broker: try container.decode(String.self, forKey: .broker),
                node: try container.decode(String.self, forKey: .node),
                hosts: try container.decode([String].self, forKey: .hosts),
                rack: try container.decodeIfPresent(String.self, forKey: .rack),
                racks: try container.decodeIfPresent([String: String].self, forKey: .racks) ?? [:]))
    }
}
