/// A random scenario with a fault that comes while Muster deals with another one. Each is compared with doing nothing.
///
/// One node fails again and again, a node fails in the middle of a long copy, or a node's storage hangs. Some of these
/// runs begin with a broker that is down or cordoned.
struct SecondFault {
    private typealias Line = (at: Int, text: String)

    /// What happens in a run, and the settings that it needs.
    private struct Story {
        var lines: [Line]
        /// Every fault has ended by this second.
        var quietAt: Int
        var settings: String
        /// The size of each partition of `orders`, in megabytes.
        var size: Int
    }

    /// One seed in so many is such a scenario.
    private static let rarity: UInt64 = 4
    /// The speed of each link, in megabytes per second.
    private static let bandwidth: Int = 10

    private var stream: RandomStream
    private let seed: UInt64
    /// Nil: the brokers were written for Muster.
    private let kind: Scenario.BrokerModel.Kind?
    private let nodeCount: Int

    /// Nil if the seed has another kind of scenario.
    init?(seed: UInt64) {
        self.seed = seed
        stream = RandomStream(seed: seed, .scenario, .max - 50)
        guard stream.below(Self.rarity) == 0 else { return nil }
        kind = stream.pick([nil] + Scenario.BrokerModel.Kind.allCases + Scenario.BrokerModel.Kind.allCases)
        nodeCount = stream.pick(5...7)
    }

    mutating func lines() -> [String] {
        var story: Story =
            switch stream.pick(0...(kind == nil ? 7 : 8)) {
            case 0...3: relapses()
            case 4...7: interruptedCopy()
            default: hungStorage()
            }
        if stream.below(3) == 0 { story.lines += uncleanStart(until: story.quietAt) }
        let keys: [String] =
            ["bandwidth: \(Self.bandwidth)MB/s"] + (kind.map { ["like: \($0.rawValue)"] } ?? [])
            + (kind == .kafka ? [stream.pick(["needs: 1", "needs: 2"])] : [])
        // One link may have to carry every replica twice.
        let patience: Int = 240 + 12 * story.size / Self.bandwidth
        let timeline: [String] = story.lines.enumerated().sorted { ($0.1.at, $0.0) < ($1.1.at, $1.0) }.map {
            "  - {at: \($1.at)s, \($1.text)}"
        }
        return [
            "format: 1", "name: drawn", "seeds: [\(seed)]",
            "run: {warmup: 20s, until: \(story.quietAt + patience)s, quiet: \(patience)s, ends: settled}",
            "nodes: {count: \(nodeCount), \(stream.pick(["", "racks: 3, "]))config: {\(story.settings), "
                + "scale: \(ScenarioDraw.scale(seed: seed))}}",
            "voters: \(stream.pick(["[n1, n2, n3]", "[n1, n3, n4]"]))", "topics: |",
        ] + ScenarioDraw.table(partitions: stream.pick(1...2), megabytes: story.size, nodes: nodeCount) + [
            "brokers: {\(keys.joined(separator: ", "))}", "links:",
            "  default: {latency: {uniform: {min: 1ms, max: 10ms}}}", "timeline:",
        ] + timeline + [
            "expect:", "  always: [never-worse, no-wasted-copy]", "  eventually:",
            "    - {partitions: replicated, within: \(patience)s, after: quiet}",
        ]
    }

    /// The failure of a host, of its broker, or of its links in one direction.
    private mutating func failure(of node: String) -> String {
        let brokerFaults: [String] = ["hung", "cut-off"].map { "broker-fault: {nodes: \(node), how: \($0)}" }
        return stream.pick(
            [
                "crash: \(node)", "pause: \(node)", "broker-crash: \(node)", "cut: \"\(node) -> *\"",
                "cut: \"* -> \(node)\"",
            ] + (kind == nil ? [] : brokerFaults))
    }

    private mutating func relapses() -> Story {
        let (node, isRapid): (String, Bool) = ("n\(stream.pick(1...3))", stream.below(2) == 0)
        let down: Int = stream.pick(isRapid ? 3...25 : 10...90)
        var (fault, at): (String, Int) = (failure(of: node), stream.pick(30...50))
        var lines: [Line] = []
        for _ in 0..<stream.pick(4...7) {
            lines.append((at, "for: \(down)s, \(fault)"))
            at += down + stream.pick(isRapid ? 2...40 : 60...240)
            if stream.below(8) == 0 { fault = failure(of: node) }
        }
        if stream.below(3) == 0 { lines.append((stream.pick(30...at - 10), "for: 10s, agent-crash: coordinator")) }
        // With the short time, the first wait ends between two failures.
        let settings: String =
            "recover_after: \(stream.pick([40, 900]))s, flap_quiet: \(stream.pick([40, 600]))s, "
            + "act: \(stream.pick(["always", "on-events"]))"
        return Story(lines: lines, quietAt: at, settings: settings, size: 10)
    }

    private mutating func interruptedCopy() -> Story {
        let (size, isDrain): (Int, Bool) = (stream.pick([600, 1_200]), stream.below(2) == 0)
        let quietAt: Int = 300 + 2 * size / Self.bandwidth
        var lines: [Line] =
            isDrain
            ? [(30, "direct: {drain: n\(stream.pick(1...2))}")]
            : [(30, "for: \(quietAt - 40)s, \(stream.pick(["crash", "broker-crash"])): n2")]
        if stream.below(8) == 0 {
            // With three racks, n5 takes the place of n2.
            let at: Int = stream.pick(70...100)
            lines += [(at, "direct: {drain: n5}"), (quietAt - 10, "direct: {uncordon: n5}")]
        } else {
            let fault: String = failure(of: stream.pick(["target", "target", "leader", "n3"]))
            // A small partition would reach its share at once.
            let moment: String = "when: {copied: \(stream.pick(20...80))%}"
            lines.append((isDrain ? 40 : 70, "\(moment), for: \(stream.pick([5, 30, 100, 180]))s, \(fault)"))
        }
        let settings: String =
            "recover_after: 20s, stall_after: \(stream.pick([40, 600]))s, "
            + "act: \(stream.pick(["always", "on-events", "on-events"]))"
        return Story(lines: lines, quietAt: quietAt, settings: settings, size: size)
    }

    private mutating func hungStorage() -> Story {
        let fault: String = "broker-fault: {nodes: n\(stream.pick(1...nodeCount)), how: storage-hangs}"
        let settings: String =
            "recover_after: \(stream.pick([20, 40]))s, stall_after: \(stream.pick([20, 40]))s, "
            + "act: \(stream.pick(["always", "on-events"]))"
        return Story(
            lines: [(stream.pick(30...50), "for: 400s, \(fault)")], quietAt: 460, settings: settings,
            size: stream.pick([10, 200]))
    }

    /// The last node is down or cordoned from the beginning, and for some time.
    private mutating func uncleanStart(until quietAt: Int) -> [Line] {
        let (node, end): (String, Int) = ("n\(nodeCount)", stream.pick(60...max(60, quietAt - 10)))
        guard stream.below(3) > 0 else {
            return [(2, "direct: {cordon: \(node)}"), (min(end, quietAt - 1), "direct: {uncordon: \(node)}")]
        }
        let verbs: [String] = ["crash", "broker-crash"] + (kind == nil ? [] : ["broker-drain"])
        return [(2, "for: \(end)s, \(stream.pick(verbs)): \(node)")]
    }
}
