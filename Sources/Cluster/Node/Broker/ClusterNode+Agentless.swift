import Placement
import SWIM

extension ClusterNode {
    /// Handles a report of the local broker.
    mutating func takeReport(_ reports: [ReplicaReport], at now: Instant) {
        observer.noteSightings(in: reports.lazy.map(\.seenBrokers), at: now)
        let reports = trafficMeter.measure(reports, in: replication.state.partitions, at: now)
        replication.report(readable(openMoves.labelled(reports, at: now)), at: now)
        statistics.rejectedReports = replication.rejectedReports
        publishAgentless(at: now)
        noteBroker(isPresent: true, at: now)
    }

    /// Handles what has changed since the last report of the local broker.
    mutating func takeReport(changed: [ReplicaReport], removed: [PartitionID], at now: Instant) {
        let reports = changed.map { trafficMeter.labelled($0, in: replication.state.partitions) }
        replication.report(changed: readable(openMoves.labelled(reports, at: now)), removed: removed, at: now)
        statistics.rejectedReports = replication.rejectedReports
    }

    /// The reports as every member can read them.
    private func readable(_ reports: [ReplicaReport]) -> [ReplicaReport] {
        let (version, local) = (commonVersion, local)
        return reports.map { $0.readable(inVersion: version, of: local) }
    }

    /// The local broker is gone, or does not answer.
    mutating func noteBrokerAbsent(at now: Instant) {
        polledBroker?.isAnswering = false
        replication.noteBrokerAbsent(at: now)
        observer.noteBrokerAbsent()
        noteBroker(isPresent: false, at: now)
        noteAbsenceForRoll(at: now)
        publishAgentless(at: now)
    }

    /// Publishes what this node knows of brokers whose agents are missing, if that has changed.
    ///
    /// - Complexity: O(brokers that are seen), and O(members) if the agent of any of them is missing
    mutating func publishAgentless(at now: Instant, force: Bool = false) {
        guard !isSilent else { return }
        let brokers = observer.agentlessBrokers(membership, at: now)
        let pages = observer.takePages(of: brokers, lastVersion: replication.state.lastVersion, force: force)
        replication.publish(pages, at: now)
    }
}
