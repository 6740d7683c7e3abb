import MusterAPI
import Testing

@testable import MusterCLI

struct StopHoldTests {
    /// The second in which the broker may stop, if the agent is asked once a second.
    private func end(_ answer: (_ second: Int) -> StopRecord?) -> Int? {
        var hold = StopHold(limit: .seconds(600))
        return (0...1000).first { !hold.continues(after: answer($0), at: .seconds($0)) }
    }

    private func no(leaders: Int = 0, hurts: Bool? = nil, handsOver: Bool? = nil) -> StopRecord {
        var record = StopRecord(node: "n1", safe: false, leaders: leaders)
        (record.hurts, record.handsOver) = (hurts, handsOver)
        return record
    }

    @Test func anAnswerThatWaitingCannotChangeEndsTheHold() {
        #expect(end { _ in StopRecord(node: "n1", safe: true) } == 0)
        var stalls = no()
        stalls.onlyStalls = true
        #expect(end { _ in stalls } == 0)
    }

    @Test func whatIsUnknownDoesNotHoldAPod() {
        #expect(end { _ in nil } == 5)
        #expect(end { _ in no(leaders: 3) } == 5)
    }

    @Test func knownHarmHoldsAPodWhileTheAgentLives() {
        #expect(end { _ in no(hurts: true) } == 600)
        #expect(end { $0 <= 100 ? no(hurts: true) : nil } == 130)
        #expect(end { (50..<70).contains($0) ? no() : no(hurts: true) } == 600)
    }

    @Test func aHandOverHoldsAPodWhileItProgresses() {
        #expect(end { _ in no(leaders: 3, handsOver: true) } == 24)
        #expect(end { no(leaders: max(1, 11 - $0 / 10), handsOver: true) } == 124)
        #expect(end { no(leaders: 3, hurts: $0 <= 100, handsOver: true) } == 130)
    }
}
