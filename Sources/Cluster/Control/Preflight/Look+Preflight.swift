extension Look {
    /// Muster does not move the broker's own quorum, so that shrinks once the nodes are switched off.
    ///
    /// - Parameters:
    ///   - brokers: the broker's names for the nodes.
    ///   - nodes: the names that the operator has used.
    func quorumFindings(without brokers: [String], called nodes: [String]) -> [Preflight.Finding] {
        watched.filter { $0.id.kind == WatchedGroup.quorum }.compactMap { quorum in
            let standing = self.standing(of: quorum)
            guard brokers.contains(where: { standing[$0] != nil }) else { return nil }
            let left = standing.without(brokers).voters.count { $0.condition < .unreached }
            return .init(
                .brokerQuorum,
                "without \(NameList(nodes).text), the broker's \(quorum.id) has \(left) of \(standing.voters.count) "
                    + "members, and needs \(standing.neededForWrites)")
        }
    }
}
