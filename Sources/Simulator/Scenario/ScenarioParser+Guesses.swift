extension ScenarioParser {
    /// Words that people try as verbs, and a line that does what they mean.
    private static let guesses: [(words: [String], line: String)] = [
        (["kill", "die", "fail", "down", "stop", "shutdown", "power-off"], "'crash: n3'"),
        (["partition", "network-partition", "netsplit"], "'split: [[n1, n2]]', or 'cut: \"n1 <-> n2\"'"),
        (["isolate", "disconnect", "unplug"], "'cut: \"n3 <-> *\"'"),
        (["hang", "freeze", "suspend", "stall", "gc"], "'pause: n3, for: 30s'"),
        (["disk-full", "full-disk", "fill-disk"], "'broker-fault: {nodes: n3, how: disk-fills}'"),
        (["disk-fail", "disk-failure", "fail-disk"], "'broker-fault: {nodes: n3, how: disk-fails}'"),
        (["start", "recover", "revive"], "'restart: n3'"),
        (["reboot"], "'crash: n3, for: 2m'"),
        (["add", "add-node", "scale-out"], "'join: 1'"),
        (["delay", "lag"], "'latency: 200ms'"),
        (["packet-loss", "drop"], "'loss: 10%'"),
    ]

    /// Throws if a line of the timeline has one of these words.
    func rejectGuessedVerb(in lines: [ScenarioNode.Entry]) throws(ScenarioError) {
        for line in lines {
            let word: String = String(line.key.lowercased().map { $0 == "_" ? "-" : $0 })
            guard let guess = Self.guesses.first(where: { $0.words.contains(word) }) else { continue }
            throw ScenarioError(
                file: file, line: line.position.line, column: line.position.column,
                message: "'\(line.key)' is no verb of the timeline: write, for example, \(guess.line)")
        }
    }
}
