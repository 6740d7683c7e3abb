import Placement
import SWIM

/// Finds out whether this node has restarted since a roll allowed that. A command's exit status is no evidence.
extension ClusterNode {
    /// The record of this node's last turn.
    var ownRestart: RestartRecord? { orders.directives[.restart(membership.localMember.name)]?.restart }

    /// The records of the other nodes that have had their turn in a roll, or share the present one.
    func earlierRestarts(of token: UInt64) -> [RestartRecord] {
        let name = membership.localMember.name
        return orders.directives.records.compactMap(\.restart).filter { $0.token == token && $0.node != name }
    }

    var isBrokerAnswering: Bool { polledBroker?.isAnswering ?? !replication.state.isBrokerAbsent(local) }

    /// Whether a roll waits for a restart that only a failed poll can show.
    var watchesForAbsence: Bool {
        guard rollTurn?.state == .ready, let record = ownRestart else { return false }
        return record.reliesOnAbsence
    }

    private var bootEpoch: UInt64 { membership.localMember.incarnation.bootEpoch }

    /// Records how the node and the cluster are before the restart.
    mutating func beginRestartRecord(for roll: Roll, at now: Instant) {
        var record = RestartRecord(
            node: membership.localMember.name, token: roll.token, bootEpoch: bootEpoch, run: brokerRun)
        if roll.needsReboot { record.hostBoot = host.boot }
        record.faults = earlierRestarts(of: roll.token).reduce(FaultCounts(view(at: now))) {
            $0.common(with: $1.faults)
        }
        keep(record, at: now)
        if !isBrokerAnswering { noteAbsenceForRoll(at: now) }
    }

    /// The broker does not answer. This counts between two turns, too, because the roll may be resumed.
    mutating func noteAbsenceForRoll(at now: Instant) {
        guard !isSilent, var record = ownRestart, record.evidence == .nothing else { return }
        guard record.reliesOnAbsence else { return }
        record.evidence = .absence
        keep(record, at: now)
    }

    /// What shows a restart now.
    func evidence(since record: RestartRecord) -> RestartRecord.Evidence {
        guard !record.evidence.showsRestart, isBrokerAnswering else { return record.evidence }
        if let former = record.hostBoot { return host.boot ?? former == former ? .nothing : .newBoot }
        if record.evidence == .absence { return .returned }
        if let former = record.run {
            guard let brokerRun else { return .nothing }
            guard brokerRun == former else { return .newRun }
            // The same command has restarted other brokers. So this one is still to go down, whatever its agent did.
            let restartsBrokers = earlierRestarts(of: record.token).contains { $0.evidence == .newRun }
            if restartsBrokers { return .nothing }
        }
        return record.bootEpoch == bootEpoch ? .nothing : .newAgent
    }

    /// Notes a broker that restarts after its agent has ended the turn. Later turns then wait for their brokers.
    mutating func improveEvidence(during roll: Roll, at now: Instant) {
        guard var record = ownRestart, record.token == roll.token, record.evidence == .newAgent,
            let former = record.run, brokerRun ?? former != former
        else { return }
        record.evidence = .newRun
        keep(record, at: now)
    }

    mutating func keep(_ record: RestartRecord, at now: Instant) {
        orders.keep(record, at: now)
        publishDirectives(at: now)
    }
}
