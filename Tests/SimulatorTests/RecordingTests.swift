import BasicContainers
import Cluster
import SWIM
import TestSupport
import Testing

@testable import Simulator

/// Checks that a node restored from a checkpoint behaves like the original. This covers every node of clusters with all
/// kinds of faults, and checkpoints at random moments.
///
/// These tests fail if a new property is missing from the checkpoint.
@Suite struct RecordingTests {
    private static let release = "test"
    private static let second: UInt64 = 1_000_000_000

    /// Scenarios about membership, placement and orders, with faults drawn from the seed.
    private static let scenarios = [
        "fault-swarm", "orders-amid-faults", "agreed-topic", "voters-differ", "coordinator-death", "twin-process",
        "removed-member", "steady-state", "copy-to-dead-broker", "first-rollout", "target-refused",
    ]

    @Test(.long, arguments: scenarios) func aRestoredNodeGoesOnInTheSameWay(name: String) throws {
        var engine = Engine(try ScenarioLibrary.scenario(name), seed: 1)
        var random = RandomGenerator(seed: 7)
        var count = 0
        var time: UInt64 = 0
        let end = min(engine.scenario.until, 150 * RecordingTests.second)
        while time < end {
            time = min(end, time + random.below(12 * RecordingTests.second) + 1)
            engine.run(until: time)
            for node in engine.hosts.indices {
                let now = engine.hosts[node].clock(at: time)
                // A node that has restarted since then has no recording.
                if let recording = engine.nodes[node].recording(release: RecordingTests.release, epoch: 0, at: now) {
                    count += try play(recording, of: engine.hosts[node].name)
                }
                // Little enough memory that the recording has several segments.
                engine.nodes[node].startRecording(memory: 64 << 10)
            }
        }
        #expect(count > 1_000, "too few inputs were replayed")
    }

    /// Encodes a recording, decodes it and replays it from each of its checkpoints. Returns the number of inputs.
    private func play(_ recording: NodeRecording, of name: String) throws -> Int {
        let read = try NodeRecording(recording.encoded(), release: RecordingTests.release)
        var count = 0
        for part in read.parts.indices {
            var player = try RecordingPlayer(read, from: part)
            while let step = try player.next() {
                count += 1
                try #require(step.isSame, "\(name), part \(part), input \(step.number) at \(step.time): \(step.input)")
            }
        }
        return count
    }

    private func replay(_ bytes: [UInt8]) throws -> RecordedRun {
        try RecordedRun([("a", try Timeline(replaying: bytes, release: "test"), false)])
    }

    /// The last byte of a recording belongs to the hash of the last effects.
    @Test func aChangedByteIsNamed() throws {
        var engine = Engine(try ScenarioLibrary.scenario("single-crash"), seed: 1)
        engine.run(until: 5 * RecordingTests.second)
        engine.nodes[0].startRecording(memory: 1 << 20)
        engine.run(until: 15 * RecordingTests.second)
        let now = engine.hosts[0].clock(at: engine.now)
        let recording = engine.nodes[0].recording(release: "test", epoch: 0, at: now)
        var bytes = try #require(recording).encoded()
        let run = try replay(bytes)
        #expect(run.isSame && run.outcomes[0].inputs > 20)
        bytes[bytes.count - 1] ^= 1
        let changed = try replay(bytes)
        #expect(changed.outcomes[0].difference?.hasPrefix("input \(run.outcomes[0].inputs) at ") == true)
        #expect(throws: (any Error).self) { try Timeline(replaying: bytes, release: "another") }
    }

    /// Only n1 is recorded, from its start. An order goes through n2, and n4 dies.
    @Test func thePageShowsWhatTheAgentKnew() throws {
        let text = """
            format: 1
            name: x
            run: {until: 40s}
            nodes: {count: 4, racks: 4}
            voters: [n1, n2, n3]
            timeline: [{at: 15s, direct: {cordon: n3, through: n2}}, {at: 20s, crash: n4}]
            expect: {always: [nothing-lost]}
            """
        var engine = Engine(try Scenario(parsing: text, file: "x"), seed: 1)
        engine.run(until: 0)
        engine.nodes[0].startRecording(memory: 8 << 20)
        engine.run(until: 40 * RecordingTests.second)
        let now = engine.hosts[0].clock(at: engine.now)
        let epoch = 1_700_000_000 * RecordingTests.second - Instant.hostStart.nanoseconds
        let recording = engine.nodes[0].recording(release: "test", epoch: epoch, at: now)
        let run = try replay(try #require(recording).encoded())
        let history = run.history()
        #expect(history.lanes.map { "\($0.name) \($0.place)" }.sorted() == ["n1 r1", "n2 r2", "n3 r3", "n4 r4"])
        func gaps(_ name: String) -> [History.Span.Kind] {
            history.spans.filter { history.lanes[$0.lane].name == name && [.down, .unrecorded].contains($0.kind) }.map(
                \.kind)
        }
        #expect(["n1", "n2", "n4"].map(gaps) == [[], [.unrecorded], [.unrecorded, .down]])
        #expect(history.source.contains("2023-11-1") && history.marks.allSatisfy { !$0.isFalse })
        let dead = try #require(history.lanes.firstIndex { $0.name == "n4" })
        #expect([10, 38].map { history.tracks[0].node(dead, atSecond: $0).state } == [.up, .down])
        #expect(history.faults.map(\.text) == ["cordon n3"])
        // The recording begins with the node's first input.
        let heardAt = try #require(history.faults.first).from + (run.start - epoch - engine.hosts[0].clockZero)
        #expect(heardAt / RecordingTests.second == 15, "\(heardAt) \(history.faults)")
        #expect(run.lines(about: ["n3"]).count { $0.event == "ordered" } == 1)
    }

    private static func restore(_ checkpoint: [UInt8]) throws { _ = try ClusterNode.restored(from: checkpoint) }

    /// A truncated checkpoint is rejected with an error.
    @Test func aDamagedCheckpointIsRefused() throws {
        var engine = Engine(try ScenarioLibrary.scenario("single-crash"), seed: 1)
        engine.run(until: 5 * RecordingTests.second)
        let checkpoint = engine.nodes[0].checkpoint().encoded()
        let whole = try ClusterNode.restored(from: checkpoint)
        let (restored, original) = (whole.membership.members, engine.nodes[0].membership.members)
        #expect(restored == original)
        for length in stride(from: 0, to: checkpoint.count, by: 97) {
            let part = Array(checkpoint[..<length])
            #expect(throws: (any Error).self) { try RecordingTests.restore(part) }
        }
    }
}
