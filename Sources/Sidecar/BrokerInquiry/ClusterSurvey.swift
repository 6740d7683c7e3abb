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

    /// Checks the answer to a request for an overview.
    package init(_ answer: BrokerLook) throws(ContractViolation) {
        var translator = LookTranslator()
        look = try translator.translate(answer, changed: LookReader.Changes())
        try answer.overview?.check()
        overview = answer.overview
        for group in answer.groups {
            if let order = group.order { orders[GroupName.partition(of: group.key, number: group.partition)] = order }
        }
    }
}
