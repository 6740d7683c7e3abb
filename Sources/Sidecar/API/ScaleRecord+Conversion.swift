import Cluster
import MusterAPI
import Placement
import SWIM

extension ScaleRecord {
    /// If replacing a lost member's replicas takes longer than this, in seconds, the record says so.
    private static let longestRecovery = 86_400.0

    /// Calculates how many members a cluster needs.
    ///
    /// The numbers depend on the cluster's content, not on the present number of members. So an autoscaler that follows
    /// them reaches a stable state.
    ///
    /// - Parameters:
    ///   - voters: the names of the configured voters.
    ///   - copyBudget: how many bytes all moves may copy per second; 0: no limit.
    ///   - load: the view's load, if the caller has it already.
    /// - Complexity: O(members + replicas)
    init(_ view: ClusterView, voters: [String], copyBudget: UInt64, load: ClusterLoad? = nil) {
        let (content, load) = (Content(view), load ?? ClusterLoad(view))
        let holders = view.members.filter { member in
            (member.member.state.isPresent || content.missing.contains(member.member.id) && view.awaits(member.member))
                && member.attributes?.weight != 0
        }
        let staying = holders.filter { !$0.isEmptied }
        var needs: [Need] = []
        if let (topic, replicas) = content.most {
            needs.append(
                Need(
                    rule: "replicas", members: replicas,
                    text: "\(topic) has \(replicas) replica\(replicas == 1 ? "" : "s"), each on a different member"))
        }
        let idle = Set(view.members.lazy.filter { $0.attributes?.weight == 0 }.map(\.member.name))
        let holdingVoters = voters.count { !idle.contains($0) }
        if holdingVoters > 0 {
            needs.append(
                Need(rule: "voters", members: holdingVoters, text: "the number of voters in \"cluster.voters\""))
        }
        let capacities = staying.compactMap { $0.capacity(holding: load[$0.member.id].bytes) }.map { Double($0) }
        let isCapacityKnown = !staying.isEmpty && capacities.count == staying.count
        if isCapacityKnown { needs.append(Need(content.bytes, of: "the capacity", on: capacities)) }
        for demand in view.quotas?.demands(of: content.groups) ?? [] {
            let shares = staying.compactMap { demand.capacities[$0.attributes?.brokerName ?? ""] }.map { Double($0) }
            if !shares.isEmpty { needs.append(Need(Double(demand.bytes), of: demand.name, on: shares)) }
        }
        let base = needs.compactMap(\.members).max() ?? 0
        let emptied = holders.count - staying.count
        if emptied > 0 {
            let names = holders.filter(\.isEmptied).prefix(3).map(\.member.name).joined(separator: ", ")
            needs.append(
                Need(
                    rule: "emptying", members: base + emptied,
                    text:
                        "being drained, so not counted: \(names)\(emptied > 3 ? " and \(emptied - 3) more" : "")")
            )
        }
        needs.sort { ($0.members ?? 0) > ($1.members ?? 0) }
        needs += [Self.racks(staying, content), Self.recovery(staying, content, copyBudget)].compactMap(\.self)
        let needed = base + emptied
        self.init(
            advice: needed > holders.count ? .more : isCapacityKnown && needed < holders.count ? .fewer : .keep,
            members: holders.count, needed: needed, needs: needs)
    }

    /// A missing rack is not a matter of numbers, because additional members may be in the same racks.
    private static func racks(_ members: [MemberView], _ content: Content) -> Need? {
        let domains = members.compactMap { $0.attributes?.domain }.filter { !$0.isEmpty }
        // A member without a failure domain counts as a rack of its own.
        let racks = Set(domains).count + members.count - domains.count
        guard let (topic, replicas) = content.most, racks < min(replicas, members.count) else { return nil }
        return Need(
            rule: "racks",
            text:
                "\(topic) has \(replicas) replicas, but there \(racks == 1 ? "is only 1 rack" : "are only \(racks) racks"), so losing "
                + "a rack loses several replicas: add a member in another rack")
    }

    private static func recovery(_ members: [MemberView], _ content: Content, _ budget: UInt64) -> Need? {
        guard budget > 0, !members.isEmpty else { return nil }
        let seconds = content.bytes / Double(members.count) / Double(budget)
        guard seconds > longestRecovery else { return nil }
        return Need(
            rule: "recovery-time",
            text: "replacing a lost member's replicas would take \(Int(min(seconds / 3600, 1e6))) hours: raise "
                + "\"placement.maximum_bytes_per_second\", or add members")
    }

    /// The replicas that the cluster has to hold.
    private struct Content {
        /// The size of all replicas together, with every missing replica included.
        var bytes = 0.0
        /// The first topic with the most replicas.
        var most: (topic: String, replicas: Int)?
        /// The members that have replicas and are missing.
        var missing: Set<MemberID> = []
        /// Each partition, if the broker has limits that count them.
        var groups: [(partition: PartitionID, bytes: UInt64, replicas: Int)] = []

        init(_ view: ClusterView) {
            let hasQuotas = view.quotas != nil
            // By index, because copying each partition would cost more than reading it.
            for index in view.partitions.indices {
                var (voters, size) = (0, UInt64(0))
                for replica in view.partitions[index].replicas {
                    if replica.isVoter { voters += 1 }
                    size = max(size, replica.totalBytes)
                    if replica.state == .missing { missing.insert(replica.member) }
                }
                let factor = view.partitions[index].replicationFactor
                let replicas = factor > 0 ? factor : voters
                bytes += Double(replicas) * Double(size)
                if hasQuotas { groups.append((view.partitions[index].id, size, replicas)) }
                if replicas > most?.replicas ?? 0 { most = (view.partitions[index].id.topic, replicas) }
            }
        }
    }
}

extension ScaleRecord.Need {
    /// Capacity for all replicas, even after the loss of a member.
    fileprivate init(_ bytes: Double, of name: String, on capacities: [Double]) {
        let all = capacities.reduce(0, +)
        let filled = bytes / max(all, 1)
        self.init(
            rule: "capacity", members: Int(min((filled * Double(capacities.count)).rounded(.up), 1e6)) + 1,
            text:
                "the replicas take \(Int(min(filled * 100, 1e6))) % of \(name), and a lost member's replicas have to fit on the others"
        )
    }
}

extension ClusterView {
    /// Whether something waits for the return of a member. Nothing waits for a member that an operator has removed.
    fileprivate func awaits(_ member: SWIM.Member) -> Bool {
        coordination.holds.contains { hold in
            hold.subject == .node(member.name) || hold.subject == .cluster && hold.code != .stabilizing
        }
    }
}

extension MemberView {
    /// The most bytes of replicas that it can hold, by its settings or by its broker's room; nil if that is not known.
    fileprivate func capacity(holding bytes: UInt64) -> UInt64? {
        // A full disk has room for what it holds.
        attributes?.capacity ?? attributes?.facts.room.map { $0 == 0 ? bytes : $0 }
    }

    /// Whether an operator has ordered its replicas to be moved away.
    fileprivate var isEmptied: Bool {
        switch scheduling {
        case .draining, .replaced: true
        case .up, .cordoned, .maintenance: false
        }
    }
}
