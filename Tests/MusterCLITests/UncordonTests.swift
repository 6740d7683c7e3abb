import MusterAPI
import Testing

@testable import MusterCLI

@Suite struct UncordonTests {
    private func isOpen(_ state: MemberRecordState, broker: String? = "3", isCordoned: Bool? = nil) -> Bool {
        var member = MemberRecord(id: "3", name: "n3", address: "", state: state, incarnation: "1.0")
        (member.broker, member.brokerCordoned) = (broker, isCordoned)
        return UncordonCommand.isOpen("n3", among: [member])
    }

    @Test func onlyAReportingAgentConfirmsAnUncordon() {
        #expect(isOpen(.alive))
        #expect(!isOpen(.alive, isCordoned: true))
        #expect(!isOpen(.dead) && !isOpen(.left))
        #expect(!isOpen(.alive, broker: nil))
    }
}
