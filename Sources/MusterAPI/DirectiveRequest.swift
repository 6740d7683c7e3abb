import MusterText

/// An operation (directive) on the cluster, as one JSON object:
///
/// ```json
/// {"action":"drain","node":"n3","seconds":3600}
/// {"action":"drain","node":"n3","force":true}
/// {"action":"maintenance","node":"n3","seconds":1800}
/// {"action":"replace","node":"n3","successor":"n7"}
/// {"action":"cancel","partition":"orders/3"}
/// ```
///
/// A field that is unknown, or that the action does not use, is an error.
public struct DirectiveRequest: Hashable, Sendable {
    /// The action.
    public enum Action: String, Hashable, Codable, Sendable, CaseIterable {
        /// Moves all leaders and replicas off `node`. With `seconds`, a hold reports what is left after this time; the drain continues.
        case drain
        /// Gives `node` no new replicas. It keeps those that it has.
        case cordon
        /// Ends the drain, cordon, maintenance or replacement of `node`.
        case uncordon
        /// Announces that `node` will be away for `seconds`. Its leaders move off first, and its replicas stay where they are.
        case maintenance
        /// Moves everything that `node` holds to `successor`.
        case replace
        /// Starts no new steps of any plan until `resume`.
        case pause
        /// Continues after `pause`, `cancel` or `rollback`.
        case resume
        /// Gives up the move of `partition`, or all moves.
        case cancel
        /// Undoes the finished moves of the present plan in reverse order, then pauses.
        case rollback
        /// Confirms that the members that are missing now are lost for good, and replaces their replicas.
        case confirm

        /// The fields that the action takes, and whether they are required.
        public var fields: [(name: String, isRequired: Bool)] {
            switch self {
            case .drain: [("node", true), ("seconds", false), ("force", false)]
            case .cordon, .uncordon: [("node", true)]
            case .maintenance: [("node", true), ("seconds", true)]
            case .replace: [("node", true), ("successor", true), ("force", false)]
            case .cancel: [("partition", false)]
            case .pause, .resume, .rollback, .confirm: []
            }
        }
    }

    /// The action.
    public var action: Action
    /// The name of the node.
    public var node: String?
    /// The name of the node that gets the replicas.
    public var successor: String?
    /// The duration of maintenance, or the expected duration of a drain.
    public var seconds: Double?
    /// `topic/index`.
    public var partition: String?
    /// What happens if some of the node's replicas cannot be placed elsewhere. If true, the rest move. Otherwise the
    /// operation is refused, and nothing moves.
    public var force: Bool?

    /// Creates a request.
    public init(
        _ action: Action, node: String? = nil, successor: String? = nil, seconds: Double? = nil,
        partition: String? = nil, force: Bool? = nil
    ) {
        self.action = action
        self.node = node
        self.successor = successor
        self.seconds = seconds
        self.partition = partition
        self.force = force
    }
}

extension DirectiveRequest: Codable {
    /// Reads a request.
    ///
    /// - Throws: a `DecodingError` whose description names the wrong field and what is expected.
    public init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: AnyKey.self)
        func wrong(_ text: String) -> DecodingError {
            .dataCorrupted(.init(codingPath: container.codingPath, debugDescription: text))
        }
        let actions = Action.allCases.map(\.rawValue).joined(separator: ", ")
        guard let word = try? container.decode(String.self, forKey: AnyKey("action")) else {
            throw wrong("\"action\" is missing; expected one of \(actions)")
        }
        guard let action = Action(rawValue: word) else {
            throw wrong("\"\(word)\" is not an action; expected one of \(actions)")
        }
        let known = action.fields.map(\.name)
        for key in container.allKeys.map(\.stringValue).sorted() where key != "action" && !known.contains(key) {
            let list = known.isEmpty ? "no other field" : known.map { "\"\($0)\"" }.joined(separator: " and ")
            throw wrong("\(word) has no field \"\(key)\"; it takes \(list)")
        }
        func text(_ name: String) throws -> String? {
            guard container.contains(AnyKey(name)) else { return nil }
            guard let text = try? container.decode(String.self, forKey: AnyKey(name)) else {
                throw wrong("\"\(name)\" must be a string")
            }
            return text
        }
        self.init(action, node: try text("node"), successor: try text("successor"), partition: try text("partition"))
        if container.contains(AnyKey("seconds")) {
            guard let number = try? container.decode(Double.self, forKey: AnyKey("seconds")), number.isFinite,
                number >= 0
            else {
                throw wrong("\"seconds\" must be a number of 0 or more")
            }
            seconds = number
        }
        if container.contains(AnyKey("force")) {
            guard let word = try? container.decode(Bool.self, forKey: AnyKey("force")) else {
                throw wrong("\"force\" must be true or false")
            }
            force = word
        }
        for (name, isRequired) in action.fields where isRequired && !container.contains(AnyKey(name)) {
            throw wrong("\(word) needs \"\(name)\"")
        }
    }

    /// Writes the fields that are set.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: AnyKey.self)
        try container.encode(action, forKey: AnyKey("action"))
        try container.encodeIfPresent(node, forKey: AnyKey("node"))
        try container.encodeIfPresent(successor, forKey: AnyKey("successor"))
        try container.encodeIfPresent(seconds, forKey: AnyKey("seconds"))
        try container.encodeIfPresent(partition, forKey: AnyKey("partition"))
        try container.encodeIfPresent(force, forKey: AnyKey("force"))
    }
}
