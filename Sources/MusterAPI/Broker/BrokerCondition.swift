/// A broker's report about its node. It is valid until a later report replaces it.
package struct BrokerCondition: Hashable, Codable, Sendable {
    /// The space for the node's replicas, in bytes.
    package struct Room: Hashable, Codable, Sendable {
        /// The size of the disks.
        package var capacity: UInt64
        /// The actual free space, so other data counts as used.
        package var free: UInt64
        /// The free space at which the broker's own limit is reached.
        package var reserve: UInt64

        /// Creates a room.
        package init(capacity: UInt64, free: UInt64, reserve: UInt64 = 0) {
            self.capacity = capacity
            self.free = free
            self.reserve = reserve
        }

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case capacity, free, reserve
        }

        /// Decodes a room. Unknown keys are an error.
        package init(from decoder: any Decoder) throws {
            try decoder.refuseUnknownKeys(besides: CodingKeys.self)
            let container = try decoder.container(keyedBy: CodingKeys.self)
            // Elastic file systems claim the largest size that there is.
            capacity = min(try container.decodeNumber(forKey: .capacity), BrokerContract.largestNumber)
            free = min(try container.decodeNumber(forKey: .free), capacity)
            reserve = min(try container.decodeNumberIfPresent(forKey: .reserve) ?? 0, BrokerContract.largestNumber)
        }
    }

    /// The node's disk space; nil if the broker does not know it.
    package var room: Room?
    /// The node's alarms, as short names.
    package var alarms: [String]?
    /// The paths of the node's failed disks.
    package var failedDisks: [String]?

    /// Creates a description.
    package init(room: Room? = nil, alarms: [String]? = nil, failedDisks: [String]? = nil) {
        self.room = room
        self.alarms = alarms
        self.failedDisks = failedDisks
    }

    private enum CodingKeys: String, CodingKey, CaseIterable {
        case room, alarms, failedDisks
    }

    /// Decodes a description. Unknown keys are an error.
    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let container = try decoder.container(keyedBy: CodingKeys.self)
        room = try container.decodeIfPresent(Room.self, forKey: .room)
        alarms = try container.decodeIfPresent([String].self, forKey: .alarms)
        failedDisks = try container.decodeIfPresent([String].self, forKey: .failedDisks)
    }
}
