package import Cluster
package import MusterAPI
import MusterText
import SWIM

extension BrokerLook {
    /// One group that Muster watches and never moves.
    package struct Watched: Hashable, Decodable, Sendable {
        package var kind: String
        package var key: [String]
        /// The leader; nil if there is none.
        package var leader: String?
        /// The members, sorted by name.
        package var members: [Group.Member]
        /// Whether the members are shown as the leader sees them.
        package var isRelayed: Bool
        /// How many members must be in sync; nil: a majority.
        package var needs: UInt64?
        /// How many members it should have; nil: those that it has.
        package var wants: UInt64?
        /// Whether the adapter can make the leader step down.
        package var handsOver: Bool

        /// A group as its leader sees it.
        init(kind: String, key: [String], leader: String?, members: [Group.Member], needs: UInt64? = nil) {
            (self.kind, self.key, self.leader, self.members, self.needs) = (kind, key, leader, members, needs)
            (isRelayed, handsOver) = (true, false)
        }

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case kind, key, leader, members, relayed, needs, wants, handsOver
        }

        /// Decodes a group; keys that it does not have are refused.
        package init(from decoder: any Decoder) throws {
            try decoder.refuseUnknownKeys(besides: CodingKeys.self)
            let container = try decoder.container(keyedBy: CodingKeys.self)
            kind = try container.decode(String.self, forKey: .kind)
            key = try container.decode([String].self, forKey: .key)
            leader = try container.decodeIfPresent(String.self, forKey: .leader)
            members = try container.decodeMembers(forKey: .members)
            isRelayed = try container.decodeIfPresent(Bool.self, forKey: .relayed) ?? false
            needs = try container.decodeNumberIfPresent(forKey: .needs)
            wants = try container.decodeNumberIfPresent(forKey: .wants)
            handsOver = try container.decodeIfPresent(Bool.self, forKey: .handsOver) ?? false
        }
    }

    /// A ``BrokerLimit`` as adapters write it.
    struct Limit: Decodable {
        let limit: BrokerLimit

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case name, node, capacity, free, remedy
        }

        init(from decoder: any Decoder) throws {
            try decoder.refuseUnknownKeys(besides: CodingKeys.self)
            let container = try decoder.container(keyedBy: CodingKeys.self)
            limit = BrokerLimit(
                name: try container.decode(String.self, forKey: .name),
                node: try container.decodeIfPresent(String.self, forKey: .node),
                capacity: try container.decodeNumber(forKey: .capacity),
                free: try container.decodeNumber(forKey: .free),
                remedy: try container.decodeIfPresent(String.self, forKey: .remedy))
        }
    }

    /// The most watched groups in a look.
    package static let mostWatched = 1_000_000
    /// The most members of a watched group. Every node of a broker may belong to its quorum.
    fileprivate static let largestWatched = 4_096
    /// The longest text in a watched group's key, and the longest path, phrase or command, in bytes.
    fileprivate static let longestText = 4_096
    /// The most tags, alarms or failed disks of a node, and the most tags that a group may require.
    static let mostLabels = 256
    private static let mostUnseen = 20
    private static let mostLimits = 100_000

    /// Refuses impossible values of everything but the groups and the watched groups.
    package func checkHeading() throws(ContractViolation) {
        try Self.check(name: node, at: "node")
        for (place, text, longest) in [
            ("cluster", rules.cluster, 255), ("rack", rules.rack, 255), ("forget", rules.forget, Self.longestText),
            ("tool", rules.tool, Self.longestText), ("resize", rules.resize, Self.longestText),
        ] {
            if let text { try Self.check(text: text, longest: longest, at: place) }
        }
        try Self.check(texts: rules.nodes, most: BrokerDescription.mostHosts, longest: 255, at: "nodes")
        try Self.check(
            texts: rules.forgetEach.map(\.command), most: Self.mostLabels, longest: Self.longestText, at: "forgetEach")
        try Self.check(
            texts: rules.remedies?.map(\.command) ?? [], most: Self.mostLabels, longest: Self.longestText,
            at: "remedies")
        let recovery = rules.recovery ?? []
        for texts in [recovery.map(\.action), recovery.compactMap(\.risk), recovery.compactMap(\.command)] {
            try Self.check(texts: texts, most: Self.mostLabels, longest: Self.longestText, at: "recovery")
        }
        try Self.check(texts: rules.tags ?? [], most: Self.mostLabels, longest: 255, at: "tags")
        try Self.check(texts: late, most: Self.mostLabels, longest: 255, at: "late")
        try Self.check(texts: unsafeMoves.map { [$0] } ?? [], most: 1, longest: 255, at: "unsafeMoves")
        let limits = rules.limits ?? []
        try Self.check(texts: limits.map(\.name), most: Self.mostLimits, longest: 255, at: "limits")
        try Self.check(texts: limits.compactMap(\.node), most: Self.mostLimits, longest: 255, at: "limits")
        try Self.check(texts: limits.compactMap(\.remedy), most: Self.mostLimits, longest: 255, at: "limits")
        guard since != nil || gone.isEmpty else { throw ContractViolation("gone", "expected only together with since") }
        guard gone.allSatisfy({ !$0.key.isEmpty && $0.partition ?? 0 <= Self.largestPartition }) else {
            throw ContractViolation("gone", "expected the key and the partition of each group")
        }
        try rules.checkTroubles()
        try disks?.check()
        try Self.check(texts: rules.unseen, most: Self.mostUnseen, longest: Self.longestText, at: "unseen")
    }

    /// Refuses impossible watched groups among those with these indices.
    package func check(watched places: some Sequence<Int>) throws(ContractViolation) {
        guard watched.count <= Self.mostWatched else {
            throw ContractViolation("watched", "more than \(Self.mostWatched) groups")
        }
        for index in places {
            do throws(ContractViolation) {
                try watched[index].check()
            } catch {
                throw ContractViolation("watched[\(index)].\(error.place)", error.problem)
            }
        }
    }

    private static func check(text: String, longest: Int, at place: String) throws(ContractViolation) {
        guard (1...longest).contains(text.utf8.count), text.isPrintable else {
            throw ContractViolation(place, "expected 1 to \(longest) bytes of printable text")
        }
    }

    static func check(texts: [String], most: Int, longest: Int, at place: String) throws(ContractViolation) {
        guard texts.count <= most else { throw ContractViolation(place, "more than \(most) strings") }
        for text in texts { try check(text: text, longest: longest, at: place) }
    }
}

