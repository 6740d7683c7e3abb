import Cluster
import Placement
import SWIM

/// Checks a command that runs without agents. The checks of the brokers and of each change are those for agents.
extension Engine {
    mutating func watch(_ turn: Turn, of command: inout SimulatedCommand) {
        guard case .change(let change) = turn.outcome, let index = brokers.group(of: turn.step.partition) else {
            return
        }
        var own: Turn = turn
        own.step = translated(turn.step, of: command)
        // The operator who empties a broker has taken back the copies to it.
        let isToEmptied: Bool = change.group.becomes?.contains(where: command.operation.emptied.contains) == true
        judge(
            own, at: brokers.indices[own.step.leader] ?? 0,
            isTakenBack: placement.hasTakenBack || isToEmptied && change.next == .cancel)
        let label: String = "the command changes \(turn.step.partition)"
        let isElection: Bool = change.next == change.group.prefers.map { .lead($0) }
        if !command.changed.contains(index), !isElection, !isSubject(change.group, of: command.operation) {
            observer.violate(.noHarm, "\(label), which its operation is not about", at: now)
        }
        command.changed.insert(index)
        if case .add = change.next, command.interrupts > 0 {
            observer.violate(.noHarm, "\(label): it starts a copy after an interrupt", at: now)
        }
        let group: ReplicaGroup = brokers.groups[index]
        // A rollback cancels the copies of its plan.
        if case .apply = command.operation { return }
        // A repair may become needless, and a disk may fill.
        guard change.next == .cancel, command.interrupts < 2, brokers.model.disk == nil, !group.joiners.isEmpty,
            brokers.nodes(of: group.configuration.voters).allSatisfy({ !promises.wasBrokerHit[$0] }),
            brokers.nodes(of: group.joiners).allSatisfy({ group.replica(at: $0).map { isKnownToAdvance($0) } ?? false })
        else { return }
        observer.violate(.progressKept, "\(label): it cancels a copy that makes progress", at: now)
    }

    private func isSubject(_ group: Look.Group, of operation: ClusterOperation) -> Bool {
        switch operation {
        case .rebalance: true
        case .drainDisks(let name, _): group.members.contains { $0.name == name }
        case .apply(let plan): plan[group.partition] != nil
        case .order(.resize(let resize)): resize.pattern.matches(group.partition.topic)
        default: group.members.contains { operation.emptied.contains($0.name) }
        }
    }

    /// A command may be killed at any moment, and its throttles stay as they are then.
    mutating func watch(_ limits: [StandaloneRun.Limit]) {
        for limit in limits {
            observer.evidence.add(.throttles)
            let isLow: Bool =
                scenario.configuration.maximumBytesPerSecond == 0 && limit.throttle.bytesPerSecond < MoveTime.firstRate
            guard isLow || limit.throttle.isPaused else { continue }
            observer.violate(.noHarm, "the command holds back the copies from \(limit.broker)", at: now)
        }
    }

    /// What keeps the brokers from having the result of an operation now; nil if they have it.
    func unmetResult(of command: SimulatedCommand) -> String? {
        let reach: SimulatedBrokers.Reach = brokerReach
        for (index, group) in brokers.groups.enumerated() where group.exists {
            if let name = brokers.members(of: group).first(where: command.operation.purpose.nodes.contains) {
                return "\(name) has \(group.partition)"
            }
            if let unmet = unmetDisk(of: group, by: command.operation) { return unmet }
            if let resize = command.operation.resize, resize.pattern.matches(group.partition.topic),
                group.configuration.voters.count != resize.replicas
            {
                return "\(group.partition) has \(group.configuration.voters.count) replicas"
            }
            if case .apply(let plan) = command.operation, let list = plan[group.partition]?.replicas,
                brokers.nodes(of: group.replicaList ?? []).map({ hosts[$0].name }) != list
            {
                return "\(group.partition) is not on \(list.joined(separator: ", ")), in this order"
            }
            if command.changed.contains(index), group.isMustersChange, !group.upcoming.isEmpty {
                return "\(group.partition) is being reassigned"
            }
            guard command.isResumed || command.changed.contains(index), group.awaitsElection, group.upcoming.isEmpty,
                let preferred = group.preferred.flatMap({ brokers.indices[$0] }),
                brokers.nodes(of: group.configuration.voters).allSatisfy({ !promises.wasBrokerHit[$0] }),
                brokers.mayTakeLead(preferred, of: index, reach)
            else { continue }
            return "the preferred leader of \(group.partition) is not elected"
        }
        return nil
    }

    private func unmetDisk(of group: ReplicaGroup, by operation: ClusterOperation) -> String? {
        let places: [DiskName] = group.replicas.compactMap { replica in
            replica.disk.map { DiskName(node: hosts[replica.node].name, path: Scenario.BrokerModel.Disks.path(of: $0)) }
        }
        if let place = places.first(where: operation.purpose.disks.contains) {
            return "\(place.path) of \(place.node) has \(group.partition)"
        }
        guard case .apply(let plan) = operation, brokers.model.disks?.isUnsafe == false else { return nil }
        return plan[group.partition]?.disks.first { !places.contains($0) }
            .map { "\(group.partition) is not on \($0.path) of \($0.node)" }
    }

    mutating func watchSuccess(of command: SimulatedCommand) {
        guard let unmet = command.unmet else { return }
        observer.violate(.greenIsTrue, "the command exits with 0, but \(unmet)", at: now)
    }

    /// A command exits once nothing has moved for some minutes.
    mutating func watchEnding(of command: SimulatedCommand) {
        let since: UInt64 = max(command.startedAt, promises.progress.at, placement.disturbedAt)
        guard now - since > scenario.configuration.stallAfter + Engine.endingTime + 4 * promises.slowestPoll else {
            return
        }
        observer.violate(
            .itEnds, "the command still runs, and nothing has moved since \(Quantity.seconds(since))", at: now)
    }
}
