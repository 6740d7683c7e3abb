import ArgumentParser
import Cluster
import MusterAPI
import MusterClient
import Placement
import SWIM
import Sidecar

/// `muster roll`.
struct RollCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "roll",
        abstract: "Perform a rolling restart of the brokers.",
        discussion: """
            For each node, Muster transfers leadership, waits until the node can stop safely, and runs your command on this host \
            with {node} replaced by the node's name. It moves on once the broker (or only its agent) has restarted, is in sync \
            and has its leaders back, and the cluster has no new fault. Your command may therefore return early or reboot the host. \
            A turn also lasts while a shutdown is scheduled on its host. Kafka's active controller goes last, unless you list the nodes.

            The roll first lists partitions that a restart would make unavailable or whose messages it would lose. These \
            require --accept-stalls and --accept-data-loss. It stops at the first failure, and only one roll runs at a time. Ctrl-C lets the \
            current restart finish; a second Ctrl-C also kills your command.

            EXAMPLES
              muster roll --exec 'ssh {node} systemctl restart kafka'
              muster roll n4 n5 --exec 'ssh {node} systemctl restart kafka' --dry-run
              muster roll --exec 'ssh {node} systemctl restart kafka' --resume
              muster roll --exec 'ssh {node} reboot' --reboot --address n1 --address n2

            EXIT STATUS
              0 all brokers are back
              1 your command failed
              4 a leadership transfer, your command, a restart or a recovery exceeded --timeout
              5 the first restart would make a fault worse; nothing was restarted
              7 refused
            """)

    @OptionGroup
    var choice: NodeChoice

    @Option(help: ArgumentHelp("The shell command that restarts the broker of {node}.", valueName: "command"))
    var exec: String

    @Flag(help: "Only show what would be run, and what would be unavailable.")
    var dryRun = false

    @Flag(help: "Resume the last roll of the same nodes.")
    var resume = false

    @Flag(help: "Move on only once the node's host has rebooted.")
    var reboot = false

    @OptionGroup
    var risks: RiskOptions

    @Option(
        help: ArgumentHelp(
            "The time limit for each step: the leadership transfer, your command, and the node's recovery. (default: 30m)",
            valueName: "time"),
        transform: Span.timeout)
    var timeout = Span(argument: "30m")!

    @OptionGroup
    var options: DirectiveOptions

    /// What a node's turn means.
    struct Preview: Encodable {
        var node: String
        var command: String
        var unavailable: String?
        var loses: String?
        var obstacle: String?

        var causesOutage: Bool { unavailable != nil || loses != nil }

        var text: String {
            "\(node): \(command)" + (unavailable.map { "\n  unavailable meanwhile: \($0)" } ?? "")
                + (loses.map { "\n  loses its messages: \($0)" } ?? "")
                + (obstacle.map { "\n  cannot restart now: \($0)" } ?? "")
        }
    }

    func validate() throws {
        if choice.isSelf { try options.place.requireExplicitAgent() }
        guard exec.contains("{node}") || choice.namesOneNode else {
            throw ValidationError("--exec must contain {node}, unless you specify a single node")
        }
    }

    /// The command for a node. The shell reads the name as one word.
    static func command(_ template: String, for node: String) throws(CommandFailure) -> String {
        guard node.first != "-" || !template.contains("{node}") else {
            throw CommandFailure("the node name \(node) could be mistaken for an option", status: Exit.refused)
        }
        return template.replacing("{node}", with: ShellWord.quoted(node))
    }

    func run() async throws {
        try await options.place.withClient { client in
            try await client.checkAccess()
            let last = try await MusterClient.ordering { try await client.roll() }
            let members = try await client.members().filter { $0.state != .left }
            let nodes = try await nodes(among: members, resuming: resume ? last : nil, client)
            let former = resume ? try Self.turn(toResume: last, of: nodes) : nil
            guard
                let conductor = RollConductor(
                    nodes: nodes, token: .random(in: 1 ... .max), accepted: risks.overrides(), needsReboot: reboot,
                    timeout: timeout.nanoseconds, resuming: former)
            else { throw CommandFailure("there is no broker to restart", status: Exit.notFound) }
            // An earlier agent would take the turn, and ignore the flag.
            if let older = Self.first(of: members, below: conductor.turn.firstVersion) {
                throw CommandFailure(
                    "\(older.name) runs a release that lacks a flag of this roll: upgrade it first",
                    status: Exit.refused)
            }
            let left = nodes.drop { $0 != conductor.turn.node }.dropFirst(conductor.turn.isRestarted ? 1 : 0)
            if resume {
                Terminal.say(
                    "the last roll ran the command for \(nodes.count - left.count) of these \(nodes.count) brokers")
            }
            let previews = try await preview(Array(left), client)
            if !conductor.turn.isRestarted { try checkHealth(before: previews.first) }
            try checkOutages(in: previews)
            guard !dryRun else { return }
            let commands = Dictionary(previews.map { ($0.node, $0.command) }) { first, _ in first }
            let agentOnly = try await Rolling(
                client: client, conductor: conductor, commands: commands, limit: timeout, isJSON: options.isJSON
            ).run()
            guard !options.isJSON else { return }
            let brokers = Units.count(left.count { !agentOnly.contains($0) }, "broker")
            let agents = agentOnly.isEmpty ? "" : ", and only the agent on \(Units.count(agentOnly.count, "node"))"
            Terminal.say("\(brokers) restarted\(agents)")
        }
    }

    /// Each node checks its own stop again in its turn.
    private func checkOutages(in previews: [Preview]) throws {
        let harms = [
            (
                !risks.acceptStalls && previews.contains { $0.unavailable != nil }, "become unavailable",
                "--accept-stalls"
            ),
            (!risks.acceptDataLoss && previews.contains { $0.loses != nil }, "lose messages", "--accept-data-loss"),
        ].filter(\.0)
        guard !harms.isEmpty else { return }
        throw CommandFailure(
            "nothing was restarted, because partitions would \(harms.map(\.1).joined(separator: " and ")); "
                + "\(harms.map(\.2).joined(separator: " ")) allows that", status: Exit.refused)
    }

    private static func first(of members: [MemberRecord], below version: Int) -> MemberRecord? {
        members.first { $0.state == .alive && $0.protocolVersion ?? .max < version }
    }

    /// The chosen nodes, or else all that have a broker.
    private func nodes(among members: [MemberRecord], resuming last: RollRecord?, _ client: MusterClient) async throws
        -> [String]
    {
        let setup = try await client.setup()
        let brokerless = setup.brokerless
        let brokers = members.filter { !brokerless.contains($0.name) }
        let withAdapters = brokers.filter { $0.broker != nil }
        let names =
            choice.isEmpty
            ? NodeChoice.names(of: withAdapters.isEmpty ? brokers : withAdapters)
            : try await choice.names(client) { !brokerless.contains($0.name) }
        if let former = last.flatMap(Roll.init) { return former.completing(names) }
        // Otherwise its successor would be restarted, too, which costs a second failover.
        let leader = withAdapters.first { choice.node.isEmpty && $0.broker == setup.fixedQuorumLeader }
        return Roll.order(names, last: leader?.name)
    }

    static func turn(toResume last: RollRecord?, of nodes: [String]) throws(CommandFailure) -> Roll {
        guard let turn = last.flatMap(Roll.init), turn.list == Roll.list(of: nodes) else {
            throw CommandFailure(
                "the last roll was for different nodes: specify the remaining ones", status: Exit.refused)
        }
        guard last?.stage != RollView.Stage.finished.rawValue else {
            throw CommandFailure(
                "the last roll has finished: omit --resume to start a new one", status: Exit.refused)
        }
        return turn
    }

    private func preview(_ nodes: [String], _ client: MusterClient) async throws -> [Preview] {
        var previews: [Preview] = []
        for node in nodes {
            let record = try await client.stopRecord(of: node, with: [], flags: risks.flags())
            let preview = Preview(
                node: node, command: try Self.command(exec, for: node), unavailable: record.unavailable,
                loses: record.loses, obstacle: record.rollObstacle)
            if options.isJSON {
                Terminal.print(try OutputFormat.json(preview, isPretty: false))
            } else if dryRun {
                Terminal.print(preview.text)
            } else if preview.causesOutage || preview.obstacle != nil {
                Terminal.say(preview.text)
            }
            previews.append(preview)
        }
        return previews
    }

    /// Only the first node counts, because its restart may end the fault. Later ones wait in their turn.
    private func checkHealth(before first: Preview?) throws {
        if let first, let obstacle = first.obstacle {
            throw CommandFailure(
                "nothing was restarted: the cluster is not healthy, and \(first.node) cannot restart: \(obstacle); "
                    + "if restarting another node fixes the fault, list that node first", status: Exit.unhealthy)
        }
    }
}
