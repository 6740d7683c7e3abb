import Placement
import SWIM

extension Situation {
    /// What the broker would erase if these members' replicas were replaced now, such as `consumer orders/billing`. Members
    /// whose loss is accepted do not count.
    ///
    /// - Complexity: O(replicas)
    func dataLost(byReplacing ids: [MemberID], in table: ReplicaTable) -> [String] {
        table.soleCopies(on: ids.filter { !directives.acceptsLoss(of: $0) }, by: roster)
            .flatMap { $0.copies.descriptions(in: $0.id) }
    }
}
