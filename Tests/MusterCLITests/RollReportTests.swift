import Cluster
import Testing

@testable import MusterCLI

@Suite struct RollReportTests {
    @Test func aRestartingBrokerNeedsNoOperator() {
        let finding = "the broker on n1, n4 is not responding to polls"
        let reason = finding + ": check its log and disk space and start it, or run 'muster status' there"
        #expect(RollReport.progress(reason, at: .recovering) == finding)
        #expect(RollReport.progress(reason, at: .handingOver) == reason)
        #expect(
            RollReport.progress("down or not in sync: broker 2", at: .recovering) == "down or not in sync: broker 2")
    }
}
