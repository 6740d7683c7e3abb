import Foundation
import LocalCluster
import Testing

extension SystemTests {
    /// The demonstration with real brokers, if they are installed. There are five nodes: one comes late, one is killed,
    /// one is emptied. In the end the broker has every message that it confirmed.
    @Test(arguments: ForeignBroker.tested)
    private func noMessageIsLostWhileReplicasMove(broker: ForeignBroker) async throws {
        try #require(broker.isInstalled, "CI needs every broker: run `make setup BROKER=\(broker.rawValue)`")
        let directory = try LocalDirectory(prefix: "muster-run")
        let (output, story) = (directory.path + "/out", directory.path + "/story")
        let demo = try ChildProcess(
            "/usr/bin/python3",
            arguments: ["-B", ForeignBroker.demo, broker.rawValue, "--muster", Program.path, "--json", "--short"],
            output: output, errors: story)
        let ended = await eventually(within: .seconds(300)) { !demo.isRunning }
        let told = try [story, output].map { try String(contentsOfFile: $0, encoding: .utf8) }.joined()
        try #require(ended && demo.status == 0, "\(told)")
        let figures = try JSONDecoder().decode(
            ForeignBroker.Figures.self, from: Data(contentsOf: URL(fileURLWithPath: output)))
        #expect(figures.lost == 0 && figures.duplicated == 0 && figures.under_replicated == 0, "\(told)")
        #expect(figures.confirmed > 1000 && figures.moves >= figures.lower_bound, "\(told)")
    }
}

/// A broker that `Sources/Adapters/demo` supports.
private enum ForeignBroker: String, CaseIterable {
    case rabbitmq
    case nats

    /// The figures that the demonstration prints at the end.
    struct Figures: Decodable {
        var confirmed: Int
        var lost: Int
        var duplicated: Int
        var under_replicated: Int
        var moves: Int
        var lower_bound: Int
    }

    static let demo =
        "/" + #filePath.split(separator: "/").dropLast(3).joined(separator: "/") + "/Sources/Adapters/demo"

    /// The brokers that are installed. With `CI=true` it is all brokers, so that a missing one fails its test.
    static let tested = allCases.filter { $0.isInstalled || ProcessInfo.processInfo.environment["CI"] == "true" }

    /// Whether `make setup BROKER=…` has installed the broker, or it is in `PATH`.
    var isInstalled: Bool {
        let folders = ProcessInfo.processInfo.environment["PATH"]?.split(separator: ":").map(String.init) ?? []
        return modules.allSatisfy(FileManager.default.fileExists)
            && (folders + ["/usr/sbin"]).contains {
                FileManager.default.isExecutableFile(atPath: "\($0)/\(server)")
            }
    }

    private var server: String {
        switch self {
        case .rabbitmq: "rabbitmq-server"
        case .nats: "nats-server"
        }
    }

    /// The Python modules and programs that the demonstration also needs.
    private var modules: [String] {
        switch self {
        case .rabbitmq: ["/usr/lib/python3/dist-packages/pika"]
        case .nats: []
        }
    }
}
