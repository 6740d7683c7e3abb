import Placement
import TestSupport
import Testing

@testable import DirectoryBroker

@Suite(.realTime) struct SegmentFileTests {
    @Test func contentIsDeterministicAndDiffers() {
        let one = SegmentFile.content(of: .init(topic: "orders", index: 3), number: 0, count: 1001)
        #expect(one == SegmentFile.content(of: .init(topic: "orders", index: 3), number: 0, count: 1001))
        #expect(one.count == 1001)
        #expect(one != SegmentFile.content(of: .init(topic: "orders", index: 3), number: 1, count: 1001))
        #expect(one != SegmentFile.content(of: .init(topic: "orders", index: 4), number: 0, count: 1001))
    }
}
