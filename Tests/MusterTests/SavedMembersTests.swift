import SWIM
import TestSupport
import Testing

@testable import Muster

@Suite(.realTime) struct SavedMembersTests {
    private static func former(_ number: UInt64, _ state: MemberState, age: UInt32) -> FormerMember {
        let member = Member(
            id: MemberID(high: 7, low: number), name: "n\(number)", endpoint: Endpoint(ipv4: 0x0A00_0001, port: 7946),
            incarnation: Incarnation(bootEpoch: 5), state: state)
        return FormerMember(member, age: age)
    }

    private let saved = SavedMembers(
        unixMilliseconds: 1_000_000, members: [former(1, .dead, age: 90), former(2, .alive, age: 0)])

    @Test func aListIsReadAsItWasWritten() { #expect(SavedMembers(payload: saved.payload) == saved) }

    @Test(arguments: [false, true]) func aMemberThatHasLeftIsReadAsSuch(isRemoved: Bool) {
        let departed = FormerMember(Self.former(3, .left, age: 0).member, age: 40, isRemoved: isRemoved)
        let list = SavedMembers(members: [departed])
        #expect(SavedMembers(payload: list.payload) == list)
    }

    @Test func aCutListIsRefusedOrShorter() {
        for count in 0..<saved.payload.count {
            #expect(SavedMembers(payload: Array(saved.payload.prefix(count)))?.members.count ?? 0 < 2)
        }
    }

    @Test(
        arguments: [(0, [90, 0]), (1_005_000, [95, 0]), (1_010_000, [0]), (1_100_000, []), (.max, [])]
            as [(UInt64, [UInt32])])
    func retentionRunsOnWhileNoAgentRuns(now: UInt64, ages: [UInt32]) {
        #expect(saved.recent(atUnixMilliseconds: now, retention: .seconds(100)).map(\.age) == ages)
    }
}
