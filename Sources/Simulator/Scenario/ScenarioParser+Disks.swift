import Cluster

/// Brokers with several disks.
extension ScenarioParser {
    /// Reads `{sizes: [1GB, 1GB], weights: [9, 1]}`.
    mutating func readDisks(_ node: ScenarioNode) throws(ScenarioError) {
        guard scenario.brokers.likeness == .kafka, scenario.brokers.disk == nil else {
            throw error(at: node, "disks needs 'like: kafka', and replaces 'disk'")
        }
        let reader: MappingReader = try MappingReader(
            node, name: "disks", allowed: ["sizes", "weights", "other", "deletes_after", "burst", "unsafe", "shared"],
            file: file
        )
        var disks: Scenario.BrokerModel.Disks = .init(
            sizes: try numbers(try reader.required("sizes"), "sizes", like: "10GB", Quantity.bytes))
        guard (2...64).contains(disks.sizes.count), !disks.sizes.contains(0) else {
            throw error(at: node, "sizes needs 2 to 64 sizes above 0")
        }
        disks.weights = try numbers(reader["weights"], "weights", like: "3") { UInt64($0) }
        disks.other = try numbers(reader["other"], "other", like: "1GB", Quantity.bytes)
        guard [disks.weights, disks.other].allSatisfy({ $0.isEmpty || $0.count == disks.sizes.count }) else {
            throw error(at: node, "weights and other need one value for each of the sizes")
        }
        disks.deletesAfter = try reader.duration("deletes_after") ?? disks.deletesAfter
        disks.burst = try reader.duration("burst") ?? 0
        disks.isUnsafe = try reader.flag("unsafe") ?? false
        if let pairs = try? reader.integer("shared", in: 0...32) {
            disks.sharedPairs = pairs
        } else if try reader.flag("shared") == true {
            disks.sharedPairs = 1
        }
        scenario.brokers.disks = disks
        scenario.brokers.disk = disks.sizes.indices.reduce(0) {
            $0 + (disks.volume(of: $1) == $1 ? disks.sizes[$1] : 0)
        }
    }

    private func numbers(_ node: ScenarioNode?, _ name: String, like example: String, _ read: (String) -> UInt64?)
        throws(ScenarioError) -> [UInt64]
    {
        try words(node, name: name).map { word throws(ScenarioError) in
            guard case .scalar(let text) = word.content, let number = read(text), number <= 1 << 48 else {
                throw error(at: word, "\(name) must be a list of values like \(example)")
            }
            return number
        }
    }

    /// Reads `/d2`, or `*` for a whole broker.
    func diskPath(_ node: ScenarioNode, allowsAll: Bool = false) throws(ScenarioError) -> String {
        if allowsAll, case .scalar(DiskName.all) = node.content { return DiskName.all }
        guard case .scalar(let path) = node.content, scenario.brokers.disks?.disk(at: path) != nil else {
            throw error(at: node, "disk must be one of the brokers' disks, which are /d1, /d2 and so on")
        }
        return path
    }
}
