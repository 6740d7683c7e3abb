package import Foundation
import MusterAPI

/// A request to an adapter.
package enum AdapterRequest: Hashable, Encodable, Sendable {
    /// For the broker's state.
    case look
    /// For the broker's state, without anything that the adapter has kept from earlier looks.
    case freshLook
    /// The poll before the agent stops the adapter. It only serves to remove throttles, so its response is ignored.
    case lastLook
    /// For the state of the broker's whole cluster. Only `muster inspect` and `muster adapter check` ask.
    case overview
    /// For the broker's name and hosts. Only commands such as `muster init` ask, and only adapters that come with
    /// Muster.
    case describe
    /// To start a change.
    case change(BrokerChange)
    /// To start several changes.
    case changes([BrokerChange])
    /// To make the node give up the lead of watched groups.
    case handOver([WatchedName])
    /// To make the node lead watched groups.
    case takeOver([WatchedName])
    /// To delete what groups have left on the node.
    case deleteLeftovers([GroupName])
    /// To move replicas between the disks of a broker, or to cordon some. Only after a look with ``BrokerLook/disks``.
    case disks(BrokerDiskChange)
    /// To try everything that a move will need, without changing anything. Only commands ask, and only after a look
    /// with ``BrokerLook/checks``.
    case check

    /// The broker's name for a group.
    package struct GroupName: Hashable, Codable, Sendable {
        package var key: [String]
        package var partition: UInt64?

        package init(key: [String], partition: UInt64?) { (self.key, self.partition) = (key, partition) }
    }

    /// The broker's name for a watched group.
    package struct WatchedName: Hashable, Encodable, Sendable {
        package var kind: String
        package var key: [String]

        package init(kind: String, key: [String]) {
            self.kind = kind
            self.key = key
        }
    }

    /// The most groups in one ``handOver(_:)``, ``takeOver(_:)`` or ``deleteLeftovers(_:)``.
    package static let mostNames = 100

    private enum CodingKeys: String, CodingKey {
        case `do`, contract, fresh, last, overview, changes, groups
    }

    /// The version of the adapters' contract that this agent reads. Agents refuse keys that they do not know.
    package static let contract = 10

    /// Encodes a request as one object, with its word under `do`.
    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        switch self {
        case .look, .freshLook, .lastLook, .overview:
            try container.encode("look", forKey: .do)
            try container.encode(Self.contract, forKey: .contract)
            if self == .freshLook { try container.encode(true, forKey: .fresh) }
            if self == .lastLook { try container.encode(true, forKey: .last) }
            if self == .overview { try container.encode(true, forKey: .overview) }
        case .describe: try container.encode("describe", forKey: .do)
        case .change(let change):
            try container.encode("change", forKey: .do)
            try change.encode(to: encoder)
        case .changes(let changes):
            try container.encode("changes", forKey: .do)
            try container.encode(Self.contract, forKey: .contract)
            try container.encode(changes, forKey: .changes)
        case .handOver(let groups):
            try container.encode("hand-over", forKey: .do)
            try container.encode(groups, forKey: .groups)
        case .takeOver(let groups):
            try container.encode("take-over", forKey: .do)
            try container.encode(groups, forKey: .groups)
        case .deleteLeftovers(let groups):
            try container.encode("delete-leftovers", forKey: .do)
            try container.encode(groups, forKey: .groups)
        case .disks(let change):
            try container.encode("disks", forKey: .do)
            try container.encode(Self.contract, forKey: .contract)
            try change.encode(to: encoder)
        case .check:
            try container.encode("check", forKey: .do)
            try container.encode(Self.contract, forKey: .contract)
        }
    }

    /// The request as the adapter gets it, with a line feed at the end.
    package var line: [UInt8] { line(throttle: nil) }

    /// The same with the rate at which the broker may send copies.
    ///
    /// - Parameters:
    ///   - unthrottles: whether the adapter should remove Muster's throttles that serve no copy.
    ///   - since: the mark of the last look, if the answer need only have what differs from that one.
    ///   - about: the only groups that the adapter has to ask its broker about.
    ///   - known: the broker's names for the nodes that have or had an agent.
    ///   - patience: after how many milliseconds the poll is overdue.
    package func line(
        throttle: BrokerThrottle?, unthrottles: Bool = false, since: UInt64? = nil, about: [GroupName]? = nil,
        known: [String] = [], patience: UInt64? = nil
    ) -> [UInt8] {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        let request = WholeRequest(
            request: self, throttle: throttle, unthrottles: unthrottles, since: since, about: about, known: known,
            patience: patience)
        guard let bytes = try? encoder.encode(request) else {
            preconditionFailure("a request is always encodable")
        }
        return Array(bytes) + [UInt8(ascii: "\n")]
    }

    /// Reads the answer to a change, to `count` changes, or to a request about `count` groups.
    package func answers(in output: Data, count: Int) throws(ContractViolation) -> [BrokerChangeAnswer] {
        switch self {
        case .change, .disks: return [try ContractMessage.read(BrokerChangeAnswer.self, from: output)]
        default: break
        }
        let answers = try ContractMessage.read(BrokerChangeAnswers.self, from: output).answers
        guard answers.count == count else {
            throw ContractViolation("answers", "expected \(count) answers, but there are \(answers.count)")
        }
        return answers
    }
}

