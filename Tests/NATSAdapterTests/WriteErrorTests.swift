import Testing

@testable import NATSAdapter

@Suite struct WriteErrorTests {
    let host = FakeHost()
    static let alarm = #"["a write error has stopped APP\/s until a restart"]"#

    private func run(version: String = "2.15.3", wants: Int = 1) {
        host.reports = [report("n1", [stream(raft("n1"), wants: wants)], version: version)]
        respond(["type": "STREAM", "account": "APP", "stream": "s", "error": "stream write error: input/output error"])
    }

    private func respond(_ errors: Object...) {
        host.answers["$SYS.REQ.SERVER.IDn1.HEALTHZ"] = [["data": ["errors": errors]]]
        host.now += .seconds(10)
    }

    @Test func aStoppedStreamRaisesAnAlarmUntilItsServerFindsItHealthy() {
        run()
        #expect(host.look().json("alarms") == Self.alarm)
        #expect(encode(host.ask(["do": "look", "overview": true])).contains(Self.alarm))
        respond(["type": "JETSTREAM", "error": "JetStream is not current with the meta leader"])
        #expect(host.look().json("alarms") == Self.alarm)
        respond()
        #expect(host.look()["alarms"] == nil)
    }

    @Test(arguments: [("2.15.1", 1), ("2.10.27", 1), ("2.15.3", 3)])
    func aServerThatCouldTellNothingIsNotAsked(version: String, wants: Int) {
        run(version: version, wants: wants)
        #expect(host.look()["alarms"] == nil && !host.requests.contains { $0.subject.hasSuffix("HEALTHZ") })
    }
}
