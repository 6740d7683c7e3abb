import Cluster
import Glibc
import Logging
import SWIM
import Synchronization
import SystemCalls
import TestSupport
import Testing

@testable import Muster

/// A node takes part in its cluster even while it waits for a disk or a name server. These tests do not measure time.
/// They block one thing, and wait for the others to go on.
@Suite(.realTime) struct BlockedNodeTests {
    private let fixture: NodeFixture

    init() throws {
        fixture = try NodeFixture()
    }

    /// Replaces a file by a pipe. A thread that opens it waits until ``release(_:)``, as with a disk that hangs.
    private func block(_ file: String) {
        #expect(mkfifo(fixture.temporary(file), 0o600) == 0)
    }

    private func release(_ file: String) {
        // Waiting threads can open the pipe now, and find that it is no file.
        let reader = open(fixture.temporary(file), O_RDONLY | O_NONBLOCK)
        #expect(reader >= 0)
        close(reader)
    }

    @Test func aDiskThatHangsKeepsAVoterFromPromisingAndFromNothingElse() async throws {
        let first = try fixture.node("first") { $0.voters = ["second"] }
        try await fixture.running(first) {
            let second = try fixture.node("second", seeds: ["\(first.localMember.endpoint)"]) { cluster in
                cluster.voters = ["second"]
                cluster.renewInterval = .milliseconds(100)
            }
            block("second/promises.new")
            try await fixture.running(second) {
                _ = try await first.members { $0[second.localMember.id]?.state == .alive }
                // It has elected itself, and this is not on its disk yet.
                _ = try await second.statistics { _ in second.view.coordination.isLocal }
                let before = try await second.statistics { _ in true }
                _ = try await second.statistics { $0.membership.received[1] > before.membership.received[1] + 3 }
                #expect(first.view.coordination.coordinator == nil, "a promise was sent before it was on disk")
                #expect(first.view.members.allSatisfy { $0.member.state.isPresent })
                release("second/promises.new")
                _ = try await first.statistics { _ in first.view.coordination.coordinator == second.localMember.id }
            }
        }
        let directory = try StateDirectory(path: fixture.temporary("second"))
        #expect(directory.restored.promisedEpoch > 0)
    }

    @Test func aLogThatNobodyReadsHoldsUpNothing() async throws {
        let gate = Gate()
        let lines = Mutex(0)
        struct Handler: LogHandler {
            let write: @Sendable () -> Void
            var metadata = Logger.Metadata()
            var logLevel = Logger.Level.trace
            subscript(metadataKey key: String) -> Logger.Metadata.Value? {
                get { metadata[key] }
                set { metadata[key] = newValue }
            }
            func log(event: LogEvent) { write() }
        }
        let logger = Logger(label: "test") { _ in
            Handler {
                gate.wait()
                lines.withLock { $0 += 1 }
            }
        }.prompt
        for _ in 0..<2_500 { logger.info("a line") }
        let handler = try #require(logger.handler as? any PromptLogHandler)
        #expect(handler.lostMessages >= 500, "at most 2,000 messages wait")
        gate.open()
        while lines.withLock({ $0 }) < 1_001 { await Task.yield() }
        #expect(logger.prompt.handler is any PromptLogHandler)
    }

    @Test func aNameServerThatDoesNotAnswerHoldsUpNothing() async throws {
        let gate = Gate()
        let asked = Mutex<[String]>([])
        let resolver = SeedResolver { name, _ in
            asked.withLock { $0.append(name) }
            gate.wait()
            return .success([])
        }
        let first = try fixture.node("first")
        try await fixture.running(first) {
            let second = try fixture.node("second", seeds: ["slow.test:1"], resolver: resolver)
            try await fixture.running(second) {
                while asked.withLock({ $0.isEmpty }) { try await Task.sleep(for: .milliseconds(20)) }
                // Other members can join through it while it waits.
                let third = try fixture.node("third", seeds: ["\(second.localMember.endpoint)"])
                try await fixture.running(third) {
                    _ = try await third.members { $0[second.localMember.id]?.state == .alive }
                }
                #expect(asked.withLock { $0 } == ["slow.test"])
                gate.open()
            }
        }
    }
}

/// Threads that call `wait()` wait until it is opened.
private final class Gate: Sendable {
    private let isOpen = Mutex(false)

    func wait() { while !isOpen.withLock({ $0 }) { usleep(1_000) } }
    func open() { isOpen.withLock { $0 = true } }
}
