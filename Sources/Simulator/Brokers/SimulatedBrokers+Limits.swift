import Cluster

extension Scenario.BrokerModel {
    /// Each replica reserves some bytes, and some nodes have a limit for these.
    struct Reservations: Hashable {
        var each: UInt64
        var limit: UInt64
        var nodes: [Int]
    }
}

/// The limits of foreign brokers apart from their disks, as NATS has them.
extension SimulatedBrokers {
    private static let (accountName, reservationsName) = ("the account's limit", "the limit of reservations")

    /// The names of the limits that each group counts against, sorted; nil if there are none.
    var limitNames: [String]? {
        let names = [
            model.account.map { _ in Self.accountName }, model.reservations.map { _ in Self.reservationsName },
        ]
        .compactMap(\.self)
        return names.isEmpty ? nil : names
    }

    /// What every broker tells of them.
    var limits: [BrokerLimit]? {
        guard limitNames != nil else { return nil }
        var limits: [BrokerLimit] = []
        if let limit = model.account {
            let used = groups.lazy.flatMap(\.replicas).reduce(0) { min($0 + $1.bytes, limit) }
            limits.append(BrokerLimit(name: Self.accountName, capacity: limit, free: limit - used, remedy: "raise it"))
        }
        guard let reservations = model.reservations else { return limits }
        return limits
            + reservations.nodes.map { node in
                BrokerLimit(
                    name: Self.reservationsName, node: names[node], capacity: reservations.limit,
                    free: unreserved(on: node, reservations))
            }
    }

    private func unreserved(on node: Int, _ reservations: Scenario.BrokerModel.Reservations) -> UInt64 {
        groups.reduce(reservations.limit) { free, group in
            group.replica(at: node) == nil ? free : free - min(free, max(reservations.each, group.size))
        }
    }

    /// The limit that one more replica of a group exceeds, once all copies are complete; nil if there is none.
    func limit(exceededOn node: Int, by index: Int) -> String? {
        let size = groups[index].size
        if let limit = model.account, groups.reduce(size, { $0 + $1.size * UInt64($1.replicas.count) }) > limit {
            return Self.accountName
        }
        guard let reservations = model.reservations, reservations.nodes.contains(node) else { return nil }
        return unreserved(on: node, reservations) < max(reservations.each, size) ? Self.reservationsName : nil
    }
}
