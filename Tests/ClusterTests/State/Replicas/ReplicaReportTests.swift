import Foundation
import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

@Suite struct ReplicaReportTests {
    private let plain = ReplicaReport(
        partition: PartitionID(topic: "orders", index: 1),
        group: GroupConfiguration(index: 2, epoch: 3, voters: [.fixture(1)]), bytes: 4, totalBytes: 5, isCaughtUp: true)

    private var full: ReplicaReport {
        var report = plain
        (report.wantedReplicas, report.minInSync, report.voting) = (3, 2, .atOnce)
        (report.preferredLeader, report.upcomingVoters, report.inSync) = (.fixture(2), [.fixture(3)], [.fixture(4)])
        (report.hasNoneInSync, report.copyStopsWrites, report.refusal) = (false, true, "no space")
        (report.written, report.traffic, report.surplusVoters) = (6, 7, [.fixture(5)])
        report.position = ReplicaReport.Position(value: 8, isStill: true)
        report.peers = ReplicaReport.Peers()
        report.peers?.behind = [.fixture(6)]
        return report
    }

    /// Eight more bytes cost each agent 0.6 MiB at 20,000 partitions.
    @Test func reportsStaySmall() {
        #expect(MemoryLayout<ReplicaReport>.stride <= 160)
        #expect(MemoryLayout<ReplicaTable.Holder>.stride <= 184)
    }

    @Test func everyFieldIsEncodedUnderItsName() throws {
        let text = try JSONEncoder().encode(full)
        #expect(try JSONDecoder().decode(ReplicaReport.self, from: text) == full)
        let names = try #require(JSONSerialization.jsonObject(with: text) as? [String: Any]).keys.sorted()
        #expect(
            names == [
                "bytes", "copyStopsWrites", "group", "hasNoneInSync", "inSync", "isCaughtUp", "minInSync", "partition",
                "peers", "position", "preferredLeader", "refusal", "surplusVoters", "totalBytes", "traffic",
                "upcomingVoters", "voting", "wantedReplicas", "written",
            ])
    }

    @Test func aClearedFieldLeavesNoTrace() {
        var report = plain
        (report.refusal, report.inSync, report.peers) = ("no space", [.fixture(1)], full.peers)
        #expect(report != plain)
        (report.refusal, report.inSync, report.peers) = (nil, [], nil)
        #expect(report == plain && report.hashValue == plain.hashValue)
    }

    /// This does not compile if the lists are computed properties.
    @Test func aListCanChangeWhileOtherFieldsAreRead() {
        var report = full
        report.inSync.removeAll { !report.group.voters.contains($0) }
        report.upcomingVoters.removeAll { !report.group.voters.contains($0) }
        #expect(report.inSync.isEmpty && report.upcomingVoters.isEmpty)
    }

    @Test func noLaggingPeersDiffersFromNoInformation() {
        var report = plain
        report.peers = ReplicaReport.Peers()
        #expect(report.peers == ReplicaReport.Peers() && plain.peers == nil && report != plain)
    }
}
