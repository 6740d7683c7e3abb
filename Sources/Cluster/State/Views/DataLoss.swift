/// What the broker would erase together with the replicas of absent nodes.
package struct DataLoss: Hashable, Sendable {
    /// The nodes that hold it, sorted. ``OperatorOrder/acceptLoss(nodes:)`` takes these names.
    package var nodes: [String] = []
    /// Descriptions such as `consumer orders/billing`; empty if nothing would be lost.
    package var data: [String] = []
}
