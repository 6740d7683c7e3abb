import Placement
import SWIM
import Testing

@testable import Cluster

/// The rounds of a roll by rack.
@Suite struct RollPlanTests {
    private static let names = (1...7).map { "n\($0)" }
    /// n7 has no rack.
    private static let racks = ["n1": "a", "n2": "b", "n3": "a", "n4": "b", "n5": "a", "n6": "b"]

    private func plan(conflicts: [Set<String>] = [], resuming former: Roll? = nil, done: [String] = []) -> RollPlan {
        var plan = RollPlan(
            nodes: Roll.order(Self.names, racks: Self.racks), racks: Self.racks, resuming: former, done: done)
        while let question = plan.question {
            plan.answer(
                conflict: conflicts.contains { $0.isSubset(of: question.with + [question.node]) } ? "shared" : nil)
        }
        return plan
    }

    @Test func aConflictSplitsItsRackAndIsNamed() {
        #expect(plan().rounds.map(\.nodes) == [["n1", "n3", "n5"], ["n2", "n4", "n6"], ["n7"]])
        let split = plan(conflicts: [["n1", "n3"]]).rounds
        #expect(split.map(\.nodes) == [["n1"], ["n3", "n5"], ["n2", "n4", "n6"], ["n7"]])
        #expect(split.map(\.conflict) == [nil, "shared", nil, nil])
    }

    @Test func aRoundWhoseCommandsHaveRunIsResumedAsItWas() {
        var former = Roll(token: 1, list: 0, nodes: ["n2", "n4"])
        #expect(plan(resuming: former).rounds.map(\.nodes) == [["n2", "n4", "n6"], ["n7"]])
        former.isRestarted = true
        #expect(plan(resuming: former).rounds.map(\.nodes) == [["n2", "n4"], ["n6"], ["n7"]])
        #expect(plan(done: ["n1", "n5", "n7"]).rounds.map(\.nodes) == [["n3"], ["n2", "n4", "n6"]])
    }

    @Test func theQuorumLeadersRackGoesLastAndIsResumedWhileItsHostsReboot() {
        let order = Roll.order(Self.names, racks: Self.racks, last: "n3")
        #expect(order == ["n2", "n4", "n6", "n7", "n1", "n5", "n3"])
        for round in [["n2", "n4", "n6"], ["n1", "n5", "n3"]] {
            let turn = Roll(token: 1, list: Roll.list(of: order), nodes: round)
            #expect(turn.completing(Self.names, racks: Self.racks) == order)
            #expect(turn.completing(Self.names.filter { !round.contains($0) }, racks: Self.racks) == order)
        }
    }

    @Test func theLargestRoundFitsIntoAnEntry() throws {
        let names = (0..<100).map { "broker-\($0).kafka.example.com" }
        var plan = RollPlan(nodes: names, racks: Dictionary(uniqueKeysWithValues: names.map { ($0, "a") }))
        while plan.question != nil { plan.answer(conflict: nil) }
        #expect(plan.rounds.flatMap(\.nodes) == names && plan.rounds.count == 5)
        var turn = Roll(token: .max, list: .max, nodes: plan.rounds[0].nodes, accepted: [.acceptUnseen])
        (turn.isRestarted, turn.needsReboot) = (true, true)
        let now = Instant(nanoseconds: 0)
        var record = DirectiveEntry(.roll(turn), stamp: 3, author: MemberID(high: 1, low: 2), elapsed: 0, asOf: now)
        record.ending = Reason(rule: String(repeating: "r", count: 99), text: String(repeating: "t", count: 999))
        #expect(
            record.encoded(at: now).count <= StateEntry.largestValue && record.firstVersion > ProtocolVersion.oldest)
        #expect(
            RunningTimes(restored: RunningTimes(directives: [record]).bytes(at: now)).directives.map(\.roll) == [turn])
    }

    @Test func theTimeLeftFollowsTheEarlierRounds() throws {
        var conductor = try #require(RollConductor(plan(), token: 1, timeout: .seconds(100)))
        #expect(conductor.timeLeft(at: .seconds(5)) == nil)
        conductor.noteCommandsEnded(at: .seconds(10))
        #expect(conductor.next(after: conductor.turn.shown(.done), at: .seconds(40)) == .give)
        #expect(
            [40, 50, 500].map { conductor.timeLeft(at: .seconds($0)) } == [.seconds(80), .seconds(70), .seconds(40)])
    }

    @Test func aRoundIsAsFarAsItsLastNode() {
        func stage(_ stages: RollView.Stage..., isRestarted: Bool) -> RollView.Stage {
            var turn = Roll(token: 1, list: 0, nodes: ["a", "b"])
            turn.isRestarted = isRestarted
            return RollView(roll: turn, nodes: zip(turn.nodes, stages).map { RollView.Node(name: $0, stage: $1) }).stage
        }
        #expect(stage(.mayRestart, .handingOver, isRestarted: false) == .handingOver)
        #expect(stage(.mayRestart, .recovering, isRestarted: false) == .recovering)
        #expect(stage(.done, .awaitingRestart, isRestarted: true) == .awaitingRestart)
    }
}
