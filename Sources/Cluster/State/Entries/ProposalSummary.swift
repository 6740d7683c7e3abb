import Placement
package import SWIM

/// What a proposal costs and brings.
package struct ProposalSummary: Hashable, Codable, Sendable {
    /// How far the busiest node is above its share, in thousandths: 1000 is even. 0: not known.
    package struct Peaks: Hashable, Codable, Sendable {
        package var replicas: UInt64 = 0
        package var leaders: UInt64 = 0
        package var bytes: UInt64 = 0
        package var traffic: UInt64 = 0
        package var leaderTraffic: UInt64 = 0

        package init() {}

        /// In the order in which they are published.
        var all: [UInt64] { [replicas, leaders, bytes, traffic, leaderTraffic] }
    }

    /// A digest of its moves.
    package var id: UInt32 = 0
    /// A digest of the nodes and the settings for which it was made.
    var circumstances: UInt64 = 0
    package var moves: UInt64 = 0
    /// How many replicas are copied, and their bytes.
    package var copies: UInt64 = 0
    package var bytes: UInt64 = 0
    /// How long the copies are likely to take.
    package var duration: Nanoseconds = 0
    package var before = Peaks()
    package var after = Peaks()

    package init() {}
}

extension ProposalSummary {
    init(from reader: inout PacketReader) throws(WireError) {
        id = UInt32(try reader.readNumber(upTo: Int(UInt32.max)))
        (circumstances, moves) = (try reader.readNumber(), try reader.readNumber())
        (copies, bytes, duration) = (try reader.readNumber(), try reader.readNumber(), try reader.readNumber())
        (before, after) = (try Peaks(from: &reader), try Peaks(from: &reader))
    }

    /// All fields as numbers, in their order.
    func write(to writer: inout ValueWriter) {
        for number in [UInt64(id), circumstances, moves, copies, bytes, duration] + before.all + after.all {
            writer.write(number: number)
        }
    }
}

extension ProposalSummary.Peaks {
    /// - Complexity: O(replicas)
    init(nodes: [Node], partitions: [Partition]) {
        let balance = LoadBalance(nodes: nodes, partitions: partitions)
        (replicas, leaders) = (UInt64(balance.replicas), UInt64(balance.leaders))
        if partitions.contains(where: { $0.bytes > 0 }) { bytes = UInt64(balance.bytes) }
        guard partitions.contains(where: { $0.load ?? 0 > 0 }) else { return }
        (traffic, leaderTraffic) = (UInt64(balance.traffic), UInt64(balance.leaderTraffic))
    }

    fileprivate init(from reader: inout PacketReader) throws(WireError) {
        (replicas, leaders, bytes) = (try reader.readNumber(), try reader.readNumber(), try reader.readNumber())
        (traffic, leaderTraffic) = (try reader.readNumber(), try reader.readNumber())
    }
}
