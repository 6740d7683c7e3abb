import Foundation

/// A plan for `muster apply`: the JSON of `kafka-reassign-partitions`, with further fields that Kafka's tool ignores.
package struct ReassignmentFile: Hashable, Sendable {
    package struct Entry: Hashable, Sendable {
        package var topic: String
        package var partition: Int
        /// The preferred leader first.
        package var replicas: [Int]
        /// Nil in the files of other tools.
        package var formerReplicas: [Int]?
        /// By broker: the directory of its replica, afterwards and before. The others may have theirs anywhere.
        package var directories: [Int: String] = [:]
        package var formerDirectories: [Int: String] = [:]

        package init(topic: String, partition: Int, replicas: [Int], formerReplicas: [Int]?) {
            (self.topic, self.partition) = (topic, partition)
            (self.replicas, self.formerReplicas) = (replicas, formerReplicas)
        }
    }

    package var partitions: [Entry]
    package var clusterID: String?
    /// The brokers that are cordoned in the end, and those whose cordons are lifted first.
    package var cordons: [Int]
    package var uncordons: [Int]
    /// The single directories that were cordoned before, by broker.
    package var cordonedDirectories: [String: [String]] = [:]
    /// The single directories that are cordoned first, and those that are opened, by broker.
    package var directoryCordons: [String: [String]] = [:]
    package var directoryUncordons: [String: [String]] = [:]
    /// The brokers and directories that have to be empty in the end, besides those that the plan cordons.
    package var drains: [Int] = []
    package var directoryDrains: [String: [String]] = [:]

    /// Kafka's word for a replica whose broker chooses its directory.
    private static let anyDirectory: String = "any"
    /// The most replicas of one partition.
    private static let mostReplicas: Int = 64
    /// The most JSON objects in a file. The output of `--generate` has two for each partition.
    private static let mostObjects: Int = 1_000_000
    /// The lines that `--generate` prints before its two objects.
    private static let headings: (current: Data, proposed: Data) = (
        Data("Current partition replica assignment".utf8), Data("Proposed partition reassignment configuration".utf8)
    )

    package init(partitions: [Entry], clusterID: String? = nil, cordons: [Int] = [], uncordons: [Int] = []) {
        (self.partitions, self.clusterID, self.cordons, self.uncordons) = (partitions, clusterID, cordons, uncordons)
    }

    /// The text of the file. Each partition has a line, so that it can be reviewed and compared.
    package var text: String {
        func list(_ brokers: [Int]) -> String { "[" + brokers.map(String.init).joined(separator: ", ") + "]" }
        func list(_ paths: [String]) -> String { "[" + paths.map(ClusterFile.quoted).joined(separator: ", ") + "]" }
        func field(_ name: String, _ directories: [Int: String], of brokers: [Int]) -> String {
            directories.isEmpty ? "" : ", \"\(name)\": \(list(brokers.map { directories[$0] ?? Self.anyDirectory }))"
        }
        func field(_ name: String, _ directories: [String: [String]]) -> String? {
            let parts: [String] = directories.sorted { $0.key < $1.key }.map {
                "\(ClusterFile.quoted($0)): \(list($1))"
            }
            return parts.isEmpty ? nil : "\"\(name)\": {\(parts.joined(separator: ", "))}"
        }
        let entries: [String] = partitions.map { entry in
            let former: String? = entry.formerReplicas.map {
                ", \"former_replicas\": \(list($0))" + field("former_log_dirs", entry.formerDirectories, of: $0)
            }
            return "\n    {\"topic\": \(ClusterFile.quoted(entry.topic)), \"partition\": \(entry.partition), "
                + "\"replicas\": \(list(entry.replicas))\(field("log_dirs", entry.directories, of: entry.replicas))"
                + "\(former ?? "")}"
        }
        let fields: [String?] = [
            "\"version\": 1", clusterID.map { "\"cluster_id\": \(ClusterFile.quoted($0))" },
            cordons.isEmpty ? nil : "\"cordons\": \(list(cordons))",
            uncordons.isEmpty ? nil : "\"uncordons\": \(list(uncordons))",
            field("former_cordoned_log_dirs", cordonedDirectories), field("cordon_log_dirs", directoryCordons),
            field("uncordon_log_dirs", directoryUncordons),
            drains.isEmpty ? nil : "\"drains\": \(list(drains))", field("drain_log_dirs", directoryDrains),
            "\"partitions\": [\(entries.joined(separator: ","))\n  ]",
        ]
        return "{\n  " + fields.compactMap(\.self).joined(separator: ",\n  ") + "\n}\n"
    }
}

/// Reading.
extension ReassignmentFile {
    private struct Document: Decodable {
        var version: Int?
        var partitions: [Row]
        var clusterID: String?
        var cordons: [Int]?
        var uncordons: [Int]?
        var cordonedDirectories: [String: [String]]?
        var directoryCordons: [String: [String]]?
        var directoryUncordons: [String: [String]]?
        var drains: [Int]?
        var directoryDrains: [String: [String]]?

        enum CodingKeys: String, CodingKey {
            case version, partitions, cordons, uncordons, drains
            case directoryDrains = "drain_log_dirs"
            case clusterID = "cluster_id"
            case cordonedDirectories = "former_cordoned_log_dirs"
            case directoryCordons = "cordon_log_dirs"
            case directoryUncordons = "uncordon_log_dirs"
        }
    }

    private struct Row: Decodable {
        var topic: String
        var partition: Int
        var replicas: [Int]
        var formerReplicas: [Int]?
        var logDirs: [String]?
        var formerLogDirs: [String]?
        var observers: [Int]?

