import Placement

/// Remarks for the readers of a plan, about the cluster and about the options.
enum PlanRemarks {
    static func remarks(
        on assignment: [Partition], of cluster: ClusterFile, _ policy: Policy, isWhole: Bool
    ) -> [Reason] {
        var remarks = NodeCheck.warnings(cluster)
        // Rules, or a plan for some purposes only, are other reasons for uneven counts.
        if isWhole, policy.rules.allSatisfy({ $0.demand == .keep }), policy.purposes.count == Move.Class.allCases.count,
            let crowding = NodeCheck.crowded(cluster.nodes, assignment)
        {
            remarks.append(crowding)
        }
        if policy.solver == .exact, policy.balancesTopics || policy.loadTolerance != nil {
            remarks.append(
                Reason(
                    rule: "not-exact",
                    text:
                        "--exact has no effect with --balance load, and hardly any with --balance-topics: "
                        + "their plans are not proven to be the smallest"))
        }
        return remarks
    }
}
