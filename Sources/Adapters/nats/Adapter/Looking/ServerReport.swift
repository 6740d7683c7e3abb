/// What one server says about its JetStream, in its answer to `JSZ`.
struct ServerReport {
    /// The server's replica of a stream.
    struct Stream {
        var raft: RaftView
        /// The sequence number of its last message.
        var end: UInt64
        /// How many messages up to ``end`` it does not hold; nil if each replica removes single messages by itself.
        var absent: UInt64?
        /// How many messages it holds, and their size.
        var messages: UInt64
        var bytes: UInt64
        var wants: UInt64
        var isMirror: Bool
        var isInMemory: Bool
        /// Its `max_bytes`; nil if it has none.
        var reserves: UInt64?
        /// When `max_age` removes its oldest message, in seconds since 1970; nil: never.
        var expiry: UInt64?
        /// The tags of the stream's placement, in lower case. One that begins with `!` excludes servers.
        var placement: [String]
        /// The cluster that its placement names.
        var cluster: String?
        /// The servers that it is being moved to. NATS says so since 2.15.
        var destination: [RaftView.Peer] = []
        /// Its members after a `peer-remove`, until the new one has joined the Raft group.
        var assigned: [RaftView.Peer] = []
        var configuration: JSON
        /// All its consumers on this server, if they are listed.
        var consumers: JSON

        var consumerNames: [String] { consumers.elements.compactMap { $0["name"].text } }

        init(_ stream: JSON, of server: String) {
            let (cluster, state, configuration) = (stream["cluster"], stream["state"], stream["config"])
            raft = RaftView(cluster, of: server)
            end = state["last_seq"].number ?? 0
            messages = state["messages"].number ?? 0
            let keepsOrder = configuration["retention"].text == "limits" && !configuration["allow_msg_ttl"].isTrue
            if let age = configuration["max_age"].number, age > 0, let first = state["first_ts"].text {
                expiry = Timestamp.seconds(of: first).map { $0 + age / 1_000_000_000 }
            }
            reserves = configuration["max_bytes"].number.flatMap { $0 == 0 ? nil : min($0, Limits.largest) }
            if keepsOrder { absent = end - min(end, messages) }
            bytes = state["bytes"].number ?? 0
            wants = configuration["num_replicas"].number ?? 1
            (self.configuration, consumers) = (configuration, stream["consumer_detail"])
            isMirror = configuration["mirror"].exists
            isInMemory = configuration["storage"].text == "memory"
            placement = configuration["placement"]["tags"].texts.map { $0.lowercased() }
            self.cluster = configuration["placement"]["cluster"].text.flatMap { $0.isEmpty ? nil : $0 }
            let desired: [RaftView.Peer] = cluster["desired"]["replicas"].elements.map(RaftView.Peer.init)
            if cluster["desired"]["origin"]["replicas"].number == wants {
                destination = desired
            } else if !cluster["desired"]["origin"].exists, desired.count == wants {
                assigned = desired
            }
        }
    }

    /// What a server or an account may store of one kind, and what it stores or reserves.
    struct Budget {
        var limit: UInt64
        var used: UInt64

        /// Nil if there is no limit. NATS writes that as -1, or as the largest number.
        init?(limit: JSON, used: JSON...) {
            guard let bytes = limit.number, (1...Limits.largest).contains(bytes) else { return nil }
            (self.limit, self.used) = (bytes, used.compactMap(\.number).max() ?? 0)
        }
    }

    /// An account's limits, and what it uses in the whole cluster.
    struct Account {
        var budgets: [Limits.Storage: Budget] = [:]
        /// Whether its limits depend on the number of replicas. Only its own users learn those.
        var hasTiers: Bool

        init(_ account: JSON) {
            budgets[.file] = Budget(limit: account["reserved_storage"], used: account["storage"])
            budgets[.memory] = Budget(limit: account["reserved_memory"], used: account["memory"])
            hasTiers = account["reserved_storage"].number == 0 && account["reserved_memory"].number == 0
        }
    }

    var name: String
    var id: String
    /// Whether, as the meta leader, it records the desired members of a stream. It then refuses a `peer-remove` if no
    /// server can take the replica. Before 2.15 it shrinks the stream.
    var plansMembership: Bool
    var version: String
    /// The server's clock, in seconds since 1970.
    var time: UInt64?
    var budgets: [Limits.Storage: Budget] = [:]
    var accounts: [String: Account] = [:]
    var cluster: String?
    var domain: String?
    /// In lower case, as NATS compares them.
    var tags: [String]
    var hasJetStream: Bool
    /// JetStream's own group; nil for a server that runs alone.
    var meta: RaftView?
    /// How many members the meta group has, and how many of them must answer.
    var metaSize: UInt64
    var metaQuorum: UInt64
    /// `max_file_store`, and what is left of it.
    var store: Room?
    var storeDirectory: String?
    /// The start of the tags that must differ between the replicas of a stream.
    var uniqueTag: String?
    /// How many replicas of consumers it holds, whether or not they are listed.
    var consumerCount: UInt64
    var streams: [GroupKey: Stream] = [:]
    /// Without ephemeral consumers of one replica: their clients create them again on another server.
    var consumers: [GroupKey: RaftView] = [:]
    /// Those that ``consumers`` leaves out.
    var ephemeral: Set<GroupKey> = []

