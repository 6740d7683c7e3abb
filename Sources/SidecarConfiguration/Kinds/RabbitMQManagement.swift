import Cluster
import Foundation
import MusterAPI
import MusterText

/// Turns the answers of RabbitMQ's management API into an overview. Unlike the adapter, it needs only rights to read.
enum RabbitMQManagement {
    /// The variable with the API's address and a login.
    static let variable = "RABBITMQ_MANAGEMENT_URL"

    /// A path below `/api`.
    private enum Question: String {
        case overview
        case nodes
        case queues
        case featureFlags = "feature-flags"

        /// The path with its query. Without the columns, a queue takes several times the bytes.
        var target: String {
            guard self == .queues else { return rawValue }
            return "queues?columns=vhost,name,type,state,durable,exclusive,node,leader,members,online,slave_nodes,"
                + "synchronised_slave_nodes,messages,message_bytes,message_stats.publish_details.rate,arguments,"
                + "effective_policy_definition"
        }
    }

    /// - Complexity: O(replicas)
    static func look(asking get: BrokerProfile.APIRequest) throws -> BrokerLook {
        let summary: Summary = try answer(to: .overview, from: get)
        let queues: [Queue] = try answer(to: .queues, from: get)
        // The nodes come after the queues, because their news is the fresher one.
        let nodes: [Node] = try answer(to: .nodes, from: get)
        let running = Dictionary(nodes.filter(\.isRunning).map { ($0.name, $0.facts) }) { first, _ in first }

        var look = BrokerLook(node: summary.node, groups: [])
        look.relays = true
        look.overview = BrokerOverview(broker: "RabbitMQ \(summary.version)", nodes: running)
        look.rules.nodes = nodes.map(\.name)
        look.rules.unseen = unseen(of: queues, among: summary.queues, on: nodes)
        for queue in queues where queue.isLasting && queue.isTold {
            let members = queue.members { running[$0] != nil }
            let leader = queue.leader(among: members)
            if queue.type == "quorum" {
                var group = BrokerLook.Group(
                    key: queue.key, wants: queue.wants, leader: leader, bytes: queue.bytes, members: members)
                group.traffic = queue.traffic
                look.groups.append(group)
            } else if queue.type == "stream" {
                look.watched.append(.init(kind: "stream", key: queue.key, leader: leader, members: members))
            } else {
                look.watched.append(
                    .init(kind: "classic queue", key: queue.key, leader: leader, members: members, needs: 1))
            }
        }

        guard let flags: [FeatureFlag] = try? answer(to: .featureFlags, from: get) else {
            if !summary.version.hasPrefix("3.") { look.rules.unseen.append("whether the metadata is in Khepri") }
            return look
        }
        if flags.contains(FeatureFlag(name: "khepri_db", state: "enabled")) {
            // Every node is a member. The API names no leader, and one is elected whenever a majority runs.
            let members = Set(look.rules.nodes).sorted().map { Member(name: $0, lag: running[$0] == nil ? nil : 0) }
            look.watched.append(.init(kind: WatchedGroup.quorum, key: ["Khepri"], leader: look.node, members: members))
        }
        return look
    }

    private static func answer<Answer: Decodable>(to question: Question, from get: BrokerProfile.APIRequest) throws
        -> Answer
    {
        let (status, body) = try get(question.target)
        if status == 200 { return try ContractMessage.read(Answer.self, from: Data(body)) }
        let reason =
            switch (status, question) {
            case (401, .overview): "the login was rejected, or the user lacks the tag 'monitoring'"
            case (401, _): "the user lacks the tag 'monitoring'"
            default: "\(question.rawValue) returned status \(status)"
            }
        throw BrokerProfile.APIRefusal(reason: reason)
    }

    /// What the report lacks.
    ///
    /// - Parameter total: the queues in all virtual hosts.
    private static func unseen(of queues: [Queue], among total: Int, on nodes: [Node]) -> [String] {
        var unseen = ["replica lag and disk usage, which the management API does not report"]
        func add(_ count: Int, _ noun: String, _ text: (String) -> String) {
            if count > 0 { unseen.append(text(Units.count(count, noun))) }
        }
        add(nodes.count { $0.isRunning && !$0.tellsAlarms }, "node") { "the alarms and the free space of \($0)" }
        add(queues.count { $0.isLasting && !$0.isTold }, "queue") { "the members of \($0)" }
        add(queues.count(where: \.isSizeInDoubt), "queue") {
            "how many members \($0) should have: RabbitMQ's default may have been changed from 3"
        }
        if queues.contains(where: { $0.type == "stream" }) { unseen.append("the stream coordinator") }
        add(max(total, 0) - queues.count, "queue") {
            "\($0), probably in virtual hosts in which the user has no permissions"
        }
        return unseen
    }

    fileprivate typealias Member = BrokerLook.Group.Member
}

// MARK: - The answers

extension RabbitMQManagement {
    private struct Summary: Decodable {
        var node: String
        var version: String
        /// In all virtual hosts.
        var queues: Int

        init(from decoder: any Decoder) throws {
            let fields = try Fields(decoder)
            (node, version) = (try fields.required("node"), try fields.required("rabbitmq_version"))
            queues = fields["object_totals", "queues"] ?? 0
        }
    }

    private struct FeatureFlag: Decodable, Equatable {
        var name: String
        var state: String
    }

    private struct Node: Decodable {
        var name: String
        var isRunning: Bool
        /// False if the node collects no figures for the API.
        var tellsAlarms: Bool
        var facts: BrokerOverview.Node

