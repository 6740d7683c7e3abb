import Cluster
import Placement
import SWIM

/// Replication that is slow or interrupted, although all brokers run.
extension SimulatedBrokers {
    /// A replica as it was when its group dropped it.
    struct DroppedReplica {
        var group: Int
        var replica: ReplicaGroup.Replica
        var wasInSync: Bool
        /// Whether it was behind because of a fault of its own broker, although it responded.
        var wasStalled: Bool
    }

    /// A consumed partition keeps this many bytes.
    private static let leastBacklog: UInt64 = 1_000_000
    /// After so many nanoseconds without data, a catch-up counts as interrupted.
    static let longestGap: UInt64 = 3_000_000_000

    /// Whether a follower can fetch from a leader that it reaches.
    func feeds(_ leader: Int, _ follower: Int) -> Bool {
        processes[follower].lostSource != leader && !processes[leader].faults.contains(.servesNoFollower)
            && !processes[follower].faults.contains(.storageHangs)
    }

    /// The leader of the first partition that a node follows; nil if it follows none.
    func firstSource(of follower: Int) -> Int? {
        groups.indices.lazy.filter { groups[$0].replica(at: follower) != nil }.compactMap(node(leading:))
            .first { $0 != follower }
    }

    /// Writes to the partitions whose followers cannot fetch, so that they fall behind. As in Kafka, the followers of
    /// an idle partition stay in sync.
    mutating func starveFollowers(_ reach: Reach) {
        guard processes.contains(where: { $0.faults.contains(where: \.starvesFollowers) }) else { return }
        for index in groups.indices where !model.idleTopics.contains(groups[index].partition.topic) {
            guard let leader = node(leading: index), reach(leader, leader), groups[index].isCaughtUp(leader),
                groups[index].replicas.contains(where: { replica in
                    replica.node != leader && replica.bytes == groups[index].size && !feeds(leader, replica.node)
                })
            else { continue }
            for place in groups[index].replicas.indices {
                let replica = groups[index].replicas[place]
                let isFed = replica.node == leader || feeds(leader, replica.node) && reach(leader, replica.node)
                if isFed, replica.bytes == groups[index].size { groups[index].replicas[place].bytes += 1 }
            }
            groups[index].size += 1
            groups[index].acknowledge(voters: nodes(of: groups[index].electors))
            areCopiesStale = true
        }
    }

    /// Deletes what consumers have taken since the last call. Kafka deletes whole segments, so it does that less often.
    mutating func consume(to time: UInt64, _ reach: Reach) {
        guard !consumption.isEmpty else { return consumedUntil = time }
        let milliseconds = (time - consumedUntil) / 1_000_000
        guard milliseconds >= (model.kind == .kafka ? 10_000 : 500) else { return }
        consumedUntil = time
        for (topic, rate) in consumption {
            for index in groups.indices where groups[index].partition.topic == topic {
                shorten(index, by: (rate / 1_000).multipliedSaturating(by: milliseconds), reach)
            }
        }
    }

    private mutating func shorten(_ index: Int, by wanted: UInt64, _ reach: Reach) {
        guard let leader = node(leading: index), reach(leader, leader) else { return }
        let bytes = min(wanted, groups[index].committed - min(groups[index].committed, Self.leastBacklog))
        guard bytes > 0 else { return }
        groups[index].size -= bytes
        groups[index].committed -= bytes
        for (place, replica) in groups[index].replicas.enumerated() {
            let deleted = min(bytes, replica.bytes)
            groups[index].replicas[place].bytes -= deleted
            let hears = replica.node == leader || feeds(leader, replica.node) && !replica.isStopped
            if !hears { groups[index].replicas[place].undeleted += deleted }
        }
    }

    /// Notes which links are full.
    ///
    /// - Parameter links: the two ends of each copy that nothing throttles.
    mutating func noteFullLinks(_ links: [(source: Int, receiver: Int)]) {
        guard model.queueing != nil || model.hasHeadOfLineBlocking else { return }
        for node in processes.indices {
            let flooders = links.filter { $0.receiver == node }.map(\.source)
            if model.hasHeadOfLineBlocking, flooders != processes[node].flooders { unsettle(until: copiedUntil) }
            processes[node].flooders = flooders
            processes[node].isFlooding = links.contains { $0.source == node }
        }
    }

    /// Whether a copy keeps a leader from hearing a follower.
    func isBlocked(_ leader: Int, _ follower: Int) -> Bool {
        model.hasHeadOfLineBlocking && processes[follower].flooders.contains(leader)
    }

    /// What the adapter beside a replica that is behind says about it.
    func addProgress(of index: Int, at node: Int, to account: inout Look.Group, time: UInt64) {
        guard model.tellsProgress, let replica = groups[index].replica(at: node),
            let own = account.members.first(where: { $0.name == names[node] }), own.lag != 0
        else { return }
        // A follower that only lags behind the writes goes on storing them.
        let followed: UInt64 = own.lag != nil && groups[index].isServing(node) ? time / 1_000_000 : 0
        if model.kind != .rabbitmq { account.stored = replica.bytes.addingSaturating(replica.undeleted + followed) }
        // Kafka tells only the size.
        if model.kind != .kafka { account.position = replica.received &+ followed }
    }

    /// Whether a replica is behind because its own broker has stopped replicating.
    func isStarved(_ partition: PartitionID, _ name: String) -> Bool {
        guard let index = group(of: partition), let node = names.firstIndex(of: name) else { return false }
        return !groups[index].isServing(node) && processes[node].faults.contains(where: \.starvesFollowers)
    }

    /// Records the members that a group has just lost.
    mutating func noteDropped(from before: ReplicaGroup, _ index: Int, _ reach: Reach) {
        let next = groups[index].configuration
        for replica in before.replicas {
            let id = ids[replica.node]
            let wasVoter = before.configuration.voters.contains(id)
            guard wasVoter || before.configuration.learners.contains(id), !next.voters.contains(id),
                wasVoter || !next.learners.contains(id)
            else { continue }
            let isReached = node(leading: index).map { reach($0, replica.node) } ?? false
            let (isServing, faults) = (before.isServing(replica.node), processes[replica.node].faults)
            let isStuck = faults.contains(.storageHangs) || replica.isStopped && faults.contains(.replicaStalls)
            dropped.append(
                DroppedReplica(
                    group: index, replica: replica, wasInSync: isReached && isServing,
                    wasStalled: isReached && !isServing && isStuck))
        }
    }
}
