import MusterAPI
import SWIM

extension BrokerLook {
    /// The disks of a node that has several.
    package struct Disks: Hashable, Decodable, Sendable {
        package struct Disk: Hashable, Decodable, Sendable {
            package var path: String
            package var capacity: UInt64
            package var free: UInt64
            package var isFailed: Bool
            package var isCordoned: Bool
            /// `voter`, `copy` or `unknown`, if the disk holds the broker's metadata log or may hold it.
            package var metadata: String?
            /// Equal for directories on one file system.
            package var device: UInt64?
            /// What to do, if a cordon of this disk has no effect or would have none.
            package var cordonFault: String?
            /// Whether a cordon of this disk would have an effect, and none has one now.
            package var awaitsCordon: Bool

            private enum CodingKeys: String, CodingKey, CaseIterable {
                case path, capacity, free, failed, cordoned, metadata, device, ignoresCordon, awaitsCordon
            }

            package init(from decoder: any Decoder) throws {
                try decoder.refuseUnknownKeys(besides: CodingKeys.self)
                let container: KeyedDecodingContainer<CodingKeys> = try decoder.container(keyedBy: CodingKeys.self)
                path = try container.decode(String.self, forKey: .path)
                capacity = min(try container.decodeNumber(forKey: .capacity), BrokerContract.largestNumber)
                free = min(try container.decodeNumber(forKey: .free), capacity)
                isFailed = try container.decodeIfPresent(Bool.self, forKey: .failed) ?? false
                isCordoned = try container.decodeIfPresent(Bool.self, forKey: .cordoned) ?? false
                metadata = try container.decodeIfPresent(String.self, forKey: .metadata)
                device = try container.decodeNumberIfPresent(forKey: .device)
                cordonFault = try container.decodeIfPresent(String.self, forKey: .ignoresCordon)
                awaitsCordon = try container.decodeIfPresent(Bool.self, forKey: .awaitsCordon) ?? false
            }
        }

        /// A replica that is being copied to another disk.
        package struct Move: Hashable, Decodable, Sendable {
            package var key: [String]
            package var partition: UInt64?
            /// An index of ``list``.
            package var to: UInt64
            package var bytes: UInt64

            private enum CodingKeys: String, CodingKey, CaseIterable {
                case key, partition, to, bytes
            }

            package init(from decoder: any Decoder) throws {
                try decoder.refuseUnknownKeys(besides: CodingKeys.self)
                let container: KeyedDecodingContainer<CodingKeys> = try decoder.container(keyedBy: CodingKeys.self)
                key = try container.decode([String].self, forKey: .key)
                partition = try container.decodeNumberIfPresent(forKey: .partition)
                to = try container.decodeNumber(forKey: .to)
                bytes = min(try container.decodeNumber(forKey: .bytes), BrokerContract.largestNumber)
            }
        }

        /// The most disks of one node.
        static let most: Int = 255

        package var list: [Disk]
        package var moves: [Move]
        /// In milliseconds.
        package var deletesAfter: UInt64
        package var hazard: String?
        package var rate: UInt64?
        package var unthrottled: String?

        private enum CodingKeys: String, CodingKey, CaseIterable {
            case list, moves, deletesAfter, rate, unthrottled
            case hazard = "unsafe"
        }

        /// Decodes the disks; keys that they do not have are refused.
        package init(from decoder: any Decoder) throws {
            try decoder.refuseUnknownKeys(besides: CodingKeys.self)
            let container: KeyedDecodingContainer<CodingKeys> = try decoder.container(keyedBy: CodingKeys.self)
            list = try container.decode([Disk].self, forKey: .list)
            moves = try container.decodeIfPresent([Move].self, forKey: .moves) ?? []
            deletesAfter = try container.decodeNumberIfPresent(forKey: .deletesAfter) ?? 0
            hazard = try container.decodeIfPresent(String.self, forKey: .hazard)
            rate = try container.decodeNumberIfPresent(forKey: .rate)
            unthrottled = try container.decodeIfPresent(String.self, forKey: .unthrottled)
        }

        func check() throws(ContractViolation) {
            try BrokerLook.check(texts: list.map(\.path), most: Self.most, longest: 4_096, at: "disks.list")
            guard !list.isEmpty, Set(list.map(\.path)).count == list.count else {
                throw ContractViolation("disks.list", "expected 1 to \(Self.most) disks, each path once")
            }
            let texts = ([hazard, unthrottled] + list.map(\.cordonFault)).compactMap(\.self)
            try BrokerLook.check(texts: texts, most: Self.most + 2, longest: 4_096, at: "disks")
            let isValid: Bool = moves.allSatisfy { move in
                move.to < list.count && (1...BrokerLook.longestKey).contains(move.key.count) && !move.key.contains("")
                    && move.partition ?? 0 <= BrokerLook.largestPartition
            }
            guard isValid else {
                throw ContractViolation("disks.moves", "expected a group's key and partition, and an index of the list")
            }
        }
    }
}

/// What an adapter should do with the disks of one broker.
package struct BrokerDiskChange: Hashable, Encodable, Sendable {
    package struct Move: Hashable, Encodable, Sendable {
        var key: [String]
        var partition: UInt64?
        var to: String

        package init(_ group: AdapterRequest.GroupName, to path: String) {
            (key, partition, to) = (group.key, group.partition, path)
        }
    }

    var node: String
    var moves: [Move]
    /// Nil removes Muster's throttle.
    var rate: UInt64?
    var cordon: [String]?
    var uncordon: [String]?

    package init(node: String, moves: [Move], rate: UInt64?, cordon: [String], uncordon: [String]) {
        (self.node, self.moves, self.rate) = (node, moves, rate)
        (self.cordon, self.uncordon) = (cordon.isEmpty ? nil : cordon, uncordon.isEmpty ? nil : uncordon)
    }
}
