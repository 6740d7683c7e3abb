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
            For each node, Muster transfers leadership, waits until the node can stop safely, and runs your command on this host. \
            It moves on once the broker (or only its agent) has restarted, is in sync \
            and has its leaders back, and the cluster has no new fault. Your command may therefore return early or reboot the host. \
            A turn also lasts while a shutdown is scheduled on its host. Kafka's active controller goes last, unless you list the nodes.

            With --by rack, the nodes of a rack restart together in one round. A rack takes several rounds if a partition has \
            two replicas in it, or if a quorum would lose its majority.

            The roll first lists partitions that a restart would make unavailable or whose messages it would lose. These \
            require --accept-stalls and --accept-data-loss. It stops at the first failure, and only one roll runs at a time. Ctrl-C lets the \
            current restart finish; a second Ctrl-C also kills your command.

            EXAMPLES
              muster roll --exec 'ssh {node} systemctl restart kafka'
              muster roll --by rack --exec 'ssh {node} systemctl restart kafka' --dry-run
              muster roll --by rack --exec 'ssh {host} systemctl restart kafka' --bootstrap-server k1:9092
              muster roll n4 n5 --exec 'ssh {node} systemctl restart kafka' --resume
              muster roll --exec 'ssh {node} reboot' --reboot --address n1 --address n2

            EXIT STATUS
              0 all brokers are back
              1 your command failed
              4 a leadership transfer, your command, a restart or a recovery exceeded --timeout
              5 the first restart would make a fault worse; nothing was restarted
              7 refused
              130 interrupted
            """)

    enum Grouping: String, CaseIterable, ExpressibleByArgument {
        case rack
    }

    @OptionGroup
    var choice: NodeChoice

    @Option(
        help: ArgumentHelp(
            "The shell command that restarts one broker. {node} stands for its name or ID, and {host} for its host.",
            valueName: "command"))
    var exec: String

    @Option(help: "Restart the nodes of each rack together.")
    var by: Grouping?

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
        transform: PlainNumber.read)
    var timeout = Span(argument: "30m")!

    @OptionGroup
    var options: DirectiveOptions

    @OptionGroup(title: "Kafka without agents")
    var kafka: BootstrapOptions

    func validate() throws {
        try kafka.validate(options.place, forAgents: ["--self": choice.isSelf, "--reboot": reboot])
        if choice.isSelf { try options.place.requireExplicitAgent() }
        guard RestartCommands.hasPlaceholder(exec) || choice.namesOneNode else {
            throw ValidationError("--exec must contain {node} or {host}, unless you specify a single node")
        }
    }

    func run() async throws {
        guard kafka.isGiven else { return try await options.place.withClient { try await roll(AgentRoll(client: $0)) } }
        let cluster = try StandaloneRoll(kafka, isDryRun: dryRun)
        do {
            try await roll(cluster)
        } catch {
            await cluster.stop()
            throw error
        }
        await cluster.stop()
    }

    private func roll(_ cluster: any RolledCluster) async throws {
        let (isByRack, accepted) = (by == .rack, risks.overrides())
        let list = try await cluster.list(choice, isByRack: isByRack, resumes: resume, accepted: accepted)
        var plan = RollPlan(nodes: list.nodes, racks: list.racks, resuming: list.former, done: list.done)
        while let question = plan.question {
            let record = try await cluster.stopRecord(of: question.node, with: question.with, accepted: accepted)
            plan.answer(conflict: record.rollConflict)
        }
        guard
            let conductor = RollConductor(
                plan, token: .random(in: 1 ... .max), accepted: accepted, needsReboot: reboot,
                timeout: timeout.nanoseconds)
        else { throw CommandFailure("there is no broker to restart", status: Exit.notFound) }
        let due = plan.rounds.dropFirst(conductor.turn.isRestarted ? 1 : 0).flatMap(\.nodes)
        if resume {
            let (count, verb) = (list.nodes.count, cluster.hasAgents ? "ran the command for" : "has finished")
            Terminal.say("the last roll \(verb) \(count - due.count) of these \(count) brokers")
        }
        let commands = try RestartCommands(exec, for: due, hosts: list.hosts)
        let preview = try await RollPreview(conductor, commands, in: cluster, isByRack: isByRack)
        try preview.show(isDryRun: dryRun, isJSON: options.isJSON)
        try preview.check()
        guard !dryRun else { return }
        let agentOnly = try await Rolling(
            cluster: cluster, conductor: conductor, commands: commands, limit: timeout, isByRack: isByRack,
            isJSON: options.isJSON
        ).run()
        guard !options.isJSON else { return }
        let brokers = Units.count(due.count { !agentOnly.contains($0) }, "broker")
        let agents = agentOnly.isEmpty ? "" : ", and only the agent on \(Units.count(agentOnly.count, "node"))"
        Terminal.say("\(brokers) restarted\(agents)")
    }
}
