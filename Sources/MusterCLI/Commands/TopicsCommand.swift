import ArgumentParser
import Cluster
import Foundation
import MusterAPI
import MusterClient
import SidecarConfiguration

/// `muster topics`.
struct TopicsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "topics",
        abstract: "List and declare topics, or change their replication factor.",
        discussion: """
            Topics declared here are stored in the cluster and survive restarts. They override 'topics' in the configuration, \
            which is then optional.

            EXAMPLES
              muster topics
              muster topics set orders --partitions 24 --replicas 3
              muster topics set --file topics.yaml
              muster topics delete orders
            """,
        subcommands: [List.self, Set.self, Delete.self], defaultSubcommand: List.self)

    /// `muster topics list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List the topics, and where each is declared.",
            discussion: """
                This lists only the topics that are declared in Muster. For those that were created in the broker, use \
                'muster partitions list'.

                EXAMPLES
                  muster topics list
                  muster topics list --json | jq -r '.[] | select(.agreed) | .name'

                EXIT STATUS
                  0 done
                  1 no agent is listening
                  4 the agent did not respond within --timeout
                """)

        @OptionGroup
        var query: QueryOptions

        func run() async throws {
            try await query.show(
                { try await $0.topics() }, table: { TopicTable.render($0, isColoured: $1) }, lines: TopicTable.lines)
        }
    }

    /// `muster topics set`.
    struct Set: AsyncParsableCommand, WaitingCommand {
        static let waitSyntax = WaitSyntax.flag
        static let configuration = CommandConfiguration(
            abstract: "Declare topics, or change their replication factor.",
            discussion: """
                A new topic is created. An existing topic gets more partitions, or more or fewer replicas. The file has the same \
                format as a 'topics' file in the configuration, including constraints.

                With only --replicas, this changes the replication factor of existing topics, including Kafka's. New replicas \
                respect racks, capacity and throttles. '*' in the name is a wildcard. If only the broker can make a change, \
                Muster prints the broker's own command.

                EXAMPLES
                  muster topics set 'orders.*' --replicas 3 --wait
                  muster topics set orders --replicas 3 --bootstrap-server k1:9092
                  muster topics set orders --partitions 24 --replicas 3
                  muster topics set --file topics.yaml --wait 10m

                EXIT STATUS
                  0 accepted; with --wait: all replicas are in sync
                  2 the file is invalid
                  4 with --wait: not done in time
                  7 refused
                """)

        @Argument(help: "The topic's name.")
        var name: String?

        @Option(help: ArgumentHelp("The number of partitions.", valueName: "count"), transform: PlainNumber.read)
        var partitions: Int?

        @Option(
            help: ArgumentHelp("The replication factor.", valueName: "count"),
            transform: PlainNumber.read)
        var replicas: Int?

        @Option(
            help: "A file of topics, instead of a name.", completion: .file(extensions: ["yaml", "yml", "json"]))
        var file: String?

        @Flag(
            name: [.long, .customLong("force")], help: "Do not ask before replicas are deleted.")
        var yes = false

        @OptionGroup
        var risks: RiskOptions

        @OptionGroup
        var waiting: WaitFlag

        @OptionGroup
        var output: OutputOptions

        @OptionGroup
        var preflight: PreflightOptions

        @OptionGroup
        var agent: SocketOptions

        @OptionGroup(title: "Kafka without agents")
        var standalone: StandaloneOptions

        func validate() throws {
            try standalone.validate(
                agent.place,
                forAgents: ["--partitions": partitions != nil, "--file": file != nil, "a time limit": limit != nil])
            guard file == nil ? name != nil && replicas != nil : name == nil && partitions == nil && replicas == nil
            else {
                throw ValidationError(
                    "specify a name with --partitions and --replicas, a name with --replicas, or --file")
            }
        }

        /// The limit of the wait.
        var limit: Span? { waiting.limit ?? agent.answer.timeout }

        func run() async throws {
            if let name, let replicas, standalone.isGiven {
                // The plan warns of the replicas that it deletes, and the operator confirms it.
                return try StandaloneCommand(
                    options: standalone, isDryRun: preflight.dryRun, isJSON: output.isJSON, hasConsent: yes,
                    overrides: risks.overrides()
                ).run { _ in .order(.resize(Resize(pattern: name, replicas: replicas, mayLower: true))) }
            }
            if let name, let replicas, partitions == nil {
                let order = ResizeRecord(topics: name, replicas: replicas, lower: yes ? true : nil)
                return try await agent.withClient {
                    let request = PreflightRequest(resize: order, flags: risks.flags(yes: yes))
                    let (_, flags) = try await preflight.check(request, $0, isJSON: output.isJSON)
                    try await Resizing(client: $0, order: order, limit: limit, flags: flags).run(
                        waits: waiting.wait, isJSON: output.isJSON)
                }
            }
            let text = try document()
            // Parsed here first, so that an error names the file and the line.
            let names = try AgentSettings.topics(parsing: text, file: file ?? "topics").map(\.name)
            let request = PreflightRequest(topics: text, flags: risks.flags(yes: yes))
            try await agent.withClient { client in
                let (_, flags) = try await preflight.check(request, client, isJSON: output.isJSON)
                try await MusterClient.ordering { try await client.declareTopics(text, flags: flags) }
                if !output.isJSON { Terminal.say("declared \(name ?? Units.count(names.count, "topic"))") }
                guard waiting.wait || output.isJSON else { return }
                let topics = try await client.topics().filter { names.contains($0.name) }
                if waiting.wait { try await TopicWait(client: client, limit: limit).untilReplicated(topics) }
                guard output.isJSON else { return Terminal.say("done: all replicas are in sync") }
                Terminal.print(try OutputFormat.json(topics, isPretty: false))
            }
        }

        private func document() throws -> String {
            if let file { return try AgentSettings.read(file, for: .option("--file")) }
            struct Document: Encodable {
                struct Topic: Encodable {
                    var name: String
                    var partitions: Int
                    var replicationFactor: Int

                    enum CodingKeys: String, CodingKey {
                        case name, partitions
                        case replicationFactor = "replication_factor"
                    }
                }
                var topics: [Topic]
            }
            return try OutputFormat.json(
                Document(topics: [
                    .init(name: name ?? "", partitions: partitions ?? 0, replicationFactor: replicas ?? 0)
                ]),
                isPretty: false)
        }
    }

    /// `muster topics delete`.
    struct Delete: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Withdraw a topic's declaration.",
            discussion: """
                Declarations in the agents' files apply again. If no file declares the topic, its replicas stay where they are, and Muster \
                neither moves nor repairs them. To delete the data, use the broker's tools.

                EXAMPLES
                  muster topics delete orders

                EXIT STATUS
                  0 withdrawn
                  3 it was not declared with 'muster topics set'
                  7 a file declares it
                """)

        @Argument(help: "The topic's name.")
        var name: String

        @OptionGroup
        var agent: SocketOptions

        func run() async throws {
            try await MusterClient.ordering { try await agent.withClient { try await $0.deleteTopic(name) } }
            Terminal.say("the declaration of \(name) is withdrawn")
        }
    }
}
