package import SWIM

/// One node's turn in a rolling restart. The operator's command renews it, and runs the restart itself.
package struct Roll: Hashable, Codable, Sendable {
    /// For how long a turn lasts after its last renewal.
    package static let lease: Nanoseconds = .seconds(30)

    /// Tells one run of the command from all others.
    package var token: UInt64
    /// A digest of the names of all its nodes, so that only the same roll is resumed.
    package var list: UInt64
    package var node: String
    /// Whether the node may stop although groups then refuse writes, or lose their messages.
    package var acceptsStalls: Bool
    /// Whether the restart has ended.
    package var isRestarted = false

    package init(token: UInt64, list: UInt64, node: String, acceptsStalls: Bool) {
        (self.token, self.list, self.node, self.acceptsStalls) = (token, list, node, acceptsStalls)
    }

    /// ``list`` for some nodes, in their order.
    package static func list(of nodes: [String]) -> UInt64 { nodes.reduce(0) { RandomGenerator.mix($0 ^ $1.digest) } }
}

extension Roll {
    init(from reader: inout PacketReader) throws(WireError) {
        self.init(
            token: try reader.read(), list: try reader.read(), node: try reader.readName(),
            acceptsStalls: try reader.readFlag())
        isRestarted = try reader.readFlag()
    }

    /// token · list · node · whether it accepts stalls · whether the restart has ended
    func write(to writer: inout ValueWriter) {
        writer.write(token)
        writer.write(list)
        writer.write(node)
        writer.write(acceptsStalls ? 1 : 0 as UInt8)
        writer.write(isRestarted ? 1 : 0 as UInt8)
    }
}

extension DirectiveEntry {
    /// Whether it is a turn whose command has not renewed it in time.
    func isLapsed(at now: Instant) -> Bool {
        roll != nil && age(at: now) >= Roll.lease && !Mutant.rollsForEver.isActive
    }
}

/// What a node says of its turn. Before it may restart, it says nothing.
struct RollProgress: Hashable, Codable {
    static let key = "muster.roll"

    var token: UInt64
    /// False: it may restart. True: its broker is well again.
    var isBack: Bool

    init(token: UInt64, isBack: Bool) { (self.token, self.isBack) = (token, isBack) }

    /// Reads ``text``.
    init?(_ text: String) {
        let words = text.split(separator: ",")
        guard words.count == 2, let token = UInt64(words[0], radix: 16) else { return nil }
        self.init(token: token, isBack: words[1] == "back")
    }

    var text: String { String(token, radix: 16) + (isBack ? ",back" : ",ready") }
}

/// The last rolling restart, and how far its node is.
package struct RollView: Hashable, Sendable {
    package enum Stage: String, Sendable {
        /// The node gives its leaders away, and waits until no group needs it.
        case handingOver = "handing-over"
        case mayRestart = "may-restart"
        /// The restart has ended, and the broker or the cluster is not well yet.
        case recovering
        /// Its leaders are on their way back.
        case returning
        case done
        /// The command has stopped early, or has not renewed the turn.
        case over
        /// The command has ended after its last node.
        case finished
    }

    package var roll: Roll
    /// Without regard to the cluster's health; see ``ClusterView/rollStage``.
    var stage: Stage
}

extension ClusterView {
    /// How far the node of ``roll`` is. Its turn is done only while the whole cluster is healthy.
    ///
    /// - Complexity: O(members + replicas)
    package var rollStage: RollView.Stage? {
        roll.map { $0.stage == .done && !ClusterHealth(self).isGreen ? .recovering : $0.stage }
    }
}
