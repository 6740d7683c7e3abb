import Testing

@testable import NATSAdapter

/// Groups on n1, n2 and n3 that change their leader, come, go, or lose a replica while all servers run.
@Suite struct SettlingTests {
    enum State {
        case settled, leaderless, absent
        /// The leader last heard from n3 long ago, or never.
        case silent, unheard

        func view(of server: String) -> Object? {
            guard self != .absent else { return nil }
            guard self != .leaderless else { return raft(nil, ["n1", "n2", "n3"].map { peer($0, current: false) }) }
            let third =
                self == .settled ? peer("n3") : peer("n3", current: false, active: self == .silent ? 60_000_000_000 : 0)
            return raft("n1", server == "n1" ? [peer("n2"), third] : [])
        }
    }

    private static let whole = #"{"n1":0,"n2":0,"n3":0}"#
    private static let short = #"{"n1":0,"n2":0,"n3":null}"#

    let host = FakeHost()

    /// Gives each state a stream and a consumer.
    private func set(_ states: [State], on servers: [String] = ["n1", "n2", "n3"]) {
        host.reports = servers.map { server in
            let streams = states.enumerated().compactMap { index, state in
                state.view(of: server).map { stream($0, name: "s\(index)", consumers: [consumer("c", $0)]) }
            }
            return report(server, streams)
        }
    }

    /// The members of the streams and consumers in a poll whose listings show these states in turn.
    private func poll(_ listings: [State]..., fresh: Bool = false) -> [String?] {
        host.now += .seconds(2)
        let before = host.listings
        host.onRequest = { _ in set(listings[max(0, host.listings - before - 1) % listings.count]) }
        return members(in: host.look(fresh: fresh))
    }

    private func members(in look: Object) -> [String?] {
        ((look["groups"] as? [Object] ?? []) + (look["watched"] as? [Object] ?? []).dropFirst()).map {
            $0.json("members")
        }
    }

    @Test(arguments: [State.leaderless, .silent, .unheard]) func overlappingTransfersShowNoFault(state: State) {
        let whole = poll([.settled, .settled])
        #expect(poll([state, .settled], [.settled, state]) == whole)
        #expect(poll([state, .settled], [.settled, state], fresh: true) != whole)
    }

    @Test func groupsThatComeAndGoShowNoFault() {
        _ = poll([.settled])
        #expect(poll([.leaderless, .unheard], [.absent, .settled, .leaderless]) == [Self.whole, Self.whole])
        #expect(poll([.absent, .settled, .leaderless]).count == 4)
    }

    @Test(arguments: [State.leaderless, .silent, .unheard]) func aLastingFaultShowsAtOnceAndDelaysOnePoll(state: State)
    {
        _ = poll([.settled])
        #expect(poll([state]).map { $0 == Self.whole } == [false, false])
        let before = host.listings
        #expect(!poll([state]).contains(Self.whole) && host.listings == before + 1)
    }

    @Test func aServerThatDiesDuringAPollIsUnreachedInIt() {
        set([.settled, .leaderless])
        let began = host.now
        host.answers["$JS.API.CONSUMER.NAMES.s0"] = [["total": 0]]
        host.onRequest = { _ in if host.now > began { set([.settled], on: ["n1", "n2"]) } }
        #expect(members(in: host.look(fresh: false)) == [Self.short, Self.short])
    }

    @Test func aReplicaThatANewLeaderNeverHearsIsUnreachedAfterTenSeconds() {
        for _ in 0..<4 { #expect(!poll([.unheard]).contains(Self.short)) }
        #expect(poll([.unheard]) == [Self.short, Self.short])
        #expect(poll([.settled]) == [Self.whole, Self.whole])
        #expect(!poll([.unheard]).contains(Self.short))
    }

    @Test func anElectionDoesNotReviveAStoppedReplica() {
        _ = (poll([.silent]), poll([.leaderless]))
        #expect(poll([.unheard]) == [Self.short, Self.short])
    }

    @Test func aPollWaitsForTheNewReplicaOfAMoveThatHasJustEnded() {
        set([.unheard])
        host.reports[0] = report(
            "n1", [stream(raft("n1", [peer("n2"), peer("n3", current: false, active: 0), peer("n4")]), name: "s0")])
        host.reports.insert(report("n4", [stream(raft("n1"), name: "s0")]), at: 0)
        _ = host.look(fresh: false)
        let began = host.now
        host.now += .seconds(2)
        host.onRequest = { _ in
            let state: State = host.now < began + .milliseconds(2500) ? .unheard : .settled
            host.reports = ["n1", "n2", "n3"].map { report($0, [stream(state.view(of: $0) ?? [:], name: "s0")]) }
        }
        #expect(members(in: host.look(fresh: false)) == [Self.whole])
    }

    @Test func aServerThatTheMetaLeaderHasNeverHeardDelaysOnlyOnePoll() {
        func wait(for third: Object, fresh: Bool = false) -> Duration {
            host.reports = [report("n1", data: ["meta_cluster": raft("n1", [peer("n2"), third])]), report("n2")]
            let began = host.now
            _ = host.look(fresh: fresh)
            return host.now - began
        }
        let unheard = peer("n3", current: false, active: 0)
        #expect(wait(for: unheard) >= .seconds(1))
        #expect(wait(for: unheard) == .zero)
        #expect(wait(for: unheard, fresh: true) >= .seconds(1))
        #expect(wait(for: peer("n3")) >= .seconds(1))
    }

    @Test func theReplacementOfADeadReplicaDelaysNoPoll() {
        func listings(with third: Object) -> Int {
            host.reports = [
                report("n1", [stream(raft("n1", [peer("n2"), third]))]), report("n2", [stream(raft("n1"))]),
                report("n3"),
            ]
            host.now += .seconds(2)
            let before = host.listings
            #expect(members(in: host.look(fresh: false)) != [Self.whole])
            return host.listings - before
        }
        _ = listings(with: peer("n4", current: false, active: 60_000_000_000))
        #expect(listings(with: peer("n3", current: false, active: 0)) == 1)
    }

    @Test(arguments: [(0, whole, 3), (900, #"{"n1":0,"n2":0,"n3":900,"n4":1}"#, nil)])
    func aMovingConsumerIsWholeWhileEnoughMembersAreInSync(lag: Int, members: String, needs: Int?) {
        let led = raft(
            "n1", [peer("n2"), peer("n3", current: lag == 0, lag: lag), peer("n4", current: false, active: 0)])
        host.reports = ["n4", "n3", "n2", "n1"].map {
            report($0, [stream(raft("n1"), consumers: [consumer("c", $0 == "n1" ? led : raft("n1"))])])
        }
        let shown = host.watched.last
        #expect(shown?.json("members") == members && shown?["needs"] as? Int == needs)
    }

    @Test(arguments: [true, false]) func aStreamThatComesOrGoesWhileAServerIsDownIsNotOffline(comes: Bool) {
        var asked = 0
        set([], on: ["n1", "n2"])
        host.onRequest = { subject in
            guard subject == Subject.streamNames else { return }
            asked += 1
            host.answers[subject] = [["streams": comes || asked == 1 ? ["s0"] : []]]
            if comes { set([.settled], on: ["n1", "n2"]) }
        }
        #expect(host.watched.count == 1)
    }

    @Test func onlyAMissingServerIsOfferedForRemoval() {
        set([.silent])
        #expect(host.look().json("recovery")?.contains("peer-remove") == false)
        set([.silent], on: ["n1", "n2"])
        #expect(host.look().json("recovery")?.contains("peer-remove") == true)
    }
}
