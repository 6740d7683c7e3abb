import Placement
import SWIM

extension ClusterConfiguration {
    /// How long a replica may stand still until `status` reports it. That is well before it is given up.
    var stallPatience: Nanoseconds { min(reportPatience, stallAfter / 2) }

    /// How long a follower may be without progress until it is rebuilt.
    func rebuildDelay(of progress: ReplicaProgress) -> Nanoseconds {
        max(lossDelay(of: .voter), progress.state == .stopped ? 0 : stallAfter)
    }
}

extension Diagnoser {
    /// Follows the progress of each replica that is out of sync, and gives up the followers that have provably failed.
    func noteProgress(in partition: inout Diagnosis, _ row: ReplicaTable.Row, after former: Diagnosis?) {
        guard partition.replicas.contains(where: { $0.condition != .inSync }) else { return }
        let canDecide = partition.standing.canDecide
        if !partition.upcomingVoters.isEmpty { partition.writes = row.traffic }
        for (place, replica) in partition.replicas.enumerated() where isBehind(replica, in: partition, row) {
            var progress = former?.progress(of: replica.id) ?? ReplicaProgress(of: replica.id)
            progress.isHeard = leaderVerdict(on: replica.id, in: partition.group, row) != .unreached
            update(&progress, of: replica, in: partition, row.holder(replica.id)?.report)
            partition.progress.append(progress)
            let delay = configuration.rebuildDelay(of: progress)
            for limit in [configuration.stallPatience, configuration.stallAfter, delay] {
                guard let time = progress.time(ofReaching: limit), time > now else { continue }
                partition.progressCheckAt = Instant.earlier(partition.progressCheckAt, time)
            }
            guard replica.role == .voter, progress.hasFailed(for: delay, at: now) else { continue }
            // Without a quorum it cannot be replaced, and its data may be needed.
            partition.replicas[place].condition = canDecide ? .failed : .unreached
        }
    }

    /// A replica that its broker does not report has other delays, and so has a broker that is gone.
    private func isBehind(_ replica: Diagnosis.Replica, in partition: Diagnosis, _ row: ReplicaTable.Row) -> Bool {
        guard replica.role != .leftover, replica.condition != .inSync, replica.id != partition.group.leader,
            !replica.presence.isAway
        else { return false }
        return row.holder(replica.id) != nil || (!partition.hasLearners && replica.missingSince == nil)
    }

    private func update(
        _ progress: inout ReplicaProgress, of replica: Diagnosis.Replica, in partition: Diagnosis,
        _ report: ReplicaReport?
    ) {
        let position = report?.ownPosition
        // Without a position, a falling lag still shows progress.
        let isMeasured = position != nil
        progress.advance(to: position?.value ?? report?.bytes ?? 0, isMeasured: isMeasured)
        // A broker may stop its replicas for maintenance, so a stall there is only reported.
        let isInMaintenance = self[replica.id].state == .maintenance
        defer { if isInMaintenance { progress.excuseStall(beyond: configuration.stallPatience) } }
        guard isPolledInTime(replica.id), !isInMaintenance || replica.condition != .unreached else {
            return progress.missPoll(at: now)
        }
        progress.resume(isRising: position?.isRising == true)
        // Polls may be far apart, so only its own agent can tell that a position has stopped rising.
        let patience = position?.isRising == true ? .max : configuration.stallPatience
        // That needs no word from its leader.
        if progress.state == .advancing, progress.idleTime(at: now) < patience, replica.condition != .unreached {
            return position?.isStill == false
                ? progress.waver(at: now) : progress.standStill(patience: patience, at: now)
        }
        guard let leader = partition.group.leader, !self[leader].presence.isAway else {
            return progress.wait(as: .disconnected, at: now)
        }
        let isQueued =
            replica.condition == .unreached
            ? flows.isBlocked(between: leader, replica.id) : flows.isBusy(between: leader, replica.id)
        guard !isQueued else { return progress.wait(as: .queued, at: now) }
        guard partition.isLed, !self[leader].standing.isSlow else { return progress.wait(as: .unknown, at: now) }
        guard isConnected(replica, in: partition, report) else { return progress.wait(as: .disconnected, at: now) }
        guard position?.isStill != false else { return progress.waver(at: now) }
        if replica.condition == .unreached {
            progress.stop(patience: patience, at: now)
        } else if flows.starvingLeaders.contains(leader) {
            progress.starve()
        } else if mayBeThrottled(replica.id, in: partition, by: leader) {
            progress.wait(as: .throttled, at: now)
        } else {
            progress.standStill(patience: patience, at: now)
        }
    }

    /// Whether Muster's own rate limit may leave a copy nothing beside the new messages, which count against it.
    private func mayBeThrottled(_ id: MemberID, in partition: Diagnosis, by leader: MemberID) -> Bool {
        let limit = configuration.maximumBytesPerSecond
        guard limit > 0, self[leader].throttles, partition.upcomingVoters.contains(id) else { return false }
        // Agents know the traffic only once they have run for a while.
        return partition.writes.map { MoveTime.isStarved(by: $0, rate: flows.share(of: limit, for: leader)) } ?? true
    }

    private func isPolledInTime(_ id: MemberID) -> Bool {
        let node = self[id]
        return node.standing.isSpeaking && !node.standing.isSlow && node.standing.agent == .alive
    }

    private func isConnected(_ replica: Diagnosis.Replica, in partition: Diagnosis, _ report: ReplicaReport?) -> Bool {
        guard let report else { return true }
        guard report.group.leader == partition.group.leader, replica.condition != .unknown,
            self[replica.id].standing.state == .serving
        else { return false }
        // A complete replica that is out of sync lacks only its connection.
        return !report.isCaughtUp || report.bytes < partition.bytes
    }
}

extension ReplicaReport {
    /// A broker that was written for Muster reports its replica's own size whenever that changes.
    fileprivate var ownPosition: Position? {
        if voting == .promoted { return Position(value: bytes, isStill: true) }
        return position
    }
}
