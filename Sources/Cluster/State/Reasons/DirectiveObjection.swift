public import Placement

/// Why a directive is refused.
public struct DirectiveObjection: Hashable, Sendable, Error {
    /// The rule that forbids it, for programs.
    public enum Rule: String, Hashable, Sendable, CaseIterable {
        /// No voters are configured, so there is no coordinator to carry it out.
        case noVoters = "no-voters"
        /// No member has that name.
        case unknownNode = "unknown-node"
        /// The name of a node is not valid.
        case badName = "bad-name"
        /// The node has left, and no partition needs it any more.
        case nodeLeft = "node-left"
        /// Nothing is in force for the node.
        case notCordoned = "not-cordoned"
        /// No other node is left that could take what the node holds.
        case nowhereToGo = "nowhere-to-go"
        /// A time is zero or longer than a month.
        case badDuration = "bad-duration"
        /// The successor is not alive.
        case successorNotAlive = "successor-not-alive"
        /// The successor is the node itself, or is to be emptied itself, or already succeeds another node.
        case successorNotFree = "successor-not-free"
        /// It is paused already.
        case alreadyPaused = "already-paused"
        /// Nothing is paused or cancelled.
        case notPaused = "not-paused"
        /// There is no plan.
        case noPlan = "no-plan"
        /// The plan has no unfinished move of the partition.
        case noMove = "no-move"
        /// No member is missing.
        case nothingToConfirm = "nothing-to-confirm"
        /// Too many directives are in force.
        case tooMany = "too-many-directives"
        /// This node is leaving or superseded, so no other node would hear of the directive. Or the voters have
        /// ``ClusterConfiguration/Act/never``, and the directive would change something. Or neither this node nor
        /// a voter can save it.
        case notServing = "not-serving"
    }

    /// The rule.
    public var rule: Rule
    /// One sentence with the names concerned.
    public var text: String

    /// Creates an objection.
    public init(_ rule: Rule, _ text: String) {
        self.rule = rule
        self.text = text
    }

    /// The rule and the sentence.
    public var reason: Reason { Reason(rule: rule.rawValue, text: text) }
}
