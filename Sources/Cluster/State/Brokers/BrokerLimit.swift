/// A limit of the broker, apart from its disks, that copies count against: an account's quota, or a node's memory.
package struct BrokerLimit: Hashable, Codable, Sendable {
    /// What operators call it. Groups name their limits by this.
    package var name: String
    /// The broker's name for the node whose replicas count; nil if those of all nodes count together.
    package var node: String?
    /// In bytes, at most 2^53 - 1.
    package var capacity: UInt64
    /// What copies may still take.
    package var free: UInt64
    /// What an operator can do if a copy does not fit.
    package var remedy: String?

    package init(name: String, node: String? = nil, capacity: UInt64, free: UInt64, remedy: String? = nil) {
        (self.name, self.node, self.capacity, self.free, self.remedy) = (name, node, capacity, free, remedy)
    }
}
