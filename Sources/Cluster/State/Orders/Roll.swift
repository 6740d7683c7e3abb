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
    /// The risks with which the node may stop, in the order of ``flags``.
    package let accepted: [RiskFlag]
    /// Whether the restart command has ended. The restart itself may come later, or never.
    package var isRestarted = false
    /// Whether only a new boot of the node's host counts as its restart.
    package var needsReboot = false

    /// Each is a bit on the wire. Before protocol 11, members read only the first.
    private static let flags: [RiskFlag] = [.acceptStalls, .acceptDataLoss, .acceptUnseen]

    package init(token: UInt64, list: UInt64, node: String, accepted: [RiskFlag] = []) {
        (self.token, self.list, self.node, self.accepted) = (token, list, node, Self.flags.filter(accepted.contains))
    }

    /// The first protocol version in which members read it.
    package var firstVersion: Int {
        accepted.allSatisfy { $0 == .acceptStalls } ? ProtocolVersion.oldest : ProtocolVersion.acceptance
    }

    /// ``list`` for some nodes, in their order.
    package static func list(of nodes: [String]) -> UInt64 { nodes.reduce(0) { RandomGenerator.mix($0 ^ $1.digest) } }

    /// The nodes of this roll in its order, or else `nodes`.
    ///
    /// They may lack ``node``, which has left the member list while its host reboots. And the roll may have put one of
    /// them last, which led the broker's quorum when the roll began.
    package func completing(_ nodes: [String]) -> [String] {
        let others = nodes.filter { $0 != node }
        for place in nodes.firstIndex(of: node).map({ $0...$0 }) ?? 0...others.count {
            let completed = Array(others[..<place] + [node] + others[place...])
            let orders = completed.reversed().lazy.map { Roll.order(completed, last: $0) }
            if let order = orders.first(where: { Roll.list(of: $0) == list }) { return order }
        }
        return nodes
    }

    /// The nodes, with one of them moved to the end.
    package static func order(_ nodes: [String], last: String?) -> [String] {
        nodes.filter { $0 != last } + nodes.filter { $0 == last }
    }
}

extension Roll {
    init(from reader: inout PacketReader, needsReboot: Bool) throws(WireError) {
        let (token, list, node): (UInt64, UInt64, String) = (
            try reader.read(), try reader.read(), try reader.readName()
        )
        let bits = try reader.readNumber(upTo: 1 << Self.flags.count - 1)
        let accepted = Self.flags.enumerated().filter { bits & 1 << $0.offset != 0 }.map(\.element)
        self.init(token: token, list: list, node: node, accepted: accepted)
        isRestarted = try reader.readFlag()
        self.needsReboot = needsReboot
    }

    /// token · list · node · the risks that it accepts · whether the restart has ended
    func write(to writer: inout ValueWriter) {
        writer.write(token)
        writer.write(list)
        writer.write(node)
        writer.write(
            number: Self.flags.enumerated().reduce(0) { accepted.contains($1.element) ? $0 | 1 << $1.offset : $0 })
        writer.write(isRestarted ? 1 : 0 as UInt8)
    }
}

extension DirectiveEntry {
    /// Whether it is a turn whose command has not renewed it in time.
    func isLapsed(at now: Instant) -> Bool {
        roll != nil && age(at: now) >= Roll.lease
    }
}

extension DirectiveRegister {
    /// The turn that lasts; nil if there is none.
    func presentRoll(at now: Instant) -> Roll? {
        active(.roll).flatMap { $0.isLapsed(at: now) ? nil : $0.roll }
    }

    /// Until when a node is expected back, because it is in maintenance or a roll waits for it; nil if it is not.
    func maintenanceEnd(of node: String, at now: Instant) -> Instant? {
        let end = window(of: node, at: now).map { now + ($0.remaining(at: now) ?? 0) }
        guard let turn = active(.roll), turn.roll?.node == node, turn.age(at: now) < Roll.lease else { return end }
        return max(end ?? now, now + (Roll.lease - turn.age(at: now)))
    }
}

/// What a node says of its turn. Before it may restart, and while its broker is away, it says nothing.
struct RollProgress: Hashable, Codable {
    enum State: String, Codable {
        /// It may restart, and has not.
        case ready
        /// It has restarted.
        case restarted = "seen,restart"
        /// Its command has ended, and a shutdown of its host is scheduled.
        case shutdownScheduled = "scheduled,shutdown"
        /// Its broker is well again.
        case back
    }

    static let key = "muster.roll"

    var token: UInt64
    var state: State

    var text: String { "\(String(token, radix: 16)),\(state.rawValue)" }
}

extension RollProgress {
    /// Reads ``text``.
    init?(_ text: String) {
        let words = text.split(separator: ",", maxSplits: 1)
        guard words.count == 2, let token = UInt64(words[0], radix: 16), let state = State(rawValue: String(words[1]))
        else { return nil }
        self.init(token: token, state: state)
    }
}

/// The last rolling restart, and how far its node is.
package struct RollView: Hashable, Sendable {
    package enum Stage: String, Sendable {
        /// The node gives its leaders away, and waits until no group needs it.
        case handingOver = "handing-over"
        case mayRestart = "may-restart"
        /// The restart command has ended, and the broker runs as before.
        case awaitingRestart = "awaiting-restart"
        /// The node is away or has restarted, and its broker or the cluster is not well yet.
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
    /// ``RestartRecord/faults``
    var oldFaults = FaultCounts()
    /// Whether the turn has ended with a new agent and the same run of the broker.
    package var isAgentOnly = false
    /// Whether the turn waits for a shutdown that is scheduled on the node's host.
    package var isShutdownScheduled = false
}
