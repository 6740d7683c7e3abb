/// What NATS limits apart from the bytes on a server's disk: reservations and memory of each server, and the use of each
/// account.
struct Limits {
    enum Storage {
        case file
        case memory

        /// The settings that limit it, for a server and for an account.
        var settings: (server: String, account: String) {
            self == .file ? ("max_file_store", "max_file") : ("max_memory_store", "max_mem")
        }
    }

    private typealias Budget = ServerReport.Budget

    /// The largest number of the contract.
    static let largest: UInt64 = 1 << 53 - 1
    /// How long an account's answer about its tiers is used.
    private static let lifetime = Duration.seconds(5)
    /// How long one listing waits for such answers.
    private static let patience = Duration.seconds(1)
    /// How long the last answer is used while the account gives no new one. Then no copy fits into its quota.
    private static let grace = Duration.seconds(60)

    /// An account's last answer to `INFO`.
    private struct Tiers {
        var answer: JSON?
        var answeredAt: Duration
        var askedAt: Duration

        var isStale: Bool { answer != nil && askedAt - answeredAt >= Limits.grace }
    }

    /// By account.
    private var tiers: [String: Tiers] = [:]

    /// Whether the removal of a server could stop the writes of an account, as of the last listing.
    private(set) var isRemovalUnsafe = false

    /// Gives each stream the names of its limits. Returns the value of `limits`.
    mutating func mark(
        _ streams: inout [GroupKey: StreamGroup], by census: Census, servers: Servers, greeting: Greeting,
        isFresh: Bool = true
    ) -> JSONValue {
        isRemovalUnsafe = false
        let reports = census.ordered
        askForTiers(in: reports, servers: servers, isFresh: isFresh)
        let removable = greeting.freesQuotaOfRemovedServers ? Self.deadServers(of: streams, by: census) : [:]
        var found: [String: [JSONValue]] = [:]
        for (key, stream) in streams {
            let storage: Storage = stream.isInMemory ? .memory : .file
            let tier = tiers[key.account] == nil ? "" : " for R\(stream.wants)"
            let (ofServers, ofAccount) = (
                storage.settings.server, "\(storage.settings.account)\(tier) of the account \(key.account.prefix(50))"
            )
            if found[ofAccount] == nil {
                let budget = budget(of: key.account, storage, replicas: stream.wants, in: reports)
                let isStale = tiers[key.account]?.isStale == true
                found[ofAccount] =
                    budget.map {
                        [Self.value(ofAccount: ofAccount, $0, isStale: isStale, removable: removable[key.account])]
                    } ?? []
                if budget != nil, !greeting.freesQuotaOfRemovedServers { isRemovalUnsafe = true }
            }
            // The room of its disk covers a stream in files that reserves nothing.
            let isLimited = stream.isInMemory || stream.reserves != nil
            if isLimited, found[ofServers] == nil {
                found[ofServers] = reports.compactMap { Self.value(ofServer: $0, storage) }
            }
            streams[key]?.limits = ([ofAccount] + (isLimited ? [ofServers] : [])).filter { found[$0]?.isEmpty == false }
        }
        let values = found.sorted { $0.key < $1.key }.flatMap(\.value)
        return JSONValue.array(values).only(if: !values.isEmpty)
    }

    /// By account: the first server that holds one of its replicas, and does not answer.
    private static func deadServers(of streams: [GroupKey: StreamGroup], by census: Census) -> [String: String] {
        var dead: [String: String] = [:]
        for (key, stream) in streams {
            for name in stream.group.members.keys where census.reports[name] == nil {
                dead[key.account] = min(name, dead[key.account] ?? name)
            }
        }
        return dead
    }

    /// Asks the accounts with the oldest answers first. If none comes, the last one stands for ``grace``.
    private mutating func askForTiers(in reports: [ServerReport], servers: Servers, isFresh: Bool) {
        let began = servers.host.now
        let tiered = Set(reports.flatMap { $0.streams.keys.map(\.account) }).filter { account in
            reports.contains { $0.accounts[account]?.hasTiers == true }
        }
        tiers = tiers.filter { tiered.contains($0.key) }
        let due = tiered.map { (at: tiers[$0]?.askedAt ?? began - Self.lifetime, account: $0) }.sorted { $0 < $1 }
        for (at, account) in due
        where (isFresh || began - at >= Self.lifetime) && servers.host.now - began < Self.patience {
            let answer = try? servers.account(account)?.ask(Subject.accountInfo, within: Self.patience)
            if answer?["tiers"].exists == true {
                tiers[account] = Tiers(answer: answer, answeredAt: began, askedAt: began)
            } else {
                tiers[account, default: Tiers(answeredAt: began, askedAt: began)].askedAt = began
            }
        }
    }

    private func budget(of account: String, _ storage: Storage, replicas: UInt64, in reports: [ServerReport]) -> Budget?
    {
        guard let answer = tiers[account]?.answer else {
            return reports.compactMap { $0.accounts[account]?.budgets[storage] }.max { $0.used < $1.used }
        }
        guard let tier = answer["tiers"].members.first(where: { $0.key == "R\(replicas)" })?.value else { return nil }
        var budget =
            storage == .file
            ? Budget(limit: tier["limits"]["max_storage"], used: tier["storage"])
            : Budget(limit: tier["limits"]["max_memory"], used: tier["memory"])
        // A tier's limit is that of one replica, and its use that of all.
        if let limit = budget?.limit { budget?.limit = min(limit * min(replicas, 64), Self.largest) }
        return budget
    }

    /// A twentieth stays free for what applications write during a copy.
    private static func value(ofAccount name: String, _ budget: Budget, isStale: Bool, removable: String?) -> JSONValue
    {
        let usable = isStale ? 0 : budget.limit - budget.limit / 20
        return [
            "name": .text(name), "capacity": .number(budget.limit), "free": .number(usable - min(usable, budget.used)),
            "remedy": .text(isStale ? Advice.checkAccount : Advice.raiseQuota(orRemove: removable)),
        ]
    }

    private static func value(ofServer report: ServerReport, _ storage: Storage) -> JSONValue? {
        guard let budget = report.budgets[storage] else { return nil }
        return [
            "name": .text(storage.settings.server), "node": .text(report.name), "capacity": .number(budget.limit),
            "free": .number(budget.limit - min(budget.limit, budget.used)),
            "remedy": "raise it, lower the max_bytes of streams, or add a server",
        ]
    }
}
