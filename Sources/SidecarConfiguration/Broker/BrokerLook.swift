package import Cluster
import MusterAPI
import MusterText
import SWIM

/// The state of a broker as its adapter reports it: every replication group, in the broker's own names.
package struct BrokerLook: Hashable, Decodable, Sendable {
    /// One group.
    package struct Group: Hashable, Decodable, Sendable {
        /// The group's name in the broker, from the outermost name space to the innermost: `["/", "orders"]`.
        package var key: [String]
        /// How many replicas it should have; nil: the topics decide.
        package var wants: UInt64?
        /// The leader; nil if there is none.
        package var leader: String?
        /// The size of one replica in bytes, if that is known.
        package var bytes: UInt64?
        /// The partition's number, if `key` names only its topic.
        package var partition: UInt64?
        /// The member that the broker makes the leader again by itself.
        package var prefers: String?
        /// The members after the change that the broker is making now; nil if it changes nothing.
        package var becomes: [String]?
        /// How the members decide; nil: as ``Votes/atOnce``.
        package var votes: Votes?
        /// The members that do not vote yet, sorted.
        package var learners: [String] = []
        /// The members, sorted by name, and how far each is behind: 0: not at all; nil: unknown.
        package var members: [Member]
        /// How many replicas must be in sync for writes; nil: ``votes`` decides.
        package var needs: UInt64?
        /// The tags that a node must have to hold it, sorted.
        package var requires: [String] = []
        /// The members whose replicas lie on failed disks, sorted.
        package var failed: [String] = []
        /// The members in the broker's own order; nil if the order means nothing.
        package var order: [String]?
        /// A counter of the bytes that were written to it.
        package var written: UInt64?
        /// The bytes that are written to it per second, in an overview.
        package var traffic: UInt64?
        /// True if this node still has the files of a replica that the group has removed.
        package var hasLeftover: Bool?
        /// True if its replicas keep their messages only in memory.
        package var isVolatile: Bool?
        /// True if it takes no writes while a further replica catches up.
        package var copyStopsWrites: Bool?
        /// The size of the replica on this node while it is behind, in bytes.
        package var stored: UInt64?
        /// A number that rises whenever that replica stores something.
        package var position: UInt64?
        /// The names of the limits that its replicas count against, sorted.
        package var limits: [String] = []
        /// What a replica takes of a node's limit even while it is smaller, in bytes.
        package var reserves: UInt64?
        /// By member: the disk that has its replica, as an index of that node's ``Disks/list``.
        package var disks: [String: UInt8] = [:]
        /// By member: the size of a whole replica that is smaller than ``bytes``.
        package var sizes: [String: UInt64] = [:]

        /// How a group decides on its members.
        package enum Votes: String, Decodable, Hashable, Sendable, CaseIterable {
            /// By a majority, to which a new member belongs as soon as it is added.
            case atOnce = "at-once"
            /// By a majority, to which a new member belongs once it has caught up.
            case afterCopy = "after-copy"
            /// One member that holds everything is enough.
            case none
        }

        /// One member of a group.
        package struct Member: Hashable, Sendable {
            package var name: String
            package var lag: UInt64?

            package init(name: String, lag: UInt64?) {
                self.name = name
                self.lag = lag
            }
        }

        package init(key: [String], wants: UInt64? = nil, leader: String?, bytes: UInt64? = nil, members: [Member]) {
            self.key = key
            self.wants = wants
            self.leader = leader
            self.bytes = bytes
            self.members = members
        }

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case key, partition, wants, leader, prefers, bytes, becomes, votes, members, needs, requires, failed, order
            case written, traffic, leftover, volatile, limits, reserves, copyStopsWrites, stored, position, disks
            case learners, sizes
        }

        /// Decodes a group; keys that it does not have are refused.
        package init(from decoder: any Decoder) throws {
            try decoder.refuseUnknownKeys(besides: CodingKeys.self)
            let container = try decoder.container(keyedBy: CodingKeys.self)
            key = try container.decode([String].self, forKey: .key)
            wants = try container.decodeNumberIfPresent(forKey: .wants)
            leader = try container.decodeIfPresent(String.self, forKey: .leader)
            bytes = try container.decodeNumberIfPresent(forKey: .bytes)
            partition = try container.decodeNumberIfPresent(forKey: .partition)
            prefers = try container.decodeIfPresent(String.self, forKey: .prefers)
            becomes = try container.decodeIfPresent([String].self, forKey: .becomes)
            votes = try container.decodeWordIfPresent(forKey: .votes)
            learners = try container.decodeSetIfPresent(forKey: .learners) ?? []
            members = try container.decodeMembers(forKey: .members)
            needs = try container.decodeNumberIfPresent(forKey: .needs)
            requires = try container.decodeSetIfPresent(forKey: .requires) ?? []
            failed = try container.decodeSetIfPresent(forKey: .failed) ?? []
            order = try container.decodeIfPresent([String].self, forKey: .order)
            written = try container.decodeNumberIfPresent(forKey: .written)
            traffic = try container.decodeNumberIfPresent(forKey: .traffic)
            hasLeftover = try container.decodeIfPresent(Bool.self, forKey: .leftover)
            isVolatile = try container.decodeIfPresent(Bool.self, forKey: .volatile)
            copyStopsWrites = try container.decodeIfPresent(Bool.self, forKey: .copyStopsWrites)
            limits = try container.decodeSetIfPresent(forKey: .limits) ?? []
            reserves = try container.decodeNumberIfPresent(forKey: .reserves)
            stored = try container.decodeNumberIfPresent(forKey: .stored)
            position = try container.decodeNumberIfPresent(forKey: .position)
            disks = try container.decodeIfPresent([String: UInt8].self, forKey: .disks) ?? [:]
            sizes = try container.decodeIfPresent([String: UInt64].self, forKey: .sizes) ?? [:]
        }
    }

    /// The name of the broker that was asked, in its own words.
    package var node: String
    package var groups: [Group]
    /// Whether the broker leads nothing and takes no replicas now.
    package var isDrained = false
    /// Whether the node is drained only by a cordon, and still leads.
    package var isCordoned: Bool = false
    /// How many changes the adapter takes in one request.
    package var batch = 1
    /// How many replicas the broker holds that the adapter cannot see.
    package var hidden = 0
    /// Whether the adapter can stop a change that the broker is making.
    package var cancels = false
    /// Whether the adapter understands ``AdapterRequest/takeOver(_:)``.
    package var takesOver = false
    /// Whether each group is shown as its leader sees it.
    package var relays = false
    /// Whether ``groups`` and ``watched`` list those of the whole cluster.
    package var showsAll = false
    /// Whether the broker slows its copies down to a rate. False: it could, but the adapter may not ask it to.
    package var throttles: Bool?
    /// Whether the adapter understands ``AdapterRequest/check``.
    package var checks = false
    /// The other nodes that run but have not responded in time, sorted.
    package var late: [String] = []
    /// Why the broker's version cannot move replicas safely; nil if it can.
    package var unsafeMoves: String?
    /// Without ``disks``, whose groups have the broker's names.
    package var rules = BrokerRules()
    package var disks: Disks?
    package var watched: [Watched] = []
    /// All nodes; nil unless ``AdapterRequest/overview`` has asked for them, and the adapter knows that request.
    package var overview: BrokerOverview?
    /// The number by which the next request can refer to this look; nil if the adapter remembers none.
    package var mark: UInt64?
    /// The mark of an earlier look, if ``groups`` has only those that differ from that one; and the groups that are gone.
    package var since: UInt64?
    package var gone: [AdapterRequest.GroupName] = []
    /// Why the adapter could not read the broker's state; nil if it could.
    package var failure: String?

    package init(node: String, groups: [Group]) {
        self.node = node
        self.groups = groups
    }

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case node, groups, drained, batch, hidden, cancels, relays, failed, takesOver, tool
        case checks, watched, cluster, nodes, forget, forgetEach, rack, tags, room, alarms, failedDisks, unseen
        case overview, throttles, showsAll, remedies, flow, limits, mark, since, gone, run, recovery, resize
        case rackInferred, late, disks, unsafeMoves, cordoned
    }

    /// Decodes a look; keys that it does not have are refused.
    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        failure = try container.decodeIfPresent(String.self, forKey: .failed)
        guard failure == nil else {
            (node, groups) = ("", [])
            return
        }
        node = try container.decode(String.self, forKey: .node)
        groups = try container.decode([Group].self, forKey: .groups)
        isDrained = try container.decodeIfPresent(Bool.self, forKey: .drained) ?? false
        isCordoned = try container.decodeIfPresent(Bool.self, forKey: .cordoned) ?? false
        hidden = Int(Int32(clamping: try container.decodeNumberIfPresent(forKey: .hidden) ?? 0))
        cancels = try container.decodeIfPresent(Bool.self, forKey: .cancels) ?? false
        takesOver = try container.decodeIfPresent(Bool.self, forKey: .takesOver) ?? false
        relays = try container.decodeIfPresent(Bool.self, forKey: .relays) ?? false
        showsAll = try container.decodeIfPresent(Bool.self, forKey: .showsAll) ?? false
        rules.run = try container.decodeIfPresent(String.self, forKey: .run)
        late = try container.decodeSetIfPresent(forKey: .late) ?? []
        unsafeMoves = try container.decodeIfPresent(String.self, forKey: .unsafeMoves)
        mark = try container.decodeNumberIfPresent(forKey: .mark)
        since = try container.decodeNumberIfPresent(forKey: .since)
        gone = try container.decodeIfPresent([AdapterRequest.GroupName].self, forKey: .gone) ?? []
        throttles = try container.decodeIfPresent(Bool.self, forKey: .throttles)
        checks = try container.decodeIfPresent(Bool.self, forKey: .checks) ?? false
        watched = try container.decodeIfPresent([Watched].self, forKey: .watched) ?? []
        overview = try container.decodeIfPresent(BrokerOverview.self, forKey: .overview)
        rules.cluster = try container.decodeIfPresent(String.self, forKey: .cluster)
        rules.nodes = try container.decodeSetIfPresent(forKey: .nodes) ?? []
        rules.forget = try container.decodeIfPresent(String.self, forKey: .forget)
        rules.forgetEach = (try container.decodeIfPresent([String: String].self, forKey: .forgetEach) ?? [:])
            .sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }.map(BrokerRules.Removal.init)
        rules.remedies = try container.decodeIfPresent([String: String].self, forKey: .remedies)?
            .sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }.map(BrokerRules.Remedy.init)
        rules.recovery = try container.decodeIfPresent([Recovery].self, forKey: .recovery)?.map(\.procedure)
        rules.flow = try container.decodeIfPresent(BrokerRules.Flow.self, forKey: .flow)
        rules.limits = try container.decodeIfPresent([Limit].self, forKey: .limits)?.map(\.limit)
            .sorted { ($0.name, $0.node ?? "") < ($1.name, $1.node ?? "") }
        rules.tool = try container.decodeIfPresent(String.self, forKey: .tool)
        rules.resize = try container.decodeIfPresent(String.self, forKey: .resize)
        rules.rack = try container.decodeIfPresent(String.self, forKey: .rack)
        rules.isRackInferred = try container.decodeIfPresent(Bool.self, forKey: .rackInferred) ?? false
        rules.tags = try container.decodeSetIfPresent(forKey: .tags)
        rules.room = try container.decodeIfPresent(BrokerCondition.Room.self, forKey: .room).map(BrokerRules.Room.init)
        rules.alarms = try container.decodeSetIfPresent(forKey: .alarms) ?? []
        rules.failedDisks = try container.decodeSetIfPresent(forKey: .failedDisks) ?? []
        disks = try container.decodeIfPresent(Disks.self, forKey: .disks)
        rules.unseen = try container.decodeSetIfPresent(forKey: .unseen) ?? []
        let batch = try container.decodeNumberIfPresent(forKey: .batch) ?? 1
        guard (1...BrokerLook.largestBatch).contains(batch) else {
            throw DecodingError.dataCorruptedError(
                forKey: .batch, in: container,
                debugDescription: "expected a number from 1 to \(BrokerLook.largestBatch)")
        }
        self.batch = Int(batch)
    }
}

