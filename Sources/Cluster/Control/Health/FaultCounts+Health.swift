import Placement
import SWIM

extension FaultCounts {
    /// - Complexity: O(members + replicas)
    init(_ view: ClusterView) {
        self.init()
        let missing = view.members.count { $0.member.state != .alive }
        entries = ClusterHealth(view).faults.map { fault in
            let nodes = fault.reason.rule == Self.missingRule ? missing : fault.nodes.count
            return Entry(rule: fault.reason.rule.digest, nodes: UInt64(nodes))
        }
    }
}
