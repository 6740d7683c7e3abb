import Testing

@testable import NATSAdapter

@Suite struct StallTests {
    let host = FakeHost()

    /// Polls 30 s later. Returns the reported lags of n3 in the meta group and in a consumer, which n1 leads.
    private func poll(lag: Int, state: Object = [:]) -> [String?] {
        let led = raft("n1", [peer("n2"), peer("n3", current: lag == 0, lag: lag)], ["cluster_size": 3])
        let followed = consumer("billing", raft("n1")).merging(state) { $1 }
        host.now += .seconds(30)
        host.reports = [
            report("n1", [stream(raft("n1"), consumers: [consumer("billing", led)])], data: ["meta_cluster": led]),
            report("n2", [stream(raft("n1"), consumers: [followed])]),
            report("n3", [stream(raft("n1"), consumers: [followed])]),
        ]
        return host.watched.map { ($0["members"] as? Object)?.json("n3") }
    }

    @Test(arguments: [[3, 3], [1, 2]])
    func aFollowerIsOutOfSyncAfterAMinuteWithoutProgress(lags: [Int]) {
        for lag in lags { #expect(poll(lag: lag) == ["0", "0"]) }
        for _ in 0..<2 { #expect(poll(lag: 3) == ["3", "3"]) }
        for lag in [0, 3, 3] { #expect(poll(lag: lag) == ["0", "0"]) }
    }

    @Test func aFollowerWhoseLagFluctuatesStaysInSync() {
        for lag in [5, 9, 4, 256, 7, 7, 2] { #expect(poll(lag: lag) == ["0", "0"]) }
    }

    @Test(arguments: ["delivered", "ack_floor"])
    func aBusyConsumerWithAConstantLagStaysInSync(counter: String) {
        for sequence in 1...5 {
            let lags = poll(lag: 1, state: [counter: ["consumer_seq": sequence]])
            #expect(lags == [sequence < 3 ? "0" : "1", "0"])
        }
    }
}
