import Placement
import SWIM

/// What only absent members hold, and an operator's acceptance of its loss.
extension ClusterNode {
    /// What the broker would erase if the replicas of all missing members were replaced now.
    ///
    /// - Complexity: O(replicas)
    package var unacceptedLoss: DataLoss { unacceptedLoss(byReplacing: missing) }

    /// The same for some members. Those whose loss is accepted do not count.
    ///
    /// - Complexity: O(replicas)
    func unacceptedLoss(byReplacing ids: [MemberID]) -> DataLoss {
        let open = ids.filter { !orders.directives.acceptsLoss(of: $0) }
        let found = replication.state.partitions.soleCopies(on: open, by: nodeStandings)
        return DataLoss(
            nodes: found.flatMap(\.copies.holders).sorted().withoutRepetitions.map { lastName(of: $0) }.sorted(),
            data: found.flatMap { $0.copies.descriptions(in: $0.id) })
    }

    func missingMembers(named names: [String]) -> [MemberID] { missing.filter { names.contains(lastName(of: $0)) } }

    /// A node that has returned meanwhile is no reason to refuse the loss of the others.
    func objection(toAcceptingLossOf nodes: [String]) -> Reason? {
        if let reader = firstReader(below: ProtocolVersion.acceptance) {
            return ObjectionCode.olderRelease.reason("\(reader) runs a release before 0.9.0: upgrade it first")
        }
        let count = missingMembers(named: nodes).count
        guard count > 0 else {
            return DirectiveObjection(.nothingToConfirm, "no missing broker is named \(NameList(nodes).text)").reason
        }
        guard !orders.directives.hasRoom(for: count) else { return nil }
        return ObjectionCode.tooManyDirectives.reason("too many operations are active: end some first")
    }

    /// Groups may still name a member that the list has dropped.
    private func lastName(of id: MemberID) -> String {
        membership.member(id)?.name ?? observer.voterObservations.name(of: id) ?? Roster.nameOfUnknown(id)
    }
}