/// How fast the adapter's broker may send the copies of some groups, all together.
package struct BrokerThrottle: Hashable, Encodable, Sendable {
    var bytesPerSecond: UInt64
    var groups: [AdapterRequest.GroupName]
    /// True if the copies must not pause; nil otherwise.
    var urgent: Bool?
    /// True if the copies rest until the next request; nil otherwise.
    var pause: Bool?

    package init(
        bytesPerSecond: UInt64, groups: [AdapterRequest.GroupName], isUrgent: Bool = false, isPaused: Bool = false
    ) {
        (self.bytesPerSecond, self.groups) = (bytesPerSecond, groups)
        (urgent, pause) = (isUrgent ? true : nil, isPaused ? true : nil)
    }
}

private struct WholeRequest: Encodable {
    let request: AdapterRequest
    let throttle: BrokerThrottle?
    let unthrottles: Bool
    let since: UInt64?
    let about: [AdapterRequest.GroupName]?
    let known: [String]
    let patience: UInt64?

    private enum CodingKeys: CodingKey {
        case throttle, unthrottle, since, about, known, patience
    }

    func encode(to encoder: any Encoder) throws {
        try request.encode(to: encoder)
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encodeIfPresent(throttle, forKey: .throttle)
        if unthrottles { try container.encode(true, forKey: .unthrottle) }
        try container.encodeIfPresent(since, forKey: .since)
        try container.encodeIfPresent(about, forKey: .about)
        if !known.isEmpty { try container.encode(known, forKey: .known) }
        try container.encodeIfPresent(patience, forKey: .patience)
    }
}

/// A change of one group, in the broker's own names: its present and its planned members, and the next single change. A
/// broker uses the parts that it supports.
package struct BrokerChange: Hashable, Encodable, Sendable {
    /// The next single change. Exactly one of the four is set.
    package struct Next: Hashable, Encodable, Sendable {
        package var add: String?
        package var drop: String?
        package var lead: String?
        /// Stop the change that the broker is making.
        package var cancel: Bool?

        package static let cancellation = Next(cancel: true)
        package static func add(_ node: String) -> Next { Next(add: node) }
        package static func drop(_ node: String) -> Next { Next(drop: node) }
        package static func lead(_ node: String) -> Next { Next(lead: node) }
    }

    /// The group's name in the broker.
    package var key: [String]
    /// The partition's number, if the key names only its topic.
    package var partition: UInt64?
    /// Its members in the last report of the broker's state.
    package var now: [String]
    /// The members after the change that the broker itself was making then; nil if it made none.
    package var becomes: [String]?
    /// How many replicas it should have, according to the broker.
    package var wants: UInt64?
    /// All members that it should have in the end, the leader first.
    package var replicas: [String]
    /// The leader in the end; nil: any member.
    package var leader: String?
    package var next: Next
    /// The member that the added one replaces, if any.
    package var replaces: String?
    /// Whether the node of the replaced member is dead.
    package var replacedIsDead: Bool?
    /// True if an operator has ordered that the group gets as many replicas as ``replicas`` has.
    package var resizes: Bool?
    /// Nil unless an unreachable member is removed. True: an operator has accepted the loss of what only that one holds.
    /// False: the last poll shows no such thing.
    package var acceptsLoss: Bool?
    /// By new member: the path of the disk for its replica.
    package var disks: [String: String]?

    package init(
        key: [String], now: [String], replicas: [String], leader: String?, next: Next, replaces: String? = nil,
        replacedIsDead: Bool? = nil
    ) {
        self.key = key
        self.now = now
        self.replicas = replicas
        self.leader = leader
        self.next = next
        self.replaces = replaces
        self.replacedIsDead = replacedIsDead
    }
}

/// The adapter's answer to a change: nothing, or why it did not start the change.
package struct BrokerChangeAnswer: Hashable, Decodable, Sendable {
    /// Why the change was refused; nil if it was not.
    package var refused: String?
    /// Why it is unknown whether the change was started; nil if it is known.
    package var failure: String?
    /// Whether the adapter has run out of time before it tried the change.
    package var isDeferred: Bool

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case refused, failed, deferred
    }

    /// Decodes an answer; keys that it does not have are refused.
    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        refused = try container.decodeIfPresent(String.self, forKey: .refused)
        failure = try container.decodeIfPresent(String.self, forKey: .failed)
        isDeferred = try container.decodeIfPresent(Bool.self, forKey: .deferred) ?? false
    }
}

/// The adapter's answers to several changes: one for each, in the same order.
package struct BrokerChangeAnswers: Hashable, Decodable, Sendable {
    package var answers: [BrokerChangeAnswer]
}
