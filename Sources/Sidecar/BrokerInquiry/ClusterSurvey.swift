package import Cluster
package import Placement
package import SidecarConfiguration

/// A broker's whole cluster at one moment, as one adapter sees it.
package struct ClusterSurvey: Sendable {
    package var look: Look
    /// Nil if the adapter has answered with a look at its own node.
    package var overview: BrokerOverview?
    /// The members of groups in the broker's own order, where the adapter tells it.
    package var orders: [PartitionID: [String]] = [:]
    /// The bytes that are written to groups per second, where the adapter tells it.
    package var traffic: [PartitionID: UInt64] = [:]

    /// Checks the answer to a request for an overview.
    package init(_ answer: BrokerLook) throws(ContractViolation) {
        look = try Look(answer)
        try answer.overview?.check()
        overview = answer.overview
        for group in answer.groups where group.order != nil || group.traffic != nil {
            let partition = GroupName.partition(of: group.key, number: group.partition)
            (orders[partition], traffic[partition]) = (
                group.order, group.traffic.map { min($0, WriteAverage.largestRate) }
            )
        }
    }
}
