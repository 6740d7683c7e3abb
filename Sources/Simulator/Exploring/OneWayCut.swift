/// A random scenario without brokers or voters, in which the packets of one member, or of a small group, are dropped in one
/// direction: those to or from some or all of the others.
/// Meanwhile another member may crash or stop.
struct OneWayCut {
    /// One seed in so many is such a scenario.
    private static let rarity: UInt64 = 6

    private var stream: RandomStream
    private let seed: UInt64

    /// Nil if the seed has another kind of scenario.
    init?(seed: UInt64) {
        self.seed = seed
        stream = RandomStream(seed: seed, .scenario, .max - 31)
        guard stream.below(Self.rarity) == 0 else { return nil }
    }

    mutating func lines() -> [String] {
        let count: Int = stream.pick(3...12)
        return [
            "format: 1", "name: drawn", "seeds: [\(seed)]", "run: {warmup: 10s, until: 250s, quiet: 90s}",
            "nodes: {count: \(count)}", "links:", "  default: {latency: {uniform: {min: 1ms, max: 10ms}}}", "timeline:",
        ] + timeline(among: count).map { "  - {at: \($0.at)ms, \($0.text)}" }
            + ["expect:", "  eventually:", "    - {views: agree, within: 60s, after: quiet}"]
    }

    private mutating func timeline(among count: Int) -> [(at: Int, text: String)] {
        let size: Int = stream.below(2) == 0 ? 1 : stream.pick(1...(count - 1) / 2)
        // The first member is the seed of the others.
        let (group, others): (ClosedRange<Int>, ClosedRange<Int>) = stream.pick([
            (1...size, size + 1...count), (count - size + 1...count, 1...count - size),
        ])
        let node: String = "n\(group.lowerBound)"
        var lines: [(at: Int, text: String)] = []
        for _ in 0..<stream.pick([1, 1, 2]) {
            let way: String = way(between: group, and: others)
            lines.append((stream.pick(10_000...60_000), "for: \(stream.pick(2_000...95_000))ms, cut: \"\(way)\""))
        }
        if stream.below(2) == 0 {
            let verb: String = stream.pick(["crash", "crash", "agent-stop"])
            lines.append((stream.pick(10_000...100_000), "\(verb): n\(stream.pick(others))"))
        }
        if stream.below(4) == 0 {
            lines.append((stream.pick(10_000...100_000), "for: \(stream.pick(500...40_000))ms, crash: \(node)"))
        }
        return lines.enumerated().sorted { ($0.1.at, $0.0) < ($1.1.at, $1.0) }.map(\.1)
    }

    private mutating func way(between group: ClosedRange<Int>, and others: ClosedRange<Int>) -> String {
        let (first, last): (Int, Int) = (others.lowerBound, others.upperBound)
        let some: Int = stream.pick(first...last - 1)
        let ends: [ClosedRange<Int>] = [group, stream.pick([others, others, first + 1...last, first...some])]
        return (stream.below(2) == 0 ? ends : ends.reversed()).map { "n[\($0.lowerBound)-\($0.upperBound)]" }
            .joined(separator: " -> ")
    }
}
