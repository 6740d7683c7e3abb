/// Finds the unreplicated streams that a write error has stopped.
///
/// Such a stream takes no message until its server restarts, but `JSZ` shows it as before. Only `HEALTHZ` tells: on a
/// single server since 2.14, and in a cluster since 2.14.10 and 2.15.3.
struct WriteErrors {
    /// How long an answer is used. The server checks all of its streams and consumers for it.
    private static let lifetime: Duration = .seconds(10)
    private static let patience: Duration = .seconds(1)

    /// By server, its stopped streams in order.
    private var stopped: [String: [GroupKey]] = [:]
    private var askedAt: Duration?

    /// The alarm of a server; nil if none of its streams is known to have stopped.
    func alarm(of server: String) -> String? {
        guard let keys = stopped[server], let first = keys.first else { return nil }
        let name = String(first.parts.joined(separator: "/").asOneLine.unicodeScalars.prefix(40))
        return "a write error has stopped \(name)\(keys.count > 1 ? " and \(keys.count - 1) more" : "") until a restart"
    }

    /// Asks the servers that have unreplicated streams, if that is due. An answer stands until the next one.
    mutating func update(of reports: [ServerReport], through connection: Connection, at now: Duration) {
        guard askedAt.map({ now - $0 >= Self.lifetime }) ?? true else { return }
        let asked = reports.filter { $0.tellsWriteErrors && $0.streams.values.contains { $0.wants == 1 } }
        stopped = stopped.filter { name, _ in asked.contains { $0.name == name } }
        guard !asked.isEmpty else { return }
        askedAt = now
        let question: JSONValue = ["details": true]
        let answers = try? connection.ask(
            each: asked.map { (Subject.server($0.id, "HEALTHZ"), question) }, within: Self.patience)
        for (report, answer) in zip(asked, answers ?? []) {
            guard let health = answer?["data"], health.exists else { continue }
            let errors = Array(health["errors"].elements)
            // A server that is not current with the meta group does not check its streams.
            guard !errors.contains(where: { $0["type"].text == "JETSTREAM" }) else { continue }
            stopped[report.name] = errors.compactMap(Self.stream).filter { report.streams[$0]?.wants == 1 }.sorted()
        }
    }

    private static func stream(stoppedBy error: JSON) -> GroupKey? {
        guard error["type"].text == "STREAM", error["error"].text?.contains("write error: ") == true,
            let account = error["account"].text, let stream = error["stream"].text
        else { return nil }
        return GroupKey(account: account, stream: stream)
    }
}
