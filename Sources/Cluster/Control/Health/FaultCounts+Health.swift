import Placement
import SWIM

extension FaultCounts {
    /// - Complexity: O(members + replicas)
    init(_ view: ClusterView) {
        self.init()
        let missing = view.members.count { $0.member.state != .alive }
        entries = ClusterHealth(view).faults.map { fault in
            let nodes = if case .membersMissing = fault { missing } else { fault.nodeNames.count }
            return Entry(rule: fault.reason.rule.digest, nodes: UInt64(nodes))
        }
    }

    var missingMembers: UInt64 { nodes(of: ClusterFault.Code.memberMissing.rawValue.digest) ?? 0 }
}
