package import Placement

/// What an agent saves for a broker that stores nothing for Muster.
package struct SavedBrokerState: Hashable, Codable, Sendable {
    /// A configuration of a group that the broker beside this agent leads.
    package struct Configuration: Hashable, Codable, Sendable {
        package var partition: PartitionID
        /// The configuration's number. It rises with every configuration of the group.
        package var index: UInt64
        /// The highest epoch from which a step for this group was carried out.
        package var epoch: UInt64
        /// The members, by the broker's own names.
        package var members: [String]

        package init(_ partition: PartitionID, index: UInt64, epoch: UInt64, members: [String]) {
            self.partition = partition
            self.index = index
            self.epoch = epoch
            self.members = members
        }
    }

    /// The average of what is written to a group of this broker.
    package struct Traffic: Hashable, Codable, Sendable {
        package var partition: PartitionID
        /// Bytes per second.
        package var rate: UInt64
        /// Over how many milliseconds it was taken.
        package var span: UInt64

        package init(_ partition: PartitionID, rate: UInt64, span: UInt64) {
            (self.partition, self.rate, self.span) = (partition, rate, span)
        }
    }

    /// The highest epoch from which any step was carried out. Steps of lower epochs are refused.
    package var epoch: UInt64 = 0
    /// In the order of their partitions.
    package var configurations: [Configuration] = []
    /// The members, in the order of the names of their brokers.
    package var identities: [BrokerIdentity] = []
    /// Hashes of the watched groups that the node has handed over, and takes back; nil if there are none.
    package var failbackMarks: [UInt32]?
    /// The broker's rack.
    package var rack: String?
    /// In the order of their partitions.
    package var traffic: [Traffic] = []

    package init() {}
}
