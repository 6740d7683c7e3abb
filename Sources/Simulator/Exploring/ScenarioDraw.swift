/// A whole scenario that a seed draws: the cluster, its kind of broker, its topics, its faults and its orders.
///
/// The scenarios in files hold the faults that somebody has thought of. These hold the others. Every fault ends, except
/// one death that the cluster can bear, and then every group must become whole. Some seeds draw an ``OrdinaryDay``,
/// an ``Outage``, a ``LastingLoss``, a ``SecondFault``, a ``SlowDay``, a ``SmallCluster``, a ``StandaloneDay``, a
/// ``OneWayCut``, an ``OperationDraw``, a ``DiskDay`` or a ``RollDay``.
package struct ScenarioDraw {
    /// Faults begin before this second, and have ended by the next one. Then the cluster has at least until the last.
    private static let seconds = (faults: 90, quiet: 135, end: 300)

    private var stream: RandomStream
    /// Draws what the coordinator may do. A stream of its own leaves the faults of each seed as they are.
    private var modes: RandomStream
    /// Draws how the brokers are set up, for the same reason.
    private var setUp: RandomStream
    /// Draws the commands that take several steps, for the same reason.
    private var commands: RandomStream
    /// Draws slow adapters and links, for the same reason.
    private var slowness: RandomStream
    private let seed: UInt64
    private var nodeCount = 0
    /// Nil: the brokers were written for Muster.
    private var kind: Scenario.BrokerModel.Kind?
    private var topics: [(name: String, replicas: Int)] = []
    /// Whether the broker of n3 has no agent at first.
    private var hasStranger = false
    /// The size of all replicas together.
    private var megabytes = 0

    private init(seed: UInt64) {
        self.seed = seed
        stream = RandomStream(seed: seed, .scenario)
        modes = RandomStream(seed: seed, .scenario, .max)
        setUp = RandomStream(seed: seed, .scenario, .max - 1)
        commands = RandomStream(seed: seed, .scenario, .max - 2)
        slowness = RandomStream(seed: seed, .scenario, .max - 21)
    }

    /// The scenario of a seed, as a file.
    package static func text(seed: UInt64) -> String {
        if var fault = SecondFault(seed: seed) { return fault.lines().joined(separator: "\n") + "\n" }
        if var day = OrdinaryDay(seed: seed) { return day.lines().joined(separator: "\n") + "\n" }
        if var outage = Outage(seed: seed) { return outage.lines().joined(separator: "\n") + "\n" }
        if var loss = LastingLoss(seed: seed) { return loss.lines().joined(separator: "\n") + "\n" }
        if var day = SlowDay(seed: seed) { return day.lines().joined(separator: "\n") + "\n" }
        if var cluster = SmallCluster(seed: seed) { return cluster.lines().joined(separator: "\n") + "\n" }
        if var day = StandaloneDay(seed: seed) { return day.lines().joined(separator: "\n") + "\n" }
        if var cut = OneWayCut(seed: seed) { return cut.lines().joined(separator: "\n") + "\n" }
        if let text = OperationDraw.commandText(seed: seed) { return text }
        if var day = DiskDay(seed: seed) { return day.lines().joined(separator: "\n") + "\n" }
        if var day = RollDay(seed: seed) { return day.lines().joined(separator: "\n") + "\n" }
        var draw = ScenarioDraw(seed: seed)
        return draw.lines().joined(separator: "\n") + "\n"
    }

    /// How many partitions each one counts for: one, or so many that twelve are like 5,000 or 50,000.
    static func scale(seed: UInt64) -> Int {
        var stream = RandomStream(seed: seed, .scenario, .max - 4)
        return stream.pick([1, 1, 400, 4_000])
    }

    /// The lines of a table with large partitions of `orders`, and a small one of `logs` for each node.
    static func table(partitions: Int, megabytes: Int, nodes: Int) -> [String] {
        func replicas(from first: Int) -> String {
            (0..<3).map { "n\((first + $0) % nodes + 1)" }.joined(separator: " ")
        }
        return (0..<partitions).map { "  orders/\($0) \(megabytes)MB \(replicas(from: $0))" }
            + (0..<nodes).map { "  logs/\($0) 1MB \(replicas(from: $0))" }
    }

    private mutating func number(_ range: ClosedRange<Int>) -> Int {
        range.lowerBound + Int(stream.below(UInt64(range.count)))
    }

    private mutating func pick<Value>(_ values: [Value]) -> Value { values[number(0...values.count - 1)] }

    private mutating func lines() -> [String] {
        nodeCount = pick([3, 3, 4, 4, 4, 5, 5, 5, 6, 6, 7, 9])
        kind = pick([nil, .kafka, .rabbitmq, .nats])
        let racks = pick([0, 0, 2, 3, 3, nodeCount])
        hasStranger = kind != nil && nodeCount > 4 && setUp.below(5) == 0
        var lines = ["format: 1", "name: drawn", "seeds: [\(seed)]", "nodes:", "  count: \(nodeCount)"]
        if racks > 0 { lines.append("  racks: \(racks)") }
        let (act, isByLoad) = (modes.below(3) == 0 ? "on-events" : "always", modes.below(3) == 0)
        lines += [
            "  config: {recover_after: \(pick([10, 20, 30, 60]))s, stall_after: 40s, flap_window: 60s, flap_quiet: 30s,",
            "    scale: \(Self.scale(seed: seed)), act: \(act), balance: \(isByLoad ? "load, balance_after: 20s" : "counts")}",
            "voters: [n1, n2, \(hasStranger ? "n4" : "n3")]", "topics:",
        ]
        for name in ["orders", "logs"].prefix(number(1...2)) {
            let factors = kind == .kafka ? [1, 2, 2, 3, 3] : nodeCount > 5 ? [3, 3, 3, 5] : [3, 3, 3, 3, 1, 2]
            let (replicas, partitions, size) = (pick(factors), number(1...6), pick([1, 10, 100, 400]))
            topics.append((name, replicas))
            megabytes += replicas * partitions * size
            lines.append(
                "  - {name: \(name), partitions: \(partitions), replicas: \(replicas), "
                    + "size: \(size)MB\(isByLoad ? ", traffic: 2MB/s, skew: 10x" : "")}")
        }
        if let kind { lines.append("brokers: {\(brokerKeys(of: kind).joined(separator: ", "))}") }
        lines += ["links:", "  default: {latency: {uniform: {min: 1ms, max: 10ms}}}", "timeline:"]
        lines += timeline(under: act).map { "  - {at: \($0.at)ms, \($0.text)}" }
        // One leader with a link of 100 MB/s may send every replica twice: to fill it, and to move it.
        let patience = max(Self.seconds.end - Self.seconds.quiet, 2 * megabytes / 100)
        return lines + [
            "run: {until: \(Self.seconds.quiet + patience)s, quiet: \(patience)s}", "expect:", "  eventually:",
            "    - {partitions: replicated, within: \(patience)s, after: quiet}",
            "    - {views: agree, within: 60s, after: quiet}",
        ]
    }

    private mutating func brokerKeys(of kind: Scenario.BrokerModel.Kind) -> [String] {
        var keys = ["like: \(kind.rawValue)", "cancels: \(number(0...4) > 0)", "disk: 100GB"]
        if kind == .kafka, topics.allSatisfy({ $0.replicas > 1 }), setUp.below(3) > 0 { keys.append("needs: 2") }
        if setUp.below(2) == 0 { keys.append("quorum: [n1, n2, n3]") }
        if hasStranger { keys.append("agentless: n3") }
        if slowness.below(4) == 0 { keys += SlowDay.brokerKeys(of: kind, &slowness) }
        return keys
    }

    // MARK: - The timeline

    private typealias Line = (at: Int, text: String)

    private mutating func timeline(under act: String) -> [Line] {
        var lines: [Line] = []
        let moment = 2_000 + Int(modes.below(UInt64(ScenarioDraw.seconds.faults) * 1_000))
        if act == "on-events" { lines.append((moment, "approve: {after: 1s}")) }
        if hasStranger {
            lines.append((2_000 + Int(setUp.below(UInt64(ScenarioDraw.seconds.faults) * 1_000)), "restart: n3"))
        }
        if modes.below(8) == 0 {
            lines += [
                (moment, "set-act: {nodes: n2, act: never}"), (moment + 30_000, "set-act: {nodes: n2, act: \(act)}"),
            ]
        }
        for _ in 0..<number(1...6) {
            let (at, length) = (number(2_000...ScenarioDraw.seconds.faults * 1_000), number(1_000...44_000))
            let node = "n\(number(1...nodeCount))"
            lines += number(0...2) == 0 ? order(node, at: at, for: length) : [(at, fault(node, for: length))]
        }
        if commands.below(3) == 0 { lines += command() }
        if kind != nil, slowness.below(4) == 0 {
            let (at, length) = (slowness.pick(2_000...ScenarioDraw.seconds.faults * 1_000), slowness.pick(5...44))
            lines.append(
                (at, "for: \(length)s, " + SlowDay.slowAdapter(on: "n\(slowness.pick(1...nodeCount))", &slowness)))
        }
        // The last node is no voter, and the groups can do without it, unless faults have left one with too few.
        let least = kind == .kafka ? 2 : 3
        if nodeCount > 3, topics.allSatisfy({ (least..<nodeCount).contains($0.replicas) }), number(0...3) == 0 {
            lines.append((number(30_000...ScenarioDraw.seconds.faults * 1_000), "crash: spare(n\(nodeCount))"))
        }
        if modes.below(4) == 0 { lines.append((moment, "follow-remedies: {}")) }
        return lines.enumerated().sorted { ($0.1.at, $0.0) < ($1.1.at, $1.0) }.map(\.1)
    }

    /// A roll with any kind of restart command.
    private mutating func roll(of nodes: [String]) -> String {
        let target = pick([.broker, .host] + RollOptions.Target.withAgents)
        let ending = pick([.atOnce] + RollOptions.Ending.allCases)
        return
            "for: 40s, roll: {nodes: [\(nodes.joined(separator: ", "))], restarts: \(target.rawValue), ends: \(ending.rawValue), "
            + "after: \(pick([0, 0, 3, 12]))s, down: \(pick([200, 5_000, 5_000, 25_000]))ms, timeout: 30s}"
    }

    /// A roll, other voters or another number of replicas, and a fault in the midst of it.
    private mutating func command() -> [Line] {
        swap(&stream, &commands)
        defer { swap(&stream, &commands) }
        let (at, node) = (number(10_000...(ScenarioDraw.seconds.faults - 5) * 1_000), "n\(number(1...nodeCount))")
        var names = (1...max(3, nodeCount - 1)).map { "n\($0)" }
        let voters = (0..<pick([1, 3, 3, names.count > 4 ? 5 : 3])).map { _ in
            names.remove(at: number(0...names.count - 1))
        }
        let change = "change-voters: [\(voters.joined(separator: ", "))]"
        var orders = [change, change, roll(of: voters)]
        if kind == .kafka { orders.append("resize: {topic: orders, replicas: \(number(2...3)), lower: true}") }
        let faults = [
            "crash: \(node)", "crash: coordinator", "split: majority", "split: minority-third",
            "cut: \"\(node) <-> *\"", "agent-crash: all",
        ]
        return [
            (at, pick(orders)),
            (at + number(0...pick([500, 2_000, 5_000])), "for: \(number(1...40))s, \(pick(faults))"),
        ]
    }

    private mutating func fault(_ node: String, for length: Int) -> String {
        let other = "n\(number(1...nodeCount))"
        var faults = [
            "crash: \(node)", "crash: \(node)", "agent-crash: \(node)", "agent-stop: \(node)", "broker-crash: \(node)",
            "broker-crash: \(node)", "pause: \(node)", "cut: \"\(node) <-> *\"", "loss: \(number(5...30))%",
            "broker-slow: {nodes: \(node), factor: 10x}",
        ]
        if other != node { faults += ["cut: \"\(node) <-> \(other)\"", "cut: \"\(node) -> \(other)\""] }
        if kind != nil {
            faults += BrokerFault.allCases.filter { !$0.starvesFollowers && $0 != .moveFails }.map {
                "broker-fault: {nodes: \(node), how: \($0.rawValue)}"
            }
            faults.append("broker-drain: \(node)")
        }
        return "for: \(length)ms, \(pick(faults))"
    }

    /// An order of an operator, and the one that takes it back.
    private mutating func order(_ node: String, at: Int, for length: Int) -> [Line] {
        let topic = pick(topics).name
        var orders: [(String, end: String?)] = [
            ("direct: {drain: \(node)}", "direct: {uncordon: \(node)}"),
            ("direct: {drain: \(node)}", "direct: {uncordon: \(node)}"),
            ("direct: {cordon: \(node)}", "direct: {uncordon: \(node)}"),
            ("direct: {maintenance: \(node), lasts: \(length)ms}", nil), ("direct: pause", "direct: resume"),
            ("direct: cancel", "direct: resume"), ("direct: rollback", "direct: resume"),
            ("stop-when-safe: {nodes: \(node), down: 5s}", nil), ("append: {topic: \(topic), bytes: 20MB}", nil),
        ]
        if kind == .kafka { orders.append(("reassign: \(topic)", nil)) }
        let (begin, end) = pick(orders)
        return [(at, begin)] + (end.map { [(at + length, $0)] } ?? [])
    }
}
