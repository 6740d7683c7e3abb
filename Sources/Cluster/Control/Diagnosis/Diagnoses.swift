import Placement
import SWIM

/// The stored ``Diagnosis`` of every partition, and their sums by node.
///
/// A diagnosis is made again only when the partition's reports change, when the ``NodeDiagnosis`` of one of its nodes
/// changes, or at its own deadline.
struct Diagnoses: Codable {
    /// A node's part in all partitions.
    struct Share: Equatable, Codable {
        var replicas = 0
        var leaders = 0
        /// How many of its replicas could be replaced while it is missing, because their groups keep a quorum.
        var replaceable = 0
        /// How many of its followers are behind.
        var laggards = 0
        /// The size of its replicas, including those that it is still copying or has not deleted yet.
        var bytes: UInt64 = 0
    }

    /// When the diagnoses were last updated, and from which revision of the table.
    struct Update: Codable {
        var at: Instant
        var revision: UInt64
    }

    /// By the number of the table's row.
    private var partitions: [Indirect<Diagnosis>] = []
    /// Never iterated.
    private(set) var nodes: [MemberID: NodeDiagnosis] = [:]
    private var shares: [MemberID: Share] = [:]
    private(set) var flows: ReplicationFlows = ReplicationFlows()
    /// The members that groups name, sorted.
    private(set) var named: [MemberID] = []
    /// The rows that need a leader, are stranded, have a deadline, or have a replica that is behind; each list is sorted.
    private var leaderless: [Int] = []
    private var stranded: [Int] = []
    private var timed: [Int] = []
    private var behind: [Int] = []
    /// Nil if all diagnoses have to be made again.
    private(set) var updated: Update?
    /// Counts the changes that may call for another plan.
    private(set) var generation: UInt64 = 0
    /// Counts the times that a partition without steps has come to need a repair.
    private(set) var losses: UInt64 = 0
    private(set) var arrivals = DrainArrivals()

    subscript(row: Int) -> Diagnosis? { row < partitions.count ? partitions[row].wrappedValue : nil }
    subscript(node id: MemberID) -> NodeDiagnosis { nodes[id] ?? NodeDiagnosis() }
    subscript(share id: MemberID) -> Share { shares[id] ?? Share() }

    func needingLeaders(_ least: Diagnosis.LeaderChange) -> [Diagnosis] {
        leaderless.filter { self[$0]?.leaderChange ?? .none >= least }.compactMap { self[$0] }
    }

    var withDeadlines: [Diagnosis] { timed.compactMap { self[$0] } }
    var withProgress: [Diagnosis] { behind.compactMap { self[$0] } }
    func stranded(atMost count: Int) -> [Diagnosis] { stranded.prefix(count).compactMap { self[$0] } }

    /// The settings have changed.
    mutating func invalidate() { updated = nil }

    /// - Parameter members: those whose diagnoses may have changed.
    mutating func update(_ table: ReplicaTable, by diagnoser: Diagnoser, among members: [MemberID]) {
        let changed = Set((members + named).filter { nodes[$0] != diagnoser.nodes[$0] })
        // A partition that turns up on one of these nodes is new, and not only unknown here so far.
        let emptied = members.filter { self[node: $0].isEmptied && self[node: $0].hasReported }
        nodes = diagnoser.nodes
        partitions += repeatElement(.absent, count: max(0, table.rows.count - partitions.count))
        var stale = updated.map { table.rowsChanged(since: $0.revision) } ?? Array(table.rows.indices)
        for row in timed {
            if let deadline = self[row]?.recheckAt, deadline <= diagnoser.now { stale.append(row) }
        }
        stale += behind.filter { self[$0]?.progressCheckAt.map { $0 <= diagnoser.now } ?? false }
        if !changed.isEmpty {
            generation += 1
            stale += table.rows.indices.filter { row in
                // A partition without a diagnosis may exist again once a node that denied it is silent.
                self[row]?.replicas.contains { changed.contains($0.id) } ?? !table.rows[row].holders.isEmpty
            }
        }
        updated = Update(at: diagnoser.now, revision: table.revision)
        guard !stale.isEmpty else { return }
        diagnose(stale, of: table, by: diagnoser, emptied: emptied)
        // A replica that stops advancing frees its link, and may then show that its leader serves nobody.
        var diagnoser = diagnoser
        for _ in 0..<3 {
            diagnoser.flows = ReplicationFlows(self)
            guard diagnoser.flows != flows else { return }
            flows = diagnoser.flows
            diagnose(behind, of: table, by: diagnoser, emptied: [])
        }
    }

