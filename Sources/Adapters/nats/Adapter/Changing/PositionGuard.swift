/// The last check before a server leaves a stream without handing its consumers over. NATS would create a durable consumer
/// that only this server has again, without its position.
struct PositionGuard {
    let key: GroupKey
    let going: String
    /// The request's `acceptsLoss`.
    let acceptance: JSON

    /// Why the server must not be removed; nil if it may be.
    func objection(in batch: ChangeBatch) throws(Failure) -> Outcome? {
        guard !acceptance.isTrue else { return nil }
        guard let account = try batch.account(key.account) else {
            return batch.servers.noUser(of: key.account, to: "tell whether \(going) has a consumer's only replica")
        }
        let info: JSON = try account.ask(Subject.info(key))
        guard !info["error"].exists else { return Outcome(info) }
        guard info["state"]["consumer_count"].number != 0 else { return nil }
        let census: Census = try batch.consumerCensus(dead: going)
        let others = RaftView(info["cluster"], of: "").peers.map { batch.name(of: $0) }.filter {
            census.reports[$0] == nil
        }
        let search = ConsumerSearch(key: key, absent: Set(others + [going]).sorted(), census: census)
        let unreached = try batch.findings(of: search).filter {
            $0.holders.contains(going) && !isCleared($0, by: census)
        }
        let names: [String] = runningConsumers(in: census) + unreached.map { $0.name ?? "one that cannot be listed" }
        guard let first = names.first else { return nil }
        let advice = census.reports[going] == nil ? "start \(going)" : Advice.restart(going)
        return .refused("removing \(going) would erase the position of a consumer (\(first)): \(advice)")
    }

    /// The durable consumers that only this server has, if it runs although its replica of the stream has stopped.
    private func runningConsumers(in census: Census) -> [String] {
        let own = census.reports[going]?.consumers.filter {
            $0.key.account == key.account && $0.key.stream == key.stream
        }
        return (own ?? [:]).filter { $0.value.peers.isEmpty || $0.value.wants == 1 }.compactMap(\.key.consumer).sorted()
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
