import Cluster
import SWIM
import Testing

struct StopHoldTests {
    /// The second in which the broker may stop, if the agent is asked once a second.
    private func end(_ answer: (_ second: Int) -> (StopOutlook, leaders: Int?)) -> Int? {
        var hold = StopHold(limit: .seconds(600))
        return (0...1000).first {
            !hold.continues(after: answer($0).0, leaders: answer($0).leaders, at: .seconds(UInt64($0)))
        }
    }

    @Test func anAnswerThatWaitingCannotChangeEndsTheHold() {
        #expect(end { _ in (.mayStop, 0) } == 0)
    }

    @Test func whatIsUnknownDoesNotHoldAPod() {
        #expect(end { _ in (.unknown, nil) } == 5)
        #expect(end { _ in (.unknown, 3) } == 5)
    }

    @Test func knownHarmHoldsAPodWhileTheAgentLives() {
        #expect(end { _ in (.hurts, 0) } == 600)
        #expect(end { $0 <= 100 ? (.hurts, 0) : (.unknown, nil) } == 130)
        #expect(end { ((50..<70).contains($0) ? .unknown : .hurts, 0) } == 600)
    }

    @Test func aHandOverHoldsAPodWhileItProgresses() {
        #expect(end { _ in (.handsOver, 3) } == 24)
        #expect(end { (.handsOver, max(1, 11 - $0 / 10)) } == 124)
        #expect(end { ($0 <= 100 ? .hurts : .handsOver, 3) } == 130)
    }
}
