import ArgumentParser
import MusterAPI

/// The root command.
struct MusterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "muster",
        abstract: "SWIM gossip membership and partition rebalancing for message brokers.",
        discussion: """
            EXAMPLES
              muster demo                         watch replicas move off a dead node
              muster agent --dev                  run a local member without configuration
              muster sim run single-crash         replay a failure on a virtual network
              muster inspect                      a risk report; needs no agent
              muster init                         configure the agent for a broker
              muster agent --config muster.yaml   run the agent
              muster status                       what is wrong, and what to do about it
              muster status --watch               live progress of moves
              muster members                      which nodes are alive
              muster partitions who orders/3      which nodes hold and lead a partition
              muster events --json | jq .         joins, suspicions and deaths, as JSON
              muster ok-to-stop n3                whether a node can stop now
              muster drain n3 --wait              move everything off a node

            Commands connect to the local agent at $MUSTER_SOCKET or /run/muster/api.sock, or to remote agents with --address or \
            $MUSTER_ADDRESS.

            EXIT STATUS
              0 done
              1 error
              2 invalid option or configuration
              3 not found
              4 timed out
              5 unhealthy, unsafe to stop, or not at rest
              6 'muster agent' exited because another process uses its identity
              7 refused

            Plans from a file have exit statuses of their own; see 'muster plan --help'.
            """,
        version: MusterVersion.current,
        groupedSubcommands: [
            CommandGroup(
                name: "Getting started",
                subcommands: [DemoCommand.self, PlaygroundCommand.self, InspectCommand.self, SimCommand.self]),
            CommandGroup(
                name: "Agent",
                subcommands: [
                    InitCommand.self, AgentCommand.self, SidecarCommand.self, ReloadCommand.self, JoinCommand.self,
                    TagsCommand.self, KeysCommand.self, IdentityCommand.self,
                ]),
            CommandGroup(
                name: "Query",
                subcommands: [
                    StatusCommand.self, HealthCommand.self, MembersCommand.self, PartitionsCommand.self,
                    EventsCommand.self, HistoryCommand.self, ScaleCommand.self,
                ]),
            CommandGroup(
                name: "Node",
                subcommands: [
                    RollCommand.self, OkToStopCommand.self, MaintenanceCommand.self, CordonCommand.self,
                    UncordonCommand.self,
                    DrainCommand.self, ReplaceCommand.self, LeaveCommand.self, RemoveCommand.self,
                ]),
            CommandGroup(
                name: "Placement",
                subcommands: [
                    RebalanceCommand.self, ApplyCommand.self, PlanCommand.self, TopicsCommand.self, VotersCommand.self,
                ]),
            CommandGroup(
                name: "Troubleshooting",
                subcommands: [DoctorCommand.self, AdapterCommand.self, DebugCommand.self, VersionCommand.self]),
        ])
}
