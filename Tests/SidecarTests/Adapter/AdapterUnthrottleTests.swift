import Foundation
import Glibc
import Logging
import Muster
import Placement
import SWIM
import SidecarConfiguration
import Synchronization
import SystemCalls
import TestSupport
import Testing

@testable import Cluster
@testable import Sidecar

/// An agent has its throttles removed before it stops its adapter.
@Suite(.realTime) struct AdapterUnthrottleTests {
    private static let lastPoll = #"{"contract":\#(AdapterRequest.contract),"do":"look","last":true,"unthrottle":true}"#

    private let warnings = Warnings()
    private let directory: DirectoryBrokerTests.Directory

    init() throws {
        signal(SIGPIPE, SIG_IGN)
        directory = try DirectoryBrokerTests.Directory()
    }

    /// A driver whose adapter logs its process ID and each request, and runs `delay` before it responds.
    private func makeDriver(delay: String = ":") -> AdapterDriver {
        let script = """
            while read -r x; do
                echo "$$ $x" >> "$1/requests"
                \(delay)
                echo '{"node":"r1","groups":[],"throttles":true}'
            done
            """
        let command = BrokerCommand(
            path: "/bin/sh", arguments: ["-c", script, "sh", directory.path], environment: ["PATH": "/usr/bin:/bin"],
            timeout: .seconds(600), outputLimit: 1 << 20)
        let logger = Logger(label: "test") { _ in warnings }
        return AdapterDriver(
            exchange: BrokerExchange(driver: "adapter", cluster: "c", settings: BrokerSettings(), logger: logger),
            looks: command, changes: command, interval: .milliseconds(50), expireAfter: .seconds(600), brokerName: nil,
            file: AdapterMemoryFile(path: directory.path + "/adapter.json"), logger: logger)
    }

    private var requests: [(process: Substring, line: Substring)] {
        let text = (try? String(contentsOfFile: directory.path + "/requests", encoding: .utf8)) ?? ""
        return text.split(separator: "\n").map { ($0.prefix { $0 != " " }, $0.drop { $0 != "{" }) }
    }

    /// Runs a driver until its adapter has got two polls and `body` has returned. The first poll shows that the adapter
    /// can throttle, so only the second one has the throttle.
    private func run(
        _ driver: AdapterDriver, output: AdapterOutput = .paused, body: () async throws -> Void = {}
    ) async throws {
        let context = BrokerContext(
            member: LocalMember(
                id: MemberID(high: 0, low: 1), name: "n1", endpoint: Endpoint(ipv4: 1, port: 1), bootEpoch: 1),
            steps: ReplicaSteps(), desired: DesiredSteps(), report: { _ in }, reportAbsence: {}, name: { _ in nil },
            adapterInput: { _ in output })
        let task = Task { try await driver.run(context) }
        while requests.count < 2 { try await Task.sleep(for: .milliseconds(10)) }
        try await body()
        task.cancel()
        try await task.value
    }

    @Test func stopRemovesThePauseWithoutRestartingTheAdapter() async throws {
        try await run(makeDriver(delay: "case $x in *pause*) sleep 0.3 ;; esac"))
        #expect(requests[1].line.contains(#""pause":true"#) && requests.last?.line == Self.lastPoll[...])
        #expect(Set(requests.map(\.process)).count == 1 && warnings.errors.isEmpty)
    }

    @Test func aHungAdapterDelaysTheStopOnlyBriefly() async throws {
        let start = ContinuousClock.now
        try await run(makeDriver(delay: "case $x in *pause* | *last*) sleep 600 ;; esac"))
        #expect(warnings.errors == ["\(BrokerCommandFailure.timedOut)"])
        #expect(start.duration(to: .now) < .seconds(60))
        try #require(requests.count == 3)
        #expect(requests[2].line == Self.lastPoll && requests[2].process != requests[1].process)
    }

    @Test func aFailedRemovalIsReported() async throws {
        try await run(makeDriver(delay: #"case $x in *last*) echo '{"failed":"no controller"}'; continue ;; esac"#))
        #expect(warnings.errors == ["\(BrokerCommandFailure.reported("no controller"))"])
    }

    @Test func reloadRemovesThePauseWithTheOldAdapter() async throws {
        let driver = makeDriver()
        try await run(driver) {
            driver.exchange.restartAdapter.withLock { $0 }?(AdapterSuccessor(environment: driver.looks.environment))
            while Set(requests.map(\.process)).count < 2 { try await Task.sleep(for: .milliseconds(10)) }
        }
        let sent = requests
        #expect(sent.last { $0.process == sent[0].process }?.line == Self.lastPoll[...])
    }

    /// With `act: never`, the node does not allow the removal.
    @Test(arguments: [(true, true), (true, false), (false, true)])
    func anInheritedThrottleIsRemovedOnlyIfAllowed(isCopying: Bool, isAllowed: Bool) async throws {
        var output = AdapterOutput()
        (output.isPaced, output.removesThrottles) = (isCopying, isAllowed)
        try await run(makeDriver(), output: output)
        #expect(requests.contains { $0.line == Self.lastPoll } == (isCopying && isAllowed))
    }
}

/// Keeps the errors of all logged warnings.
private struct Warnings: LogHandler {
    private final class Store: Sendable {
        let errors = Mutex<[String]>([])
    }

    private let store = Store()
    var metadata: Logger.Metadata = [:]
    var logLevel = Logger.Level.warning

    var errors: [String] { store.errors.withLock { $0 } }

    subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { metadata[key] }
        set { metadata[key] = newValue }
    }

    func log(event: LogEvent) { store.errors.withLock { $0.append("\(event.metadata?["error"] ?? "")") } }
}

extension AdapterOutput {
    fileprivate static var paused: AdapterOutput {
        var output = AdapterOutput()
        output.throttle = Throttle(bytesPerSecond: 1_000_000, groups: [], isPaused: true)
        return output
    }
}
