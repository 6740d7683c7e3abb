import Placement

/// The copies that cannot outrun the writes at the operator's rate limit.
extension PlacementTrial {
    /// A partition's new replicas, and the bytes per second of new messages that they have to fetch together.
    private typealias Fetch = (partition: PartitionID, writes: UInt64)

    func starvedCopies(among changes: [Change], _ open: [Diagnosis]) -> Preflight.Finding? {
        let limit = situation.configuration.maximumBytesPerSecond
        guard limit > 0 else { return nil }
        let planned = changes.compactMap { fetch(of: $0.partition, by: $0.reassignment.add.count) }
        let related: [Diagnosis] = if case .listed = scope { request.allPartitions } else { open }
        let running: [Fetch] = related.compactMap { partition in
            guard changes.element(partition.id, sortedBy: \.reassignment.partition) == nil else { return nil }
            return fetch(of: partition, by: partition.upcomingVoters.count { !partition.isInSync($0) })
        }
        // New copies take turns, but those that are running share the rate. Those that a command finds get equal parts.
        let shared =
            cluster.agent == nil
            ? (running.map(\.writes).max() ?? 0).multipliedSaturating(by: UInt64(running.count))
            : running.reduce(UInt64(0)) { $0.addingSaturating($1.writes) }
        let load = max(planned.map(\.writes).max() ?? 0, shared)
        guard MoveTime.isStarved(by: load, rate: limit),
            let busiest = (planned + running).max(by: { $0.writes < $1.writes })
        else { return nil }
        let remedy = cluster.agent == nil ? "use --max-rate" : "set placement.maximum_bytes_per_second to"
        let text =
            "the copy of \(busiest.partition) has to fetch \(busiest.writes / 1_000) KB/s of new messages, so it would "
            + "hardly catch up at this rate: \(remedy) \(load / 500_000 + 1)MB/s or more"
        // A refusal would keep the other repairs waiting.
        if case .lost = scope, cluster.agent != nil { return .init(.underReplicated, text) }
        return .init(.rateTooLow(unless: operation.drainedDisks.isEmpty ? request.flagToLeaveReplicas : nil), text)
    }

    /// Nil if nothing is copied, or if the broker cannot hold the copy back.
    private func fetch(of partition: Diagnosis?, by receivers: Int) -> Fetch? {
        guard let partition, receivers > 0 else { return nil }
        // A command has not tried its rights yet, and is refused if it cannot throttle.
        guard cluster.agent == nil || partition.group.leader.map(cluster.coordinator.throttles) == true else {
            return nil
        }
        let writes = cluster.coordinator.traffic(of: partition.id, in: table)
        return (partition.id, writes.multipliedSaturating(by: UInt64(receivers)))
    }
}
