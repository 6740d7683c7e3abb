import Cluster
import SWIM
import TestSupport
import Testing

@testable import Muster
@testable import PacketSecurity

/// The next step of a key rotation follows from the members' reports about their keys.
@Suite(.realTime) struct KeyExchangeTests {
    private let old = "00000000-00000001"
    private let new = "00000000-00000002"

    private func member(_ number: UInt64, _ keys: [String], _ state: MemberState = .alive) -> MemberView {
        let member = Member(
            id: MemberID(high: 0, low: number), name: "n\(number)", endpoint: Endpoint(ipv4: 1, port: 1),
            incarnation: Incarnation(bootEpoch: 1), state: state)
        var view = MemberView(member: member, stateAge: 0, attributes: NodeAttributes(), replicas: 0, leaders: 0)
        view.attributes?.keys = keys
        return view
    }

    /// - Parameter own: this node's keys, oldest first. `sealing` is the index of the primary one.
    private func exchange(_ own: [String], sealing: Int = 0, _ others: [MemberView]) throws -> KeyExchange {
        let entries = try own.enumerated().map { index, text in
            Keyring.Entry(fingerprint: try #require(KeyFingerprint(text)), state: index == sealing ? .primary : .accept)
        }
        // The published keys of this node may be out of date.
        return KeyExchange([member(1, [])] + others, keys: entries)
    }

    @Test func allAcceptThenAllUseThenAllForget() throws {
        let quiet = try exchange([old], [member(2, [old])])
        #expect(quiet.step == .none && quiet.memberCount == 2)
        let begun = try exchange([old, new], [member(2, [old, new]), member(3, [old])])
        #expect(begun.step == .accept && begun.waitingFor == ["n3"] && "\(begun.key)" == new)
        let accepted = try exchange([old, new], [member(2, [old, new]), member(3, [new, old])])
        #expect(accepted.step == .use && accepted.waitingFor == ["n1", "n2"])
        let used = try exchange([old, new], sealing: 1, [member(2, [new, old]), member(3, [new])])
        #expect(used.step == .retire && used.waitingFor == ["n1", "n2"] && used.former.map { "\($0)" } == [old])
        #expect(try exchange([new], [member(2, [new])]).step == .none)
        // A late member gets the key like the others.
        #expect(try exchange([new], [member(2, [old])]).step == .accept)
    }

    @Test func absentMembersWithoutTheNewKeyAreListed() throws {
        let exchange = try exchange(
            [old, new], [member(2, [old], .dead), member(3, [new], .left), member(4, [old, new])])
        #expect(exchange.away == ["n2"])
    }

    @Test(arguments: ["", "-", "00000001", "00000000-0000000g", "0-1", "00000000-00000001-", "+0000000-00000001"])
    func noFingerprint(text: String) { #expect(KeyFingerprint(text) == nil) }
}
