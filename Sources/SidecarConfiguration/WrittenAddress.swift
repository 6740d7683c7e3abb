package import SWIM

/// Addresses in settings, where the port may be left out.
package enum WrittenAddress {
    /// The usual port of agents.
    package static let gossipPort: UInt16 = 7946
    /// The usual port of `api.listen`.
    package static let apiPort: UInt16 = 7947
    /// The usual port of Kafka's brokers.
    static let kafkaPort: UInt16 = 9092

    /// An address with its own port, or else with this one.
    package static func endpoint(_ text: String, port: UInt16) -> Endpoint? {
        Endpoint(text) ?? Endpoint(adding(port, to: text))
    }

    /// A seed or a server with its own port, or else with this one; nil if the text is neither.
    package static func seed(_ text: String, port: UInt16) -> String? {
        [text, adding(port, to: text)].first { Seed($0) != nil }
    }

    /// An IPv6 address gets brackets, unless its end may be meant as a port: `2001:db8::1:7946`.
    private static func adding(_ port: UInt16, to host: String) -> String {
        let end = host.split(separator: ":").last ?? ""
        let isIPv6 = Endpoint("[\(host)]:1") != nil && !(end.count == 4 && UInt16(end) != nil)
        return isIPv6 ? "[\(host)]:\(port)" : "\(host):\(port)"
    }
}
