import SWIM
import Synchronization
import TestSupport
import Testing

@testable import Muster

/// Counters and timings outside of the protocol.
@Suite(.realTime) struct MetricsTests {
    private func at(_ seconds: UInt64) -> Instant { Instant(nanoseconds: seconds * 1_000_000_000) }

    private func event(_ kind: MembershipEvent.Kind, _ state: MemberState) -> MembershipEvent {
        MembershipEvent(
            kind: kind,
            member: Member(
                id: MemberID(high: 0, low: 1), name: "n1", endpoint: Endpoint(ipv4: 1, port: 1),
                incarnation: Incarnation(bootEpoch: 1), state: state))
    }

    @Test func aChangeTellsFromWhere() {
        var history = MemberHistory()
        #expect(history.note(event(.joined, .alive), at: at(1)) == .init(from: nil, to: .alive, duration: 0))
        #expect(history.note(event(.updated, .alive), at: at(2)) == nil, "it only moved")
        #expect(
            history.note(event(.suspected, .suspect), at: at(4))
                == .init(from: .alive, to: .suspect, duration: .seconds(3)))
        #expect(history.note(event(.nameConflict, .alive), at: at(5)) == nil, "another one claims its name")
        #expect(history.note(event(.died, .dead), at: at(9)) == .init(from: .suspect, to: .dead, duration: .seconds(5)))
        #expect(history.note(event(.forgotten, .dead), at: at(10)) == nil)
        #expect(history.note(event(.joined, .alive), at: at(11)) == .init(from: nil, to: .alive, duration: 0))
    }

    /// If the loop has answered, it is asked again at the next question. If it has not, it is not asked a second time.
    @Test func theLoopOwesAnAnswer() {
        let heartbeat = Heartbeat()
        let answers = Mutex<[@Sendable () -> Void]>([])
        func silence(at seconds: UInt64) -> Nanoseconds {
            heartbeat.silence(at: at(seconds)) { answer in
                answers.withLock { $0.append(answer) }
                return true
            }
        }
        #expect(silence(at: 1) == 0)
        #expect(silence(at: 5) == .seconds(4) && silence(at: 30) == .seconds(29))
        #expect(answers.withLock { $0.count } == 1)
        answers.withLock { $0[0] }()
        #expect(silence(at: 31) == 0)
        #expect(answers.withLock { $0.count } == 2)
    }

    @Test func whereThereIsNoLoopNobodyIsSilent() {
        let heartbeat = Heartbeat()
        #expect(heartbeat.silence(at: at(1)) { _ in false } == 0)
        #expect(heartbeat.silence(at: at(60)) { _ in false } == 0)
    }

    /// A seed whose packets cannot be decrypted is recorded only while this node is new.
    @Test func aSeedThatIsAStranger() {
        let seed = Endpoint(ipv4: 7, port: 7)
        var watch = JoinWatch()
        watch.note(stranger: seed, at: at(1))
        #expect(watch.stranger == nil, "no request was sent")
        _ = watch.note(sent: 1, isAlone: true, at: at(2))
        watch.note(stranger: seed, at: at(3))
        #expect(watch.stranger == seed)
        _ = watch.note(sent: 1, isAlone: false, at: at(4))
        #expect(watch.stranger == nil, "the node has joined")
        _ = watch.note(sent: 2, isAlone: true, at: at(5))
        watch.note(stranger: seed, at: at(100))
        #expect(watch.stranger == nil, "the node is not new any more")
    }
}
