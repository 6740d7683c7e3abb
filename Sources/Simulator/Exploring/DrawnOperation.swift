import Cluster
import Placement

/// An operation that Muster carries out on Kafka with agents and without.
enum DrawnOperation: Hashable {
    case drain
    case drainTwo
    case drainDisk(Int)
    case replace(by: String)
    case remove
    case resize(from: Int, to: Int)

    /// The broker that an operation is about, and the second one of two.
    static let subject: String = "n2"
    private static let second: String = "n3"

    init(on cluster: DrawnKafka, _ stream: inout RandomStream) {
        var choices: [DrawnOperation] = [
            .drain, .drainTwo, .replace(by: cluster.names[cluster.names.count - 1]), .remove,
            .resize(from: cluster.replicas, to: stream.pick((1...4).filter { $0 != cluster.replicas })),
        ]
        if cluster.diskCount > 1 { choices += [.drainDisk(0), .drainDisk(1)] }
        self = stream.pick(choices)
    }

    var name: String {
        switch self {
        case .drain: "drain"
        case .drainTwo: "drain two"
        case .drainDisk: "drain disk"
        case .replace: "replace"
        case .remove: "remove"
        case .resize(let former, let replicas): replicas < former ? "lower factor" : "raise factor"
        }
    }

    /// The value of the verb `command`.
    var command: String {
        switch self {
        case .drain: "{drain: \(Self.subject)}"
        case .drainTwo: "{drain: [\(Self.subject), \(Self.second)]}"
        case .drainDisk(let disk): "{drain: \(Self.subject), disk: \(Scenario.BrokerModel.Disks.path(of: disk))}"
        case .replace(let successor): "{replace: \(Self.subject), by: \(successor)}"
        case .remove: "{remove: \(Self.subject)}"
        case .resize(_, let replicas): "{topic: orders, replicas: \(replicas)}"
        }
    }

    /// The verb that asks an agent for it, with the preflight.
    func line(through agent: String) -> String {
        let keys = "\(command.dropFirst().dropLast()), through: \(agent)"
        return switch self {
        case .drain, .replace: "direct: {\(keys), careful: true}"
        case .drainTwo, .drainDisk: "direct: {\(keys)}"
        case .remove: "remove: {nodes: \(Self.subject), through: \(agent), careful: true}"
        // The verb `command` always confirms a lower factor.
        case .resize: "resize: {\(keys), lower: true}"
        }
    }

    /// A partition that keeps the brokers from having the result; nil if they have it.
    func unfinished(in brokers: SimulatedBrokers) -> ReplicaGroup? {
        let subject = brokers.names.firstIndex(of: Self.subject) ?? 0
        for group in brokers.groups {
            let members = brokers.members(of: group)
            let isLeft: Bool =
                switch self {
                case .drain, .replace, .remove: members.contains(Self.subject)
                case .drainTwo: members.contains(Self.subject) || members.contains(Self.second)
                case .drainDisk(let disk): members.contains(Self.subject) && group.replica(at: subject)?.disk == disk
                case .resize(_, let replicas):
                    group.partition.topic == "orders"
                        && (group.configuration.voters.count != replicas || !group.upcoming.isEmpty)
                }
            if isLeft { return group }
        }
        return nil
    }
}
