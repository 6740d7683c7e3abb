import Placement
import SWIM

/// Replicas and leads that a broker refuses to give to a member. The next plan uses another member for that partition.
///
/// The member is not blamed: the broker may have a rule for this one group. So it still gets other replicas, and this
/// one, too, if there is no other place.
struct RefusedTargets: Codable {
    struct Item: Codable {
        var partition: PartitionID
        var member: MemberID
        /// Whether it was to lead, rather than to get a replica.
        var isLead: Bool
        /// The broker's reason.
        var text: String
        fileprivate var generation: UInt64
        fileprivate var since: Instant
        /// Whether the refusal has lasted. Many end by themselves, because the step was made from an old report.
        fileprivate var isFirm = false
        /// When it is forgotten, so that the broker is asked again.
        var until: Instant
    }

    /// In the order of the partitions.
    private var items: [Item] = []

    /// The refusals that plans heed.
    var firm: [Item] { items.filter(\.isFirm) }

    /// Whether plans heed a refusal to let a member lead a partition.
    func refusesLead(of partition: PartitionID, to member: MemberID) -> Bool {
        place(of: partition, member, isLead: true).map { items[$0].isFirm } ?? false
    }

    private func place(of partition: PartitionID, _ member: MemberID, isLead: Bool) -> Int? {
        let first = items.partitioningIndex { $0.partition >= partition }
        return items[first...].prefix { $0.partition == partition }
            .firstIndex { $0.member == member && $0.isLead == isLead }
    }

    /// Notes what the broker says to a step. Returns whether plans heed its refusal from now on.
    ///
    /// - Parameter patience: how much longer than usual the refusal has to last for that.
    mutating func note(
        _ step: ReplicaStep, refusal: String?, _ configuration: ClusterConfiguration, patience: Nanoseconds = 0,
        at now: Instant
    ) -> Bool {
        guard let (member, isLead) = step.target else { return false }
        let place = place(of: step.partition, member, isLead: isLead)
        if let place, items[place].isFirm { return false }
        // The agent asks again only at its next poll, and a replica's second choice may be in a worse rack.
        let delay = configuration.stabilize.multipliedSaturating(by: isLead ? 1 : 2)
        if let place, refusal != nil, items[place].generation == step.generation {
            items[place].isFirm = now >= items[place].since + delay + patience
            return items[place].isFirm
        }
        if let place { items.remove(at: place) }
        guard let refusal else { return false }
        items.insert(
            Item(
                partition: step.partition, member: member, isLead: isLead, text: refusal, generation: step.generation,
                since: now, until: now + delay + patience + configuration.stallAfter),
            at: items.partitioningIndex { $0.partition > step.partition })
        return false
    }

    /// The partitions with any refusal, in order.
    var partitions: [PartitionID] { items.map(\.partition) }

    /// Forgets a partition's refusals. Returns whether plans heeded any of them.
    mutating func forget(_ partition: PartitionID) -> Bool {
        defer { items.removeAll { $0.partition == partition } }
        return items.contains { $0.partition == partition && $0.isFirm }
    }

    /// Forgets old refusals. Returns whether plans heeded any of them.
    mutating func advance(to now: Instant) -> Bool {
        defer { items.removeAll { $0.until <= now } }
        return items.contains { $0.until <= now && $0.isFirm }
    }
}

extension ReplicaStep {
    /// The member that is to get a replica or the lead; nil if the step gives nothing.
    fileprivate var target: (member: MemberID, isLead: Bool)? {
        switch action {
        case .addLearner(let id): (id, false)
        case .transferLeader(let id): (id, true)
        // The replica is to be rebuilt on the same node.
        case .demote(let id) where goal?.voters.contains(id) == true: (id, false)
        // Some brokers replace a member in one change, and begin it at the first step.
        case .demote: goal?.voters.first { !expectedVoters.contains($0) }.map { ($0, false) }
        case .create, .promote, .removeLearner: nil
        }
    }
}

extension Situation {
    /// How long a member can pause before gossip or its leader is sure to show it.
    private static let unnoticedPause: Nanoseconds = .seconds(8)
    /// How long a broker may take to replace a dead leader, and to report that.
    private static let longestElection: Nanoseconds = .seconds(10)

    /// How much longer a refusal has to last before a new replica goes to its second choice of racks. A group refuses
    /// every target while too many of its members pause.
    func doubt(aboutRefusalOf step: ReplicaStep, _ partition: Diagnosis) -> Nanoseconds {
        guard let (member, isLead) = step.target, !isLead, partition[member] == nil, roster.rack(of: member) != nil
        else { return 0 }
        let usual = configuration.stabilize.multipliedSaturating(by: 2)
        return max(Self.unnoticedPause, Self.longestElection - min(Self.longestElection, usual))
    }

    /// Forgets the refusals for groups that cannot decide anything: their brokers would refuse every target.
    /// Returns the partitions for which plans have heeded such a refusal.
    mutating func excuseTargets(in table: ReplicaTable) -> [PartitionID] {
        refusedTargets.partitions.filter { partition in
            guard let diagnosis = diagnosis(of: partition, in: table) else { return false }
            let isLed = diagnosis.isLed && diagnosis.group.leader.map(hasJustDied) == false
            let isReached = diagnosis.standing.reached >= diagnosis.standing.neededToDecide
            let hasQuorum = diagnosis.hasQuorum && isReached
            return (!isLed || !hasQuorum) && refusedTargets.forget(partition)
        }
    }

    /// Whether a member's agent died so lately that other brokers may not have noticed the death of its broker.
    private func hasJustDied(_ id: MemberID) -> Bool {
        roster[id].map { $0.state == .dead && now - $0.since < configuration.reportPatience / 2 } ?? false
    }

    /// The rules that keep a plan from repeating what brokers have refused.
    ///
    /// - Parameter partitions: the planner's input, in order. A member that has the replica or the lead keeps it.
    func refusedRules(among partitions: [Partition]) -> [PlacementRule] {
        refusedTargets.firm.compactMap { item in
            guard let replicas = partitions.element(item.partition, sortedBy: \.id)?.replicas else { return nil }
            let name = roster.name(of: item.member)
            guard item.isLead ? replicas.first != name : !replicas.contains(name) else { return nil }
            return PlacementRule(item.partition, item.isLead ? .excludeLeader([.node(name)]) : .exclude([.node(name)]))
        }
    }

    /// One hold for each member that a broker refuses.
    var refusals: [Hold] {
        var named: Set<MemberID> = []
        return refusedTargets.firm.filter { named.insert($0.member).inserted }.map {
            .refused(name: roster.name(of: $0.member), $0.partition, $0.text, until: $0.until)
        }
    }
}
