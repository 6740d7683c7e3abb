import ArgumentParser
import Cluster
import InputDiagnostics
import MusterAPI
import MusterClient
import MusterText
import Placement
import PlacementFiles
import SWIM
import SidecarConfiguration
import Simulator

/// `muster sim init`.
struct SimInit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Generate a scenario from your cluster, to rehearse a failure.",
        discussion: """
            Queries the local agent for the nodes, racks, disks, voters, settings and partitions. With --cluster or --nodes it \
            needs no agent. Assumed values are marked in the file. It contains topic and host names, but no secrets.

            Without --topic, --nodes writes an example: Kafka in three racks, with the topic 'orders'.

            EXAMPLES
              muster sim init mine > mine.yaml && muster sim run mine.yaml
              muster inspect --output cluster | muster sim init mine --cluster - > mine.yaml
              muster sim init mine --nodes 12 --racks 3 --topic orders:24:3 > mine.yaml

            EXIT STATUS
              0 done
              1 no agent is listening, or a file cannot be read
              2 invalid option
            """)

    @Argument(help: "The scenario's name: letters, digits, '-', '_' and '.'.")
    var name = "cluster"

    @Option(
        help: ArgumentHelp(
            "A cluster file, as for 'muster plan', or '-' for standard input.", valueName: "file"))
    var cluster: String?

    @Option(help: ArgumentHelp("With --cluster: the brokers and their racks, as for 'muster plan'.", valueName: "file"))
    var brokers: String?

    @Option(help: ArgumentHelp("With --cluster: the replicas' sizes, as for 'muster plan'.", valueName: "file"))
    var logDirs: String?

    @Option(help: ArgumentHelp("The number of nodes.", valueName: "count"), transform: PlainNumber.read)
    var nodes: Int?

    @Option(help: ArgumentHelp("The number of racks.", valueName: "count"), transform: PlainNumber.read)
    var racks: Int?

    @Option(
        help: ArgumentHelp(
            "A topic with its partition count and replication factor. Can be repeated.",
            valueName: "name:partitions:replicas"))
    var topic: [String] = []

    @Option(
        help: ArgumentHelp("With --cluster or --nodes: the broker type, such as kafka.", valueName: "kind"),
        completion: .list(BrokerKind.allCases.map(\.rawValue)))
    var like: String?

    @OptionGroup var agent: SocketOptions

    func validate() throws {
        guard Member.isValidName(name.utf8) else {
            throw ValidationError(
                "a scenario's name can have only letters, digits, '-', '_' and '.', not '\(name.printable)'")
        }
        if cluster != nil, nodes != nil { throw ValidationError("--cluster and --nodes cannot be combined") }
        if cluster == nil, brokers ?? logDirs != nil {
            throw ValidationError("--brokers and --log-dirs need --cluster")
        }
        if nodes == nil, racks != nil || !topic.isEmpty { throw ValidationError("--racks and --topic need --nodes") }
        if let like {
            let kinds = BrokerKind.allCases.map(\.rawValue)
            guard kinds.contains(like.lowercased()) else {
                throw ValidationError("--like must be one of \(kinds.joined(separator: ", "))")
            }
            if cluster == nil, nodes == nil { throw ValidationError("--like needs --cluster or --nodes") }
        }
        if let nodes, !(1...100_000).contains(nodes) { throw ValidationError("--nodes must be 1 to 100000") }
        if let racks, !(1...(nodes ?? 1)).contains(racks) { throw ValidationError("--racks must be 1 to --nodes") }
        for word in topic where SimInit.topic(word) == nil {
            throw ValidationError("--topic must be like orders:24:3, not '\(word.printable)'")
        }
        if Set(topic.compactMap(SimInit.topic).map(\.name)).count < topic.count {
            throw ValidationError("--topic lists a topic twice")
        }
    }

    func run() async throws {
        let portrait = try await portrait()
        Terminal.write(try SimInit.text(of: portrait, name: name), to: 1, isEssential: true)
        for omission in portrait.omissions { Terminal.say("muster: the scenario leaves out \(omission)") }
    }

    /// The file, once it is known that `muster sim run` reads it.
    static func text(of portrait: ClusterPortrait, name: String) throws -> String {
        guard portrait.cluster.nodes.contains(where: { $0.state != .dead && !portrait.agentless.contains($0.id) })
        else {
            throw CommandFailure("no node of this cluster is running")
        }
        let text = ScenarioText(portrait).text(name: name)
        guard text.utf8.count <= ScenarioFile.sizeLimit else {
            throw CommandFailure(
                "the cluster is too large: a scenario has at most \(Units.bytes(UInt64(ScenarioFile.sizeLimit)))")
        }
        do {
            _ = try Scenario(parsing: text, file: name)
        } catch {
            throw CommandFailure("this cluster cannot be simulated: \(error.message)")
        }
        return text
    }

    private func portrait() async throws -> ClusterPortrait {
        let kind = like.flatMap { BrokerKind(rawValue: $0.lowercased()) }
        if let cluster {
            let file = try PlanInput.read(cluster, brokers: brokers, logDirs: logDirs)
            for warning in file.warnings { Terminal.say("muster: \(warning.text)") }
            return ClusterPortrait(file, like: kind)
        }
        guard let nodes else { return try await askAgent() }
        do {
            if topic.isEmpty, nodes > 1 { return try .example(nodes: nodes, racks: racks, like: kind) }
            return try ClusterPortrait(
                nodes: nodes, racks: racks ?? 0, topics: topic.compactMap(SimInit.topic), like: kind)
        } catch {
            throw CommandFailure("\(error)", status: Exit.usage)
        }
    }

    private func askAgent() async throws -> ClusterPortrait {
        do {
            return try await agent.withClient { client in
                let status = try await client.status()
                let trouble = status.broker?.trouble
                if let trouble, status.broker?.reportAgeSeconds == nil {
                    throw CommandFailure("the scenario may be missing partitions, because \(trouble)")
                }
                var portrait = ClusterPortrait(
                    agent: status.name, driver: status.broker?.driver, voters: status.coordination.voters,
                    try await client.members(), topics: try await client.topics(),
                    try await client.partitions(), try await client.setup())
                if trouble != nil { portrait.cluster.omissions.append("changes since the broker's last report") }
                return portrait
            }
        } catch MusterClientError.noAgent(let path) {
            throw CommandFailure(
                "no agent is listening at \(path); start it, or describe the cluster, for example with --nodes 5 --racks 3 "
                    + "or with --cluster and the file from 'muster inspect --output cluster'")
        }
    }

    /// Reads `orders:24:3`. No group has more than 64 replicas.
    static func topic(_ text: String) -> TopicDeclaration? {
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 3, Member.isValidName(parts[0].utf8), let partitions = Int(parts[1]),
            (1...100_000).contains(partitions), let replicas = Int(parts[2]), (1...99).contains(replicas)
        else { return nil }
        return TopicDeclaration(name: parts[0], partitions: partitions, replicationFactor: min(replicas, 64))
    }
}
