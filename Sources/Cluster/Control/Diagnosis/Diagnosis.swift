import Placement
import SWIM

/// The coordinator's judgement of one partition. The planner's input, the next step and `status` all read it.
struct Diagnosis: Equatable, Codable {
    /// What the replicas need: the first case that applies.
    enum Need: Equatable, Codable {
        /// So many voters are lost permanently that no change can be committed.
        case stranded(survivors: Int)
        /// The broker is reassigning the partition.
        case followBroker
        /// Another group with these voters holds the same partition. Any change could overwrite one of them.
        case resolveDuplicate([MemberID])
        /// Too few voters answer to commit a change, and others may return.
        case awaitQuorum(answering: Int)
        /// The leader is lost, and no voter is in sync to take over.
        case awaitLeader
        /// A replica is lost or missing.
        case repair
        case none
    }

    /// When Muster has to find another leader.
    enum LeaderChange: Comparable, Codable {
        case none
        /// A small partition is drained from its leader, and the reassignment will replace that one at no further cost.
        case withMove
        case now
    }

    struct Replica: Equatable, Codable {
        enum Role: Codable {
            case voter
            case learner
            /// Its node still reports it, although it has left the group.
            case leftover
        }

        let id: MemberID
        let role: Role
        /// A replica that its node does not report is unknown at first, unreached after `stabilize`, and failed after
        /// `recover_after`. A restarted broker may report before it has opened its logs, and a report may get lost.
        var condition: ReplicaCondition
        /// Since when its node has reported other replicas, and not this one.
        var missingSince: Instant?
        var presence = NodeDiagnosis.Presence.present
        /// Whether the planner sees its node as dead.
        var isNodeLost = false
        /// Whether the planner may count on it.
        var isPlaced = true

        /// Whether it is in sync or behind, or has been unknown only for a moment.
        var isAnswering: Bool { condition <= .unknown }
        var isLost: Bool { isNodeLost || condition == .failed }
    }

    let id: PartitionID
    let group: GroupConfiguration
    /// The voters in the group's order, then the learners, then the leftovers.
    var replicas: [Replica]
    var voting = ReplicaReport.Voting.promoted
    var replicationFactor = 0
    var minInSync: Int?
    var phase = GroupPhase.established
    var bytes: UInt64 = 0
    /// The member to which the broker returns the leadership by itself.
    var preferredLeader: MemberID?
    /// The voters after the reassignment that the broker is making by itself; empty if it makes none.
    var upcomingVoters: [MemberID] = []
    /// The voters that an interrupted move has not removed.
    var surplusVoters: [MemberID] = []
    /// The members that have joined for a change that is not complete, as far as the reports tell.
    var copies: [MemberID] = []

    /// ``ReplicaReport/nonVoters``
    var nonVoters: [MemberID]?

    /// Whether the broker refuses any list of replicas that keeps all voters, even in another order.
    var hasUnlistableVoter: Bool = false

    /// What only absent voters hold, unless its loss is accepted. No step removes those voters.
    @Indirect var soleCopies: SoleCopies?
    /// Whether one of them would be replaced otherwise.
    var awaitsHolder: Bool = false

    var need = Need.none
    var leaderChange = LeaderChange.none
    /// How many followers are behind for another reason than a reassignment.
    var laggards = 0
    var elections = Elections()
    /// When time alone changes the diagnosis.
    var recheckAt: Instant?
    /// The replicas that are out of sync although their brokers run.
    var progress: [ReplicaProgress] = []
    /// The bytes per second that are written to it, if that is known and a reassignment has to catch up with them.
    var writes: UInt64?
    /// When time alone changes one of them. All progress postpones that, so unlike ``recheckAt`` it calls for no new plan.
    var progressCheckAt: Instant?

    // MARK: - Replicas

    /// Nil if the member is neither a voter nor a learner.
    subscript(id: MemberID) -> Replica? { replicas.first { $0.id == id && $0.role != .leftover } }

    var voters: ArraySlice<Replica> { replicas.prefix(group.voters.count) }

    func progress(of id: MemberID) -> ReplicaProgress? { progress.first { $0.member == id } }

    func isAdvancing(_ id: MemberID) -> Bool { progress(of: id)?.state == .advancing }

    /// How many of the replicas that are behind the planner has to replace.
    var givenUpCount: Int { progress.count { self[$0.member]?.isPlaced == false } }

    var followersInSync: Int { voters.count { $0.condition == .inSync && $0.id != group.leader } }

    func isInSync(_ id: MemberID) -> Bool { self[id]?.condition == .inSync }
    func isAnswering(_ id: MemberID) -> Bool { self[id]?.isAnswering ?? false }
    func isCatchingUp(_ id: MemberID) -> Bool { isAnswering(id) && !isInSync(id) }

    /// The voters that the broker's reassignment removes, or that an interrupted move was to remove.
    var reportedLeavers: [MemberID] {
        upcomingVoters.isEmpty ? surplusVoters : group.voters.filter { !upcomingVoters.contains($0) }
    }

    // MARK: - The group

    /// Whether new members copy before they vote. Muster also names the leaders of such groups.
    var hasLearners: Bool { voting == .promoted }

    /// Whether it tolerates fewer failures while a replica is copied, because the new member votes before it has any data.
    ///
    /// Three replicas survive one failure. With a fourth voter that is still empty, all three are needed. If the old replica
    /// goes first instead, both others are.
    var isWeakenedByCopies: Bool { voting == .atOnce && nonVoters == nil }

    func hasVote(_ id: MemberID) -> Bool { group.voters.contains(id) && nonVoters?.contains(id) != true }

    /// How many of the members that vote now meet a condition.
    func votes(where isIncluded: (Replica) -> Bool = { _ in true }) -> Int {
        voters.count { nonVoters?.contains($0.id) != true && isIncluded($0) }
    }

    var standing: GroupStanding<MemberID> { standing(with: group.voters) }

    /// How the group would be with other voters. A new one has no data yet.
    func standing(with voters: [MemberID]) -> GroupStanding<MemberID> {
        GroupStanding(
            voters: voters.map { .init(node: $0, condition: self[$0]?.condition ?? .catchingUp) }, leader: group.leader,
            replicationFactor: replicationFactor > 0 ? replicationFactor : voters.count,
            voting: voting, minInSync: minInSync, phase: phase,
            nonVoters: nonVoters.map { $0 + voters.filter { self[$0] == nil } })
    }

    /// Whether enough voters answer to commit a change. Without votes, that takes one replica in sync.
    var hasQuorum: Bool {
        guard voting != .none else { return standing.canDecide }
        return votes(where: \.isAnswering) >= votes().majority
    }

    var isLed: Bool { group.leader.map(isAnswering) ?? false }

    /// Whether the broker would erase a sole copy if the group had only these members.
    func losesData(keeping members: [MemberID]) -> Bool { soleCopies?.holders.allSatisfy(members.contains) == false }

    var lacksReplica: Bool { need == .repair || standing.isUnderReplicated }
}
