import Cluster
import PacketSecurity
import SWIM
import TestSupport
import Testing

@testable import Muster

@Suite(.realTime) struct OriginCheckTests {
    private let start = Instant(nanoseconds: 0)
    private let keyring = Keyring.ephemeral()

    private func sender(_ number: UInt16) -> Sender {
        Sender(
            id: MemberID(high: 0, low: UInt64(number)), incarnation: Incarnation(bootEpoch: 1),
            endpoint: Endpoint(ipv4: 1, port: number))
    }

    /// The state of a node that knew the members 1 to 4, under another key.
    private var origin: StateOrigin {
        StateOrigin(
            clusterName: "shop", keys: [KeyFingerprint(rawValue: 7)], members: (1...4).map { sender($0).id },
            expectsOthers: true)
    }

    private func check() throws -> OriginCheck {
        var check = try #require(OriginCheck(origin, keyring: keyring, hasOrders: false, at: start))
        check.noteSeeds(at: start)
        return check
    }

    @Test func anOriginIsStoredAndMalformedOnesAreIgnored() {
        let payload = origin.payload
        #expect(StateOrigin(payload: payload) == origin)
        for count in 0..<payload.count - 4 { #expect(StateOrigin(payload: Array(payload.prefix(count))) == nil) }
    }

    @Test func aFormerKeyNeedsNoCheck() {
        var origin = origin
        origin.keys += keyring.entries.map(\.fingerprint)
        #expect(OriginCheck(origin, keyring: keyring, hasOrders: true, at: start) == nil)
    }

    /// The first start may have had the wrong key.
    @Test func aNodeThatWasAlwaysAloneIsCheckedOnlyWithOrders() throws {
        var origin = origin
        origin.members = []
        #expect(OriginCheck(origin, keyring: keyring, hasOrders: false, at: start) == nil)
        var check = try #require(OriginCheck(origin, keyring: keyring, hasOrders: true, at: start))
        check.noteSeeds(at: start)
        #expect(check.verdict(at: start + .seconds(60)) == nil)
        _ = check.note(sender(9), isChecking: false, at: start + .seconds(60))
        #expect(check.verdict(at: start + .seconds(62)) == .refuted(by: sender(9).endpoint))
    }

    @Test func aMajorityWaitsUntilTheSeedsAreLookedUp() throws {
        var check = try #require(OriginCheck(origin, keyring: keyring, hasOrders: false, at: start))
        for number: UInt16 in 1...4 { _ = check.note(sender(number), isChecking: true, at: start) }
        #expect(check.verdict(at: start + .seconds(3)) == nil)
        check.noteSeeds(at: start + .seconds(3))
        #expect(check.verdict(at: start + .seconds(4)) == nil)
        #expect(check.verdict(at: start + .seconds(5)) == .confirmed)
    }

    @Test func oneFormerMemberOutweighsStrangers() throws {
        var check = try check()
        #expect(check.note(sender(9), isChecking: false, at: start) == nil)
        #expect(check.verdict(at: start + .seconds(1)) == nil)
        #expect(check.note(sender(2), isChecking: false, at: start + .seconds(1)) == .confirmed)
    }

    /// Several hosts of the old cluster are reused at once.
    @Test func membersThatCheckTooDoNotOutweighAStranger() throws {
        var check = try check()
        for number: UInt16 in 1...4 { #expect(check.note(sender(number), isChecking: true, at: start) == nil) }
        _ = check.note(sender(9), isChecking: false, at: start + .seconds(1))
        #expect(check.verdict(at: start + OriginCheck.patience) == .refuted(by: sender(9).endpoint))
    }

    @Test func aMajorityWithTheNewKeyIsTheSameCluster() throws {
        var check = try check()
        for number: UInt16 in [1, 1, 8, 9] { _ = check.note(sender(number), isChecking: true, at: start) }
        #expect(check.verdict(at: start + .seconds(3_600)) == nil)
        _ = check.note(sender(2), isChecking: true, at: start)
        #expect(check.verdict(at: start + OriginCheck.patience) == .confirmed)
    }

    @Test func theStateOfAnEarlierReleaseIsRefusedOnlyByStrangers() throws {
        func check(_ state: PersistedState) -> OriginCheck? {
            OriginCheck(unrecorded: state, of: sender(5).id, peers: [sender(1).endpoint], hasOrders: false, at: start)
        }
        #expect(check(PersistedState(promisedEpoch: 1, promisedTo: sender(2).id)) == nil)
        let unanswered = try #require(check(PersistedState(promisedEpoch: 1, promisedTo: sender(2).id, memory: [0])))
        #expect(unanswered.verdict(at: start + .seconds(3_600)) == nil)
        var together = unanswered
        together.noteSeeds(at: start)
        _ = together.note(sender(9), isChecking: false, at: start)
        _ = together.note(sender(1), isChecking: true, at: start)
        #expect(together.verdict(at: start + OriginCheck.patience) == .confirmed)
        for number: UInt16 in 1...3 {
            var check = unanswered
            check.noteSeeds(at: start)
            let verdict = check.note(sender(number), isChecking: false, at: start)
            let expected: OriginCheck.Verdict = number < 3 ? .confirmed : .refuted(by: sender(3).endpoint)
            #expect(verdict ?? check.verdict(at: start + OriginCheck.patience) == expected)
        }
    }
}
