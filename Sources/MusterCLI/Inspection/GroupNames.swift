import Cluster
import MusterAPI
import PlacementFiles

/// The names of some groups, by their kind.
struct GroupNames: Encodable, Equatable {
    private(set) var names: [String: [String]] = [:]
    private(set) var count = 0

    var isEmpty: Bool { count == 0 }

    mutating func add(_ group: InspectedCluster.Group) {
        names[group.kind, default: []].append(group.name)
        count += 1
    }

    /// `5 partitions (a/0, a/1, a/2 and 2 more), 1 consumer (a/billing)`
    var text: String {
        names.sorted { $0.key < $1.key }.map { kind, names in
            kind == WatchedGroup.quorum
                ? names.map { "the quorum '\($0)'" }.joined(separator: ", ")
                : "\(Units.count(names.count, kind)) (\(names.listed(most: 3)))"
        }.joined(separator: ", ")
    }

    func encode(to encoder: any Encoder) throws { try names.encode(to: encoder) }
}
