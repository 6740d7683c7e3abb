import Cluster
import Placement

/// What applications write. Retention deletes as much, so a partition's size only swings with the time of day.
extension SimulatedBrokers {
    /// What is written to one group.
    struct Flow {
        var group: Int
        var load: TopicLoad
        /// The averages of its bytes per second, and of its size.
        var rate: UInt64
        var size: UInt64
        /// Its offset in the day, in thousandths.
        var phase: UInt64
    }

    /// How often the counters and the sizes are renewed, in nanoseconds.
    private static let flowInterval: UInt64 = 10_000_000_000

    /// Makes the groups of a topic differ, and lets applications write to them.
    mutating func apply(_ load: TopicLoad, to indices: Range<Int>, seed: UInt64) {
        guard load != TopicLoad(topic: load.topic) else { return }
        var stream = RandomStream(seed: seed, .scenario, UInt64(indices.lowerBound))
        func ranks() -> [Int] {
            var ranks = Array(0..<indices.count)
            for place in ranks.indices { ranks.swapAt(place, Int(stream.below(UInt64(place + 1)))) }
            return ranks
        }
        for (index, (sizeRank, rateRank)) in zip(indices, zip(ranks(), ranks())) {
            let size = load.share(of: groups[index].size, rank: sizeRank, among: indices.count)
            (groups[index].size, groups[index].committed) = (size, size)
            guard let traffic = load.traffic else { continue }
            groups[index].written = 0
            flows.append(
                Flow(
                    group: index, load: load, rate: load.share(of: traffic, rank: rateRank, among: indices.count),
                    size: size, phase: stream.below(1_000)))
        }
    }

    /// Writes what has come since the last call.
    mutating func flow(to time: UInt64, _ reach: Reach) {
        guard !flows.isEmpty, time - flowedUntil >= Self.flowInterval else { return }
        let seconds = (time - flowedUntil) / 1_000_000_000
        flowedUntil += seconds * 1_000_000_000
        for flow in flows where groups[flow.group].exists {
            guard let leader = node(leading: flow.group), reach(leader, leader) else { continue }
            let group = groups[flow.group]
            groups[flow.group].written? &+= seconds &* flow.load.amount(flow.rate, at: time, phase: flow.phase)
            guard flow.load.swing > 0, group.replicas.allSatisfy({ $0.bytes == group.size && reach(leader, $0.node) })
            else { continue }
            let size = flow.load.amount(flow.size, at: time, phase: flow.phase, damping: 5)
            (groups[flow.group].size, groups[flow.group].committed) = (size, size)
            for place in group.replicas.indices { groups[flow.group].replicas[place].bytes = size }
        }
    }

    /// The most bytes, average traffic or leaders' traffic of a node, in percent of the mean of the nodes.
    func loadPeak(among nodes: [Int]) -> UInt64 {
        let bytes = nodes.map { node in groups.reduce(0) { $0 + min($1.replica(at: node)?.bytes ?? 0, 1 << 40) } }
        let traffic = nodes.map { node in
            flows.reduce(0) { $0 + (groups[$1.group].replica(at: node) == nil ? 0 : $1.rate) }
        }
        let led = nodes.map { node in flows.reduce(0) { $0 + (self.node(leading: $1.group) == node ? $1.rate : 0) } }
        return [bytes, traffic, led].map { ($0.max() ?? 0) * 100 / max(1, $0.reduce(0, +) / UInt64(max(1, $0.count))) }
            .max() ?? 0
    }
}
