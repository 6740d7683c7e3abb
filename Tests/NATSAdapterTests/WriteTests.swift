import TestSupport
import Testing

@testable import NATSAdapter

@Suite struct WriteTests {
    let host = FakeHost()

    /// Streams on n1, n2 and n3 that hold so many messages of one size. `behind` says how many the servers lack.
    private func serve(
        end: Int, held: Int, size: Int = 100, leader: String? = "n1", behind: [String: Int] = [:], count: Int = 1
    ) {
        let names = ["n1", "n2", "n3"]
        host.reports = names.map { name in
            let cluster = raft(leader, name == leader ? names.filter { $0 != name }.map { peer($0) } : [])
            let (end, held) = (end - behind[name, default: 0], max(0, held - behind[name, default: 0]))
            let streams = (0..<count).map {
                stream(cluster, name: "s\($0)", end: end, absent: end - held, retention: "interest", bytes: held * size)
            }
            return report(name, streams)
        }
    }

    /// The first stream of a look after some seconds.
    private func first(after seconds: Int = 10, fresh: Bool = false) -> Object {
        host.now += .seconds(seconds)
        return (host.look(fresh: fresh)["groups"] as? [Object])?.first ?? [:]
    }

    private func written(
        end: Int, held: Int, size: Int = 100, leader: String? = "n1", behind: [String: Int] = [:]
    ) -> Int? {
        serve(end: end, held: held, size: size, leader: leader, behind: behind)
        return first()["written"] as? Int
    }

    @Test func aPollHasTheCounter() {
        serve(end: 7, held: 7)
        #expect(first().keys.sorted() == ["bytes", "key", "leader", "members", "wants", "written"])
    }

    @Test func newMessagesCountWhateverIsRemoved() {
        #expect(written(end: 50, held: 50) == 0)
        #expect(written(end: 60, held: 60) == 1_000)
        #expect(written(end: 70, held: 5) == 2_000)
        #expect(written(end: 70, held: 0) == 2_000)
        #expect(written(end: 80, held: 0) == 3_000)
        #expect(written(end: 81, held: 1, size: 7) == 3_007)
    }

    @Test func aStreamThatIsAlwaysEmptyCountsANominalSize() {
        #expect(written(end: 0, held: 0) == 0)
        #expect(written(end: 3, held: 0) == 3_072)
    }

    @Test func anElectionNeitherLosesNorRepeatsMessages() {
        #expect(written(end: 50, held: 50) == 0)
        #expect(written(end: 55, held: 55, leader: nil) == nil)
        #expect(written(end: 60, held: 60, leader: "n2", behind: ["n2": 30]) == 1_000)
        #expect(written(end: 70, held: 70, leader: "n2") == 2_000)
    }

    @Test func aStreamThatIsCreatedAgainCountsOn() {
        #expect(written(end: 50, held: 50) == 0)
        #expect(written(end: 2, held: 2) == 0)
        #expect(written(end: 5, held: 5) == 300)
    }

    @Test func aMirrorDoesNotCountTheNumbersThatItSkipsAtFirst() {
        for (end, held) in [(0, 0), (1_000_000, 4)] {
            let mirror = stream(raft("n1"), end: end, absent: end - held, bytes: held * 100, mirror: ["name": "o"])
            host.reports = [report("n1", [mirror])]
            #expect(first()["written"] as? Int == held * 100)
        }
    }

    @Test(.long) func amongManyStreamsAWholeOneKeepsItsTextForAMinute() {
        let texts = (1...8).map { step in
            serve(end: 10 * step, held: 10 * step, count: 101)
            let stream = first()
            return "\(stream.json("bytes") ?? "") \(stream.json("written") ?? "")"
        }
        #expect(texts == Array(repeating: "1000 0", count: 6) + ["7000 6000", "7000 6000"])
        #expect(first(after: 0, fresh: true).json("written") == "7000")
    }

    @Test func badNewsIsNotKeptBack() {
        serve(end: 10, held: 10, count: 101)
        _ = first()
        serve(end: 20, held: 20, leader: "n2", count: 101)
        let led = first()
        #expect(led.json("leader") == #""n2""# && led.json("written") == "0")
        serve(end: 30, held: 30, leader: "n2", behind: ["n3": 25], count: 101)
        let lagging = first()
        #expect(lagging.json("members") == #"{"n1":0,"n2":0,"n3":25}"# && lagging.json("bytes") == "3000")
    }

    @Test func anOverviewHasTheBytesPerSecond() {
        let start = host.now
        // 40 messages arrive in each second.
        host.onRequest = { _ in self.serve(end: 50 + Int((self.host.now - start) / .milliseconds(25)), held: 50) }
        let look = host.ask(["do": "look", "contract": 9, "overview": true])
        let stream = (look["groups"] as? [Object])?.first
        #expect(stream?.json("traffic") == "4000" && stream?.keys.contains("written") == false)
    }
}
