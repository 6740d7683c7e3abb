import SWIM
import Testing

@testable import Cluster

@Suite struct RecorderTests {
    @Test func aReportFollowsFromTheOneBefore() throws {
        var random = RandomGenerator(seed: 5)
        var former: [ReplicaReport] = []
        for _ in 0..<200 {
            let reports = (0..<random.index(below: 8) + 1).map { _ in ReplicaReport.fixture(random.index(below: 4)) }
            let encoder = CheckpointEncoder()
            try encoder.write(ReportChanges(from: former, to: reports))
            let read: ReportChanges = try CheckpointDecoder(encoder.bytes).read()
            #expect(try read.applied(to: former) == reports)
            former = reports
        }
        let longer = ReportChanges(from: former, to: former + former)
        #expect(throws: CheckpointError.self) { try longer.applied(to: []) }
    }

    /// If a node's checkpoint has become too large, earlier segments stay.
    @Test func whatThereIsNoRoomForLeavesTheRest() throws {
        let harness = Harness(count: 1, seed: 3)
        let checkpoint = harness.nodes[0].brain.checkpoint()
        let at = { (seconds: UInt64) in Instant(nanoseconds: .seconds(seconds)) }
        var recorder = Recorder(memory: 1 << 16)
        recorder.begin(checkpoint, at: at(1))
        recorder.keep([1, 2, 3], of: 1)
        recorder.begin(checkpoint, at: at(2))
        recorder.keep([UInt8](repeating: 0, count: 1 << 15), of: 2)
        #expect(recorder.parts.map(\.beganAt) == [at(1)] && recorder.oversize == 1 << 15)
        let before = recorder.parts.map(\.inputs)
        recorder.appendTimer(at: at(3))
        recorder.append(hash: 7)
        #expect(recorder.parts.map(\.inputs) == before && !recorder.isOpen && !recorder.isFull(at: at(3)))
        // Later recording begins again, without earlier segments, because a recording must not have gaps.
        #expect(recorder.isFull(at: at(700)))
        recorder.begin(checkpoint, at: at(700))
        #expect(recorder.parts.map(\.beganAt) == [at(700)] && recorder.isOpen && recorder.oversize == nil)
    }
}
