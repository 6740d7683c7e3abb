import Placement
import SWIM

extension TopicDeclaration {
    /// The kind of a constraint on the wire and on disk.
    private enum DemandKind: UInt8 {
        case pin = 0
        case exclude = 1
        case within = 2
        case excludeLeader = 3
    }

    /// The most partitions, replicas and constraints of a topic, and the most places in a constraint, that are accepted
    /// from other nodes.
    private static let mostPartitions = 100_000
    private static let mostReplicas = 64
    private static let mostDemands = 64

    /// name · number of partitions · replicas of each · constraints, each with its places
    func write(to writer: inout ValueWriter) {
        writer.write(name)
        writer.write(number: max(0, partitions))
        writer.write(number: max(0, replicationFactor))
        writer.write(number: constraints.count)
        for demand in constraints {
            switch demand {
            case .pin(let node):
                writer.write(DemandKind.pin.rawValue)
                writer.write(node)
            case .exclude(let places): TopicDeclaration.write(.exclude, places, to: &writer)
            case .within(let places): TopicDeclaration.write(.within, places, to: &writer)
            case .excludeLeader(let places): TopicDeclaration.write(.excludeLeader, places, to: &writer)
            // Topics cannot declare this.
            case .keep: TopicDeclaration.write(.exclude, [], to: &writer)
            }
        }
    }

    private static func write(
        _ kind: DemandKind, _ places: [PlacementRule.Selector], to writer: inout ValueWriter
    ) {
        writer.write(kind.rawValue)
        writer.write(number: places.count)
        for place in places {
            switch place {
            case .node(let name):
                writer.write(number: 0)
                writer.write(name)
            case .domain(let path):
                writer.write(number: path.count)
                for name in path { writer.write(name) }
            }
        }
    }

    init(from reader: inout PacketReader) throws(WireError) {
        let name = try reader.readText()
        guard !name.isEmpty else { throw .badValue }
        self.init(
            name: name, partitions: try reader.readNumber(upTo: TopicDeclaration.mostPartitions),
            replicationFactor: try reader.readNumber(upTo: TopicDeclaration.mostReplicas))
        for _ in 0..<(try reader.readNumber(upTo: TopicDeclaration.mostDemands)) {
            guard let kind = DemandKind(rawValue: try reader.read()) else { throw .badValue }
            switch kind {
            case .pin: constraints.append(.pin(try reader.readText()))
            case .exclude: constraints.append(.exclude(try TopicDeclaration.readPlaces(from: &reader)))
            case .within: constraints.append(.within(try TopicDeclaration.readPlaces(from: &reader)))
            case .excludeLeader: constraints.append(.excludeLeader(try TopicDeclaration.readPlaces(from: &reader)))
            }
        }
    }

    @_lifetime(reader: copy reader)
    private static func readPlaces(from reader: inout PacketReader) throws(WireError) -> [PlacementRule.Selector] {
        var places: [PlacementRule.Selector] = []
        for _ in 0..<(try reader.readNumber(upTo: mostDemands)) {
            let path = try reader.readTexts(upTo: NodeAttributes.largestDomain)
            places.append(path.isEmpty ? .node(try reader.readText()) : .domain(path))
        }
        return places
    }
}
