/// One look at all servers, from any host. It needs only the user of the system account, and no tags.
struct Overview {
    let value: JSONValue

    init(_ servers: Servers) throws(Failure) {
        let connection = try servers.system()
        let own = connection.name
        let listsConsumers = try Census(.totals, through: connection).consumerCount <= Lookout.mostConsumers
        let detail: Census.Detail = listsConsumers ? .consumers : .streams()
        var names = ServerNames()
        var census = try Census(detail, through: connection)
        names.meet(census)
        var streams = StreamGroup.all(in: census, own: own, names: &names)
        // Only a second listing tells a replica that is behind from one to which messages are on their way.
        if !streams.values.allSatisfy(\.isWhole) {
            servers.host.sleep(for: .milliseconds(100))
            census = try Census(detail, through: connection)
            names.meet(census)
            streams = StreamGroup.all(in: census, own: own, names: &names, ends: streams.mapValues(\.end))
        }
        guard !census.reports.isEmpty else { throw Failure("no server has JetStream") }
        let meta = WatchedGroup.meta(in: census, own: own, known: [], names: &names)
        let consumers = WatchedGroup.consumers(
            in: census, own: own, isForAll: true, users: servers.users, names: &names)
        let unseen =
            Self.unseen(beside: meta, in: census)
            + (listsConsumers ? [] : ["the consumers, which have more than \(Lookout.mostConsumers) replicas"])
        let nodes = census.ordered.map { ($0.name, Self.facts(of: $0)) }
        value = [
            "node": .text(own), "relays": true, "cluster": JSONValue(census.cluster(of: connection)),
            "groups": .array(streams.keys.sorted().compactMap { streams[$0]?.value(key: $0, contract: 3) }),
            "watched": .array(((meta.map { [$0] } ?? []) + consumers).map(\.value)),
            "unseen": .texts(unseen).only(if: !unseen.isEmpty),
            "overview": ["broker": .text("NATS \(connection.greeting.version)"), "nodes": .object(nodes)],
        ]
    }

    /// Only a server's own host can measure its disk. So the room is that of `max_file_store`.
    private static func facts(of report: ServerReport) -> JSONValue {
        [
            "rack": JSONValue(report.rack), "tags": .texts(Set(report.tags).sorted()),
            "room": report.store.map { ["capacity": .number($0.capacity), "free": .number($0.free)] } ?? .absent,
        ]
    }

    /// Each server lists only its own replicas.
    private static func unseen(beside meta: WatchedGroup?, in census: Census) -> [String] {
        let size = census.reports.values.map(\.metaSize).max() ?? 0
        let silent = max(size, UInt64(meta?.group.members.count ?? 0)) > census.reports.count
        return silent ? ["streams and consumers whose replicas are all on servers that do not answer"] : []
    }
}
