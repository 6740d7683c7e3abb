import Placement
import SWIM

/// How long a follower on a running broker has been out of sync without any progress.
struct ReplicaStall: Equatable, Codable {
    let member: MemberID
    /// Whether it responds to its leader, and only stays behind.
    let isReached: Bool
    /// Whether its leader has been sending copies ever since it fell behind. They may be the cause, so no timer runs.
    private(set) var isExcused: Bool
    private(set) var since: Instant
    /// Whether it made progress at ``since``.
    private(set) var hasGained = false
    /// When the delay until its loss began.
    private var timedFrom: Instant
    private var isLost = false
    /// What it has reported last.
    private var bytes: UInt64
    private var totalBytes: UInt64

    /// Continues the former stall, unless the replica has made progress since.
    init(
        of replica: Diagnosis.Replica, _ report: ReplicaReport, isLeaderCopying: Bool, after former: ReplicaStall?,
        at now: Instant
    ) {
        member = replica.id
        isReached = replica.condition.isReached
        isExcused = isReached && isLeaderCopying && !DiagnosisMutant.blamesFollowersForCopies.isActive
        (since, timedFrom, bytes, totalBytes) = (now, now, report.bytes, report.totalBytes)
        guard let former, former.isReached == isReached else { return }
        // When retention shortens the leader's log, the lag falls, and the replica may seem as large as the leader's.
        hasGained = isReached && bytes > former.bytes && bytes < totalBytes && totalBytes >= former.totalBytes
        guard !hasGained || DiagnosisMutant.rebuildsSlowReplicas.isActive else { return }
        isExcused = isExcused && former.isExcused
        if isExcused == former.isExcused {
            (since, timedFrom, isLost, hasGained) = (former.since, former.timedFrom, former.isLost, former.hasGained)
        }
    }

    /// Extends a delay that is over if another follower of its leader has made progress meanwhile. That one's catch-up
    /// may take the whole link, and would starve a new replica too.
    mutating func extendDelay(lastCatchUp: Instant?, _ configuration: ClusterConfiguration, at now: Instant) {
        guard isReached, !isExcused, !isLost, failsAt(configuration) <= now else { return }
        if let lastCatchUp, !DiagnosisMutant.blamesFollowersForCatchUps.isActive {
            timedFrom = max(timedFrom, lastCatchUp)
        }
        isLost = failsAt(configuration) <= now
    }

    /// When `status` reports it.
    func shownAt(_ configuration: ClusterConfiguration) -> Instant {
        min(since + (isReached ? configuration.reportPatience : configuration.stabilize), failsAt(configuration))
    }

    /// When it counts as lost. A snapshot shows no progress until it is complete, so it gets as long as any other copy.
    func failsAt(_ configuration: ClusterConfiguration) -> Instant {
        timedFrom + max(configuration.lossDelay(of: .voter), isReached ? configuration.stallAfter : 0)
    }
}

extension Diagnoser {
    /// Times the followers that make no progress, and gives up those whose delay is over.
    func noteStalls(in partition: inout Diagnosis, _ row: ReplicaTable.Row, after former: Diagnosis?) {
        // Without a leader, no follower could make progress.
        guard partition.voters.contains(where: { $0.condition != .inSync }), let leader = partition.group.leader,
            !self[leader].presence.isAway, !DiagnosisMutant.judgesOnlyNodes.isActive
        else { return }
        let standing = partition.standing
        for (place, replica) in partition.voters.enumerated() where mayStall(replica, in: partition) {
            let earlier = former?.stall(of: replica.id)
            // A move watches its own copy, and its throttle can keep other followers behind.
            let isMoving = !standing.isUnderReplicated || !partition.upcomingVoters.isEmpty
            if isMoving, earlier == nil, replica.condition == .catchingUp { continue }
            guard let report = row.holder(replica.id)?.report else { continue }
            // A complete replica lacks only its connection, and so would a new one.
            if report.isCaughtUp, report.bytes >= partition.bytes, !DiagnosisMutant.rebuildsCompleteReplicas.isActive {
                continue
            }
            guard partition.isLed, report.group.leader == leader, replica.condition != .unknown,
                self[replica.id].standing.state == .serving
            else {
                // A failed poll, a suspicion or a broken link to the leader says nothing about the replica.
                if let earlier { partition.stalls.append(earlier) }
                continue
            }
            var stall = ReplicaStall(
                of: replica, report, isLeaderCopying: senders.contains(leader), after: earlier, at: now)
            stall.extendDelay(lastCatchUp: catchUps[leader], configuration, at: now)
            partition.stalls.append(stall)
            guard !stall.isExcused else { continue }
            let failsAt = stall.failsAt(configuration)
            if failsAt > now {
                partition.nextFailureAt = Instant.earlier(partition.nextFailureAt, failsAt)
            } else {
                // Without a quorum it cannot be replaced, and its data may be needed.
                partition.replicas[place].condition = standing.canDecide ? .failed : .unreached
                partition.replicas[place].isPlaced = !standing.canDecide
            }
        }
    }

    private func mayStall(_ replica: Diagnosis.Replica, in partition: Diagnosis) -> Bool {
        guard replica.condition != .inSync, replica.id != partition.group.leader, replica.presence == .present else {
            return false
        }
        // A broker may stop its replicas for maintenance.
        return self[replica.id].state != .maintenance || DiagnosisMutant.rebuildsInMaintenance.isActive
    }
}

extension Situation {
    /// One hold for each node with stalled replicas.
    var stalls: [Hold] {
        var found: [MemberID: (partitions: NameList, until: Instant?)] = [:]
        for partition in diagnoses.withStalls {
            for stall in partition.stalls where !stall.isExcused && stall.shownAt(configuration) <= now {
                guard roster.standing(of: stall.member).state == .serving else { continue }
                let failsAt = stall.failsAt(configuration)
                let isRebuilt =
                    failsAt > now && act != .never && partition.replicationFactor > 0 && partition.standing.canDecide
                let until = Instant.earlier(found[stall.member]?.until, isRebuilt ? failsAt : nil)
                found[stall.member, default: (NameList([]), nil)].partitions.append(partition.id.description)
                found[stall.member]?.until = until
            }
        }
        guard !found.isEmpty else { return [] }
        return roster.entries.compactMap { entry in
            found[entry.id].map { .stalled(name: entry.name, partitions: $0.partitions, until: $0.until) }
        }
    }
}
