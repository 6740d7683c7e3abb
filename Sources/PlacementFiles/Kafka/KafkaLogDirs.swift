package import Foundation
package import Placement

/// What `kafka-log-dirs --describe` prints: the size of every replica, and the disks that have failed.
package struct KafkaLogDirs: Hashable, Sendable {
    /// The size of the largest replica of each partition. The others may still be copying.
    package private(set) var sizes: [PartitionID: UInt64] = [:]
    /// In the order of their ids.
    private(set) var brokers: [Broker] = []

    struct Broker: Hashable, Sendable {
        var id: String
        /// The paths of its log directories that have an error.
        var failedDisks: [String] = []
        /// The replicas on its other disks.
        var replicas: [Replica] = []
    }

    struct Replica: Hashable, Sendable {
        var partition: PartitionID
        var size: UInt64
        /// Whether it is the unfinished copy of a replica that moves to another disk of its broker.
        var isFuture: Bool
    }

    private struct Document: Decodable {
        struct Broker: Decodable {
            var broker: Int?
            var logDirs: [Directory]
        }

        struct Directory: Decodable {
            var logDir: String?
            /// The name of a Java class.
            var error: String?
            var partitions: [Replica]
        }

        struct Replica: Decodable {
            /// `orders-3` for partition 3 of `orders`.
            var partition: String
            var size: UInt64
            var isFuture: Bool?
        }

        var brokers: [Broker]
    }

    /// Reads the text. Lines of other programs around the JSON are ignored.
    package init(parsing data: Data, file: String) throws(ClusterFileError) {
        let document: Document = try JSONText.decode(wrapped: ConsoleText.cleaned(data), file: file)
        for listed in document.brokers.sorted(by: { $0.broker ?? 0 < $1.broker ?? 0 }) {
            var broker = Broker(id: listed.broker.map(String.init) ?? "")
            for directory in listed.logDirs {
                guard directory.error == nil else {
                    broker.failedDisks.append(directory.logDir ?? "a disk")
                    continue
                }
                for replica in directory.partitions {
                    let id = try Self.partition(named: replica.partition, file: file)
                    sizes[id] = max(sizes[id] ?? 0, replica.size)
                    broker.replicas.append(
                        Replica(partition: id, size: replica.size, isFuture: replica.isFuture ?? false))
                }
            }
            broker.failedDisks.sort()
            brokers.append(broker)
        }
    }

    private static func partition(named name: String, file: String) throws(ClusterFileError) -> PartitionID {
        guard let dash = name.lastIndex(of: "-"), let index = Int(name[dash...].dropFirst()), index >= 0 else {
            throw ClusterFileError(file: file, message: "'\(name.prefix(60))' is not the name of a partition")
        }
        return PartitionID(topic: String(name[..<dash]), index: index)
    }
}
