import SWIM
import TestSupport
import Testing

@testable import Muster

extension DatagramSocket {
    /// Whether a datagram waits. Reads it.
    var hasDatagram: Bool {
        withUnsafeTemporaryAllocation(byteCount: DatagramSocket.bufferSize, alignment: 8) { buffer in
            if case .datagram = receive(into: buffer) { true } else { false }
        }
    }
}

@Suite(.realTime) struct NodeLoopTests {
    private func socket() throws -> DatagramSocket { try .bind(Endpoint(ipv4: 0x7F00_0001, port: 0)) }

    @Test func aCallAndADatagramEndAWait() throws {
        let socket = try socket()
        let waiter = try DatagramWaiter(for: socket)
        let soon = { Instant.now() + .milliseconds(5) }
        #expect(!waiter.wait(until: soon()))
        // Two calls end one wait.
        waiter.wake()
        waiter.wake()
        #expect(!waiter.wait(until: nil))
        let start = Instant.now()
        #expect(!waiter.wait(until: start + .milliseconds(5)))
        #expect(Instant.now() - start >= .milliseconds(5))
        let code = [UInt8](repeating: 7, count: 10).withUnsafeBytes { socket.send($0, to: socket.endpoint) }
        #expect(code == 0)
        #expect(waiter.wait(until: nil))
        #expect(socket.hasDatagram)
        #expect(!waiter.wait(until: soon()))
    }

    /// A deadline that has passed must not keep a processor busy.
    @Test func aWaitLastsAtLeastAMillisecond() throws {
        let waiter = try DatagramWaiter(for: socket())
        let start = Instant.now()
        #expect(!waiter.wait(until: start))
        #expect(Instant.now() - start >= .milliseconds(1))
    }

    @Test func inputDelaysADeadlineOnlyForAWhile() {
        var delay = DeadlineDelay()
        // The process may have been paused, so the delay begins when the deadline is noticed.
        let deadline = Instant(nanoseconds: 0) + .seconds(1)
        let noticed = deadline + .milliseconds(500)
        func isOver(after time: Nanoseconds, hadInput: Bool = true) -> Bool {
            delay.isOver(for: deadline, at: noticed + time, hadInput: hadInput)
        }
        #expect(!isOver(after: 0))
        #expect(!isOver(after: .milliseconds(99)))
        #expect(isOver(after: DeadlineDelay.longest))
        // The next delay is as long.
        #expect(!isOver(after: DeadlineDelay.longest))
        #expect(isOver(after: DeadlineDelay.longest, hadInput: false))
    }

    @Test func anImmediateDeadlineIsLateOnlySinceTheLoopLastWaited() {
        let waited = Instant(nanoseconds: .seconds(86_400))
        let now = waited + .milliseconds(5)
        #expect(DeadlineDelay.lag(of: Instant(nanoseconds: 0), waitingSince: waited, at: now) == .milliseconds(5))
        #expect(DeadlineDelay.lag(of: waited + .milliseconds(3), waitingSince: waited, at: now) == .milliseconds(2))
    }

    @Test func aDeadlineThatMovedIsDelayedAnew() {
        var delay = DeadlineDelay()
        func isOver(for deadline: UInt64, at now: UInt64) -> Bool {
            delay.isOver(
                for: Instant(nanoseconds: .milliseconds(deadline)), at: Instant(nanoseconds: .milliseconds(now)),
                hadInput: true)
        }
        #expect(!isOver(for: 1_000, at: 1_000))
        #expect(!isOver(for: 2_000, at: 1_050))
        #expect(!isOver(for: 2_000, at: 2_000))
        #expect(isOver(for: 2_000, at: 2_100))
    }
}
