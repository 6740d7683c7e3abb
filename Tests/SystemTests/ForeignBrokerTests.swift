import Foundation
import LocalCluster
import TestSupport
import Testing

/// The demonstration with real brokers. There are five nodes: one comes late, one is killed, one is emptied. In the end the
/// broker has every message that it confirmed.
extension SystemTests {
    @Test(.long, .needs("`make setup BROKER=rabbitmq`", isMet: ForeignBroker.rabbitmq.isInstalled))
    func noMessageIsLostInRabbitMQ() async throws { try await demonstrate(.rabbitmq) }

    /// Earlier versions can lose messages, or leave a replica behind, with any tool that moves streams.
    @Test(.needs("nats-server 2.11 or later in PATH", isMet: ForeignBroker.nats.isAtLeast([2, 11])))
    func noMessageIsLostInNATS() async throws { try await demonstrate(.nats) }

    private func demonstrate(_ broker: ForeignBroker) async throws {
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
private enum ForeignBroker: String {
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

    static let demo = Repository.path("Sources/Adapters/demo")

    /// Whether `make setup BROKER=…` has installed the broker, or it is in `PATH`.
    var isInstalled: Bool { modules.allSatisfy(FileManager.default.fileExists) && path != nil }

    /// Whether it is installed, and `--version` prints this version or a later one.
    func isAtLeast(_ version: [Int]) -> Bool {
        guard isInstalled, let path else { return false }
        let (process, output) = (Process(), Pipe())
        (process.executableURL, process.arguments) = (URL(fileURLWithPath: path), ["--version"])
        process.standardOutput = output
        guard (try? process.run()) != nil else { return false }
        let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        return !text.split { !$0.isNumber }.compactMap { Int($0) }.lexicographicallyPrecedes(version)
    }

    private var path: String? {
        let folders = ProcessInfo.processInfo.environment["PATH"]?.split(separator: ":").map(String.init) ?? []
        return (folders + ["/usr/sbin"]).map { "\($0)/\(server)" }.first(where: FileManager.default.isExecutableFile)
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
