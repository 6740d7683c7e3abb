import Placement
import SWIM
import Testing

@testable import Cluster

/// Nodes whose voters or topics differ from those of the others.
@Suite struct OtherVotersTests {
    // MARK: - Which promises are needed

    private let present = [true, true, true]

    /// A candidate of the voters a, b and c that has just begun to stand.
    private func standing(heeding lists: [[String]], at now: inout Instant) -> EpochCandidate {
        var candidate = EpochCandidate(
            voters: ["a", "b", "c"], local: "a", renewInterval: .seconds(1), promised: 4)
        candidate.requireMajorities(of: lists, at: now)
        var random = RandomGenerator(seed: 1)
        _ = candidate.advance(to: now, present: present, isCoordinatorPresent: nil, random: &random)
        now = candidate.deadline!
        _ = candidate.advance(to: now, present: present, isCoordinatorPresent: nil, random: &random)
        return candidate
    }

    private func grant(_ candidate: inout EpochCandidate, from name: String, at now: Instant) -> Bool {
        candidate.record(
            PromiseReply(epoch: 5, round: 1, isGranted: true, promisedEpoch: 5),
            from: candidate.names.firstIndex(of: name)!, at: now)
    }

    @Test func aMajorityOfEachListIsNeeded() {
        var now = Instant(nanoseconds: 0)
        var candidate = standing(heeding: [["d"], ["b", "c", "e"]], at: &now)
        #expect(candidate.names == ["a", "b", "c", "d", "e"])
        let first = ["b", "c"].map { grant(&candidate, from: $0, at: now) }
        #expect(first == [false, false] && candidate.ownRequest == nil, "d elects somebody alone")
        let isElected = grant(&candidate, from: "d", at: now)
        #expect(isElected && candidate.epoch == 5 && candidate.hasQuorum(at: now))
    }

    @Test func aListThatIsHeardOfLaterTakesTheMajorityAway() {
        var now = Instant(nanoseconds: 0)
        var candidate = standing(heeding: [], at: &now)
        let elected = ["b", "a"].map { grant(&candidate, from: $0, at: now) }
        #expect(elected == [false, true])
        candidate.requireMajorities(of: [["a", "b", "d"]], at: now)
        #expect(candidate.hasQuorum(at: now), "both lists have the same majority")
        candidate.requireMajorities(of: [["a", "b", "d"], ["d"]], at: now)
        #expect(!candidate.hasQuorum(at: now) && candidate.epoch == 5 && candidate.deadline == now)
        let isElectedAnew = grant(&candidate, from: "d", at: now)
        #expect(!isElectedAnew && candidate.hasQuorum(at: now), "it never ceased to coordinate")
        candidate.requireMajorities(of: [], at: now)
        #expect(candidate.hasQuorum(at: now) && candidate.names == ["a", "b", "c"])
    }

    /// The voters were replaced, and the new ones have not promised anything yet.
    @Test func anEpochThatSomebodyHadIsNotHadAgain() {
        var candidate = EpochCandidate(voters: ["a"], local: "a", renewInterval: .seconds(1), promised: 4)
        candidate.noteAnnouncement(of: 9, by: .fixture(1))
        candidate.noteAnnouncement(of: EpochVoter.largestEpoch, by: .fixture(2))
        let others = [8, 9, 10].map { candidate.isTaken($0, except: .fixture(2)) }
        #expect(others == [true, true, false] && !candidate.isTaken(9, except: .fixture(1)))
        #expect(candidate.highestEpoch == 4, "a claim alone makes no coordinator to follow")
        var random = RandomGenerator(seed: 1)
        let now = Instant(nanoseconds: 1)
        _ = candidate.advance(to: now, present: [true], isCoordinatorPresent: nil, random: &random)
        #expect(candidate.role == .candidate(epoch: 10))
    }

    @Test func whoIsAVoterToOthersIsAsked() {
        var candidate = EpochCandidate(voters: ["a"], local: "b", renewInterval: .seconds(1), promised: 0)
        #expect(!candidate.isAsked)
        candidate.requireMajorities(of: [["b", "c", "d"]], at: Instant(nanoseconds: 0))
        #expect(candidate.isAsked && candidate.own == nil)
    }

    // MARK: - A cluster

