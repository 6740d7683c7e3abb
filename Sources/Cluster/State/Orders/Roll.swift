package import SWIM

/// One round of a rolling restart: the turn of a node, or of several that restart together. The operator's command renews it,
/// and runs the restarts itself.
package struct Roll: Hashable, Codable, Sendable {
    /// For how long a turn lasts after its last renewal.
    package static let lease: Nanoseconds = .seconds(30)
    /// How many bytes the names in a turn may take, so that it fits into one entry of the replicated state.
    private static let mostNameBytes: Int = 640

    /// Tells one run of the command from all others.
    package var token: UInt64
    /// A digest of the names of all its nodes, so that only the same roll is resumed.
    package var list: UInt64
    /// Never empty.
    package var nodes: [String]
    /// The risks with which the nodes may stop, in the order of ``flags``.
    package let accepted: [RiskFlag]
    /// Whether all restart commands have ended. The restarts themselves may come later, or never.
    package var isRestarted = false
    /// Whether only a new boot of a node's host counts as its restart.
    package var needsReboot = false

    /// Each is a bit on the wire. Before protocol 11, members read only the first.
    private static let flags: [RiskFlag] = [.acceptStalls, .acceptDataLoss, .acceptUnseen]

    package init(token: UInt64, list: UInt64, nodes: [String], accepted: [RiskFlag] = []) {
        (self.token, self.list, self.nodes) = (token, list, nodes)
        self.accepted = Self.flags.filter(accepted.contains)
    }

    /// The first protocol version in which members read it.
    package var firstVersion: Int { Self.firstVersion(accepting: accepted, isByRack: nodes.count > 1) }

    /// The first protocol version in which members read all turns of a roll.
    package static func firstVersion(accepting accepted: [RiskFlag], isByRack: Bool) -> Int {
        if isByRack { return ProtocolVersion.rounds }
        return accepted.allSatisfy { $0 == .acceptStalls } ? ProtocolVersion.oldest : ProtocolVersion.acceptance
    }

    /// Whether one turn can have these nodes.
    package static func fits(_ nodes: [String]) -> Bool {
        (1...mostNameBytes).contains(nodes.reduce(0) { $0 + 1 + $1.utf8.count })
    }

    /// ``list`` for some nodes, in their order.
    package static func list(of nodes: [String]) -> UInt64 { nodes.reduce(0) { RandomGenerator.mix($0 ^ $1.digest) } }

    /// The nodes of this roll in its order, or else `names`.
    ///
    /// They may lack those of ``nodes`` that have left the member list while their hosts reboot. And the roll may have put
    /// one of them last, which led the broker's quorum when the roll began.
    package func completing(_ names: [String], racks: [String: String] = [:]) -> [String] {
        let missing = nodes.filter { !names.contains($0) }
        for place in 0...(missing.isEmpty ? 0 : names.count) {
            let completed = Array(names[..<place] + missing + names[place...])
            let lasts: [String?] = [nil] + completed.reversed()
            let orders = lasts.lazy.map { Roll.order(completed, racks: racks, last: $0) }
            if let order = orders.first(where: { Roll.list(of: $0) == list }) { return order }
        }
        return names
    }

    /// The nodes, with those of each rack together, in the order in which the racks first appear.
    ///
    /// - Parameter last: a node that is moved to the end, with its rack.
    package static func order(_ nodes: [String], racks: [String: String] = [:], last: String? = nil) -> [String] {
        var groups: [[String]] = []
        var places: [String: Int] = [:]
        for node in nodes {
            if let place = racks[node].flatMap({ places[$0] }) {
                groups[place].append(node)
            } else {
                if let rack = racks[node] { places[rack] = groups.count }
                groups.append([node])
            }
        }
        guard let last, let place = groups.firstIndex(where: { $0.contains(last) }) else {
            return groups.flatMap(\.self)
        }
        let lastGroup = groups.remove(at: place)
        return groups.flatMap(\.self) + lastGroup.filter { $0 != last } + [last]
    }
}

extension Roll {
    /// Reads the turn of one node.
    init(from reader: inout PacketReader, needsReboot: Bool) throws(WireError) {
        let (token, list, node): (UInt64, UInt64, String) = (
            try reader.read(), try reader.read(), try reader.readName()
        )
        let bits = try reader.readNumber(upTo: 1 << Self.flags.count - 1)
        let accepted = Self.flags.enumerated().filter { bits & 1 << $0.offset != 0 }.map(\.element)
        self.init(token: token, list: list, nodes: [node], accepted: accepted)
        isRestarted = try reader.readFlag()
        self.needsReboot = needsReboot
    }

    /// Reads the turn of several nodes.
    init(roundFrom reader: inout PacketReader) throws(WireError) {
        try self.init(from: &reader, needsReboot: false)
        needsReboot = try reader.readFlag()
        for _ in 0..<(try reader.readNumber(upTo: Self.mostNameBytes)) { nodes.append(try reader.readName()) }
        guard nodes.count > 1, Self.fits(nodes) else { throw .badValue }
    }

    /// token · list · the first node · the risks that it accepts · whether the restart has ended
    ///
    /// With several nodes, this follows: whether it needs a reboot · how many other nodes · their names
    func write(to writer: inout ValueWriter) {
        writer.write(token)
        writer.write(list)
        writer.write(nodes[0])
        writer.write(
            number: Self.flags.enumerated().reduce(0) { accepted.contains($1.element) ? $0 | 1 << $1.offset : $0 })
        writer.write(isRestarted ? 1 : 0 as UInt8)
        guard nodes.count > 1 else { return }
        writer.write(needsReboot ? 1 : 0 as UInt8)
        writer.write(number: nodes.count - 1)
        for node in nodes.dropFirst() { writer.write(node) }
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
        guard let turn = active(.roll), turn.roll?.nodes.contains(node) == true, turn.age(at: now) < Roll.lease else {
            return end
        }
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
