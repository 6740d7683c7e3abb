import ArgumentParser
import InputDiagnostics
import MusterAPI
import MusterClient

/// `muster partitions`.
struct PartitionsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "partitions",
        abstract: "Show which nodes hold and lead each partition.",
        discussion: """
            EXAMPLES
              muster partitions --under-replicated
              muster partitions list --topic orders
              muster partitions who orders/3
              muster partitions explain orders/3
            """,
        subcommands: [List.self, Who.self, Explain.self], defaultSubcommand: List.self)

    /// `muster partitions list`.
    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "List all partitions.",
            discussion: """
                EXAMPLES
                  muster partitions list
                  muster partitions list --topic orders
                  muster partitions list --node n3
                  muster partitions list --under-replicated
                  muster partitions list --json | jq '.[] | select(.leader == null)'

                EXIT STATUS
                  0 done
                  1 no agent is listening
                  3 there is no such topic or node
                  4 the agent did not respond within --timeout
                """)

        @Option(help: "Show only partitions of this topic. Can be repeated.")
        var topic: [String] = []

        @Option(help: ArgumentHelp("Show only partitions with a replica on this node.", valueName: "name"))
        var node: String?

        @Flag(help: "Show only under-replicated partitions.")
        var underReplicated = false

        @OptionGroup
        var query: QueryOptions

        private func partitions(_ client: MusterClient) async throws -> [PartitionRecord] {
            var partitions = topic.isEmpty && node == nil ? try await client.partitions() : []
            for name in Set(topic).sorted() { partitions += try await client.partitions(topic: name) }
            if let node {
                partitions = try await client.partitions(on: node).filter { topic.isEmpty || topic.contains($0.topic) }
            }
            return partitions.filter { $0.underReplicated || !underReplicated }
        }

        func run() async throws {
            let list = try await query.showView(
                partitions,
                table: { PartitionTable.render($0, isColoured: $1) },
                lines: PartitionTable.lines)
            guard list != nil else { return }
            // Groups with a member that has no agent are not reported, so they are missing in the list.
            let refused = try await query.agent.withClient { try await $0.status() }.refused
            for refusal in refused where refusal.reason.rule == "no-agent" {
                Terminal.say("unmanaged and not listed: \(RefusalText.line(refusal))")
            }
        }
    }

    /// `muster partitions who`.
    struct Who: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show a partition's leader and replicas.",
            discussion: """
                EXAMPLES
                  muster partitions who orders/3
                  muster partitions who orders/3 --json | jq -r .leader

                EXIT STATUS
                  0 done
                  1 no agent is listening
                  3 there is no such partition
                  4 the agent did not respond within --timeout
                """)

        @Argument(help: ArgumentHelp("The partition.", valueName: "topic/index"), transform: PartitionName.parse)
        var partition: PartitionName

        @OptionGroup
        var query: QueryOptions

        func run() async throws {
            let partition = partition
            try await query.showView(
                { try await $0.partition(partition.topic, partition.index) },
                table: { PartitionTable.render(replicasOf: $0, isColoured: $1) }, lines: { PartitionTable.lines([$0]) })
        }
    }

    /// `muster partitions explain`.
    struct Explain: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Explain a partition's placement, and what blocks its moves.",
            discussion: """
                Shows for each node whether it may hold a replica, and if not, why. The planner's rules are applied to the local \
                agent's state.

                EXAMPLES
                  muster partitions explain orders/3
                  muster partitions explain orders/3 --node n7
                  muster partitions explain orders/3 --json | jq .blockedBy

                EXIT STATUS
                  0 done
                  1 no agent is listening
                  3 there is no such partition or node
                  4 the agent did not respond within --timeout
                """)

        @Argument(help: ArgumentHelp("The partition.", valueName: "topic/index"), transform: PartitionName.parse)
        var partition: PartitionName

        @Option(help: ArgumentHelp("Show only these nodes, separated by commas.", valueName: "name"))
        var node: [String] = []

        @OptionGroup
        var query: QueryOptions

        func run() async throws {
            let (partition, node) = (partition, node)
            try await query.showView(
                { client in
                    var explanation = try await client.explanation(partition.topic, partition.index)
                    if let unknown = explanation.keep(nodes: node) {
                        throw CommandFailure(
                            "there is no node \"\(unknown)\"; see 'muster members'", status: Exit.notFound)
                    }
                    return explanation
                }, table: { ExplanationTable.render($0, isColoured: $1) }, lines: ExplanationTable.lines)
        }
    }
}

/// `topic/index`, as it is typed.
struct PartitionName: CustomStringConvertible {
    var topic: String
    var index: Int

    var description: String { "\(topic)/\(index)" }

    init?(argument: String) {
        guard let slash = argument.lastIndex(of: "/"), slash != argument.startIndex else { return nil }
        let digits = argument[argument.index(after: slash)...]
        guard !digits.isEmpty, digits.utf8.allSatisfy({ (0x30...0x39).contains($0) }), let index = Int(digits),
            LeadingZeros.removed(from: digits) == nil
        else { return nil }
        topic = String(argument[..<slash])
        self.index = index
    }

    /// The error for a word that names no partition, with an example.
    struct Fault: Error, CustomStringConvertible {
        let description: String

        init(_ argument: String) {
            let topic = argument.prefix { $0 != "/" }
            var examples = ["\(topic.isEmpty ? "orders" : topic)/0"]
            // Kafka's tools and logs write orders-3.
            if let dash = argument.lastIndex(of: "-") {
                let name = "\(argument[..<dash])/\(argument[dash...].dropFirst())"
                if PartitionName(argument: name) != nil { examples.insert(name, at: 0) }
            }
            description = "specify a partition by topic and number, such as \(examples.joined(separator: " or "))"
        }
    }

    static func parse(_ argument: String) throws(Fault) -> PartitionName {
        guard let name = PartitionName(argument: argument) else { throw Fault(argument) }
        return name
    }
}