        enum CodingKeys: String, CodingKey {
            case topic, partition, replicas, observers
            case formerReplicas = "former_replicas"
            case logDirs = "log_dirs"
            case formerLogDirs = "former_log_dirs"
        }
    }

    private struct Name: Hashable {
        var topic: String
        var partition: Int

        init(_ entry: Entry) { (topic, partition) = (entry.topic, entry.partition) }
    }

    /// Reads the JSON, or all that `--generate` prints. Its current assignment has the former replicas of its proposal.
    package init(_ input: InputFile) throws(ClusterFileError) {
        let objects: Int = input.data.count(where: { $0 == UInt8(ascii: "{") })
        guard objects <= Self.mostObjects else {
            throw ClusterFileError(
                file: input.name,
                message: "has \(objects) JSON objects, but the limit is \(Self.mostObjects); split the plan")
        }
        let data: Data = Data(ConsoleText.plain(try input.text()).utf8)
        guard let proposed = data.range(of: Self.headings.proposed) else {
            if data.range(of: Self.headings.current) != nil {
                throw ClusterFileError(
                    file: input.name, message: "has only a current assignment; to restore that, keep only its JSON")
            }
            try self.init(json: data, file: input.name)
            return
        }
        try self.init(json: Self.part(proposed.upperBound..<data.endIndex, of: data), file: input.name)
        guard let current = data[..<proposed.lowerBound].range(of: Self.headings.current) else { return }
        let before: ReassignmentFile = try ReassignmentFile(
            json: Self.part(current.upperBound..<proposed.lowerBound, of: data), file: input.name)
        let former: [Name: Entry] = Dictionary(before.partitions.map { (Name($0), $0) }) { first, _ in first }
        for index in partitions.indices {
            let entry: Entry? = former[Name(partitions[index])]
            partitions[index].formerReplicas = entry?.replicas
            partitions[index].formerDirectories = entry?.directories ?? [:]
        }
    }

    /// A part of a text, in which each line keeps its number.
    private static func part(_ range: Range<Data.Index>, of data: Data) -> Data {
        Data(data[..<range.lowerBound].filter { $0 == UInt8(ascii: "\n") }) + data[range]
    }

    private init(json: Data, file: String) throws(ClusterFileError) {
        let data: Data = ConsoleText.cleaned(json)
        let keys: JSONKeys = JSONKeys(data)
        if keys.outermost?.contains("topics") == true, keys.outermost?.contains("partitions") == false {
            throw ClusterFileError(file: file, message: "lists topics to move, but no partitions with their replicas")
        }
        let document: Document = try JSONText.decode(wrapped: data, file: file)
        func problem(_ place: String, _ message: String) -> ClusterFileError {
            ClusterFileError(file: file, place: place, message: message).withLine(in: data)
        }
        if let version = document.version, version != 1 {
            throw problem("version", "\(version) is not known; expected 1")
        }
        self.init(
            partitions: [], clusterID: document.clusterID, cordons: document.cordons ?? [],
            uncordons: document.uncordons ?? [])
        cordonedDirectories = document.cordonedDirectories ?? [:]
        (directoryCordons, directoryUncordons) = (document.directoryCordons ?? [:], document.directoryUncordons ?? [:])
        (drains, directoryDrains) = (document.drains ?? [], document.directoryDrains ?? [:])
        var seen: Set<Name> = []
        for (index, row) in document.partitions.enumerated() {
            var entry: Entry = Entry(
                topic: row.topic, partition: row.partition, replicas: row.replicas, formerReplicas: row.formerReplicas)
            if let (field, message) = Self.fault(of: row) { throw problem("partitions[\(index)].\(field)", message) }
            guard seen.insert(Name(entry)).inserted else {
                throw problem("partitions[\(index)]", "\(row.topic)/\(row.partition) is listed twice")
            }
            entry.directories = Self.directories(row.logDirs, of: row.replicas)
            entry.formerDirectories = Self.directories(row.formerLogDirs, of: row.formerReplicas ?? [])
            partitions.append(entry)
        }
    }

    private static func directories(_ paths: [String]?, of brokers: [Int]) -> [Int: String] {
        Dictionary(uniqueKeysWithValues: zip(brokers, paths ?? []).filter { $1 != anyDirectory })
    }

    private static func fault(of row: Row) -> (field: String, message: String)? {
        if row.topic.isEmpty || row.topic.utf8.count > 249 { return ("topic", "expected 1 to 249 characters") }
        if !(0...Int(Int32.max)).contains(row.partition) { return ("partition", "expected a partition's number") }
        if let message = fault(of: row.replicas) { return ("replicas", message) }
        if let message = row.formerReplicas.flatMap(fault) { return ("former_replicas", message) }
        for (field, paths, brokers) in [
            ("log_dirs", row.logDirs, row.replicas), ("former_log_dirs", row.formerLogDirs, row.formerReplicas ?? []),
        ] where paths?.contains(where: { $0 != anyDirectory }) == true && paths?.count != brokers.count {
            return (field, "expected a directory or \"any\" for each of the \(brokers.count) replicas")
        }
        return row.observers?.isEmpty == false ? ("observers", "Muster does not move observers") : nil
    }

    private static func fault(of brokers: [Int]) -> String? {
        if !(1...mostReplicas).contains(brokers.count) { return "expected 1 to \(mostReplicas) brokers" }
        if let id = brokers.first(where: { $0 < 0 }) { return "\(id) is not a broker ID" }
        return Set(brokers).count < brokers.count ? "lists a broker twice" : nil
    }
}
