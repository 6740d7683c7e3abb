import Placement
import SWIM

extension ClusterNode {
    /// The first protocol version in which members read ``AgentlessBroker``.
    static let agentlessVersion = 4

    /// The first protocol version in which members read how a broker's groups decide on their members, and what a
    /// broker changes by itself.
    static let votingVersion = 4

    /// The first protocol version in which members read what leaders say of their followers, what a node says of its
    /// own troubles, which targets brokers refuse, and which members create partitions.
    static let evidenceVersion = 5

    /// The first protocol version in which members read a group's minimum in sync, and what watched groups lack.
    static let standingVersion = 6

    /// The first protocol version in which members read the evidence that a broker has restarted, and which copies
    /// would stop writes.
    static let restartVersion = 7

    /// The first protocol version in which members read rolls that reboot hosts.
    static let rebootVersion = 8

    /// The first protocol version in which members read that a poll is overdue.
    static let overdueVersion = 8

    /// Handles a report of the local broker.
    mutating func takeReport(_ reports: [ReplicaReport], at now: Instant) {
        witness.noteSightings(in: reports.lazy.map(\.seenBrokers), at: now)
        let reports = trafficMeter.measure(reports, in: replication.state.partitions, at: now)
        replication.report(readable(openMoves.labelled(reports)), at: now)
        statistics.rejectedReports = replication.rejectedReports
        publishAgentless(at: now)
        noteBroker(isPresent: true, at: now)
    }

    /// Handles what has changed since the last report of the local broker.
    mutating func takeReport(changed: [ReplicaReport], removed: [PartitionID], at now: Instant) {
        let reports = changed.map { trafficMeter.labelled($0, in: replication.state.partitions) }
        replication.report(changed: readable(openMoves.labelled(reports)), removed: removed, at: now)
        statistics.rejectedReports = replication.rejectedReports
    }

    /// The newest protocol version with other reports that every member reads.
    var reportVersion: Int {
        let versions = [Self.restartVersion, Self.standingVersion, Self.evidenceVersion, Self.votingVersion, 2]
        return versions.first { everybodyReads(version: $0) } ?? 1
    }

    /// The reports as every member can read them.
    private func readable(_ reports: [ReplicaReport]) -> [ReplicaReport] {
        let (version, local) = (reportVersion, local)
        let isPlain = version == Self.restartVersion && reports.allSatisfy { !$0.tellsInSync }
        return isPlain ? reports : reports.map { $0.readable(inVersion: version, of: local) }
    }

    /// The local broker is gone, or does not answer.
    mutating func noteBrokerAbsent(at now: Instant) {
        foreign?.isAnswering = false
        replication.noteBrokerAbsent(at: now)
        witness.noteBrokerAbsent()
        noteBroker(isPresent: false, at: now)
        noteAbsenceForRoll(at: now)
        publishAgentless(at: now)
    }

    /// Publishes what this node knows of brokers whose agents are missing, if that has changed.
    ///
    /// - Complexity: O(brokers that are seen), and O(members) if the agent of any of them is missing
    mutating func publishAgentless(at now: Instant, force: Bool = false) {
        guard !isSilent else { return }
        var brokers = witness.agentlessBrokers(membership, at: now)
        if !brokers.isEmpty, !everybodyReads(version: ClusterNode.agentlessVersion) { brokers = [] }
        let pages = witness.takePages(of: brokers, lastVersion: replication.state.lastVersion, force: force)
        replication.publish(pages, at: now)
    }
}
