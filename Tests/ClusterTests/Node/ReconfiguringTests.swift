import Placement
import SWIM
import Testing

@testable import Cluster

/// Changed settings apply while a node runs, whether it coordinates or not.
@Suite struct ReconfiguringTests {
    @Test func aCoordinatorGoesByNewBudgetsAtOnce() throws {
        let topics = [TopicDeclaration(name: "t", partitions: 12, replicationFactor: 3)]
        let harness = Harness(topics: topics, seed: 5) { _, configuration in configuration.maximumMoves = 1 }
        harness.start()
        #expect(harness.run(atMost: .seconds(60)) { harness.coordinator != nil })
        let coordinator = try #require(harness.coordinator)
        let epoch = harness.nodes[coordinator].epoch
        var most = 0
        func active() -> Int {
            harness.view(of: coordinator).plan?.moves.count { $0.state != .waiting && !$0.state.isOver } ?? 0
        }
        harness.run(atMost: .seconds(60)) {
            most = max(most, active())
            return active() > 0
        }
        #expect(most == 1)
        harness.reconfigure(coordinator) { $0.maximumMoves = 6 }
        #expect(harness.run(atMost: .seconds(10)) { active() > 1 })
        #expect(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        #expect(harness.nodes[coordinator].epoch == epoch)
    }

    @Test func everybodyHearsWhatANodeSaysOfItselfNow() {
        let harness = Harness(count: 4, seed: 3)
        harness.start()
        #expect(
            harness.run(atMost: .seconds(30)) {
                harness.isConverged && harness.nodes[0].brain.membership.presentCount == 4
            })
        harness.reconfigure(2) {
            $0.attributes.weight = 2500
            $0.attributes.tags = [.init(key: "disk", value: "ssd")]
        }
        let id = harness.nodes[2].id
        #expect(
            harness.run(atMost: .seconds(10)) {
                (0..<4).allSatisfy { index in
                    let attributes = harness.view(of: index).members.first { $0.member.id == id }?.attributes
                    return attributes?.weight == 2500 && attributes?.tags.first?.value == "ssd"
                }
            })
    }

    @Test func aTopicOfAChangedFileIsPlaced() {
        let topics = [TopicDeclaration(name: "t", partitions: 6, replicationFactor: 3)]
        let harness = Harness(topics: topics, seed: 8) { $1.topics = [] }
        harness.start()
        #expect(harness.run(atMost: .seconds(60)) { harness.coordinator != nil })
        for index in 0..<3 { harness.reconfigure(index) { $0.topics = topics } }
        #expect(harness.run(atMost: .seconds(60)) { harness.shortfall == nil })
        // No member is reported as different after it has changed, too.
        harness.run(for: .seconds(5))
        #expect(harness.view(of: 0).warnings.isEmpty)
    }

    /// All members have to agree on the voters. That setting is changed node by node, with restarts.
    @Test func whatAllHaveAlikeStays() {
        let harness = Harness(topics: [TopicDeclaration(name: "t", partitions: 2, replicationFactor: 3)], seed: 2)
        harness.reconfigure(0) {
            $0.voters = ["x"]
            $0.managedPatterns = ["*"]
            $0.renewInterval = .seconds(9)
            $0.membership.probeInterval = .seconds(9)
        }
        #expect(harness.nodes[0].brain.configuration == harness.nodes[0].configuration)
    }

    @Test func deathsAreOldEnoughByTheNewTime() {
        var bench = Workbench { $0.recoverAfter = .seconds(900) }
        var wanted = bench.coordinator.configuration
        wanted.recoverAfter = .seconds(5)
        bench.plan()
        #expect(!bench.coordinator.reviews.isDue(at: bench.now))
        bench.coordinator.reconfigure(wanted, at: bench.now)
        #expect(bench.coordinator.situation.configuration.recoverAfter == .seconds(5))
        #expect(bench.coordinator.situation.diagnoses.updated == nil)
        // It checks again, although nothing else has changed.
        #expect(
            !bench.coordinator.ticks.pending.isDisjoint(with: .surveyed)
                && bench.coordinator.reviews.isDue(at: bench.now))
    }
}
