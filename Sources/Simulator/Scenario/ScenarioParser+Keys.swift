extension ScenarioParser {
    /// The highest number of a key in a file.
    static let largestKey = 16

    /// Reads `{nodes: all, accept: k2, every: 2s}`.
    mutating func rotation(_ value: ScenarioNode) throws(ScenarioError) -> Fault.Action {
        let name = "rotate-key"
        try requireSealing(for: name, at: value)
        let steps = SimulatedRing.Step.allCases.map(\.rawValue)
        let reader = try MappingReader(value, name: name, allowed: ["nodes", "every"] + steps, file: file)
        let nodes = try selector(try reader.required("nodes"), name: name, allowing: [.picked])
        let named = SimulatedRing.Step.allCases.filter { reader[$0.rawValue] != nil }
        guard named.count == 1, let key = try key(named[0].rawValue, in: reader) else {
            throw error(at: value, "\(name) needs one of \(steps.joined(separator: ", "))")
        }
        return .rotateKey(
            KeyRotation(nodes: nodes, step: named[0], key: key, every: try reader.duration("every") ?? 0))
    }

    /// Reads `{at: n3, as: n4, cluster: other, key: k1}`. At least `cluster` or `key` must be there.
    mutating func stranger(_ value: ScenarioNode) throws(ScenarioError) -> Fault.Action {
        let name = "stranger"
        try requireSealing(for: name, at: value)
        let reader = try MappingReader(value, name: name, allowed: ["at", "as", "cluster", "key"], file: file)
        var stranger = Stranger()
        if let place = reader["at"] { stranger.place = try single(place, name: "at") }
        if let claimed = reader["as"] { stranger.claimed = try single(claimed, name: "as") }
        stranger.key = try key("key", in: reader)
        stranger.cluster = try reader.value("cluster", "ASCII letters, digits, '-', '_' and '.'", ScenarioParser.name)
        guard stranger.key != nil || stranger.cluster != nil else {
            throw error(at: value, "stranger needs 'key' or 'cluster'")
        }
        guard stranger.cluster != scenario.name else {
            throw error(
                at: reader["cluster"]!, "'\(scenario.name)' is the cluster of the other nodes; write another name")
        }
        return .substitute(try takeSpare(.stranger(stranger), at: value), replaces: stranger.place)
    }

    /// Reads the name of a key, `k1` to `k16`; nil if it is absent.
    mutating func key(_ key: String, in reader: MappingReader) throws(ScenarioError) -> Int? {
        let form = "a key from k1 to k\(ScenarioParser.largestKey)"
        let number = try reader.value(key, form) { (text: String) -> Int? in
            guard text.hasPrefix("k"), let number = Int(text.dropFirst()), text == "k\(number)",
                (1...ScenarioParser.largestKey).contains(number)
            else { return nil }
            return number
        }
        scenario.keyCount = max(scenario.keyCount, number ?? 1)
        return number
    }

    /// Throws unless the run is sealed. `name` has no effect in other runs.
    func requireSealing(for name: String, at node: ScenarioNode) throws(ScenarioError) {
        guard scenario.isSealed else { throw error(at: node, "\(name) needs 'run: {sealed: true}'") }
    }
}
