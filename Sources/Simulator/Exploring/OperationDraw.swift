/// A random Kafka cluster that is already in trouble, and one operation on it. It is a scenario with agents, and another
/// without. Nothing else happens after the operation, so Muster must refuse it or carry it out without harm.
package struct OperationDraw: Sendable {
    package enum Mode: String, CaseIterable, Sendable {
        case agents = "with-agents"
        case commands = "without-agents"
    }

    /// By this second the brokers and the agents have noticed every trouble.
    private static let noticedAt: Int = 60
    /// By this second the agents have measured the writes.
    private static let measuredAt: Int = 130
    /// One seed in so many of ``ScenarioDraw`` is such a scenario.
    private static let rarity: UInt64 = 12

    let operation: DrawnOperation
    private let seed: UInt64
    private let cluster: DrawnKafka
    private let troubles: [Trouble]
    /// The agent that the operator asks.
    private let agent: String

    private enum Trouble: Hashable {
        case hostDown(String)
        case brokerDown(String)
        case cordoned(String)
        case disk(String, fault: String)
    }

    package init(seed: UInt64) {
        var stream = RandomStream(seed: seed, .scenario, .max - 63)
        let cluster = DrawnKafka(&stream)
        let operation = DrawnOperation(on: cluster, &stream)
        var troubles: [Trouble] = operation == .remove ? [.hostDown(DrawnOperation.subject)] : []
        for _ in 0..<stream.pick([0, 0, 1, 1, 2]) {
            let node = stream.pick([DrawnOperation.subject, stream.pick(cluster.names)])
            let choices: [Trouble] = [
                node == Self.voter ? .brokerDown(node) : .hostDown(node), .brokerDown(node), .cordoned(node),
                .cordoned(node), .disk(node, fault: "disk-fails"), .disk(node, fault: "disk-fills"),
            ]
            troubles.append(stream.pick(choices))
        }
        let running = cluster.names.filter { !troubles.contains(.hostDown($0)) }
        (self.seed, self.cluster, self.operation, self.troubles) = (seed, cluster, operation, troubles)
        agent = stream.pick(running)
    }

    /// Muster's only voter. Its host stays up and no operation empties it, because only agents have risks about voters.
    var hasFailedDisk: Bool { troubles.contains { if case .disk(_, "disk-fails") = $0 { true } else { false } } }
    /// Whether a broker besides the operation's subject is down.
    var hasAbsentBystander: Bool {
        troubles.contains { trouble in
            switch trouble {
            case .hostDown(let node), .brokerDown(let node): node != DrawnOperation.subject
            case .cordoned, .disk: false
            }
        }
    }

    var hasHeavyWrites: Bool { cluster.hasHeavyWrites }

    /// The second at which the operator asks.
    var askedAt: Int { cluster.hasHeavyWrites && cluster.hasRateLimit ? Self.measuredAt : Self.noticedAt }

    private static let voter: String = "n1"

    /// The scenario of a mode, as a file.
    package func text(in mode: Mode) -> String {
        let timeline: [String] =
            switch mode {
            // The pause keeps the agents from repairing or relieving anything before the operator asks.
            case .agents:
                ["at: 15s, direct: pause"] + troubleLines(in: mode) + [
                    "at: \(askedAt)s, direct: {resume: true, through: \(agent)}",
                    "at: \(askedAt)s, \(operation.line(through: agent))",
                ]
            case .commands: troubleLines(in: mode) + ["at: \(askedAt)s, command: \(operation.command)"]
            }
        return text(named: mode.rawValue, in: mode, timeline: timeline)
    }

    /// The scenario of a seed of ``ScenarioDraw``; nil if that seed has another kind. It has no agents, and adds what only
    /// a command can do: a rebalance without a proposal, and a start after a killed run.
    static func commandText(seed: UInt64) -> String? {
        var stream = RandomStream(seed: seed, .scenario, .max - 61)
        guard stream.below(rarity) == 0 else { return nil }
        let draw = OperationDraw(seed: seed)
        let command = "command: \(stream.below(7) == 0 ? "rebalance" : draw.operation.command)"
        var timeline = draw.troubleLines(in: .commands)
        if stream.below(4) == 0 {
            timeline += ["at: \(noticedAt)s, \(command)", "at: \(noticedAt + stream.pick(2...9))s, command: kill"]
        }
        return draw.text(named: "drawn", in: .commands, timeline: timeline + ["at: \(noticedAt + 10)s, \(command)"])
    }

    private func text(named name: String, in mode: Mode, timeline: [String]) -> String {
        let heading = [
            "format: 1", "name: \(name)", "seeds: [\(seed)]",
            "run: {warmup: 15s, until: 600s, data: in-place}",
        ]
        let voters = mode == .agents ? ["voters: [\(Self.voter)]"] : []
        let lines: [[String]] = [
            heading, cluster.lines(hasAgents: mode == .agents), voters, ["timeline:"], timeline.map { "  - {\($0)}" },
            ["expect: {always: [writes-kept, plan-is-kept, remedies-work]}"],
        ]
        return lines.joined().joined(separator: "\n") + "\n"
    }

    private func troubleLines(in mode: Mode) -> [String] {
        troubles.map { trouble in
            switch trouble {
            case .hostDown(let node) where mode == .agents: "at: 20s, crash: \(node)"
            case .hostDown(let node), .brokerDown(let node): "at: 20s, broker-crash: \(node)"
            case .cordoned(let node): "at: 20s, broker-drain: \(node)"
            case .disk(let node, let fault): "at: 20s, broker-fault: {nodes: \(node), how: \(fault)}"
            }
        }
    }
}
