import Cluster
import Testing

@testable import Simulator

/// What was stored without `act` means `always`, although agents default to `on-events`.
@Suite struct ScenarioDefaultsTests {
    @Test func aScenarioWithoutActBalances() {
        #expect(Scenario.defaultConfiguration.act == .always && ClusterConfiguration().act == .onEvents)
    }
}
