import Placement
import SWIM

/// The disks of the local broker, and the choice of a disk on others.
extension ClusterNode {
    /// How often a cordon is requested that the broker does not show. It may not support any.
    private static let cordonInterval: Nanoseconds = .seconds(30)
    /// How long the uncordon of a whole broker is tried. Later it might lift a cordon that is newer than the order.
    private static let uncordonPatience: Nanoseconds = .seconds(120)

    /// Handles the disks of a poll. Returns what the node publishes of them; nil if the broker has only one.
    mutating func followDisks(in look: Look, at now: Instant) -> DiskFacts? {
        guard let report = look.rules.disks else {
            diskKeeper = nil
            return nil
        }
        let records: [DirectiveEntry] = ownDiskOrders
        let node = look.heading.node
        let draining = records.compactMap(\.diskOrder).filter(\.isDrain).map {
            DiskName(node: node, path: $0.disk.path)
        }
        let layout = DiskLayout.all(of: [(node, report)], in: look, draining: draining)[0]
        var keeper: DiskKeeper = diskKeeper ?? DiskKeeper(at: now)
        let local: MemberID = local
        let others: [(id: MemberID, work: DiskFacts.Work)] = nodesMovingBetweenDisks.filter { $0.id != local }
        let table: ReplicaTable = replication.state.partitions
        let pace: DiskPace = DiskPace(limit: configuration.maximumBytesPerSecond, brokers: others.count + 1) {
            table.row(of: $0)?.traffic ?? 0
        }
        // A later order for a disk overrides a cancellation.
        let isCancelled = { [directives = orders.directives] (partition: PartitionID?) in
            directives.active(.cancellation(partition)).map { order in !records.contains { $0.isNewer(than: order) } }
                ?? false
        }
        let mayStart = mayActByItself(at: now)
        let cluster = DiskKeeper.Circumstances(
            permission: isCancelled(nil) ? .cancel : mayStart ? .start : .finish, isApproved: isBalancingApproved,
            patience: min(act, configuration.act) == .always ? configuration.balanceAfter : nil,
            isQuiet: stepPages.pages.joined().allSatisfy {
                if case .transferLeader = $0.action { true } else { false }
            },
            hasLane: others.count { $0.work == .running || $0.id < local } < pace.lanes,
            isExcluded: configuration.isExcludedFromDisks(in: table), isCancelled: isCancelled,
            acceptingStalls: records.compactMap(\.diskOrder).filter(\.acceptsStalls).map(\.disk.path))
        keeper.take(layout, in: look, cluster, pace: pace, at: now)
        keeper.heldBytes = layout.heldBytes(in: table)
        addCordons(of: records, in: layout, to: &keeper, at: now)
        // Before it knows a coordinator, the node may not have heard of a voter that forbids any change.
        if !removesThrottles || highestTenure() == nil { keeper.due = nil }
        if keeper.due?.rate != nil { polledBroker?.hasThrottled = true }
        diskKeeper = keeper
        return keeper.facts
    }

    /// The moves of a broker that does not answer must hold up neither other nodes nor an approval.
    mutating func noteDisksAbsent(at now: Instant) {
        guard diskKeeper != nil else { return }
        diskKeeper?.mover.noteAbsence(at: now)
        describeItself(at: now) { $0.facts.disks?.work = .idle }
    }

    private var ownDiskOrders: [DirectiveEntry] {
        let name: String = membership.localMember.name
        return orders.directives.diskOrders.filter { $0.diskOrder?.disk.node == name }
    }

    /// They share the rate limit.
    var nodesMovingBetweenDisks: [(id: MemberID, work: DiskFacts.Work)] {
        membership.members.compactMap { member in
            guard member.state.isPresent,
                let work = replication.state.attributes(of: member.id)?.facts.disks?.work,
                work == .waiting || work == .running
            else { return nil }
            return (member.id, work)
        }
    }

    /// The coordinator withdraws its proposal when it takes up the approval, and ends the approval of another one.
    private var isBalancingApproved: Bool {
        guard let approval = orders.directives.active(.approval)?.approval else { return false }
        return highestTenure()?.tenure.proposal?.id ?? approval.proposal == approval.proposal
    }