        init(from decoder: any Decoder) throws {
            let fields = try Fields(decoder)
            (name, isRunning) = (try fields.required("name"), try fields.required("running"))
            facts = BrokerOverview.Node(isDrained: fields["being_drained"] ?? false)
            // The API does not tell the size of the disk.
            facts.rules.room = fields.number("disk_free").map {
                BrokerRules.Room(capacity: 0, free: $0, reserve: fields.number("disk_free_limit") ?? 0)
            }
            let unreached: [String] = fields["partitions"] ?? []
            let alarms: [(name: String, isRaised: Bool?)] = [
                ("disk", fields["disk_free_alarm"]), ("memory", fields["mem_alarm"]),
                ("network partition", !unreached.isEmpty),
            ]
            facts.rules.alarms = alarms.filter { $0.isRaised == true }.map(\.name)
            tellsAlarms = alarms.allSatisfy { $0.isRaised != nil }
        }
    }

    private struct Queue: Decodable {
        /// RabbitMQ's default size of a quorum queue, and the size of a message in a queue that holds none.
        private static let (usualSize, nominalMessage): (UInt64, UInt64) = (3, 1_024)

        var key: [String]
        var type: String
        /// An exclusive queue ends with its connection, and a transient one with its node.
        var isLasting: Bool
        var bytes: UInt64?
        var traffic: UInt64?
        var wants: UInt64
        /// Whether ``wants`` rests on RabbitMQ's default, and the members differ from that.
        var isSizeInDoubt: Bool
        private var named: [String] = []
        private var online: [String] = []
        private var inSync: [String] = []
        private var leader: String?

        /// Whether the API names the members, and those that run. A leader runs.
        var isTold: Bool { !named.isEmpty && (!online.isEmpty || leader == nil) }

        init(from decoder: any Decoder) throws {
            let fields = try Fields(decoder)
            key = [try fields.required("vhost"), try fields.required("name")]
            type = fields["type"] ?? "classic"
            isLasting = fields["durable"] != false && fields["exclusive"] != true
            if type == "classic" {
                let home: String? = fields["node"]
                let own = home.map { [$0] } ?? []
                (named, leader) = (own + (fields["slave_nodes"] ?? []), home)
                (online, inSync) = (named, own + (fields["synchronised_slave_nodes"] ?? []))
            } else {
                (named, online, leader) = (fields["members"] ?? [], fields["online"] ?? [], fields["leader"])
                // RabbitMQ 3.10 can give a stream no `leader`. Its `node` is that of its writer.
                if type == "stream", leader == nil { leader = fields["node"] }
                inSync = online
            }
            if ["down", "crashed", "stopped", "minority"].contains(fields["state"] ?? "") { leader = nil }

            bytes = fields.number("message_bytes")
            let messages = fields.number("messages") ?? 0
            let size = messages > 0 ? (bytes ?? 0) / messages : Self.nominalMessage
            let rate: Double = fields["message_stats", "publish_details", "rate"] ?? 0
            traffic = UInt64(min(max(0, rate) * Double(size), Double(BrokerContract.largestNumber)))

            // The API does not tell a node's own default size, so a larger queue is taken to be so on purpose.
            let given = fields.number("arguments", "x-quorum-initial-group-size")
            let initial = given ?? max(Self.usualSize, UInt64(named.count))
            let target = fields.number("arguments", "x-quorum-target-group-size") ?? 0
            let byPolicy = fields.number("effective_policy_definition", "target-group-size") ?? 0
            wants = min(max(1, initial, target, byPolicy), BrokerLook.largestFactor)
            let isDefault = type == "quorum" && given == nil && max(target, byPolicy) < initial
            isSizeInDoubt = isDefault && !named.isEmpty && named.count != Self.usualSize
        }

        /// A queue's figures outlast its nodes by many seconds, so the list of nodes overrules them.
        func members(running: (String) -> Bool) -> [Member] {
            Set(named).sorted().map { name in
                Member(name: name, lag: running(name) && online.contains(name) ? inSync.contains(name) ? 0 : 1 : nil)
            }
        }

        func leader(among members: [Member]) -> String? {
            members.first { $0.name == leader && $0.lag != nil }?.name
        }
    }

    /// An object of the API. RabbitMQ writes an unknown value as `""`, `[]` or null, whatever its type is otherwise.
    private struct Fields {
        private let container: KeyedDecodingContainer<AnyKey>

        init(_ decoder: any Decoder) throws { container = try decoder.container(keyedBy: AnyKey.self) }

        func required<Value: Decodable>(_ name: String) throws -> Value {
            try container.decode(Value.self, forKey: AnyKey(stringValue: name))
        }

        /// The value at a path of keys; nil if it is missing or of another type.
        subscript<Value: Decodable>(path: String...) -> Value? { value(at: path) }

        /// A count, which applications may have given as text.
        func number(_ path: String...) -> UInt64? {
            let number: UInt64? = value(at: path) ?? (value(at: path) as String?).flatMap { UInt64($0) }
            return number.map { min($0, BrokerContract.largestNumber) }
        }

        private func value<Value: Decodable>(at path: [String]) -> Value? {
            var inner: KeyedDecodingContainer<AnyKey>? = container
            for name in path.dropLast() {
                inner = try? inner?.nestedContainer(keyedBy: AnyKey.self, forKey: AnyKey(stringValue: name))
            }
            return try? inner?.decodeIfPresent(Value.self, forKey: AnyKey(stringValue: path.last ?? ""))
        }
    }
}
