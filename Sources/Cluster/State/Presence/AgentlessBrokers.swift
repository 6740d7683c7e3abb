import SWIM

/// Brokers whose agents are missing, as all present members together know them.
///
/// A broker that another one sees is running. If it was seen and is not any more, it has been gone since that moment,
/// however long its agent has been missing.
struct AgentlessBrokers: Codable {
    private struct Record: Codable {
        var member: MemberID
        /// How many brokers see it.
        var sightings = 0
        /// When it was last seen; nil if it never was, or is now.
        var lostAt: Instant?
        var node = ""
        var name = ""
    }

    /// In the order of the identities.
    private var records: [Record] = []

    /// Whether no such broker is known.
    var isEmpty: Bool { records.isEmpty }

    private subscript(member: MemberID) -> Record? { records.element(member, sortedBy: \.member) }

    /// Replaces what is known. Returns whether a broker has come into sight or gone out of it.
    ///
    /// - Parameters:
    ///   - brokers: what the present members publish, in any order.
    ///   - isPresent: whether a member's agent is present. Then the agent itself reports on its broker.
    mutating func update(_ brokers: [AgentlessBroker], isPresent: (MemberID) -> Bool, at now: Instant) -> Bool {
        var found: [Record] = []
        for broker in brokers.sorted(by: { $0.member < $1.member }) where !isPresent(broker.member) {
            if found.last?.member != broker.member { found.append(Record(member: broker.member)) }
            if broker.isSeen { found[found.count - 1].sightings += 1 }
            if !broker.node.isEmpty { found[found.count - 1].node = broker.node }
            if !broker.name.isEmpty { found[found.count - 1].name = broker.name }
        }
        var hasChanged = false
        for index in found.indices {
            let former = self[found[index].member]
            if (former?.sightings ?? 0 > 0) != (found[index].sightings > 0) { hasChanged = true }
            if found[index].sightings == 0 {
                found[index].lostAt = former.flatMap { $0.sightings > 0 ? now : $0.lostAt }
            }
        }
        let isKnown = Set(found.map(\.member))
        for former in records where !isKnown.contains(former.member) && !isPresent(former.member) {
            guard former.sightings > 0 || former.lostAt != nil else { continue }
            if former.sightings > 0 { hasChanged = true }
            found.append(Record(member: former.member, lostAt: former.sightings > 0 ? now : former.lostAt))
        }
        found.sort { $0.member < $1.member }
        records = found
        return hasChanged
    }

    /// Whether a member's broker is running although its agent is missing.
    func isSeen(_ member: MemberID) -> Bool { sightings(of: member) > 0 }

    /// How many brokers see a member's broker.
    func sightings(of member: MemberID) -> Int { self[member]?.sightings ?? 0 }

    /// When a member's broker was last seen beside a missing agent; nil if it never was, or is now.
    func lostAt(_ member: MemberID) -> Instant? {
        self[member]?.lostAt
    }

    /// The members whose brokers are running although their agents are missing.
    var seen: [MemberID] { records.lazy.filter { $0.sightings > 0 }.map(\.member) }

    /// The members whose brokers were seen beside a missing agent, and are not any more.
    var lost: [MemberID] { records.lazy.filter { $0.lostAt != nil }.map(\.member) }

    /// The missing members with this name, including those that are not in the member list any more.
    func members(called node: String) -> [MemberID] { records.lazy.filter { $0.node == node }.map(\.member) }

    /// The brokers whose own names are known.
    var named: [AgentlessBroker] {
        records.lazy.filter { !$0.name.isEmpty }
            .map { AgentlessBroker($0.member, isSeen: $0.sightings > 0, node: $0.node, name: $0.name) }
    }
}
