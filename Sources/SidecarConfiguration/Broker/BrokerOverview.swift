package import Cluster
import MusterAPI

/// What a look says about all nodes of the broker, if ``AdapterRequest/overview`` has asked for it.
package struct BrokerOverview: Hashable, Decodable, Sendable {
    /// One node that runs and can hold replicas.
    package struct Node: Hashable, Decodable, Sendable {
        /// Its rack, tags, room, alarms and failed disks.
        package var rules: BrokerRules
        /// Whether it leads nothing and takes no replicas now.
        package var isDrained: Bool
        /// Its host, if its name does not tell that.
        package var host: String?
        package var disks: BrokerLook.Disks?
        /// Only Kafka's adapter tells it, to a command that runs without agents.
        package var mark: RollMark?

        package init(rules: BrokerRules = BrokerRules(), isDrained: Bool = false) {
            self.rules = rules
            self.isDrained = isDrained
        }

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case rack, tags, room, alarms, failedDisks, drained, host, disks, mark
        }

        /// Decodes a node; keys that it does not have are refused.
        package init(from decoder: any Decoder) throws {
            try decoder.refuseUnknownKeys(besides: CodingKeys.self)
            let container = try decoder.container(keyedBy: CodingKeys.self)
            self.init(isDrained: try container.decodeIfPresent(Bool.self, forKey: .drained) ?? false)
            host = try container.decodeIfPresent(String.self, forKey: .host)
            disks = try container.decodeIfPresent(BrokerLook.Disks.self, forKey: .disks)
            mark = try container.decodeIfPresent(RollMark.self, forKey: .mark)
            rules.rack = try container.decodeIfPresent(String.self, forKey: .rack)
            rules.tags = try container.decodeSetIfPresent(forKey: .tags)
            rules.room = try container.decodeIfPresent(BrokerCondition.Room.self, forKey: .room).map(
                BrokerRules.Room.init)
            rules.alarms = try container.decodeSetIfPresent(forKey: .alarms) ?? []
            rules.failedDisks = try container.decodeSetIfPresent(forKey: .failedDisks) ?? []
        }
    }

    /// The broker's name and version for people; nil if the adapter does not tell.
    package var broker: String?
    package var nodes: [String: Node]
    /// The nodes that are down, with their racks. Only Kafka's adapter tells them, to a command that runs without agents.
    package var stopped: [String: Node] = [:]
    /// Muster's throttles in the broker's settings.
    package var throttles: [Throttle] = []

    init(broker: String?, nodes: [String: Node]) {
        self.broker = broker
        self.nodes = nodes
    }

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case broker, nodes, stopped, throttles
    }

    /// Decodes an overview; keys that it does not have are refused.
    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        broker = try container.decodeIfPresent(String.self, forKey: .broker)
        nodes = try container.decode([String: Node].self, forKey: .nodes)
        stopped = try container.decodeIfPresent([String: Node].self, forKey: .stopped) ?? [:]
        throttles = try container.decodeIfPresent([Throttle].self, forKey: .throttles) ?? []
    }

    /// Refuses impossible values.
    package func check() throws(ContractViolation) {
        try BrokerLook.check(texts: broker.map { [$0] } ?? [], most: 1, longest: 255, at: "overview.broker")
        guard (1...BrokerDescription.mostHosts).contains(nodes.count) else {
            throw ContractViolation("overview.nodes", "expected 1 to \(BrokerDescription.mostHosts) nodes")
        }
        guard throttles.count <= Throttle.most else {
            throw ContractViolation("overview.throttles", "more than \(Throttle.most) throttles")
        }
        for (index, throttle) in throttles.enumerated() { try throttle.check(at: "overview.throttles[\(index)]") }
        for (name, node) in nodes.merging(stopped, uniquingKeysWith: { running, _ in running })
            .sorted(by: { $0.key < $1.key })
        {
            try BrokerLook.check(name: name, at: "overview.nodes")
            try BrokerLook.check(
                texts: node.host.map { [$0] } ?? [], most: 1, longest: 255, at: "overview.nodes.\(name).host")
            var look = BrokerLook(node: name, groups: [])
            (look.rules, look.disks) = (node.rules, node.disks)
            do throws(ContractViolation) {
                try look.checkHeading()
            } catch {
                throw ContractViolation("overview.nodes.\(name).\(error.place)", error.problem)
            }
        }
    }
}