extension BrokerLook.Watched {
    fileprivate func check() throws(ContractViolation) {
        guard (1...32).contains(kind.utf8.count), kind.utf8.allSatisfy("abcdefghijklmnopqrstuvwxyz -".utf8.contains)
        else {
            throw ContractViolation("kind", "expected a noun of 1 to 32 lower-case letters, spaces and hyphens")
        }
        guard (1...BrokerLook.longestKey).contains(key.count),
            key.allSatisfy({ (1...BrokerLook.longestText).contains($0.utf8.count) })
        else {
            throw ContractViolation(
                "key", "expected 1 to \(BrokerLook.longestKey) strings of 1 to \(BrokerLook.longestText) bytes")
        }
        guard (1...BrokerLook.largestWatched).contains(members.count) else {
            throw ContractViolation("members", "expected 1 to \(BrokerLook.largestWatched) members")
        }
        for (place, count) in [("needs", needs), ("wants", wants)]
        where !(1...UInt64(BrokerLook.largestWatched)).contains(count ?? 1) {
            throw ContractViolation(place, "expected a number from 1 to \(BrokerLook.largestWatched)")
        }
        for member in members { try BrokerLook.check(name: member.name, at: "members") }
        if let leader { try BrokerLook.check(name: leader, at: "leader") }
    }
}

extension BrokerRules {
    /// The rules of a broker that was written for Muster.
    package init(_ condition: BrokerCondition) throws(ContractViolation) {
        self.init()
        room = condition.room.map(Room.init)
        (alarms, failedDisks) = (condition.alarms?.asSet ?? [], condition.failedDisks?.asSet ?? [])
        try checkTroubles(at: "condition.")
    }

    fileprivate func checkTroubles(at place: String = "") throws(ContractViolation) {
        let (most, longest) = (BrokerLook.mostLabels, BrokerLook.longestText)
        try BrokerLook.check(texts: alarms, most: most, longest: 255, at: place + "alarms")
        try BrokerLook.check(texts: failedDisks, most: most, longest: longest, at: place + "failedDisks")
    }
}

extension BrokerRules.Room {
    init(_ room: BrokerCondition.Room) { self.init(capacity: room.capacity, free: room.free, reserve: room.reserve) }
}

extension [String] {
    /// Sorted, and each text once.
    fileprivate var asSet: [String] { Set(self).sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) } }
}

extension KeyedDecodingContainer {
    /// Decodes the members of a group with their lags, sorted by name.
    func decodeMembers(forKey key: Key) throws -> [BrokerLook.Group.Member] {
        let lags = try nestedContainer(keyedBy: AnyKey.self, forKey: key)
        return try lags.allKeys.map { .init(name: $0.stringValue, lag: try lags.decodeNumberIfPresent(forKey: $0)) }
            .sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
    }

    /// Decodes a list whose order means nothing: sorted, and each text once. Nil if it is missing or null.
    func decodeSetIfPresent(forKey key: Key) throws -> [String]? {
        try decodeIfPresent([String].self, forKey: key)?.asSet
    }
}
