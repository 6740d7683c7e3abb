import Cluster
import MusterAPI
import SWIM
import TestSupport
import Testing

@testable import Muster
@testable import Sidecar

/// The findings of `muster doctor`.
@Suite(.realTime) struct ExaminationRecordTests {
    private func member(_ number: UInt64, _ change: (inout MemberView) -> Void = { _ in }) -> MemberView {
        let member = Member(
            id: MemberID(high: 0, low: number), name: "n\(number)",
            endpoint: Endpoint(ipv4: 0x0A00_0000 + UInt32(number), port: 7946), incarnation: Incarnation(bootEpoch: 1))
        var view = MemberView(member: member, stateAge: 0, attributes: NodeAttributes(), replicas: 0, leaders: 0)
        view.protocolVersion = 3
        view.attributes?.release = "2.0.0"
        view.attributes?.keys = ["aaaa"]
        change(&view)
        return view
    }

    /// The rules of the faults that are found with n2.
    private func faults(
        _ change: (inout MemberView) -> Void = { _ in }, _ find: (inout PeerFindings) -> Void = { _ in }
    ) -> [String] {
        let view = member(2, change)
        var findings = PeerFindings(member: view.member.id)
        (findings.small, findings.large) = (.init(sent: 5, answered: 5), .init(sent: 5, answered: 5))
        findings.seenAt = view.member.endpoint
        find(&findings)
        return ExaminationRecord(view, findings, own: member(1)).faults.map(\.rule)
    }

    @Test func whatIsWrongIsNamed() {
        #expect(faults() == [])
        #expect(
            faults { _ in
            } _: {
                $0.large.answered = 0
            } == ["packet-size"])
        #expect(
            faults { _ in
            } _: {
                ($0.small.answered, $0.large.answered) = (0, 0)
            } == ["unreachable"])
        #expect(
            faults { _ in
            } _: {
                $0.small.answered = 3
            } == ["loss"])
        #expect(
            faults { _ in
            } _: {
                $0.clockLead = -35_000
            } == ["clock"])
        #expect(
            faults { _ in
            } _: {
                $0.clockLead = .max
            } == ["clock"])
        #expect(
            faults { _ in
            } _: {
                $0.seenAt = Endpoint(ipv4: 1, port: 1)
            } == ["seen-elsewhere"])
        #expect(faults { $0.attributes?.keys = ["bbbb", "aaaa"] } == ["other-key"])
        #expect(faults { $0.attributes?.release = "1.0.0" } == ["other-release"])
        #expect(faults { $0.member.state = .dead }.contains("dead"))
        // An agent that may be cut off itself does not advise to remove a member.
        let dead = member(2) { $0.member.state = .dead }
        let advice = [false, true].map { isCutOff in
            ExaminationRecord(dead, nil, own: member(1), isCutOff: isCutOff).faults.map(\.text).joined()
        }
        #expect(advice[0].contains("will not return, 'muster status'") && !advice[1].contains("will not return"))
        var view = ClusterView()
        view.members = [member(1), member(3), dead]
        #expect(!AgentQueries.isCutOff(view))
        view.coordination.quorumLost = 0
        #expect(AgentQueries.isCutOff(view))
        view.coordination.quorumLost = nil
        view.members.remove(at: 1)
        #expect(AgentQueries.isCutOff(view), "one of two cannot tell which of them is")
    }
}
