/// A random scenario with two to four members, and neither brokers nor voters. Their restarts overlap crashes and
/// cut-offs, so that one of them is often alone.
struct SmallCluster {
    /// One seed in so many is such a scenario.
    private static let rarity: UInt64 = 6

    private var stream: RandomStream
    private let seed: UInt64

    /// Nil if the seed has another kind of scenario.
    init?(seed: UInt64) {
        self.seed = seed
        stream = RandomStream(seed: seed, .scenario, .max - 30)
        guard stream.below(Self.rarity) == 0 else { return nil }
    }

    mutating func lines() -> [String] {
        let count = stream.pick(2...4)
        return [
            "format: 1", "name: drawn", "seeds: [\(seed)]", "run: {warmup: 10s, until: 240s, quiet: 90s}",
            "nodes: {count: \(count)}", "links:", "  default: {latency: {uniform: {min: 1ms, max: 10ms}}}", "timeline:",
        ] + timeline(among: count).map { "  - {at: \($0.at)ms, \($0.text)}" }
            + ["expect:", "  eventually:", "    - {views: agree, within: 60s, after: quiet}"]
    }

    private mutating func timeline(among count: Int) -> [(at: Int, text: String)] {
        // The last member may be lost permanently, and nothing else happens to it then.
        let isLastLost = stream.below(2) == 0
        var lines: [(at: Int, text: String)] = isLastLost ? [(stream.pick(10_000...60_000), "crash: n\(count)")] : []
        let others = (1...count - (isLastLost ? 1 : 0)).map { "n\($0)" }
        for _ in 0..<stream.pick(1...5) {
            let (node, all) = (stream.pick(others), "[\(others.joined(separator: ", "))]")
            let fault = stream.pick([
                "crash: \(node)", "agent-stop: \(node)", "agent-stop: \(node)", "agent-stop: \(all)", "crash: \(all)",
                "pause: \(node)", "cut: \"\(node) <-> *\"", "cut: \"* -> \(node)\"",
            ])
            lines.append((stream.pick(10_000...80_000), "for: \(stream.pick(500...60_000))ms, \(fault)"))
        }
        return lines.enumerated().sorted { ($0.1.at, $0.0) < ($1.1.at, $1.0) }.map(\.1)
    }
}
