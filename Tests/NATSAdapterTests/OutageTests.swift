import Testing

@testable import NATSAdapter

/// NATS's transient errors say nothing about the target of a change.
@Suite struct OutageTests {
    let host = FakeHost()
    static let (info, stepDown) = ("$JS.API.STREAM.INFO.s", "$JS.API.STREAM.LEADER.STEPDOWN.s")

    init() {
        host.greeting["version"] = "2.15.1"
        host.reports = [report("n1"), report("n2")]
        host.answers = [Self.info: [["cluster": ["leader": "n1"]]], Self.stepDown: [[:]]]
    }

    private static func error(_ code: Int) -> [Object] {
        [["error": ["err_code": code, "description": "no"] as Object]]
    }

    /// The key of the answer; empty if the change has begun.
    private func outcome(of next: Object) -> String? {
        let change: Object = ["key": ["APP", "s"], "next": next, "now": ["n1"], "replicas": ["n2"]]
        let response = host.ask(["do": "changes", "contract": 9, "changes": [change]])
        return (response["answers"] as? [Object])?.first?.keys.joined()
    }

    @Test(arguments: [(10008, "deferred"), (10118, "deferred"), (10124, "failed"), (10005, "refused")])
    func onlyALastingErrorRefusesAMove(code: Int, expected: String) {
        host.answers[ChangeTests.move] = Self.error(code)
        #expect(outcome(of: ["add": "n2"]) == expected)
    }

    @Test func aSingleChangeIsNeverDeferred() {
        host.answers[ChangeTests.move] = Self.error(10008)
        let change: Object = [
            "do": "change", "key": ["APP", "s"], "next": ["add": "n2"], "now": ["n1"], "replicas": ["n2"],
        ]
        #expect(encode(host.ask(change)) == #"{"failed":"no"}"#)
    }

    @Test(arguments: [info, stepDown]) func anOutageThatLastsDefersATransfer(subject: String) {
        host.answers[subject] = Self.error(10008)
        #expect(outcome(of: ["lead": "n2"]) == "deferred")
    }

    @Test(arguments: [info, stepDown]) func aTransferSurvivesOneError(subject: String) {
        var (leader, hasFailed) = ("n1", false)
        host.onRequest = { [unowned host] request in
            let fails = request == subject && !hasFailed
            if fails { hasFailed = true } else if request == Self.stepDown { leader = "n2" }
            host.answers[request] = fails ? Self.error(10008) : [["cluster": ["leader": leader]]]
        }
        #expect(outcome(of: ["lead": "n2"]) == "" && leader == "n2")
    }
}
