import SWIM
import Testing

@testable import Cluster

struct CopyPausesTests {
    /// Whether the copies pause after each of six looks that are 550 ms apart.
    private func pauses(copied: UInt64, written: UInt64 = 0, rate: UInt64 = 32_000_000) -> [Bool] {
        var pauses = CopyPauses(BrokerRules.Flow(copied: 0, written: 0), at: Instant(nanoseconds: 0))
        return (1...6).map { (look: UInt64) in
            pauses.note(
                BrokerRules.Flow(copied: look * copied, written: look * written), rate: rate,
                at: Instant(nanoseconds: .milliseconds(550 * look)))
            return pauses.isPaused
        }
    }

    @Test func slowCopiesPauseForEveryThirdLook() {
        #expect(pauses(copied: 2_000_000) == [false, true, false, false, true, false])
    }

    @Test func fastCopiesAndThoseThatHardlyGainGoOn() {
        #expect(!pauses(copied: 2_000_000, rate: 4_000_000).contains(true))
        #expect(!pauses(copied: 500_000_000, rate: 4_000_000_000).contains(true))
        #expect(!pauses(copied: 2_000_000, written: 1_200_000).contains(true))
    }
}
