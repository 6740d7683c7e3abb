import Placement
import SWIM

/// The new partitions that a broker places on nodes that are being emptied.
struct DrainArrivals: Codable {
    /// Partitions that have arrived on a node without a long pause.
    private struct Series: Codable {
        var member: MemberID
        /// The same example for the whole series, so that its hold does not change with every arrival.
        var first: PartitionID
        var isRepeated = false
        var lastAt: Instant
    }

    private static let pause: Nanoseconds = .seconds(60)

    private var series: [Series] = []

    mutating func note(_ partition: PartitionID, on member: MemberID, at now: Instant) {
        series.removeAll { now - $0.lastAt >= Self.pause }
        guard let place = series.firstIndex(where: { $0.member == member }) else {
            return series.append(Series(member: member, first: partition, lastAt: now))
        }
        series[place].isRepeated = true
        series[place].lastAt = now
    }

    /// The nodes on which partitions keep arriving, each with an example.
    func ongoing(at now: Instant) -> [(member: MemberID, example: PartitionID)] {
        series.filter { $0.isRepeated && now - $0.lastAt < Self.pause }.map { ($0.member, $0.first) }
    }
}

extension Situation {
    /// One hold for each node that is not empty because new partitions keep arriving there.
    var arrivals: [Hold] {
        diagnoses.arrivals.ongoing(at: now)
            .filter { diagnoses[node: $0.member].isEmptied && isNamed($0.member) }
            .map { .arriving(name: roster.name(of: $0.member), example: $0.example.description) }
    }
}
