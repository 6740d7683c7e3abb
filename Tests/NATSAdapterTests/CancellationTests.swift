import Testing

@testable import NATSAdapter

/// An unreplicated stream is on its way from n1 to n2, and has no leader.
@Suite struct CancellationTests {
    let host = FakeHost()
    static let cancel = "$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.APP.s"
    static let (names, removal) = ("$JS.API.CONSUMER.NAMES.s", ChangeTests.remove + #" {"peer":"n2"}"#)

    /// Only `survivor` runs. NATS does not respond to the cancellation, but records it if `isRecorded`.
    private func crash(survivor: String = "n1", isRecorded: Bool = true, isSourceRemoved: Bool = false) {
        let members = [peer("n1").merging(["pending": isSourceRemoved]) { $1 }, peer("n2", current: false, active: 0)]
        let reports = { (destination: String) -> [Object] in
            let desired: Object = ["origin": ["replicas": 1], "replicas": [peer(destination)]]
            let others = ["n1", "n3"].filter { $0 != survivor }.map { report($0) }
            return [report(survivor, [stream(raft(nil, members, ["desired": desired]), wants: 1)])] + others
        }
        host.reports = reports("n2")
        host.answers = [ChangeTests.remove: [[:]], Self.names: [["total": 0]]]
        host.onRequest = { [unowned host] in if $0 == Self.cancel, isRecorded { host.reports = reports("n1") } }
    }

    private func cancel() -> String {
        let change: Object = [
            "key": ["APP", "s"], "next": ["cancel": true], "now": ["n1", "n2"], "becomes": ["n2"], "replicas": ["n2"],
        ]
        let answers = host.ask(["do": "changes", "contract": 10, "changes": [change]])["answers"] as? [Object]
        return answers?.first.map(encode) ?? ""
    }

    @Test func aPollShowsItsMembersAndItsDestination() {
        crash()
        #expect(host.stream.json("members") == #"{"n1":null,"n2":null}"# && host.stream.json("becomes") == #"["n2"]"#)
    }

    @Test func theDeadTargetIsRemovedAfterTheCancellation() {
        crash()
        #expect(cancel() == "{}" && host.orders == [Self.cancel + " {}", Self.removal])
    }

    @Test(arguments: ["n1", "n2"]) func nothingIsRemovedUnlessNATSHasRecordedTheCancellation(survivor: String) {
        crash(survivor: survivor, isRecorded: false)
        #expect(cancel() == #"{"deferred":true}"# && host.orders == [Self.cancel + " {}"])
    }

    @Test(arguments: [("n2", false), ("n1", true)])
    func theTargetStaysIfOnlyItMayHaveTheMessages(survivor: String, isSourceRemoved: Bool) {
        crash(survivor: survivor, isSourceRemoved: isSourceRemoved)
        #expect(cancel() == "{}" && host.orders == [Self.cancel + " {}"])
    }

    @Test func theTargetStaysIfItHasTakenAConsumerOver() {
        crash()
        host.answers[Self.names] = [["total": 1, "consumers": ["moved"]]]
        #expect(cancel().contains("(moved): start n2") && !host.orders.contains(Self.removal))
    }

    @Test func before215TheCancellationIsEnough() {
        let reports = { (peers: [Object]) in [report("n1", [stream(raft(nil, peers), wants: 1)])] }
        host.reports = reports([peer("n1"), peer("n2")])
        host.onRequest = { [unowned host] in if $0 == Self.cancel { host.reports = reports([]) } }
        #expect(cancel() == "{}" && host.orders == [Self.cancel + " {}"])
    }
}
