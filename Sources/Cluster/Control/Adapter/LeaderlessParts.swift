/// The watched groups of a poll that have no leader, and may be part of a group that Muster moves.
///
/// A watched group is part of a group if its key begins with that group's key, and its members are among that group's. The
/// broker moves it with the group, and takes its state from any member that is left.
struct LeaderlessParts: Equatable, Codable {
    /// ``SoleCopies`` in the broker's own names.
    struct Finding: Equatable {
        var holders: [String] = []
        var names: [String] = []
    }

    /// In the order of their keys.
    private let groups: [WatchedGroup]

    /// Nil if there are none.
    init?(among watched: [WatchedGroup]) {
        groups = watched.filter { $0.leader == nil && $0.id.key.count > 1 }
            .sorted { $0.id.key.lexicographicallyPrecedes($1.id.key) }
        if groups.isEmpty { return nil }
    }

    /// The parts of a group whose latest state only its unreachable members may have: these form a quorum of the part.
    ///
    /// - Complexity: O(log watched groups + its parts)
    func soleCopies(in group: Look.Group) -> Finding? {
        // Without a leader a poll does not show which members are down, and nothing is replaced.
        guard group.leader != nil, !group.key.isEmpty else { return nil }
        let first = groups.partitioningIndex { group.key.lexicographicallyPrecedes($0.id.key) }
        var finding = Finding()
        for part in groups[first...].prefix(while: { $0.id.key.starts(with: group.key) }) {
            let members = part.members.compactMap { group.member($0.name) }
            let lost = members.filter { $0.lag == nil }.map(\.name)
            guard members.count == part.members.count, lost.count >= part.needs ?? members.count.majority else {
                continue
            }
            finding.holders += lost
            finding.names.append(part.id.description)
        }
        finding.holders = finding.holders.sorted().withoutRepetitions
        return finding.holders.isEmpty ? nil : finding
    }
}
