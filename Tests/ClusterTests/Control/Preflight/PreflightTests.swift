import Placement
import SWIM
import Testing

@testable import Cluster

/// Five nodes, of which a, b and c vote.
@Suite struct PreflightTests {
    private let harness: Harness

    init() throws { harness = try ReplacementTests.settled(seed: 310) }

    private func preflight(_ operation: ClusterOperation, at index: Int = 3) -> Preflight {
        harness.nodes[index].brain.trial(of: operation, at: harness.now).preflight
    }

    private func drain(_ names: String...) -> ClusterOperation {
        .order(.directives(names.map { .drain(node: $0, within: nil) }))
    }

    private func partitions(on index: Int) -> [PartitionID] {
        harness.view(of: 3).partitions.filter { $0.group?.voters.contains(harness.nodes[index].id) == true }.map(\.id)
    }

    @Test func aDrainListsItsMovesAndChangesNothing() {
        let result = preflight(drain("e"))
        #expect(result.reassignments.map(\.partition) == partitions(on: 4))
        #expect(result.reassignments.allSatisfy { $0.remove == ["e"] && $0.add.count == 1 })
        #expect(result.bytes > 0)
        #expect(result.refusal() == nil)
        #expect(harness.view(of: 3).directives.isEmpty)
    }

    /// A broker without learners counts the new replica as a voter while the old one is still there.
    @Test func aMoveUnderWayIsNoDeletedReplica() throws {
        let harness = try ReplacementTests.settled(seed: 310) { $1.managedPatterns = ["streams"] }
        let ids = harness.nodes.dropFirst().map(\.id)
        let group = GroupConfiguration(index: 1, epoch: 0, voters: ids, leader: ids[0])
        var report = ReplicaReport(
            partition: PartitionID(topic: "streams", index: 0), group: group, bytes: 1, totalBytes: 1, isCaughtUp: true)
        report.wantedReplicas = 3
        for id in ids { harness.inventions[id] = [report] }
        harness.run(for: .seconds(2))
        let result = harness.nodes[3].brain.trial(of: drain("e"), at: harness.now).preflight
        #expect(result.reassignments.contains { $0.partition == report.partition && $0.remove.count > $0.add.count })
        #expect(!result.findings.contains { $0.reason.rule == "fewer-replicas" })
    }

    @Test func drainingMostVotersIsOnlyWarnedOf() throws {
        let result = preflight(drain("a", "b"))
        let finding = try #require(result.findings.first { $0.reason.rule == "voters-drained" })
        #expect(finding.remedy?.action == .setVoters(["c", "d", "e"], isForced: false))
        #expect(result.refusal() == nil)
    }

    @Test func aNeededVoterStaysUnlessForced() {
        harness.crash(1)
        harness.run(for: .seconds(12))
        let replace = ClusterOperation.order(.directives([.replace(node: "a", successor: "e")]))
        for operation in [replace, .leave(drainsFirst: false), .remove(["a"])] {
            let result = preflight(operation, at: 0)
            #expect(result.refusal()?.reason.rule == "voter-needed")
            #expect(result.refusal(despite: [.force]) == nil)
        }
        let removal = preflight(.remove(["b"]))
        #expect(removal.refusal() == nil)
        #expect(removal.reassignments.map(\.partition) == partitions(on: 1))
    }

    @Test func aRemovalPromisesNoRepairWithoutAQuorum() throws {
        let held = partitions(on: 4)
        let other = try #require([2, 1].first { partitions(on: $0).contains(where: held.contains) })
        let stranded = partitions(on: other).filter(held.contains)
        harness.crash(other)
        harness.crash(4)
        harness.run(for: .seconds(20))
        let result = preflight(.remove(["e"]))
        let warning = try #require(result.findings.first { $0.reason.rule == "under-replicated" })
        #expect(warning.reason.text.hasSuffix("without a quorum, the group cannot change"))
        #expect(!result.reassignments.contains { stranded.contains($0.partition) })
    }

    @Test func aConfirmationAndTheDrainOfADeadNodeShowItsRepairs() throws {
        let harness = try ReplacementTests.settled(seed: 310) { $1.recoverAfter = .seconds(600) }
        harness.crash(4)
        harness.run(for: .seconds(12))
        let held = harness.view(of: 3).partitions.filter { $0.group?.voters.contains(harness.nodes[4].id) == true }
        try #require(!held.isEmpty)
        let results = [.order(.directives([.confirm])), drain("e")].map {
            harness.nodes[3].brain.trial(of: $0, at: harness.now).preflight
        }
        #expect(results.allSatisfy { $0.refusal() == nil && $0.reassignments.map(\.partition) == held.map(\.id) })
        #expect(results[0].lostNodes == ["e"])
        #expect(results[1].findings.contains { $0.reason.rule == "moves-wait" })
    }

    @Test func aDeclarationThatDeletesReplicasNeedsAYes() {
        var topic = ReplacementTests.topics[0]
        topic.replicationFactor -= 1
        let result = preflight(.declare([topic]))
        #expect(result.findings.map(\.reason.rule) == ["lowers-replicas", "no-spare-replica"])
        #expect(result.reassignments.count == topic.partitions)
        #expect(result.refusal(despite: [.force, .acceptStalls]) != nil)
        #expect(result.refusal(despite: [.yes]) == nil)
    }

    @Test func fewerVotersAreWarnedOf() {
        #expect(preflight(.order(.voters(["d"]))).findings.map(\.reason.rule) == ["fewer-voters"])
    }
}
