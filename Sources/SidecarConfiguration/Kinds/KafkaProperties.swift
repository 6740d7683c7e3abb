/// The listeners in a broker's `server.properties`.
struct KafkaProperties {
    /// An address on which the broker accepts clients.
    struct Listener: Hashable {
        var address: String
        /// Whether clients need a password or a certificate, or have to trust one.
        var isGuarded: Bool
    }

    private var values: [Substring: Substring] = [:]

    init(_ text: String) {
        for line in text.split(whereSeparator: \.isNewline) {
            let line = line.drop { $0.isWhitespace }
            guard let first = line.first, first != "#", first != "!", let equals = line.firstIndex(of: "=") else {
                continue
            }
            values[Self.trimmed(line[..<equals])] = Self.trimmed(line[line.index(after: equals)...])
        }
    }

    private static func trimmed(_ text: Substring) -> Substring {
        var text = text.drop { $0.isWhitespace }
        while text.last?.isWhitespace == true { text.removeLast() }
        return text
    }

    private func list(_ name: Substring) -> [Substring] {
        (values[name] ?? "").split(separator: ",").map(Self.trimmed)
    }

    /// Whether the process is only a controller.
    var isController: Bool { list("process.roles") == ["controller"] }

    /// The listener to connect to: one without authentication and TLS, if there is one.
    var listener: Listener {
        let protocols = Dictionary(
            list("listener.security.protocol.map").compactMap { pair in
                pair.lastIndex(of: ":").map { (pair[..<$0], pair[pair.index(after: $0)...]) }
            }, uniquingKeysWith: { first, _ in first })
        let controllers = list("controller.listener.names")
        let advertised = list("advertised.listeners").compactMap(Self.parts)
        let listeners = list("listeners").compactMap(Self.parts).filter { !controllers.contains($0.name) }
        func isGuarded(_ name: Substring) -> Bool { (protocols[name] ?? name) != "PLAINTEXT" }
        guard let listener = listeners.first(where: { !isGuarded($0.name) }) ?? listeners.first else {
            return Listener(address: "localhost:9092", isGuarded: false)
        }
        var host = ["", "0.0.0.0", "[::]"].contains(listener.host) ? "localhost" : listener.host
        // The certificate is for the advertised name.
        if isGuarded(listener.name), let told = advertised.first(where: { $0.name == listener.name }) {
            host = told.host
        }
        return Listener(address: "\(host):\(listener.port)", isGuarded: isGuarded(listener.name))
    }

    /// Reads `NAME://host:port`.
    private static func parts(_ text: Substring) -> (name: Substring, host: Substring, port: Substring)? {
        let sides = text.split(separator: "://", maxSplits: 1, omittingEmptySubsequences: false)
        guard sides.count == 2, let colon = sides[1].lastIndex(of: ":") else { return nil }
        return (sides[0], sides[1][..<colon], sides[1][sides[1].index(after: colon)...])
    }
}
