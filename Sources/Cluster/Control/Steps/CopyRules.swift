import Placement
import SWIM

/// Decides whether each copy of a partition is kept or dropped, from what the brokers report now.
///
/// A copy belongs to its partition. It is kept while its node may hold it, it has not provably failed, and some member
/// needs replacing. That need not be the member for which it began.
struct CopyRules {
    enum Verdict: Equatable {
        /// - Parameter replacing: nil if the group is short of a member, or grows.
        case keep(replacing: MemberID?)
        case drop(Cause)
    }

    /// Why a copy is dropped.
    enum Cause {
        /// Its broker has been gone for longer than a start takes. The group is not a replica short because of that, so
        /// the copy does not wait for `recover_after`.
        case receiverLost
        case receiverFull
        case receiverEmptied
        /// It costs the group its quorum, now that a member is down.
        case stopsWrites
        /// It has provably made no progress for `stall_after`.
        case stalled
        /// No member needs replacing.
        case needless
        /// It only improves the balance or has not begun, and holds up a repair that needs another rack.
        case inTheWay
    }

    /// Why a member has to be replaced, the most urgent reason first.
    enum Need: Comparable {
        case lost
        case drained
        case balanced
    }

    let pairing: Pairing
    /// Never iterated.
    let nodes: [MemberID: NodeDiagnosis]
    let roster: Roster
    let stallAfter: Nanoseconds
    let now: Instant

    /// The members that the group is heading for.
    var target: [MemberID]
    /// How many it is to have.
    var size: Int
    /// The members that have joined and have not taken another one's place yet.
    var copies: [MemberID]
    /// Those of them that hold everything, or have held it.
    var complete: [MemberID] = []
    /// The members for which a copy may still begin.
    var receivers: [MemberID] = []
    /// The members that are to go although nothing is wrong with them. No report can tell that.
    var balanced: [MemberID] = []
    /// The members that were lost or drained when the target was planned, and that no node could replace.
    var irreplaceable: [MemberID] = []
    /// Whether a node has room for a replica of the partition, and no rule excludes it.
    var admits: (String) -> Bool = { _ in true }
    /// Whether an operator has ordered exactly these members, even on a node that is being drained.
    var isRollback: Bool = false

    var partition: Diagnosis { pairing.partition }

    /// The voters that a copy may replace.
    var settled: [MemberID] { partition.group.voters.filter { !copies.contains($0) } }

    /// The verdict on each copy that the target has, whether it is running or still to begin.
    var verdicts: [(joiner: MemberID, verdict: Verdict)] {
        var replaceable: [MemberID] = settled
        var gaps: Int = size - replaceable.count
        var waiting: [MemberID] = target.filter { partition[$0] == nil }
        var running: [MemberID] = copies.filter(target.contains)
        var verdicts: [(joiner: MemberID, verdict: Verdict)] = []
        // Running copies choose first. Among them, one that is made for a member goes before one that is left over.
        while !running.isEmpty || !waiting.isEmpty {
            let needy: [MemberID] = replaceable.filter { !target.contains($0) && need(of: $0) != nil }
            let next: Swap? = pairing.firstSwap(joining: running.isEmpty ? waiting : running, leaving: needy)
            guard let joiner = next?.joiner else { break }
            running.removeAll { $0 == joiner }
            waiting.removeAll { $0 == joiner }
            let verdict: Verdict = verdict(on: joiner, replacing: gaps > 0 ? nil : replaceable)
            if case .keep(let leaver) = verdict {
                replaceable.removeAll { $0 == leaver }
                gaps -= 1
            }
            verdicts.append((joiner, verdict))
        }
        return verdicts
    }

    /// Whether a copy is kept or dropped.
    ///
    /// - Parameter voters: the members that it may replace; nil if the group lacks one.
    func verdict(on joiner: MemberID, replacing voters: [MemberID]?) -> Verdict {
        let isComplete: Bool = complete.contains(joiner)
        if !isComplete, let cause = fault(of: joiner) { return .drop(cause) }
        guard var voters else { return .keep(replacing: nil) }
        // The broker has removed a member that was to stay, so the plan is out of date.
        let isOutdated: Bool = target.contains { partition[$0] == nil && !receivers.contains($0) }
        if partition[joiner] == nil, isOutdated, !isRollback { return .drop(.needless) }
        // Where members vote, the broker cannot be told to remove another one at the end of its move.
        if partition.voting == .atOnce, partition.upcomingVoters.contains(joiner) {
            voters.removeAll(where: partition.upcomingVoters.contains)
        }
        let leaving: [MemberID] = voters.filter { !target.contains($0) }
        var planned: [MemberID] = leaving.filter { need(of: $0) != nil }
        // The member for which the copy began may be the one that stays now.
        if planned.count < leaving.count, !isComplete { planned.removeAll { !fits(joiner, replacing: $0) } }
        let purpose: Need? = pairing.leaver(for: joiner, among: planned).flatMap(need)
        let urgent: [MemberID] = settled.filter { id in
            guard target.contains(id), !isRollback, let need = need(of: id) else { return false }
            // A copy that has lost its purpose is the node that an irreplaceable member was lacking.
            return purpose.map { need == .lost && $0 != .lost && !irreplaceable.contains(id) } ?? true
        }
        let fitting: [MemberID] = urgent.filter { fits(joiner, replacing: $0) }
        let takers: [MemberID] = fitting.filter(voters.contains)
        let mayYield: Bool = purpose == .balanced || purpose == .drained && partition[joiner] == nil
        if mayYield, fitting.isEmpty, !isComplete, receivers.contains(joiner),
            urgent.contains(where: { need(of: $0) == .lost })
        {
            return .drop(.inTheWay)
        }
        if let leaver = pairing.leaver(for: joiner, among: takers.isEmpty ? planned : takers) {
            return .keep(replacing: leaver)
        }
        // A broker without learners may be removing the old replica already.
        guard isComplete && !partition.hasLearners else { return .drop(.needless) }
        return .keep(replacing: pairing.leaver(for: joiner, among: leaving))
    }

