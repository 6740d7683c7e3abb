/// One look at all servers, from any host. It needs only the user of the system account, and no tags.
struct Overview {
    /// The least time between the two listings that show the traffic.
    private static let trafficSpan = Duration.seconds(1)

    let value: JSONValue

    init(_ servers: Servers, contract: UInt64) throws(Failure) {
        let connection = try servers.system()
        let own = connection.name
        let listsConsumers = try Census(.totals, through: connection).consumerCount <= Lookout.mostConsumers
        let detail: Census.Detail = listsConsumers ? .consumers : .streams()
        var names = ServerNames()
        let start = servers.host.now
        var census = try Census(detail, through: connection)
        names.meet(census.reports.keys)
        var streams = StreamGroup.all(in: census, own: own, names: &names)
        // Only a second listing tells a replica that is behind from one to which messages are on their way.
        servers.host.sleep(for: Self.trafficSpan)
        let (first, led, span) = (census, streams.filter { $0.value.group.leader != nil }, servers.host.now - start)
        census = try Census(detail, through: connection)
        names.meet(census.reports.keys)
        streams = StreamGroup.all(in: census, own: own, names: &names, ends: streams.mapValues(\.end))
        for key in led.keys where streams[key]?.group.leader != nil {
            streams[key]?.traffic = Self.traffic(of: key, from: first, to: census, in: span)
        }
        guard !census.reports.isEmpty else { throw Failure("no server has JetStream") }
        var limits = Limits()
        let limited = limits.mark(&streams, by: census, servers: servers, greeting: connection.greeting)
        let meta = WatchedGroup.meta(in: census, own: own, known: [], names: &names)
        let consumers = WatchedGroup.consumers(in: census, own: own, users: servers.users, names: &names)
        var offline = OfflineStreams()
        let watched = consumers + offline.groups(besides: Set(streams.keys), of: census, meta: meta, servers: servers)
        let unseen =
            Self.unseen(beside: meta, in: census)
            + (listsConsumers ? [] : ["the consumers, which have more than \(Lookout.mostConsumers) replicas"])
        var errors = WriteErrors()
        errors.update(of: census.ordered, through: connection, at: servers.host.now)
        let nodes = census.ordered.map { ($0.name, Self.facts(of: $0, in: census, alarm: errors.alarm(of: $0.name))) }
        value = [
            "node": .text(own), "relays": true, "cluster": JSONValue(census.cluster(of: connection)),
            "groups": .array(streams.keys.sorted().compactMap { streams[$0]?.value(key: $0, isForAgent: false) }),
            "limits": limited, "unsafeMoves": census.unsafeMoves(contract: contract),
            "watched": .array(((meta.map { [$0] } ?? []) + watched).map(\.value)),
            "unseen": .texts(unseen).only(if: !unseen.isEmpty),
            "overview": ["broker": .text("NATS \(connection.greeting.version)"), "nodes": .object(nodes)],
        ]
    }

    /// The bytes per second that were written to a stream between two listings.
    private static func traffic(of key: GroupKey, from first: Census, to second: Census, in span: Duration) -> UInt64 {
        var counter = WriteCounter()
        for census in [first, second] { counter.note(census.copies(of: key)) }
        let milliseconds = UInt64(max(span, trafficSpan) / .milliseconds(1))
        return milliseconds.dividingFullWidth(counter.total.multipliedFullWidth(by: 1000)).quotient
    }

    /// Only a server's own host can measure its disk. So the room is that of `max_file_store`.
    private static func facts(of report: ServerReport, in census: Census, alarm: String?) -> JSONValue {
        [
            "alarms": alarm.map { .texts([$0]) } ?? .absent,
            "rack": JSONValue(report.rack), "tags": .texts(census.tags(of: report)),
            "room": report.store.map { ["capacity": .number($0.capacity), "free": .number($0.free)] } ?? .absent,
        ]
    }

    /// Each server lists only its own replicas.
    private static func unseen(beside meta: WatchedGroup?, in census: Census) -> [String] {
        let size = census.reports.values.map(\.metaSize).max() ?? 0
        let silent = max(size, UInt64(meta?.group.members.count ?? 0)) > census.reports.count
        return silent ? ["streams and consumers whose replicas are all on unresponsive servers"] : []
    }
}
