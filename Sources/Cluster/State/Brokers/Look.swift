package import Placement

/// The state of a broker that does not know Muster, in the broker's own names.
package struct Look: Hashable, Codable, Sendable {
    /// One replication group.
    package struct Group: Hashable, Codable, Sendable {
        /// Muster's name for it.
        package var partition: PartitionID
        /// The broker's name for it, which a change repeats.
        package var key: [String] = []
        /// Whether the key names only the topic, so that a change also needs the partition's number.
        package var isNumbered = false
        /// How many replicas it should have.
        package var wants: Int
        /// The leader; nil if there is none.
        package var leader: String?
        /// The size of one replica in bytes.
        package var bytes: UInt64 = 0
        /// The member that the broker makes the leader again by itself.
        package var prefers: String?
        /// The members after the change that the broker is making now; nil if it changes nothing.
        package var becomes: [String]?
        package var voting = ReplicaReport.Voting.atOnce
        /// The members that vote only once they have caught up, sorted; nil if every new member votes immediately.
        package var nonVoters: [String]?
        /// The members, sorted by name.
        package var members: [Member]
        /// Their names in the order in which the broker elects them; nil if it has none, or does not tell.
        package var order: [String]?
        /// How many replicas must be in sync for writes; nil: ``voting`` decides. It may be more than the group has.
        package var needs: Int?
        /// The tags that a node must have to hold it, sorted.
        package var requires: [String] = []
        /// The members whose replicas lie on failed disks, sorted. Their lag is nil.
        package var failed: [String] = []
        /// ``ReplicaReport/written``
        package var written: UInt64?
        /// True if this node still has the files of a replica that the group has removed.
        package var hasLeftover: Bool?
        /// True if its replicas keep their messages only in memory.
        package var isVolatile: Bool?
        /// True if it takes no writes while a further replica catches up.
        package var copyStopsWrites: Bool?
        /// The size of the replica on this node while it is behind; nil if only its lag tells how far it is.
        package var stored: UInt64?
        /// A number that rises whenever that replica stores something; nil if ``stored`` serves for that.
        package var position: UInt64?
        /// The names of the limits that its replicas count against; nil if there are none.
        package var limits: [String]?
        /// What a replica takes of a node's limit even while it is smaller, in bytes.
        package var reserves: UInt64?

        package init(_ partition: PartitionID, wants: Int, leader: String?, members: [Member]) {
            self.partition = partition
            self.wants = wants
            self.leader = leader
            self.members = members
        }

        func member(_ name: String) -> Member? { members.first { $0.name == name } }

        /// The size of a member's whole replica.
        package func bytes(of member: Member) -> UInt64 { min(bytes, member.bytes ?? bytes) }
    }

    /// One member of a group.
    package struct Member: Hashable, Codable, Sendable {
        package var name: String
        /// How far it is behind; nil: the broker does not reach it, or does not know.
        package var lag: UInt64?
        /// The disk that has its replica, as an index of that broker's ``BrokerDisks/list``; nil if that is not known.
        package var disk: UInt8?
        /// The size of its replica, if that is whole and yet smaller than the group's, as with tiered storage.
        var bytes: UInt64?

        package init(name: String, lag: UInt64?, disk: UInt8? = nil, bytes: UInt64? = nil) {
            self.bytes = bytes
            self.name = name
            self.lag = lag
            self.disk = disk
        }
    }

    /// What a look says about the broker as a whole, and seldom changes. After a change every report is made again.
    package struct Heading: Hashable, Codable, Sendable {
        /// The broker's own name.
        package var node: String
        /// Whether the broker leads nothing and takes no replicas now.
        package var isDrained = false
        /// ``NodeAttributes/isBrokerCordoned``
        package var isCordoned: Bool = false
        /// How many replicas the broker holds that the look does not show.
        package var hidden = 0
        /// How many changes the adapter takes at once.
        package var batch = 1
        /// Whether the adapter can stop a change that the broker is making.
        package var cancels = false
        /// True if the adapter can make its node lead the watched groups that it can hand over.
        package var takesOver: Bool?
        /// Whether each group is shown as its leader sees it, even if this broker does not lead it.
        package var relays = false
        /// ``BrokerFacts/throttles``
        package var throttles: Bool?
        /// True if the look lists all groups and watched groups of the cluster, not only those of its node.
        package var showsAll: Bool?
        /// The other brokers that run but have not responded in time, sorted; nil if there are none. What the look says of
        /// their replicas, and of the groups that they lead, is from an earlier response.
        package var late: [String]?
        /// ``BrokerFacts/unsafeMoves``
        package var unsafeMoves: String?
        /// Whether the node has found that the broker belongs to another cluster. No adapter says this.
        var isOfOtherCluster = false

        package init(node: String) { self.node = node }
    }

    package var heading: Heading
    /// In the order of their partitions, one for each.
    package var groups: [Group]
    package var rules: BrokerRules
    /// In the order of their IDs, one for each.
    package var watched: [WatchedGroup]

    package init(_ heading: Heading, groups: [Group], rules: BrokerRules = BrokerRules(), watched: [WatchedGroup] = [])
    {
        self.heading = heading
        self.groups = groups
        self.rules = rules
        self.watched = watched
    }

    /// What is left of the look if the broker belongs to another cluster. Its groups may have the names of this
    /// cluster's groups, so they are only counted.
    var ofOtherCluster: Look {
        var look = Look(heading, groups: [], rules: rules)
        look.heading.hidden += groups.count { $0.member(heading.node) != nil }
        (look.heading.isOfOtherCluster, look.rules.nodes) = (true, [])
        return look
    }

    /// The nodes that the broker names anywhere, with or without agents. A name can occur several times. O(replicas).
    var namedNodes: [String] {
        rules.nodes + (groups.flatMap(\.members) + watched.flatMap(\.members)).map(\.name)
    }

    /// The place of a partition's group. O(log *n*).
    func place(of partition: PartitionID) -> Int? {
        let place = groups.partitioningIndex { $0.partition >= partition }
        return place < groups.count && groups[place].partition == partition ? place : nil
    }
}
