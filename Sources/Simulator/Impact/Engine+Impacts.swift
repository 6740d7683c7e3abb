import Cluster
import Placement
import SWIM

/// Measures what the lines of the timeline do to the groups.
extension Engine {
    private static let second: UInt64 = 1_000_000_000
    /// For how long after a fault of a broker an agent is asked whether it has noticed, in nanoseconds.
    private static let askingTime = 300 * second

    /// Looks at the groups that have changed, at the disks, and at what the agents have noticed.
    mutating func watchImpacts() {
        guard now >= scenario.warmup, var watch = impacts.take() else { return }
        defer { impacts = watch }
        watch.note(changes: brokers.changes, copied: brokers.copiedBytes, at: now)
        let changed = brokers.news(since: &watch.groupsSeen, at: now)
        if !changed.isEmpty {
            let (reach, count) = (brokerReach, brokers.processes.count(where: \.hasJoined))
            for index in changed {
                let (takesWrites, inSync) = brokers.service(of: index, at: now, reach)
                let isWhole = inSync.map { $0 >= min(count, brokers.groups[index].replicationFactor) } ?? true
                watch.note(index, takesWrites: takesWrites, isWhole: isWhole, at: now)
                // An election does not wait for a copy, so no skipped time belongs to it.
                let isTransfer = now < brokers.groups[index].electedAt
                let wasTransfer = ledger?.outages[index].last.map { $0.isTransfer && $0.times.upperBound == .max }
                let time = isTransfer || wasTransfer == true ? now : now + watch.skipped
                let isAccepted = !takesWrites && isRiskAccepted(for: index)
                ledger?.note(index, takesWrites: takesWrites, isTransfer: isTransfer, isAccepted: isAccepted, at: time)
            }
        }
        for index in watch.open where watch.records[index].detectedAt == nil && isDetected(watch.records[index]) {
            watch.records[index].detectedAt = now
        }
        guard !watch.open.isEmpty, now.isMultiple(of: Engine.second), brokers.hasNews(since: &watch.disksSeen, at: now)
        else { return }
        for (node, held) in brokers.heldBytes.enumerated() where hosts[node].isBrokerUp {
            watch.note(filling(of: node, holding: held))
        }
    }

    private func filling(of node: Int, holding held: UInt64) -> ImpactWatch.Filling {
        let room = brokers.room(of: node, holding: held)
        let bytes = room.map { $0.capacity - $0.free } ?? held
        let share = (room?.capacity ?? scenario.nodes[node].own.capacity).map { size in
            UInt64(min(1e12, Double(bytes) / Double(size) * 1e6))
        }
        return ImpactWatch.Filling(node: node, bytes: bytes, share: share)
    }

    private mutating func isDetected(_ record: ImpactWatch.Record) -> Bool {
        guard !record.nodes.isEmpty, observer.views.count > 0 else { return false }
        switch scenario.timeline[record.line].action {
        case .brokerCrash, .brokerFault:
            guard now.isMultiple(of: Engine.second), now - record.at < Engine.askingTime, let agent = operatorsAgent
            else { return false }
            let named = ClusterHealth(view(of: agent)).faults.flatMap(\.nodeNames)
            return record.nodes.allSatisfy { named.contains(hosts[$0].name) }
        default:
            // A node that is cut off declares the others dead, which is no detection.
            return record.nodes.allSatisfy { node in
                hosts.indices.contains { other in
                    hosts[other].isUp && observer.views.state(of: node, at: other)?.isPresent == false
                        && !record.nodes.contains(other)
                }
            }
        }
    }

    /// The figures of all lines. Call once, at the end of the run.
    mutating func finishImpacts() -> [FaultImpact] {
        watchImpacts()
        guard let watch = impacts else { return [] }
        var causes: [String] = []
        if watch.counts != (0, 0), !watch.open.isEmpty {
            causes =
                (actingCoordinator ?? operatorsAgent).map { scenario.explain(view(of: $0)) } ?? ["no agent is running"]
        }
        let isMoving = brokers.movingGroups > 0
        return watch.records.indices.map { index in
            let record = watch.records[index]
            let lacking = record.isOpen ? watch.counts.short : 0
            var impact = FaultImpact(
                fault: scenario.timeline[record.line].words, nodes: record.nodes.map { hosts[$0].name },
                atSeconds: Engine.seconds(record.at),
                detectedSeconds: record.detectedAt.map { Engine.seconds($0 - record.at) },
                outages: outages(of: index, in: watch),
                recoveredSeconds: lacking > 0 ? nil : Engine.seconds((record.wholeAt ?? record.at) - record.at),
                lacking: lacking, copiedBytes: (record.copied.after ?? brokers.copiedBytes) - record.copied.before,
                fullestDisk: record.fullest.map { filling in
                    FaultImpact.Disk(
                        node: hosts[filling.node].name, bytes: filling.bytes,
                        percent: filling.share.map { ($0 + 9_999) / 10_000 })
                }, causes: [])
            if !record.isOpen || !isMoving {
                impact.movedSeconds = record.movedAt.map { Engine.seconds($0 - record.at) }
            }
            if record.isOpen, watch.skipped > 0 { impact.estimatedSeconds = Engine.seconds(watch.skipped) }
            if !impact.hasRecovered { impact.causes = causes }
            return impact
        }
    }