    /// Returns nil for an error, or an answer of no server.
    init?(_ answer: JSON) {
        let (server, data) = (answer["server"], answer["data"])
        guard let name = server["name"].text, data.exists else { return nil }
        self.name = name
        id = server["id"].text ?? ""
        version = server["ver"].text ?? ""
        plansMembership = !Greeting.isOlder(version, than: [2, 15])
        cluster = server["cluster"].text
        domain = server["domain"].text
        tags = server["tags"].texts.map { $0.lowercased() }
        hasJetStream = !data["disabled"].isTrue
        let (group, configuration) = (data["meta_cluster"], data["config"])
        meta = group.exists ? RaftView(group, of: name) : nil
        metaSize = group["cluster_size"].number ?? 0
        metaQuorum = group["quorum_needed"].number ?? metaSize / 2 + 1
        if let limit = configuration["max_storage"].number, limit > 0 {
            store = Room(capacity: limit, free: limit - min(limit, data["storage"].number ?? 0))
        }
        time = data["now"].text.flatMap(Timestamp.seconds)
        budgets[.file] = Budget(limit: configuration["max_storage"], used: data["storage"], data["reserved_storage"])
        budgets[.memory] = Budget(limit: configuration["max_memory"], used: data["memory"], data["reserved_memory"])
        storeDirectory = configuration["store_dir"].text
        uniqueTag = configuration["unique_tag"].text?.lowercased()
        consumerCount = data["consumers"].number ?? 0
        for account in data["account_details"].elements { add(account) }
    }

    private mutating func add(_ account: JSON) {
        guard let id = account["id"].text else { return }
        accounts[id] = Account(account)
        for stream in account["stream_detail"].elements {
            guard let title = stream["name"].text else { continue }
            streams[GroupKey(account: id, stream: title)] = Stream(stream, of: name)
            for consumer in stream["consumer_detail"].elements {
                var raft = RaftView(consumer["cluster"], of: name)
                raft.position = consumer["delivered"]["consumer_seq"].number ?? 0
                raft.position &+= consumer["ack_floor"]["consumer_seq"].number ?? 0
                raft.wants = [consumer, stream].lazy.compactMap { $0["config"]["num_replicas"].number }.first { $0 > 0 }
                guard let label = consumer["name"].text else { continue }
                let key = GroupKey(account: id, stream: title, consumer: label)
                if consumer["config"]["durable_name"].exists || !raft.peers.isEmpty {
                    consumers[key] = raft
                } else {
                    ephemeral.insert(key)
                }
            }
        }
    }

    /// A stream or a consumer as this server sees it. The meta group's key is nil.
    func view(of key: GroupKey?) -> RaftView? {
        guard let key else { return meta }
        return key.consumer == nil ? streams[key]?.raft : consumers[key]
    }

    /// The configuration of a stream or a consumer; nil if this server does not list it.
    func configuration(of key: GroupKey) -> JSON? {
        guard let name = key.consumer else { return streams[key]?.configuration }
        let consumers = streams[GroupKey(account: key.account, stream: key.stream)]?.consumers.elements
        return consumers?.first { $0["name"].text?.utf8.elementsEqual(name.utf8) == true }?["config"]
    }

    /// The durable consumers of a stream that have one replica, on this server.
    func unreplicatedConsumers(of key: GroupKey) -> [JSON] {
        (streams[key].map { Array($0.consumers.elements) } ?? []).filter { consumer in
            let own = GroupKey(account: key.account, stream: key.stream, consumer: consumer["name"].text)
            return consumer["config"]["durable_name"].exists
                && consumers[own].map { $0.peers.isEmpty || $0.wants == 1 } == true
        }
    }

    /// The tag by which a move names this server. Its bare name will do, because NATS expands no variable in a text.
    var nodeTag: String {
        let (bare, usual) = (name.lowercased(), "node:\(name)".lowercased())
        return tags.contains(bare) && !tags.contains(usual) ? bare : usual
    }

    /// Whether its `HEALTHZ` names an unreplicated stream that a write error has stopped.
    var tellsWriteErrors: Bool {
        let first: [Int] = meta == nil ? [2, 14] : plansMembership ? [2, 15, 3] : [2, 14, 10]
        return !Greeting.isOlder(version, than: first)
    }

    /// Whether no move can name this server.
    var lacksNodeTag: Bool { meta != nil && !tags.contains(nodeTag) }

    /// The first of a stream's placement tags that rules this server out. One that begins with `!` excludes servers.
    func unmetTag(among placement: [String]) -> String? {
        placement.first { tags.contains(String($0.lowercased().trimmingPrefix("!"))) == $0.hasPrefix("!") }
    }

    /// What follows `unique_tag` in one of its tags.
    var rack: String? {
        guard let uniqueTag, !uniqueTag.isEmpty, let tag = tags.first(where: { $0.hasPrefix(uniqueTag) }),
            tag != nodeTag, tag != uniqueTag
        else { return nil }
        return String(tag.dropFirst(uniqueTag.count))
    }
}