    private mutating func diagnose(_ rows: [Int], of table: ReplicaTable, by diagnoser: Diagnoser, emptied: [MemberID])
    {
        for row in rows {
            let diagnosis = diagnoser.diagnosis(of: table.rows[row], after: self[row])
            let isLoss = diagnosis?.isRepairable == true && self[row]?.isRepairable != true
            if isLoss, !diagnoser.changing.contains(table.rows[row].id) { losses += 1 }
            if let diagnosis, diagnosis.id != self[row]?.id {
                for id in emptied where diagnosis[id] != nil { arrivals.note(diagnosis.id, on: id, at: diagnoser.now) }
            }
            store(diagnosis, at: row)
        }
    }

    private mutating func store(_ diagnosis: Diagnosis?, at row: Int) {
        let former = self[row]
        guard diagnosis != former else { return }
        partitions[row] = Indirect(wrappedValue: diagnosis)
        if let diagnosis { count(diagnosis, 1) }
        if let former { count(former, -1) }
        if diagnosis?.need != former?.need || diagnosis?.recheckAt != former?.recheckAt
            || diagnosis?.givenUpCount != former?.givenUpCount || diagnosis?.soleCopies != former?.soleCopies
            || diagnosis?.awaitsHolder != former?.awaitsHolder
        {
            generation += 1
        }
        leaderless.include(row, if: diagnosis?.leaderChange ?? .none > .none)
        stranded.include(row, if: diagnosis?.isStranded == true)
        timed.include(row, if: diagnosis?.recheckAt != nil)
        behind.include(row, if: diagnosis?.progress.isEmpty == false)
    }

    private mutating func count(_ partition: Diagnosis, _ change: Int) {
        let keepsQuorum = partition.votes { $0.presence != .gone } >= partition.voting.quorum(of: partition.votes())
        for replica in partition.replicas {
            var share = self[share: replica.id]
            share.bytes &+= partition.bytes &* UInt64(truncatingIfNeeded: change)
            if replica.role != .leftover { share.replicas += change }
            if replica.role == .voter, replica.presence == .gone, keepsQuorum { share.replaceable += change }
            if replica.id == partition.group.leader { share.laggards += change * partition.laggards }
            if replica.id == partition.group.leader || replica.id == partition.preferredLeader {
                share.leaders += change
            }
            assert(share.leaders >= 0 && share.replaceable <= share.replicas, "only what was counted is subtracted")
            shares[replica.id] = share == Share() ? nil : share
            if share.replicas <= 1 { named.include(replica.id, if: share.replicas > 0) }
        }
    }

    /// The first of some rows whose stored diagnosis differs from a fresh one, although its reports have not changed.
    func firstOutdated(among rows: some Sequence<Int>, in table: ReplicaTable, by diagnoser: Diagnoser) -> Int? {
        rows.first { row in
            guard let updated, table.rows[row].revision <= updated.revision else { return false }
            return diagnoser.diagnosis(of: table.rows[row], after: self[row]) != self[row]
        }
    }
}

extension Diagnosis {
    fileprivate var isStranded: Bool { if case .stranded = need { replicationFactor > 0 } else { awaitsHolder } }
    fileprivate var isRepairable: Bool { need == .repair && !awaitsHolder }
}
