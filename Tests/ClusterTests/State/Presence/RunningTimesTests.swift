import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

/// An order for an hour lasts an hour, however often agents restart.
@Suite struct RunningTimesTests {
    private let maintenance = DirectiveEntry.fixture(
        .maintenance(node: "c", duration: .seconds(600)), stamp: 3, age: .seconds(100))
    private let observations = [
        Observation(.fixture(3), absence: .seconds(40)), Observation(.fixture(4), probation: .seconds(90)),
    ]

    @Test func timePassesWhileANodeIsAway() throws {
        let bytes = RunningTimes(directives: [maintenance], observations: observations).bytes(
            at: Instant(nanoseconds: 0))
        let state = PersistedState(promisedEpoch: 7, directives: bytes, memory: [1, 2])
        #expect(state.aged(by: 0) == state)
        let aged = state.aged(by: .seconds(60))
        #expect((aged.promisedEpoch, aged.memory) == (7, [1, 2]))
        let times = RunningTimes(restored: aged.directives)
        #expect(times.directives.map(\.elapsed) == [.seconds(160)])
        #expect(times.observations.map(\.absence) == [.seconds(100), nil])
        #expect(times.observations.map(\.probation) == [0, .seconds(30)])
        // The same after the longest possible time.
        let old = RunningTimes(restored: state.aged(by: .max).directives)
        #expect(old.directives[0].remaining(at: Instant(nanoseconds: 0)) == 0 && old.observations[1].probation == 0)
    }

    @Test func theDirectivesComeFirstAndMayStandAlone() throws {
        let directives = DirectivePages.persisted([maintenance], at: Instant(nanoseconds: 0))
        let bytes = RunningTimes(directives: [maintenance], observations: observations).bytes(
            at: Instant(nanoseconds: 0))
        #expect(bytes.starts(with: directives) && bytes.count > directives.count)
        var reader = PacketReader(Array(bytes.dropFirst(directives.count)).span.bytes)
        #expect(throws: WireError.self) { try DirectiveEntry(from: &reader) }
        #expect(RunningTimes(restored: directives).observations.isEmpty)
        #expect(RunningTimes(restored: Array(bytes.dropLast())).observations == observations.dropLast())
    }

    /// All agents are away for a while, and the node in maintenance does not return.
    @Test(.long) func aRecoveryComesWhenItsTimeIsOver() throws {
        let harness = try ReplacementTests.settled(seed: 160) { $1.recoverAfter = .seconds(60) }
        let died = harness.now
        harness.crash(2)
        harness.run(for: .seconds(45))
        // One of the two remaining voters restarts, as in the next step of an upgrade.
        harness.crashAgent(0)
        harness.run(for: .seconds(1))
        harness.restart(0)
        #expect(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        #expect(harness.now - died > .seconds(60) && harness.now - died < .seconds(85))
    }
}
