/// The streams and the consumers, encoded for the answer to a look. Later looks may use it again.
struct Listing {
    /// The servers that answered.
    let servers: Set<String>
    /// Whether the server beside the agent was about to end.
    let isLeaving: Bool
    /// The accounts of the streams with a replica on that server.
    let ownAccounts: Set<String>
    let streams: Set<GroupKey>
    /// The value of `groups`.
    let groups: JSONValue
    /// Elements of `watched`; nil if the consumers were not asked for.
    let consumers: [JSONValue]?
    /// The value of `limits`.
    let limits: JSONValue
    /// ``GroupRecovery/procedures``
    var procedures: [JSONValue] = []
    /// Further elements of `watched`, from ``OfflineConsumers``.
    var offlineConsumers: [JSONValue] = []

    private let taken: Duration
    /// The bytes of the servers' answers.
    private let size: Int
    private let isWhole: Bool

    init(
        streams: [GroupKey: StreamGroup], consumers: [WatchedGroup]?, limits: JSONValue, of census: Census,
        greeting: Greeting, taken: Duration
    ) {
        self.taken = taken
        self.limits = limits
        servers = Set(census.reports.keys)
        self.streams = Set(streams.keys)
        size = census.size
        isLeaving = greeting.isLeaving
        isWhole = streams.values.allSatisfy(\.isWhole) && consumers?.allSatisfy(\.group.isSettled) != false
        ownAccounts = Set(streams.lazy.filter { $0.value.group.members[greeting.name] != nil }.map(\.key.account))
        // Always in the same order: the agent reads only the groups that have changed.
        let ordered = streams.keys.sorted().compactMap { streams[$0]?.value(key: $0, isForAgent: true) }
        groups = .verbatim(JSONValue.array(ordered).encoded)
        self.consumers = consumers?.map { .verbatim($0.value.encoded) }
    }

    /// Until when it stands in for a new one: 5 s for each megabyte while nothing happens, otherwise a tenth of that, and
    /// never more than 10 s.
    func end(hasNews: Bool) -> Duration {
        taken + min(.seconds(10), .nanoseconds(size * (isWhole && !hasNews ? 5_000 : 500)))
    }
}
