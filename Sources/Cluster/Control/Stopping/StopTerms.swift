/// How an operator asks whether nodes can stop.
package struct StopTerms: Hashable, Codable, Sendable {
    /// The risks that the operator accepts.
    package var accepted: [RiskFlag]
    /// Whether everything in a rack stops, also what Muster does not know to be there.
    package var isRack: Bool

    package init(accepted: [RiskFlag] = [], isRack: Bool = false) {
        (self.accepted, self.isRack) = (accepted, isRack)
    }
}

extension Look {
    /// What may stop with a rack, although Muster cannot tell that; nil if there is nothing.
    ///
    /// - Parameter isPlaced: whether it is known if a node is in that rack.
    func unplacedQuorum(isPlaced: (String) -> Bool) -> String? {
        guard let quorum = watched.first(where: { $0.id.kind == WatchedGroup.quorum }) else {
            return groups.first?.voting == ReplicaReport.Voting.none
                ? "the racks of the metadata quorum, such as ZooKeeper" : nil
        }
        let names = quorum.members.filter { $0.lag != nil && !isPlaced($0.name) }.map(\.name)
        return names.isEmpty ? nil : "the rack of \(NameList(names).text), of the \(quorum.id)"
    }
}