    @Test func ofTwoThatElectThemselvesOneCoordinates() {
        let harness = Harness(count: 4) { index, configuration in
            configuration.voters = index == 1 ? ["b"] : ["a"]
        }
        harness.start()
        harness.run(for: .seconds(10))
        for _ in 0..<20 {
            harness.run(for: .milliseconds(300))
            let planners = harness.nodes.filter { $0.epoch != nil && $0.view(at: harness.now).coordination.isLocal }
            #expect(planners.count == 1)
        }
        let coordinators = harness.nodes.indices.map { harness.view(of: $0).coordination.coordinator }
        #expect(Set(coordinators).count == 1 && coordinators[0] != nil)
        #expect(
            harness.view(of: 2).warnings.map { "\($0.rule): \($0.text)" } == [
                "voters-differ: b has the voters b; this agent has a; use the same list on all agents"
            ])
        #expect(
            harness.view(of: 1).warnings.map { "\($0.rule): \($0.text)" } == [
                "voters-differ: a, c, d have the voters a; this agent has b; use the same list on all agents"
            ])
    }

    /// A voter whose list names absent nodes could never be elected, and blocks no other node.
    @Test func aMistypedListIsInNobodysWay() {
        let harness = Harness(count: 4) { index, configuration in
            if index == 1 { configuration.voters = ["b", "x", "y"] }
        }
        harness.start()
        let isCoordinated = harness.run(atMost: .seconds(10)) { harness.coordinator != nil }
        #expect(isCoordinated)
        harness.run(for: .seconds(5))
        #expect(harness.view(of: 3).coordination.coordinator != nil)
        #expect(harness.view(of: 3).warnings.count == 1)
    }

    // MARK: - Published settings

    private let orders = TopicDeclaration(name: "orders", partitions: 2, replicationFactor: 3)
    private let logs = TopicDeclaration(
        name: "logs", partitions: 2, replicationFactor: 3,
        constraints: [.pin("a"), .exclude([.node("b"), .domain(["r"])])])

    private func settings(_ topics: [TopicDeclaration], voters: [String] = ["a"], isVoter: Bool = true)
        -> SharedSettings
    {
        var configuration = ClusterConfiguration()
        configuration.act = .always
        configuration.topics = topics
        return SharedSettings(VoterList(voters), isVoter: isVoter, configuration)
    }

    @Test func theOrderInAFileDoesNotMatter() {
        var turned = logs
        turned.constraints = [.exclude([.domain(["r"]), .node("b")]), .pin("a")]
        #expect(settings([orders, logs]) == settings([turned, orders]))
        var other = orders
        other.partitions = 3
        #expect(settings([orders]) != settings([other]))
        turned.constraints = [.exclude([.domain(["r"]), .node("a")]), .pin("b")]
        #expect(settings([logs]) != settings([turned]))
        #expect(settings([]).topics != nil && settings([], isVoter: false).topics == nil)
    }

    @Test func theyTravelAsLabels() throws {
        var attributes = NodeAttributes(tags: [.init(key: "os", value: "linux")])
        attributes.shared = settings([orders], voters: ["a", "b-1", "c.d"])
        let value = attributes.encoded()
        guard case .attributes(let read) = try StatePayload(.attributes, from: value) else {
            Issue.record("another kind")
            return
        }
        #expect(read.shared == attributes.shared && read.tags == attributes.tags)
        #expect(SharedSettings.voters(in: "a,,b").isEmpty && SharedSettings.voters(in: "").isEmpty)
        #expect(SharedSettings.voters(in: Array(repeating: "a", count: 10).joined(separator: ",")).isEmpty)
    }

    @Test func differencesAreNamedUntilTheyAreGone() {
        var differing = DifferingSettings(own: settings([orders]))
        let names: (MemberID) -> String? = { ["b", "c", nil][Int($0.low) - 1] }
        let changes = [
            differing.note(settings([logs]), of: .fixture(1)), differing.note(settings([logs]), of: .fixture(2)),
            differing.note(settings([logs]), of: .fixture(3)), differing.note(settings([logs]), of: .fixture(2)),
            differing.note(SharedSettings(), of: .fixture(4)),
        ]
        #expect(changes == [true, true, true, false, false])
        let warnings = differing.warnings(name: names)
        #expect(warnings.map(\.rule) == ["topics-differ"])
        #expect(warnings.first?.text.hasPrefix("b, c have different topics from this agent; ") ?? false)
        let isNew = differing.note(settings([orders]), of: .fixture(1))
        #expect(isNew && differing.entries.count == 2)
        differing.forget(.fixture(2))
        #expect(differing.warnings(name: names).isEmpty)
    }
}
