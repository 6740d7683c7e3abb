import Cluster
import Placement
import SWIM

/// The replication group of one partition, with the complete state of all its replicas.
///
/// It behaves like a Raft group without the Raft protocol. There is one committed configuration. Only a leader that
/// reaches a majority of the voters can change it. Replicas learn of the change while they reach the leader. The log is
/// a number of bytes, and each replica holds a prefix of it.
struct ReplicaGroup {
    /// The replica of one node.
    struct Replica {
        /// The index of the node.
        var node: Int
        /// The bytes that it holds.
        var bytes: UInt64
        /// The latest configuration that the replica knows.
        var known: GroupConfiguration
        /// Which of the broker's disks has it; nil if there is only one.
        var disk: Int?
        /// Its disk was lost, and the data has not been copied again. It does not know how it voted.
        var isBlank = false
        /// In addition, its broker does not know yet that it should have this replica.
        var isUnknown: Bool { isBlank && known.index == 0 }
        /// It was complete at some time.
        var wasWhole = false
        /// It is out of sync when the run begins, and stays so until the first fault.
        var startsBehind = false
        /// Its process has stopped, although its broker runs.
        var isStopped = false
        /// Since when it has not heard from the leader; nil if it does.
        var leaderLostAt: UInt64?
        /// All bytes that were copied to it. Unlike ``bytes``, this never falls.
        var received: UInt64 = 0
        /// The bytes that the leader has deleted while this replica could not hear of it.
        var undeleted: UInt64 = 0
        /// When its current catch-up first and last received bytes; nil if it is complete, or has received none.
        var receiving: ClosedRange<UInt64>?
    }

    /// A durable consumer with one replica.
    struct LoneConsumer {
        /// The node that had it first, and gives it its name.
        let origin: Int
        var holder: Int
    }

    /// The partition.
    let partition: PartitionID
    /// How many replicas it should have.
    var replicationFactor: Int
    /// The configured minimum of replicas in sync; nil: the brokers do not tell.
    var minimum: Int?
    /// Whether writes need no more replicas than the group has, including those that are being added.
    var capsMinimum = false
    /// How many replicas must be in sync for writes now.
    var needs: Int? { capsMinimum ? minimum.map { min($0, max(1, configuration.voters.count)) } : minimum }
    /// The only nodes that may hold it, as an index of ``Scenario/BrokerModel/confinements``.
    var confinement: Int?
    /// The numbers of replicas that operators have ordered.
    var orderedReplicas: [Int] = []
    /// The members with which an application has created it.
    var firstMembers: [MemberID] = []
    /// The bytes of one full replica: the end of the leader's log.
    var size: UInt64
    /// How much of the log is acknowledged. Every leader must have this part.
    ///
    /// The initial data counts as acknowledged.
    var committed: UInt64
    /// How many bytes were written to it; nil if the brokers do not count them.
    var written: UInt64?
    /// When one of its replicas last received copied data.
    var copiedAt: UInt64?
    /// The limit for copying a replica that the last step set, in bytes per second; nil: none.
    var rateLimit: UInt64?
    /// The last step that was sent when the majority was gone and the coordinator could not know.
    var hastyStep: ReplicaStep?
    /// The committed configuration. Index 0: the group was not created yet.
    var configuration = GroupConfiguration(index: 0, epoch: 0, voters: [])
    /// The members to which a foreign broker is changing the group; empty if it is not changing.
    var upcoming: [MemberID] = []
    /// The members of a group like RabbitMQ's that get their vote once they have caught up.
    var nonVoters: [MemberID] = []
    /// The members that count for a majority.
    var electors: [MemberID] {
        nonVoters.isEmpty ? configuration.voters : configuration.voters.filter { !nonVoters.contains($0) }
    }
    /// The members that this change adds, and whether Muster has asked for it.
    var joiners: [MemberID] = []
    var isMustersChange = false
    /// Whether that change is being stopped now, so that the group gets its former members back.
    var isRestoring = false
    /// Whether its leader has got the leadership from Muster, rather than by an election.
    var isLeaderChosen = false
    /// Until when the brokers show no leader, because it has just changed.
    var electedAt: UInt64 = 0
    /// Until when its leader has not heard from the other members, because it is new.
    var formedAt: UInt64 = 0
    /// How many members an operator has added by hand. They may stay until a proposal is approved.
    var grownBy = 0
    /// Whether the adapters cannot see it.
    var isHidden = false
    /// The preferred leader, to which the broker returns the lead.
    var preferred: MemberID?
    /// The list of replicas that such a broker was last given.
    var assigned: [MemberID] = []
    /// The voters in the order of that list, the preferred one first; nil if the broker keeps no list.
    var replicaList: [MemberID]? {
        guard let preferred else { return nil }
        let voters =
            assigned.filter(configuration.voters.contains) + configuration.voters.filter { !assigned.contains($0) }
        return voters.filter { $0 == preferred } + voters.filter { $0 != preferred }
    }
    /// Since when another member has led although the preferred one could.
    var standInSince: UInt64?
    /// Whether a new list has put the preferred member first, and that has not led yet.
    var awaitsElection = false
    /// When the last learner was added.
    var learnerSince: UInt64 = 0
    /// The voters that were or seemed available when the last voter was added.
    var availableAtJoin: [MemberID] = []
    /// The members that have joined since it last had no voter too many.
    var newcomers: [MemberID] = []
    /// By node: whether it was to get no replicas when the last member joined.
    var passedOverAtJoin: [Bool] = []
    /// Whether it should exist: Muster manages it, or an application has created it and not deleted it.
    var isWanted = true
    /// One exists only while its holder is a voter.
    var loneConsumers: [LoneConsumer] = []
    /// The replicas, ordered by node.
    var replicas: [Replica] = []

    init(partition: PartitionID, replicationFactor: Int, size: UInt64) {
        self.partition = partition
        self.replicationFactor = replicationFactor
        self.size = size
        committed = size
    }

    /// Whether the group was created.
    var exists: Bool { configuration.index > 0 }

    /// The replica of a node, if it has one.
    func replica(at node: Int) -> Replica? {
        replicas.first { $0.node == node }
    }

    /// Whether the replica of a node is complete.
    func isCaughtUp(_ node: Int) -> Bool {
        replica(at: node)?.bytes == size
    }

    /// Whether the replica of a node is complete, and runs if its broker does.
    func isServing(_ node: Int) -> Bool {
        replica(at: node).map { $0.bytes == size && !$0.isStopped } ?? false
    }

    /// Gives a node an empty replica unless it has one.
    mutating func addReplica(at node: Int) {
        guard replica(at: node) == nil else { return }
        let place = replicas.firstIndex { $0.node > node } ?? replicas.count
        replicas.insert(Replica(node: node, bytes: 0, known: configuration), at: place)
    }

    /// Raises ``committed`` to what a majority of the voters holds.
    ///
    /// - Parameter voters: the nodes of the voters.
    mutating func acknowledge(voters: [Int]) {
        guard committed < size else { return }
        let held = voters.map { replica(at: $0)?.bytes ?? 0 }.sorted(by: >)
        guard !held.isEmpty else { return }
        committed = max(committed, held[held.count / 2])
    }
}
