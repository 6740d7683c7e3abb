/// What a look says about the broker's cluster and about the node that was asked. Nil or empty: it does not tell.
///
/// Every list is sorted and has no entry twice. Every text is printable.
package struct BrokerRules: Hashable, Codable, Sendable {
    /// The space for the node's replicas, in bytes. No number is above 2^53 - 1.
    package struct Room: Hashable, Codable, Sendable {
        /// 0 if it is not known.
        package var capacity: UInt64
        /// What is really free, at most a known ``capacity``. Data that Muster does not manage counts as used.
        package var free: UInt64
        /// The free space at which the broker's own limit strikes.
        package var reserve: UInt64

        package init(capacity: UInt64, free: UInt64, reserve: UInt64 = 0) {
            self.capacity = capacity
            self.free = free
            self.reserve = reserve
        }

        package static let nearlyFullPercent: UInt64 = 95

        /// The bytes that can be written before the broker's own limit strikes.
        package var left: UInt64 { free - min(free, reserve) }

        /// Whether so much of the space below that limit is used. False if the size is not known.
        package var isNearlyFull: Bool {
            capacity > 0 && left * 100 <= (capacity - min(capacity, reserve)) * (100 - Self.nearlyFullPercent)
        }
    }

    /// The shell command that removes one node.
    package struct Removal: Hashable, Codable, Sendable {
        package var node: String
        package var command: String

        package init(node: String, command: String) {
            self.node = node
            self.command = command
        }
    }

    /// The shell command that mends a watched group of one kind which has lost a member, or that clears an alarm.
    package struct Remedy: Hashable, Codable, Sendable {
        /// The kind of the group, or the name of the alarm.
        package var kind: String
        /// With `{node}` in the place of the lost member, and `{1}`, `{2}`… in that of the texts of the group's key.
        package var command: String

        package init(kind: String, command: String) { (self.kind, self.command) = (kind, command) }
    }

    /// Counters of the bytes of the groups whose copies the node sends under a throttle.
    package struct Flow: Hashable, Codable, Sendable {
        /// What the copies have gained.
        package var copied: UInt64
        /// What applications have written.
        package var written: UInt64

        package init(copied: UInt64, written: UInt64) { (self.copied, self.written) = (copied, written) }
    }

    /// The identity of the broker's cluster.
    package var cluster: String?
    /// Every node that the broker still counts as its own, dead ones too.
    package var nodes: [String] = []
    /// The shell command that removes a node from ``nodes``, with `{node}` in the place of its name. It is only shown.
    package var forget: String?
    /// The nodes that need another command than ``forget``.
    package var forgetEach: [Removal] = []
    /// The broker's program for topics, with the options that reach this node. It is only shown.
    package var tool: String?
    /// Replaces ``BrokerTopics/resize`` for a version of the broker that lacks that command.
    package var resize: String?
    /// Changes exactly when the node's broker restarts. It is only compared, and need not be printable.
    package var run: String?
    package var rack: String?
    /// Whether ``rack`` can appear or change without an operator's action on this node.
    package var isRackInferred = false
    /// The node's tags, which groups can require. Nil: the look does not tell; empty: the node has none.
    package var tags: [String]?
    package var room: Room?
    /// Nil unless the node has several.
    package var disks: BrokerDisks?
    /// The node's alarms, as short names.
    package var alarms: [String] = []
    package var failedDisks: [String] = []
    /// What the adapter knows to be there and cannot see, as noun phrases.
    package var unseen: [String] = []
    /// They are only shown.
    package var remedies: [Remedy]?
    /// In the order in which to follow them.
    package var recovery: [RecoveryProcedure]?
    package var flow: Flow?
    /// Those of all nodes, in the order of their names and nodes.
    package var limits: [BrokerLimit]?
    /// Set by the agent of a custom broker whose next report is late: the age of the last one, in seconds.
    package var overdueSeconds: UInt64?
    /// Whether the broker has closed its stream, and has not come back. The agent says this, too.
    package var isStopped: Bool = false

    package init() {}
}
