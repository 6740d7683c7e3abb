import SWIM
import Testing

@testable import Cluster

@Suite struct ReplicaProgressTests {
    private static let patience: Nanoseconds = .seconds(10)
    private static let limit: Nanoseconds = .seconds(60)

    private func time(_ second: UInt64) -> Instant { Instant(nanoseconds: .seconds(second)) }

    /// A replica that has been at position 100 from second 0 to second 30.
    private func stalled(isMeasured: Bool = true) -> ReplicaProgress {
        var progress = ReplicaProgress(of: .fixture(1))
        progress.advance(to: 100, isMeasured: isMeasured)
        for second: UInt64 in [0, 30] {
            progress.standStill(patience: Self.patience, at: time(second))
        }
        return progress
    }

    @Test func aReplicaThatStandsStillFailsAtTheLimit() {
        let progress = stalled()
        #expect(progress.state == .stalled && progress.time(ofReaching: Self.limit) == time(60))
        #expect(!progress.hasFailed(for: Self.limit, at: time(59)) && progress.hasFailed(for: Self.limit, at: time(60)))
    }

    @Test func onlyARiseIsProgress() {
        var progress = stalled()
        for position: UInt64 in [100, 60] { progress.advance(to: position, isMeasured: true) }
        #expect(progress.state == .stalled)
        progress.advance(to: 61, isMeasured: true)
        #expect(progress.state == .advancing && progress.idleTime(at: time(1_000)) == 0)
    }

    @Test(arguments: [ReplicaProgress.State.unknown, .disconnected, .queued, .throttled])
    func theClockPausesWithoutEvidence(state: ReplicaProgress.State) {
        var progress = stalled()
        progress.wait(as: state, at: time(40))
        #expect(progress.state == state && !progress.hasFailed(for: .seconds(1), at: time(1_000)))
        progress.standStill(patience: Self.patience, at: time(1_000))
        #expect(progress.time(ofReaching: Self.limit) == time(1_020))
    }

    @Test func anExcusedStallIsReportedAndNeverFails() {
        var progress = stalled()
        progress.excuseStall(beyond: Self.patience)
        #expect(progress.hasFailed(for: Self.patience, at: time(1_000)))
        #expect(!progress.hasFailed(for: Self.limit, at: time(1_000)))
    }

    @Test func aStarvedReplicaGetsItsWholeTimeAgain() {
        var progress = stalled()
        progress.starve()
        progress.standStill(patience: Self.patience, at: time(500))
        #expect(progress.state == .behind && progress.time(ofReaching: Self.limit) == time(560))
    }

    @Test func timeWithoutAPositionNeverCounts() {
        var progress = stalled(isMeasured: false)
        #expect(progress.state == .unmeasured && !progress.hasFailed(for: Self.limit, at: time(1_000)))
        progress.stop(patience: Self.patience, at: time(1_000))
        #expect(progress.state == .unmeasured)
        progress.advance(to: 200, isMeasured: true)
        progress.standStill(patience: Self.patience, at: time(1_000))
        #expect(progress.time(ofReaching: Self.limit) == time(1_060))
    }
}