    /// The members that the group has once all kept copies have taken their places.
    func members(after verdicts: [(joiner: MemberID, verdict: Verdict)]) -> [MemberID] {
        var members: [MemberID] = settled
        for case (let joiner, .keep(let leaver)) in verdicts { members = members.filter { $0 != leaver } + [joiner] }
        var pairing: Pairing = pairing
        while members.count > size {
            pairing.remaining = members
            guard let surplus = pairing.leaver(for: nil, among: members.filter { !target.contains($0) }) else { break }
            members.removeAll { $0 == surplus }
        }
        return members
    }

    /// Nil if a voter may stay.
    func need(of id: MemberID) -> Need? {
        let node: NodeDiagnosis = node(id)
        if node.isGivenUp || partition[id]?.condition == .failed { return .lost }
        if node.isEmptied { return .drained }
        guard !target.contains(id) else { return nil }
        if balanced.contains(id) { return .balanced }
        // A member that was lost has to be in sync before its replacement is. It is ahead of a copy that has not begun.
        let isAhead: Bool = copies.isEmpty && partition.isAdvancing(id)
        // A leader that serves no follower would not serve its replacement either.
        let isStarved: Bool = partition.progress(of: id)?.state == .starved
        return partition.isInSync(id) || isAhead || isStarved ? nil : .lost
    }

    /// Why a node cannot complete a copy, or must not keep it.
    private func fault(of joiner: MemberID) -> Cause? {
        let node: NodeDiagnosis = node(joiner)
        if costsTheQuorum(joiner) { return .stopsWrites }
        if node.isLostAsTarget { return .receiverLost }
        let isEvicted: Bool = roster[joiner]?.attributes?.facts.disks?.evicted.contains(partition.id) == true
        if node.isFull || isEvicted { return .receiverFull }
        if node.isEmptied, !isRollback { return .receiverEmptied }
        let hasStalled: Bool = partition.progress(of: joiner)?.hasFailed(for: stallAfter, at: now) == true
        return hasStalled ? .stalled : nil
    }

    /// Whether the group has stopped since a member went down, and would work again without a copy that the broker can cancel.
    ///
    /// An unreplicated stream moves from a to b, so it needs both. If b crashes, a alone is a majority of its former members.
    /// If a crashes, no cancellation helps.
    private func costsTheQuorum(_ joiner: MemberID) -> Bool {
        guard partition.isWeakenedByCopies, partition.upcomingVoters.contains(joiner) else { return false }
        // An absent source with a sole copy has to stay, so the new member raises the majority until its copy is complete.
        if partition.losesData(keeping: partition.upcomingVoters), !partition.standing.canDecide,
            partition.standing.dropping(joiner).canDecide
        {
            return true
        }
        let down: [MemberID] = partition.group.voters.filter { node($0).isBrokerDown }
        // A repair has begun without the member that it replaces.
        guard !down.allSatisfy({ node($0).isGivenUp && !target.contains($0) }) else { return false }
        let count: Int = partition.group.voters.count
        let hasStopped: Bool = !partition.isLed || count - down.count < count.majority
        return hasStopped && settled.count { !down.contains($0) } >= settled.count.majority
    }

    /// Whether a copy may replace a member for which it was not planned: no node in a better rack is free.
    private func fits(_ joiner: MemberID, replacing id: MemberID) -> Bool {
        var pairing: Pairing = pairing
        // Only a running copy is worth a place beside a replica that is being drained.
        if partition[joiner] == nil { pairing.isEmptied = { _ in false } }
        let crowding: Int = pairing.crowding(by: joiner, replacing: id)
        return !roster.entries.contains { entry in
            partition[entry.id] == nil && node(entry.id).state == .up
                && pairing.crowding(by: entry.id, replacing: id) < crowding && admits(entry.name)
        }
    }

    private func node(_ id: MemberID) -> NodeDiagnosis { nodes[id] ?? NodeDiagnosis() }
}

extension [(joiner: MemberID, verdict: CopyRules.Verdict)] {
    var dropped: [MemberID] { compactMap { if case .drop = $0.verdict { $0.joiner } else { nil } } }

    /// Whether there is a copy, and none is kept.
    var areAllDropped: Bool { !isEmpty && dropped.count == count }
}

extension Situation {
    func pairing(of partition: Diagnosis) -> Pairing {
        Pairing(
            partition: partition, rack: { [roster] in roster.rack(of: $0) ?? [] },
            isEmptied: { [nodes = diagnoses.nodes] in nodes[$0]?.isEmptied == true })
    }

    /// The rules for the copies of a partition, as far as its reports tell where it is heading.
    ///
    /// - Parameter size: how many voters it is to have, if not as many as stay.
    func copyRules(of partition: Diagnosis, size: Int? = nil) -> CopyRules {
        let leaving: [MemberID] = partition.reportedLeavers
        let target: [MemberID] = partition.group.voters.filter { !leaving.contains($0) } + partition.group.learners
        return CopyRules(
            pairing: pairing(of: partition), nodes: diagnoses.nodes, roster: roster,
            stallAfter: configuration.stallAfter, now: now, target: target, size: size ?? target.count,
            copies: partition.copies,
            complete: partition.copies.filter(partition.isInSync), balanced: leaving)
    }
}
