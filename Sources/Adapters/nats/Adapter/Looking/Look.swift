/// The answer to a look.
struct Look {
    private static let mostUnseen = 20

    let connection: Connection
    let servers: Servers
    let census: Census
    let listing: Listing
    let meta: WatchedGroup?
    var offline: [WatchedGroup] = []
    /// ``Limits/isRemovalUnsafe``
    var isRemovalUnsafe = false
    /// ``Quorums/areUnknown``
    var areQuorumsUnknown = false
    /// ``WriteErrors/alarm(of:)``
    var writeAlarm: String?

    /// The report of the server beside the agent; nil if it has no JetStream, or is about to end.
    private var own: ServerReport? { census.reports[connection.name] }

    func value(contract: UInt64) throws(Failure) -> JSONValue {
        let isLeaving = connection.greeting.isLeaving
        guard own != nil || isLeaving || listing.ownAccounts.isEmpty else {
            throw Failure(
                "JetStream is disabled on \(connection.name), which has replicas: free up or repair its disk, and restart \(connection.name)"
            )
        }
        var fields: [(String, JSONValue)] = [
            ("node", .text(connection.name)),
            ("groups", listing.groups),
            ("drained", isLeaving || own == nil ? true : .absent),
            ("unsafeMoves", census.unsafeMoves(contract: contract)),
            ("cancels", true), ("relays", true), ("showsAll", true), ("batch", .number(ChangeBatch.size)),
            ("limits", listing.limits),
            // A server makes a new ID at each start.
            ("run", JSONValue.text(connection.greeting.id).only(if: !connection.greeting.id.isEmpty)),
        ]
        fields += rules
        if connection.greeting.letsClientsChooseLeaders { fields.append(("takesOver", true)) }
        if let meta {
            let recovery = Recovery(
                census: census, meta: meta, greeting: connection.greeting, isRemovalUnsafe: isRemovalUnsafe)
            fields += [
                ("forgetEach", recovery.forgetEach), ("recovery", .array(listing.procedures + recovery.procedures)),
            ]
        }
        return .object(fields)
    }

    /// The keys that describe the server and its cluster.
    private var rules: [(String, JSONValue)] {
        let nodes = meta.flatMap { $0.group.leader == nil ? nil : $0.group.members.keys.sorted() }
        let watched =
            (meta.map { [$0.value] } ?? []) + (listing.consumers ?? []) + listing.offlineConsumers
            + offline.map(\.value)
        let (unseen, alarms) = (unseen, [alarm, writeAlarm].compactMap(\.self))
        return [
            ("checks", true),
            ("cluster", JSONValue(census.cluster(of: connection))),
            ("nodes", nodes.map(JSONValue.texts) ?? .absent),
            ("forget", meta == nil ? .absent : .text(Advice.remove(server: "{node}"))),
            ("rack", JSONValue(own?.rack)),
            ("tags", own.map { .texts(census.tags(of: $0)) } ?? .absent),
            ("room", room.map { ["capacity": .number($0.capacity), "free": .number($0.free)] } ?? .absent),
            ("alarms", .texts(alarms).only(if: !alarms.isEmpty)),
            ("unseen", .texts(unseen).only(if: !unseen.isEmpty)),
            ("watched", .array(watched)),
        ]
    }

    private var alarm: String? {
        if let own { return own.lacksNodeTag ? "missing tag \(own.nodeTag)" : nil }
        // NATS switches JetStream off when the disk is full. A server that never had it is not in the meta group.
        let isMissed = meta?.group.members.keys.contains(connection.name) ?? false
        return isMissed && !connection.greeting.isLeaving ? "JetStream is off" : nil
    }

    /// `max_file_store` or the disk, whichever is 85 % full first.
    private var room: Room? {
        let disk = connection.isLocal ? own?.storeDirectory.flatMap(servers.host.disk) : nil
        func spare(_ room: Room) -> UInt64 { room.free - min(room.free, room.capacity / 20 * 3) }
        return [own?.store, disk].compactMap(\.self).min { spare($0) < spare($1) }
    }

    private var unseen: [String] {
        var unseen = listing.ownAccounts.filter { servers.users.accounts[$0] == nil }.sorted()
            .map { "account \($0), which has no user" }
        if listing.consumers == nil, own?.consumerCount ?? 0 > 0 {
            unseen.insert("the consumers, which have more than \(Lookout.mostConsumers) replicas", at: 0)
        }
        if areQuorumsUnknown {
            unseen.insert("the quorum sizes of the Raft groups, because the server does not answer RAFTZ", at: 0)
        }
        guard unseen.count > Self.mostUnseen else { return unseen }
        let named = Self.mostUnseen - 1
        return unseen.prefix(named) + ["\(unseen.count - named) more accounts without a user"]
    }
}
