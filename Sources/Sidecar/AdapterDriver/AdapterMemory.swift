import Cluster
import Foundation
import Placement
import SWIM
import SystemCalls

/// ``SavedBrokerState`` as its file has it.
struct AdapterMemory: Equatable {
    /// A configuration of a group that the broker beside this agent leads.
    struct Configuration: Codable, Equatable {
        /// The configuration's number. It rises with every configuration of the group.
        var index: UInt64
        /// The highest epoch from which a step for this group was carried out.
        var epoch: UInt64 = 0
        /// The members, by the broker's own names.
        var members: [String]
    }

    /// The average of what is written to a group.
    struct Traffic: Codable, Equatable {
        var bytesPerSecond: UInt64
        /// Over how long it was taken.
        var milliseconds: UInt64
    }

    /// The highest epoch from which any step was carried out. Steps of lower epochs are refused.
    var epoch: UInt64 = 0
    var configurations: [PartitionID: Configuration] = [:]
    /// The members, by the names of their brokers.
    var identities: [String: MemberID] = [:]
    /// ``SavedBrokerState/failbackMarks``
    var lent: [UInt32]?
    /// The broker's rack.
    var rack: String?
    var traffic: [PartitionID: Traffic] = [:]
}

extension AdapterMemory {
    init(_ memory: SavedBrokerState) {
        (epoch, rack) = (memory.epoch, memory.rack)
        lent = memory.failbackMarks
        for group in memory.configurations {
            configurations[group.partition] = Configuration(
                index: group.index, epoch: group.epoch, members: group.members)
        }
        for identity in memory.identities { identities[identity.name] = identity.member }
        for group in memory.traffic {
            traffic[group.partition] = Traffic(bytesPerSecond: group.rate, milliseconds: group.span)
        }
    }

    /// The same for the node.
    var restored: SavedBrokerState {
        var memory = SavedBrokerState()
        (memory.epoch, memory.rack) = (epoch, rack)
        memory.failbackMarks = lent
        memory.configurations = configurations.sorted { $0.key < $1.key }.map { partition, group in
            SavedBrokerState.Configuration(partition, index: group.index, epoch: group.epoch, members: group.members)
        }
        memory.identities = identities.sorted { $0.key < $1.key }.map { BrokerIdentity(name: $0.key, member: $0.value) }
        memory.traffic = traffic.sorted { $0.key < $1.key }.map { partition, traffic in
            SavedBrokerState.Traffic(partition, rate: traffic.bytesPerSecond, span: traffic.milliseconds)
        }
        return memory
    }
}

extension AdapterMemory: Codable {
    private enum CodingKeys: String, CodingKey {
        case epoch, groups, identities, rack, traffic, lent
        /// The format of 0.1.0 (protocol 3): by topic, with one partition each.
        case configurations
    }

    init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        epoch = try container.decode(UInt64.self, forKey: .epoch)
        rack = try container.decodeIfPresent(String.self, forKey: .rack)
        lent = try container.decodeIfPresent([UInt32].self, forKey: .lent)
        if let groups = try container.decodeIfPresent([String: Configuration].self, forKey: .groups) {
            for (name, group) in groups { if let partition = PartitionID(name) { configurations[partition] = group } }
        } else {
            for (topic, group) in try container.decode([String: Configuration].self, forKey: .configurations) {
                configurations[PartitionID(topic: topic, index: 0)] = group
            }
        }
        for (name, group) in try container.decodeIfPresent([String: Traffic].self, forKey: .traffic) ?? [:] {
            if let partition = PartitionID(name) { traffic[partition] = group }
        }
        identities = try container.decode([String: String].self, forKey: .identities).compactMapValues {
            MemberID($0)
        }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(epoch, forKey: .epoch)
        try container.encodeIfPresent(rack, forKey: .rack)
        try container.encodeIfPresent(lent, forKey: .lent)
        let groups = configurations.map { ($0.key.description, $0.value) }
        try container.encode(Dictionary(uniqueKeysWithValues: groups), forKey: .groups)
        try container.encode(identities.mapValues(\.description), forKey: .identities)
        guard !traffic.isEmpty else { return }
        try container.encode(Dictionary(uniqueKeysWithValues: traffic.map { ($0.description, $1) }), forKey: .traffic)
    }
}

/// The file with the saved state.
struct AdapterMemoryFile: Sendable {
    private static let largestSize: UInt64 = 256 << 20

    let path: String

    /// Reads the saved state; nil if there is no file.
    ///
    /// - Throws: if the file cannot be read.
    func read() throws -> AdapterMemory? {
        guard Files.exists(path) else { return nil }
        return try JSONDecoder().decode(
            AdapterMemory.self, from: Data(Files.read(path, limit: Self.largestSize)))
    }

    /// Saves the state durably. If that fails, the old file stays.
    func write(_ memory: AdapterMemory) throws(FileError) {
        let encoder = JSONEncoder()
        // Sorting the keys would double the cost.
        encoder.outputFormatting = .withoutEscapingSlashes
        guard let bytes = try? encoder.encode(memory) else { preconditionFailure("a memory is always encodable") }
        try Files.replace(path, with: Array(bytes))
    }
}
