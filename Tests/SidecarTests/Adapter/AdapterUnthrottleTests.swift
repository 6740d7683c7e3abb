import Foundation
import Glibc
import Muster
import Placement
import SWIM
import SidecarConfiguration
import SystemCalls
import TestSupport
import Testing

@testable import Cluster
@testable import Sidecar

/// An agent has its throttles removed before it stops its adapter.
@Suite(.realTime) struct AdapterUnthrottleTests {
    private static let lastPoll = #"{"contract":\#(AdapterRequest.contract),"do":"look","last":true,"unthrottle":true}"#

    private let directory: DirectoryBrokerTests.Directory

    init() throws {
        signal(SIGPIPE, SIG_IGN)
        directory = try DirectoryBrokerTests.Directory()
    }

    /// A session whose adapter logs its process ID and each request, and runs `delay` before it responds.
    private func makeSession(delay: String = ":", output: AdapterOutput = .paused) -> AdapterSession {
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
        let file = AdapterMemoryFile(path: directory.path + "/adapter.json")
        return AdapterSession(
            node: { _ in output }, expectedName: nil, looks: command, changes: command,
            memory: AdapterMemoryKeeper(file: file, saved: AdapterMemory()))
    }

    private var requests: [(process: Substring, line: Substring)] {
        let text = (try? String(contentsOfFile: directory.path + "/requests", encoding: .utf8)) ?? ""
        return text.split(separator: "\n").map { ($0.prefix { $0 != " " }, $0.drop { $0 != "{" }) }
    }

    /// The first poll shows that the adapter can throttle, so only the second one has the throttle.
    private func pollTwice(_ session: AdapterSession) async {
        for _ in 0..<2 { _ = await session.look(isFresh: false) }
    }

    /// Cancels the second poll while the adapter handles it.
    private func cancelPausedPoll(_ session: AdapterSession) async throws {
        let polls = Task { await pollTwice(session) }
        while requests.count < 2 { try await Task.sleep(for: .milliseconds(10)) }
        polls.cancel()
        await polls.value
    }

    @Test func stopRemovesThePauseWithoutRestartingTheAdapter() async throws {
        let session = makeSession(delay: "case $x in *pause*) sleep 0.3 ;; esac")
        try await cancelPausedPoll(session)
        #expect(await session.stop() == nil)
        try #require(requests.count == 3)
        #expect(requests[1].line.contains(#""pause":true"#) && requests[2].line == Self.lastPoll)
        #expect(Set(requests.map(\.process)).count == 1)
    }

    @Test func aHungAdapterDelaysTheStopOnlyBriefly() async throws {
        let session = makeSession(delay: "case $x in *pause* | *last*) sleep 600 ;; esac")
        let start = ContinuousClock.now
        try await cancelPausedPoll(session)
        #expect(await session.stop() == .timedOut)
        #expect(start.duration(to: .now) < .seconds(60))
        try #require(requests.count == 3)
        #expect(requests[2].line == Self.lastPoll && requests[2].process != requests[1].process)
    }

    @Test func aFailedRemovalIsReported() async {
        let session = makeSession(delay: #"case $x in *last*) echo '{"failed":"no controller"}'; continue ;; esac"#)
        await pollTwice(session)
        #expect(await session.stop() == .reported("no controller"))
    }

    @Test func reloadRemovesThePauseWithTheOldAdapter() async throws {
        let session = makeSession()
        await pollTwice(session)
        session.restart(with: [:])
        _ = await session.look(isFresh: false)
        let requests = requests
        await session.stop()
        try #require(requests.count == 4)
        #expect(requests[2].line == Self.lastPoll && requests[2].process == requests[1].process)
        #expect(requests[3].process != requests[2].process)
    }

    /// With `act: never`, the node does not allow the removal.
    @Test(arguments: [(true, true), (true, false), (false, true)])
    func anInheritedThrottleIsRemovedOnlyIfAllowed(isCopying: Bool, isAllowed: Bool) async {
        var output = AdapterOutput()
        (output.isPaced, output.removesThrottles) = (isCopying, isAllowed)
        let session = makeSession(output: output)
        await pollTwice(session)
        await session.stop()
        #expect(requests.contains { $0.line == Self.lastPoll } == (isCopying && isAllowed))
    }
}

extension AdapterOutput {
    fileprivate static var paused: AdapterOutput {
        var output = AdapterOutput()
        output.throttle = Throttle(bytesPerSecond: 1_000_000, groups: [], isPaused: true)
        return output
    }
}
