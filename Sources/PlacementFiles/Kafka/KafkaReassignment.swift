import Foundation
package import Placement

/// The JSON of `kafka-reassign-partitions`: the replicas that each partition should have, the preferred leader first.
package struct KafkaReassignment: Codable, Hashable, Sendable {
    /// A partition's replicas.
    package struct Entry: Codable, Hashable, Sendable {
        package var topic: String
        package var partition: Int
        package var replicas: [Int]
        /// The replicas that are observers. Only Confluent's brokers have these.
        package var observers: [Int]?
    }

    package var version: Int
    package var partitions: [Entry]

    /// The line that `--generate` prints before the current assignment.
    private static let heading = "Current partition replica assignment"

    /// Whether a text in one of Kafka's formats is in this one.
    static func isReassignment(_ text: String) -> Bool {
        text.first { !$0.isWhitespace } == "{" || text.contains(heading)
    }

    /// Reads the JSON, alone or in the output of `--generate`. That output has two objects, of which the first is read:
    /// the current assignment.
    package init(parsing text: String, file: String) throws(ClusterFileError) {
        let isMarked = text.contains(Self.heading)
        let line = text.split(whereSeparator: \.isNewline).first { $0.hasPrefix("{") }
        let data = Data((isMarked ? line ?? "" : text[...]).utf8)
        self = try JSONText.decode(wrapped: data, file: file)
        guard version == 1 else {
            throw ClusterFileError(file: file, place: "version", message: "\(version) is not known; expected 1")
        }
        for (index, entry) in partitions.enumerated() {
            guard entry.partition >= 0, entry.replicas.allSatisfy({ $0 >= 0 }) else {
                throw ClusterFileError(file: file, place: "partitions[\(index)]", message: "a number is negative")
                    .withLine(in: data)
            }
        }
    }

    /// The replicas of some partitions.
    ///
    /// - Throws: if a node's id is not an integer like those of Kafka's brokers.
    package init(_ partitions: [Partition]) throws(ClusterFileError) {
        version = 1
        self.partitions = []
        self.partitions.reserveCapacity(partitions.count)
        for partition in partitions {
            var replicas: [Int] = []
            for node in partition.replicas {
                guard let id = Int(node), id >= 0, String(id) == node else {
                    throw ClusterFileError(
                        file: "kafka output", place: "\(partition.id)",
                        message: "node '\(node)' is not a broker id; expected an integer")
                }
                replicas.append(id)
            }
            self.partitions.append(
                Entry(topic: partition.id.topic, partition: partition.id.index, replicas: replicas))
        }
    }

    /// The content of a file for `--reassignment-json-file`: one line, the partitions in their order.
    package var json: String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        // Encoding integers and strings cannot fail.
        return String(decoding: (try? encoder.encode(self)) ?? Data(), as: UTF8.self)
    }
}
