import Cluster
import Foundation
import Testing

@testable import Simulator

/// What was stored without `act` means `always`, although agents default to `on-events`.
@Suite struct ScenarioDefaultsTests {
    @Test func aScenarioWithoutActBalances() {
        #expect(Scenario.defaultConfiguration.act == .always && ClusterConfiguration().act == .onEvents)
    }

    @Test(arguments: ClusterConfiguration.Act.allCases)
    func anEncodedConfigurationKeepsItsAct(act: ClusterConfiguration.Act) throws {
        var configuration = ClusterConfiguration()
        configuration.act = act
        let data = try JSONEncoder().encode(configuration)
        #expect(String(decoding: data, as: UTF8.self).contains("storedAct") == (act != .always))
        #expect(try JSONDecoder().decode(ClusterConfiguration.self, from: data).act == act)
    }
}
