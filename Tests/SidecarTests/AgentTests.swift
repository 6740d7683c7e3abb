import Foundation
import Logging
import Muster
import PacketSecurity
import SWIM
import Synchronization
import SystemCalls
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct AgentTests {
    /// Keeps the logged messages.
    final class Log: Sendable {
        let lines = Mutex<[String]>([])

        struct Handler: LogHandler {
            let log: Log
            var metadata = Logger.Metadata()
            var logLevel = Logger.Level.warning

            func log(event: LogEvent) { log.lines.withLock { $0.append("\(event.message)") } }

            subscript(metadataKey key: String) -> Logger.Metadata.Value? {
                get { metadata[key] }
                set { metadata[key] = newValue }
            }
        }
    }

    /// The test runs in a process of its own, because an agent changes the process for good.
    @Test func memoryThatCannotBeLockedIsToldOnce() async {
        await #expect(processExitsWith: .success) {
            let directory = try DirectoryBrokerTests.Directory()
            let configuration = try ServiceNotificationTests.configuration(in: directory)
            let log = Log()
            var agent = Agent(
                configuration: configuration, logger: Logger(label: "test") { _ in Log.Handler(log: log) })
            agent.canLockMemory = { false }
            let socket = configuration.socketPath
            try await agent.run { while !Files.exists(socket) { try? await Task.sleep(for: .milliseconds(5)) } }
            #expect(log.lines.withLock { $0 }.count { $0.contains("LimitMEMLOCK") } == 1)
        }
    }

    /// The first process of a container loses a signal that it does not wait for yet.
    @Test func aSignalDuringTheStartEndsTheAgent() async {
        await #expect(processExitsWith: .success) {
            let directory = try DirectoryBrokerTests.Directory()
            let configuration = try ServiceNotificationTests.configuration(in: directory)
            var agent = Agent(
                configuration: configuration, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
            agent.canLockMemory = { kill(getpid(), SIGTERM) == 0 }
            try await agent.run()
        }
    }

    /// The timeout for stopping is longer than `leave_duration`.
    @Test(arguments: [0, 600, 60_000, UInt64.max / 1_000_000])
    func leavingIsNotCutShort(milliseconds: UInt64) {
        var node = NodeConfiguration(
            clusterName: "c", name: "n1", bind: Endpoint(ipv4: 0x7F00_0001, port: 0), keyringPath: "k",
            stateDirectory: "s")
        node.cluster.membership.leaveDuration = .milliseconds(milliseconds)
        #expect(Agent.longestEnd(node) >= .milliseconds(min(milliseconds, 1 << 40)) + .seconds(5))
    }
}