    private func outages(of index: Int, in watch: ImpactWatch) -> [FaultImpact.Outage] {
        let record = watch.records[index]
        var topics: [String: FaultImpact.Outage] = [:]
        for group in brokers.groups.indices {
            let lasting = watch.stops[group].flatMap { record.isOpen && index < $0.records ? now - $0.since : nil }
            guard lasting != nil || record.stopped[group] ?? 0 > 0 else { continue }
            let topic = brokers.groups[group].partition.topic
            var outage = topics[topic] ?? FaultImpact.Outage(topic: topic, partitions: 0, seconds: 0, ended: true)
            outage.partitions += 1
            outage.seconds = max(outage.seconds, Engine.seconds((record.stopped[group] ?? 0) + (lasting ?? 0)))
            outage.ended = outage.ended && lasting == nil
            topics[topic] = outage
        }
        return topics.values.sorted { first, second in
            (first.ended ? 1 : 0, second.seconds, first.topic) < (second.ended ? 1 : 0, first.seconds, second.topic)
        }
    }

    /// In whole milliseconds.
    static func seconds(_ nanoseconds: UInt64) -> Double { Double(nanoseconds / 1_000_000) / 1_000 }

    /// Gives the measures that limit these figures their values.
    mutating func gather(_ faults: [FaultImpact]) {
        func nanoseconds(_ seconds: Double) -> UInt64 { UInt64((seconds * 1_000).rounded()) * 1_000_000 }
        if observer.wants(.writeOutage) {
            let outages = faults.flatMap(\.outages)
            let longest = nanoseconds(outages.map(\.seconds).max() ?? 0)
            observer.evidence.sample(.writeOutage, outages.allSatisfy(\.ended) ? longest : nil)
        }
        if observer.wants(.recovery) {
            let times = faults.compactMap(\.recoveredSeconds)
            observer.evidence.sample(.recovery, times.count == faults.count ? nanoseconds(times.max() ?? 0) : nil)
        }
        if observer.wants(.copied) { observer.evidence.raise(.copied, to: faults.map(\.copiedBytes).max() ?? 0) }
        if observer.wants(.diskPeak) {
            observer.evidence.raise(.diskPeak, to: faults.compactMap { $0.fullestDisk?.percent }.max() ?? 0)
        }
    }
}

extension SimulatedBrokers {
    /// Whether applications can write to a group, and how many of its replicas are in sync; nil if it does not exist.
    func service(of index: Int, at time: UInt64, _ reach: Reach) -> (takesWrites: Bool, inSync: Int?) {
        guard groups[index].exists else { return (true, nil) }
        guard let leader = node(leading: index), reach(leader, leader) else { return (false, 0) }
        let voters = nodes(of: groups[index].configuration.voters)
        let inSync = voters.count { reach(leader, $0) && groups[index].isServing($0) }
        let needed = max(groups[index].needs ?? 0, model.voting.votes(among: groups[index].electors.count))
        let joiners = model.voting == .atOnce ? nodes(of: groups[index].joiners) : []
        let acknowledging =
            inSync - nodes(of: groups[index].nonVoters).count { reach(leader, $0) && groups[index].isServing($0) }
            + joiners.count { joiner in
                voters.contains(joiner) && reach(leader, joiner) && !groups[index].isServing(joiner)
                    && answersWhileCopying(joiner, of: index, from: leader)
            }
        // A leader like Kafka's waits for a lost follower until the controller has taken that out of the set in sync.
        let isWaiting =
            model.voting == .none
            && voters.contains { voter in
                // A new replica joins that set only once it has caught up.
                guard !reach(leader, voter), groups[index].isCaughtUp(voter) else { return false }
                guard reachesOwnQuorum(from: leader, reach) else { return true }
                return !processes[voter].hasShutDown && hears(leader, voter, at: time, reach)
            }
        return (acknowledging >= needed && !isWaiting && time >= groups[index].electedAt, inSync)
    }

    /// Whether a new member acknowledges writes in time. In NATS they queue behind up to 64 MB of its copy. Only an
    /// unreplicated stream, which needs that member for every write, is let off on a link that sends so much within 3 s.
    private func answersWhileCopying(_ joiner: Int, of index: Int, from leader: Int) -> Bool {
        guard model.kind == .nats else { return true }
        return groups[index].replicationFactor == 1
            && min(bandwidth(of: joiner), bandwidth(of: leader)) > 64_000_000 / 3
    }
}
