import MusterAPI
import Testing

@testable import MusterCLI

@Suite struct LossPreviewTests {
    private func status(advising command: [String], for nodes: [String]) -> Status {
        var status = Status(
            version: "1", cluster: "c", name: "n1", id: "", address: "", processID: 1, uptimeSeconds: 1, ready: true,
            members: .init(alive: 3, suspect: 0, dead: 1, left: 0),
            partitions: .init(total: 24, underReplicated: 6, leaderless: 0),
            coordination: .init(coordinator: "n1", epoch: 1, isLocal: true, holds: []), stateDigest: "",
            traffic: .init(packetsSent: 0, packetsReceived: 0, bytesSent: 0, bytesReceived: 0, dropped: [:]),
            membership: ProtocolRecord(localHealth: 0, localHealthLimit: 8), replication: ReplicationRecord())
        status.remedies = [RemedyRecord(rule: "recover-delay", text: "", command: command, nodes: nodes)]
        return status
    }

    private func flags(_ states: [MemberRecordState]) -> [String] {
        let members: [MemberRecord] = states.map {
            MemberRecord(id: "", name: "n4", address: "192.0.2.4:7946", state: $0, incarnation: "1.0")
        }
        return LossPreview.request(for: "n4", among: members).flags ?? []
    }

    private func removal(refusedBy rules: [String], unless flag: String?) -> PreflightRecord {
        var record = PreflightRecord(findings: [], moves: [], moveCount: 6, bytes: 600)
        for rule in rules {
            var finding = PreflightRecord.Finding(rule: rule, text: "", refuses: true)
            finding.flag = flag
            record.findings.append(finding)
        }
        return record
    }

    @Test func previewsTheNodesThatStatusLists() throws {
        let nodes: [String] = try LossPreview.nodes(in: status(advising: ["plan", "confirm"], for: ["n3", "n4"]))
        #expect(nodes == ["n3", "n4"])
    }

    @Test func previewsADeadBrokerWhoseAgentRuns() throws {
        var silent: Status = status(advising: [], for: [])
        silent.coordination.holds = [HoldRecord(rule: "broker-silent", text: "", subject: "n3")]
        let nodes: [String] = try LossPreview.nodes(in: silent)
        #expect(nodes == ["n3"])
    }

    @Test func failsInsteadOfShowingAnEmptyPlan() {
        let repaired: Status = status(advising: ["remove", "n4"], for: ["n4"])
        let ownBroker: Status = status(advising: ["plan", "confirm"], for: ["n1"])
        let invalid: PreflightRecord = removal(refusedBy: ["unknown-node"], unless: nil)
        #expect(throws: CommandFailure.self) { try LossPreview.nodes(in: repaired) }
        #expect(throws: CommandFailure.self) { try LossPreview.nodes(in: ownBroker) }
        #expect(throws: CommandFailure.self) { try LossPreview.record(from: invalid) }
    }

    @Test func includesALiveAgentUnlessItsHostWasReinstalled() {
        #expect(flags([.alive]) == ["force"])
        #expect(flags([.dead, .alive]).isEmpty)
    }

    @Test func oneOfSeveralLossesIsNeverCalledHarmless() throws {
        let record = try LossPreview.record(from: removal(refusedBy: [], unless: nil), isOneOfSeveral: true)
        #expect(PreflightText.render(record).hasPrefix("warning: the other missing nodes"))
    }

    @Test func risksAreWarningsAndVotersAreUnaffected() throws {
        let record: PreflightRecord = try LossPreview.record(
            from: removal(refusedBy: ["voter-needed", "stops-writes"], unless: "force"))
        #expect(record.findings == [PreflightRecord.Finding(rule: "stops-writes", text: "", refuses: false)])
        #expect(record.moveCount == 6)
    }
}