extension BrokerLook {
    /// The most parts of a group's key.
    package static let longestKey = 8
    /// The most replicas that a group may want.
    package static let largestFactor: UInt64 = 64
    /// The highest number of a partition.
    static let largestPartition = UInt64(Int32.max)
    /// The most changes in one request.
    private static let largestBatch: UInt64 = 1_000

    /// Refuses impossible values. One mistake makes the whole report invalid.
    package func check() throws(ContractViolation) {
        try checkHeading()
        try check(groups.indices)
        try check(watched: watched.indices)
    }

    /// Refuses impossible groups among those with these indices.
    package func check(_ places: some Sequence<Int>) throws(ContractViolation) {
        for index in places {
            let group = groups[index]
            do throws(ContractViolation) {
                try group.check()
            } catch {
                throw ContractViolation("groups[\(index)].\(error.place)", error.problem)
            }
            // Otherwise ["/", "orders"] and ["orders"] would be shown under the same name.
            guard group.key.count == groups[0].key.count else {
                throw ContractViolation(
                    "groups[\(index)].key", "expected \(groups[0].key.count) strings, as in the first group")
            }
            guard (group.partition == nil) == (groups[0].partition == nil) else {
                throw ContractViolation("groups[\(index)].partition", "expected in all groups or in none")
            }
        }
    }

