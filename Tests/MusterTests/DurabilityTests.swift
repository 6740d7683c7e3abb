import Cluster
import SWIM
import TestSupport
import Testing

@testable import Muster

/// Which packets wait for the disk, and which do not.
@Suite(.realTime) struct DurabilityTests {
    private let local = MemberID(high: 0, low: 1)
    private let other = MemberID(high: 0, low: 2)
    private let start = Instant(nanoseconds: 1_000_000_000)
    private let ping: UInt8 = MessageKind.ping.rawValue
    private let reply: UInt8 = ClusterMessageKind.promiseReply.rawValue
    private let news: UInt8 = ClusterMessageKind.news.rawValue

    private func durability() -> Durability {
        Durability(local: local, restored: PersistedState(promisedEpoch: 3, promisedTo: other))
    }

    private func held(_ byte: UInt8) -> Durability.Held {
        Durability.Held(endpoint: Endpoint(ipv4: 0x7F00_0001, port: 1), receiver: other, bytes: [byte])
    }

    @Test func onlyTheAnswerToACandidateWaitsForAPromise() {
        var durability = durability()
        #expect(durability.isComplete && !durability.holds(kind: reply))
        durability.note(PersistedState(promisedEpoch: 4, promisedTo: other))
        let write = durability.next(at: start)
        #expect(write?.state?.promisedEpoch == 4)
        #expect(durability.holds(kind: reply) && !durability.holds(kind: news) && !durability.holds(kind: ping))
        #expect(!durability.holdsSteps)
        let (isHeld, early) = (durability.hold(held(1)), durability.takeHeld())
        #expect(isHeld && early.isEmpty, "the promise is not on disk yet")
        durability.complete(failure: nil, at: start + .seconds(3))
        let released = durability.takeHeld()
        #expect(released.map(\.bytes) == [[1]])
        #expect(durability.isComplete && !durability.holds(kind: reply))
    }

    @Test func whatACoordinatorSaysWaitsForTheNodesOwnPromise() {
        var durability = durability()
        durability.note(PersistedState(promisedEpoch: 4, promisedTo: local))
        #expect(durability.holds(kind: news) && durability.holdsSteps && !durability.holds(kind: ping))
        _ = durability.next(at: start)
        // Another candidate comes during the write. The answer about epoch 4 still has to wait.
        durability.note(PersistedState(promisedEpoch: 5, promisedTo: other))
        let second = durability.next(at: start)
        #expect(second == nil, "one write at a time")
        #expect(durability.holds(kind: news) && durability.holds(kind: reply))
        durability.complete(failure: nil, at: start)
        #expect(durability.holds(kind: reply))
        let third = durability.next(at: start)
        #expect(third?.state?.promisedEpoch == 5)
        durability.complete(failure: nil, at: start)
        #expect(durability.isComplete && !durability.holdsSteps && !durability.holds(kind: news))
    }

    @Test func aCandidateThatCannotSaveStillReportsItsBroker() {
        var durability = durability()
        durability.note(PersistedState(promisedEpoch: 4, promisedTo: local))
        _ = durability.next(at: start)
        durability.complete(failure: "no space", at: start)
        #expect(!durability.holds(kind: news) && !durability.holdsSteps)
        #expect(durability.holds(kind: ClusterMessageKind.promiseRequest.rawValue))
        durability.isCoordinator = true
        #expect(durability.holds(kind: news) && durability.holdsSteps, "a single voter has elected itself")
    }

    @Test func aProbeIsRepeatedUntilItSucceeds() {
        var durability = durability()
        durability.noteProbe()
        _ = durability.next(at: start)
        durability.complete(failure: "no space", at: start)
        let (number, again) = (durability.hurry(), durability.next(at: start))
        #expect(number == 2 && durability.writeCount == 2 && again?.isProbe == true)
        durability.complete(failure: nil, at: start)
        let nothing = durability.hurry()
        #expect(nothing == nil && durability.fault(at: start) == nil)
    }

    @Test func directivesAndMemoryMakeNobodyWait() {
        var durability = durability()
        durability.note(PersistedState(promisedEpoch: 3, promisedTo: other, directives: [1], memory: [2]))
        #expect(!durability.isComplete && !durability.holds(kind: reply) && !durability.holds(kind: news))
    }

    @Test func nothingIsSaidUnderANumberThatMayBeLost() {
        var durability = durability()
        durability.note(bootEpoch: 9)
        #expect(durability.holds(kind: ping) && durability.holds(kind: news) && durability.holdsSteps)
        _ = durability.next(at: start)
        #expect(durability.holds(kind: ping))
        durability.complete(failure: nil, at: start)
        #expect(!durability.holds(kind: ping))
    }

    @Test func whatFailsIsTriedAgainAndWhatWaitedIsLost() {
        var durability = durability()
        durability.note(PersistedState(promisedEpoch: 4, promisedTo: other))
        durability.note(bootEpoch: 9)
        _ = durability.next(at: start)
        _ = durability.hold(held(1))
        durability.note(PersistedState(promisedEpoch: 5, promisedTo: other))
        durability.complete(failure: "no space", at: start)
        let (lost, early) = (durability.takeHeld(), durability.next(at: start))
        #expect(lost.count == 1 && early == nil)
        #expect(durability.fault(at: start) == "no space")
        #expect(durability.retryAt == start + Durability.retryInterval)
        let again = durability.next(at: start + Durability.retryInterval)
        #expect(again?.state?.promisedEpoch == 5 && again?.bootEpoch == 9)
        #expect(durability.fault(at: start) == "no space", "the fault stays until a write succeeds")
        durability.complete(failure: nil, at: start)
        #expect(durability.fault(at: start) == nil && durability.isComplete)
    }

    @Test func aDiskThatDoesNotAnswerHasAFault() {
        var durability = durability()
        durability.note(PersistedState(promisedEpoch: 4, promisedTo: other))
        _ = durability.next(at: start)
        #expect(durability.fault(at: start + .seconds(1)) == nil)
        #expect(durability.fault(at: start + .seconds(7))?.contains("7 s") == true)
    }

    @Test func fewPacketsWait() {
        var durability = durability()
        durability.note(bootEpoch: 9)
        let taken = (0..<1_000).count { _ in durability.hold(held(1)) }
        #expect(taken == Durability.largestBacklog)
    }

    @Test func theEndTakesWhatNoWriteHasTaken() {
        var durability = durability()
        durability.note(PersistedState(promisedEpoch: 4, promisedTo: other))
        _ = durability.next(at: start)
        let nothing = durability.takeRest()
        durability.note(bootEpoch: 9)
        let rest = durability.takeRest()
        #expect(nothing == nil && rest?.bootEpoch == 9)
    }
}
