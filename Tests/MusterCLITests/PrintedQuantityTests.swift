import Cluster
import MusterAPI
import Simulator
import Testing

@testable import MusterCLI
@testable import PlacementFiles
@testable import SidecarConfiguration

/// A duration or size that a command prints can be pasted into a setting, an option, a scenario or a cluster file.
@Suite struct PrintedQuantityTests {
    @Test(arguments: [0.8, 9.9, 42, 185, 7_800, 86_400, 442_800] as [Double])
    func durations(seconds: Double) {
        let (text, nanoseconds) = (Units.duration(seconds), UInt64((seconds * 1e9).rounded()))
        #expect(ConfigurationKind.duration.parse(text) == .number(nanoseconds))
        #expect(Span(argument: text)?.duration == .nanoseconds(nanoseconds))
        #expect(Simulation.duration(text) == nanoseconds)
    }

    @Test(arguments: [512, 4_198, 3 << 19, 5 << 30, 2 << 40, 7 << 50, 1 << 60] as [UInt64])
    func sizes(bytes: UInt64) {
        let text = Units.bytes(bytes)
        #expect(ConfigurationKind.size.parse(text) == .number(bytes))
        #expect(ConfigurationKind.rate.parse(text + "/s") == .number(bytes))
        #expect(NodeQuantity.bytes(text) == bytes)
    }

    @Test func aConfigurationFileTakesDaysAndTerabytes() throws {
        let settings = try AgentSettings(
            parsing: """
                cluster: {name: c}
                node: {name: n1, bind: 127.0.0.1:7946, state_directory: s, capacity: 2TiB}
                security: {keyring: k}
                membership: {retention: 2d}
                placement: {recover_after: 1d}
                """, file: "m.yaml"
        ) { _, _ in "" }
        #expect(settings.cluster.attributes.capacity == 2 << 40)
        #expect(settings.cluster.recoverAfter == 86_400_000_000_000)
    }
}
