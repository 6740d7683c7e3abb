/// The last check before a server leaves a stream. Unless it hands its consumers over, NATS creates a durable one that only
/// this server has again, without its position.
struct PositionGuard {
    let key: GroupKey
    let going: String
    /// The request's `acceptsLoss`.
    let acceptance: JSON

    /// Why the server must not be removed; nil if it may be.
    ///
    /// - Parameter removesPeer: ``ConsumerSearch/removesPeer``
    func objection(removesPeer: Bool, in batch: ChangeBatch) throws(Failure) -> Outcome? {
        guard !acceptance.isTrue else { return nil }
        guard let account = try batch.account(key.account) else {
            return batch.servers.noUser(of: key.account, to: "tell whether \(going) has a consumer's only replica")
        }
        let info: JSON = try account.ask(Subject.info(key))
        guard !info["error"].exists else { return Outcome(info) }
        guard info["state"]["consumer_count"].number != 0 else { return nil }
        let members: [String] = RaftView(info["cluster"], of: "").peers.map { batch.name(of: $0) }
        return try objection(besides: members, removesPeer: removesPeer, in: batch)
    }

    /// The same without a question to the stream, which only a leader answers at once.
    ///
    /// - Parameter members: the other members that may be absent.
    func objection(besides members: [String], removesPeer: Bool, in batch: ChangeBatch) throws(Failure) -> Outcome? {
        guard !acceptance.isTrue else { return nil }
        let census: Census = try batch.consumerCensus(dead: going)
        let others: [String] = members.filter { census.reports[$0] == nil }
        let search = ConsumerSearch(
            key: key, absent: Set(others + [going]).sorted(), census: census, removesPeer: removesPeer)
        let unreached = try batch.findings(of: search).filter {
            $0.holders.contains(going) && !isCleared($0, by: census)
        }
        // The server may run although its replica of the stream has stopped.
        let own: [String] = census.reports[going]?.unreplicatedConsumers(of: key).compactMap { $0["name"].text } ?? []
        let names: [String] = own + unreached.map { $0.name ?? "one that cannot be listed" }
        guard let first = names.first else { return nil }
        let advice = census.reports[going] == nil ? "start \(going)" : Advice.restart(going)
        return .refused("removing \(going) would erase the position of a consumer (\(first)): \(advice)")
    }

    /// Why a running server cannot hand its consumers over in a move; nil if it can.
    ///
    /// Before 2.14 a server begins its new replica of a consumer where the deliver policy points now. It keeps that position
    /// if the consumer has delivered nothing yet.
    func objection(toMoveTo target: ServerReport, in batch: ChangeBatch) throws(Failure) -> Outcome? {
        guard Greeting.isOlder(target.version, than: [2, 14]) else { return nil }
        let consumers: [JSON] = try batch.consumers(on: going, of: key.account)?.unreplicatedConsumers(of: key) ?? []
        let endangered: JSON? = consumers.first { consumer in
            consumer["config"]["deliver_policy"].text ?? "all" != "all"
                && consumer["delivered"]["consumer_seq"].number ?? 0 == 0
        }
        return endangered?["name"].text.map {
            .refused(
                "the unreplicated consumer \($0) could skip messages: upgrade NATS to 2.14, or recreate it with replicas"
            )
        }
    }

    /// Whether a consumer is ephemeral by the agent's last poll. Only the instance that polls has seen it before the crash.
    /// That poll knew of the crash, unless it was a moment ago.
    private func isCleared(_ finding: ConsumerSearch.Finding, by census: Census) -> Bool {
        guard acceptance.exists, finding.name != nil, !finding.isKnownDurable, census.reports[going] == nil else {
            return false
        }
        return census.metaPeer(going).map { $0.isSilent || $0.isOffline || !$0.hasJoined } ?? false
    }
}