    private func addCordons(
        of records: [DirectiveEntry], in layout: DiskLayout, to keeper: inout DiskKeeper, at now: Instant
    ) {
        let unmet: [DiskOrder] = records.compactMap(\.diskOrder).filter { order in
            layout.report.list.contains { $0.path == order.disk.path && !$0.isFailed && $0.isCordoned != order.isDrain }
        }
        guard !unmet.isEmpty else { return keeper.cordonedAt = nil }
        guard keeper.cordonedAt.map({ now - $0 >= Self.cordonInterval }) ?? true else { return }
        var change: DiskChange = keeper.due ?? DiskChange(node: layout.node, rate: layout.report.rate)
        change.cordons = unmet.filter(\.isDrain).map(\.disk.path)
        change.uncordons = unmet.filter { !$0.isDrain }.map(\.disk.path)
        (keeper.due, keeper.cordonedAt) = (change, now)
    }

    /// Whether a member's broker keeps new replicas off itself by a setting, which its agent can remove.
    func hasBrokerCordon(_ id: MemberID) -> Bool {
        guard let attributes = replication.state.attributes(of: id) else { return false }
        guard attributes.protocolVersion ?? 0 < ProtocolVersion.acceptance else { return attributes.isBrokerCordoned }
        // 0.8.0 does not tell a cordon from maintenance.
        return attributes.isBrokerDrained && replication.state.partitions.voting == .none
    }

    /// The request that lifts the cordon of the whole broker, if that is ordered and due.
    mutating func takeUncordon(at now: Instant) -> DiskChange? {
        guard let look = polledBroker?.look, look.heading.isCordoned,
            ownDiskOrders.contains(where: { $0.diskOrder?.disk.path == DiskName.all })
        else {
            polledBroker?.uncordonedAt = nil
            return nil
        }
        guard polledBroker?.uncordonedAt.map({ now - $0 >= Self.cordonInterval }) ?? true else { return nil }
        polledBroker?.uncordonedAt = now
        var change = DiskChange(node: look.heading.node, rate: look.rules.disks?.rate)
        change.uncordons = [DiskName.all]
        return change
    }

    /// Ends the uncordons that the last poll shows or that have expired, and the drains of disks that the broker no longer has.
    mutating func endDiskOrders(at now: Instant, into effects: inout ClusterEffects) {
        guard polledBroker?.isAnswering == true, !isSilent else { return }
        let disks: [BrokerDisks.Disk] = polledBroker?.look?.rules.disks?.list ?? []
        for record in ownDiskOrders {
            let disk: BrokerDisks.Disk? = disks.first { $0.path == record.diskOrder?.disk.path }
            let isAll = record.diskOrder?.disk.path == DiskName.all
            let isCordoned = isAll ? polledBroker?.look?.heading.isCordoned : disk?.isCordoned
            let ending: Reason
            if isCordoned == nil || record.diskOrder?.isDrain == false && isCordoned == false {
                ending = EndingCode.done.reason(isCordoned == nil ? "the disk is removed" : "the disk is open")
            } else if isAll, record.age(at: now) >= Self.uncordonPatience {
                ending = EndingCode.void.reason("the broker has not lifted its cordon in time")
            } else {
                continue
            }
            _ = orders.end(record, because: ending, at: now)
            keepDirectives(isOwn: true, at: now, into: &effects)
        }
    }

    /// Gives the new replicas of some changes their disks.
    func choosingDisks(for turns: [Turn]) -> [Turn] {
        let state: ReplicatedState = replication.state
        guard let names = polledBroker?.names, !turns.isEmpty,
            names.known.contains(where: { state.attributes(of: $0.member)?.facts.disks != nil })
        else { return turns }
        var choice: DiskChoice = DiskChoice(among: stepPages.pages.flatMap(\.self), in: state.partitions) {
            state.attributes(of: $0)?.facts.disks?.list
        }
        return turns.map { choice.completing($0, id: { names[$0] }) }
    }

    func objection(to order: DiskOrder) -> Reason? {
        let isAll = !order.isDrain && order.disk.path == DiskName.all
        if order.isDrain || isAll, let reader = firstReader(below: ProtocolVersion.acceptance) {
            return ObjectionCode.olderRelease.reason("\(reader) runs an earlier release: upgrade it first")
        }
        guard let id = membership.presentMember(named: order.disk.node) else {
            return ObjectionCode.unknownNode.reason("no running agent has the name \(order.disk.node)")
        }
        if isAll, hasBrokerCordon(id) { return nil }
        return order.disk.objection(among: replication.state.attributes(of: id)?.facts.disks?.list.map(\.path))
    }
}
