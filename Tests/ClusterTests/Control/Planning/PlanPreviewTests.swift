import Placement
import Testing

@testable import Cluster

@Suite struct PlanPreviewTests {
    @Test func aPlanThatIsTooLongToPublishIsShownInFull() throws {
        var configuration = ClusterConfiguration()
        configuration.scale = Scale(factor: 2_500)
        configuration.managedPatterns = ["*"]
        let groups = (0..<9).map { LedgerBench.group(["r1": 0, "r2": 0, "r4": nil], topic: "t\($0)") }
        let brokers = (1...4).map {
            ClusterPoll.Broker(name: "r\($0)", rules: $0 == 4 ? nil : BrokerRules(), isDrained: false)
        }
        let preview = try PlanPreview(
            Look(Look.Heading(node: "r1"), groups: groups), brokers: brokers, traffic: { _ in nil },
            configuration: configuration)
        #expect(configuration.scale.largestPlan < groups.count)
        #expect(preview.plan.moves.map(\.partition) == groups.map(\.partition))
    }
}