    /// Checks the name that a broker uses for one of its nodes.
    static func check(name: String, at place: String) throws(ContractViolation) {
        guard (1...255).contains(name.utf8.count), name.isPrintable else {
            throw ContractViolation(place, "expected a node's name: 1 to 255 bytes of printable text")
        }
    }
}

extension BrokerLook.Group {
    fileprivate func check() throws(ContractViolation) {
        guard (1...BrokerLook.longestKey).contains(key.count), !key.contains("") else {
            throw ContractViolation("key", "expected 1 to \(BrokerLook.longestKey) strings, none of them empty")
        }
        guard bytes ?? 0 <= BrokerContract.largestNumber else {
            throw ContractViolation("bytes", "more than \(BrokerContract.largestNumber)")
        }
        guard (1...BrokerContract.largestGroup).contains(members.count) else {
            throw ContractViolation("members", "expected 1 to \(BrokerContract.largestGroup) members")
        }
        // The present number of members is no substitute: a member may be missing just now, and the group would stay
        // one short for good.
        guard let wants, (1...BrokerLook.largestFactor).contains(wants) else {
            throw ContractViolation("wants", "expected a number from 1 to \(BrokerLook.largestFactor)")
        }
        guard partition ?? 0 <= BrokerLook.largestPartition else {
            throw ContractViolation("partition", "more than \(BrokerLook.largestPartition)")
        }
        for member in members { try BrokerLook.check(name: member.name, at: "members") }
        if let leader { try BrokerLook.check(name: leader, at: "leader") }
        if let prefers { try BrokerLook.check(name: prefers, at: "prefers") }
        guard needs != 0 else { throw ContractViolation("needs", "expected a number from 1") }
        try BrokerLook.check(texts: requires, most: BrokerLook.mostLabels, longest: 255, at: "requires")
        try BrokerLook.check(texts: limits, most: BrokerLook.mostLabels, longest: 255, at: "limits")
        guard failed.allSatisfy({ name in members.contains { $0.name == name } }) else {
            throw ContractViolation("failed", "expected only members of the group")
        }
        guard learners.allSatisfy({ name in name != leader && members.contains { $0.name == name } }),
            learners.count < members.count
        else { throw ContractViolation("learners", "expected some members of the group, and not its leader") }
        if let order, order.count != members.count || !members.allSatisfy({ order.contains($0.name) }) {
            throw ContractViolation("order", "expected each member once")
        }
        guard let becomes else { return }
        guard (1...BrokerContract.largestGroup).contains(becomes.count), Set(becomes).count == becomes.count else {
            throw ContractViolation("becomes", "expected 1 to \(BrokerContract.largestGroup) members, each once")
        }
        for name in becomes { try BrokerLook.check(name: name, at: "becomes") }
    }
}
