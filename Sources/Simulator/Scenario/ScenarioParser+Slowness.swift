extension ScenarioParser {
    /// Reads the verbs that make adapters slow, or catch-ups hard to follow.
    func slowAction(_ verb: String, _ value: ScenarioNode) throws(ScenarioError) -> Fault.Action {
        guard scenario.brokers.areForeign else {
            throw error(at: value, "\(verb) needs a broker with an adapter, as in 'brokers: {like: kafka}'")
        }
        switch verb {
        case "reload": return .reload(try selector(value, name: verb, allowing: [.picked]))
        case "consume":
            let inner = try MappingReader(value, name: verb, allowed: ["topic", "rate"], file: file)
            let topic = try topic(try inner.required("topic"))
            _ = try inner.required("rate")
            let rate = try inner.value("rate", "a rate of at most 10GB/s, for example 2MB/s") { text in
                Quantity.rate(text).flatMap { $0 <= 10_000_000_000 ? $0 : nil }
            }
            return .consume(topic: topic, rate: rate ?? 0)
        default:
            let keys: [String] = ["polls", "changes", "starts"]
            let inner = try MappingReader(value, name: verb, allowed: ["nodes"] + keys, file: file)
            let nodes = try selector(try inner.required("nodes"), name: verb, allowing: [.picked])
            guard keys.contains(where: inner.keys.contains) else {
                throw error(at: value, "\(verb) needs one of polls, changes and starts, for example 'polls: 5s'")
            }
            func delay(_ key: String) throws(ScenarioError) -> UInt64 {
                try inner.value(key, "a duration of at most 1h, for example 5s") { text in
                    Quantity.duration(text).flatMap { $0 <= 3_600_000_000_000 ? $0 : nil }
                } ?? 0
            }
            return .adapterSlow(
                nodes, AdapterDelays(poll: try delay("polls"), change: try delay("changes"), start: try delay("starts"))
            )
        }
    }
}
