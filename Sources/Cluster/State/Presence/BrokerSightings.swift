import SWIM

/// The other brokers that the local broker sees, and what this node publishes about those whose agents are missing.
struct BrokerSightings: Codable {
    private struct Sighting: Codable {
        var member: MemberID
        var at: Instant
    }

    /// The most brokers.
    private static let largestCount = 1_024

    /// In the order of the identities, whether their agents are present or not.
    private var sightings: [Sighting] = []
    /// What was published last.
    private(set) var told: [AgentlessBroker] = []
    private var pages = IndexedPages(.agentlessPages)

    /// When the published data is out of date unless the broker reports before; nil if nothing is published.
    private(set) var deadline: Instant?

    /// The members whose brokers are seen, as far as the local broker has reported lately.
    func members(at now: Instant, lasting validity: Nanoseconds) -> [MemberID] {
        sightings.lazy.filter { $0.at + validity > now }.map(\.member)
    }

    /// Handles a report of the local broker.
    ///
    /// - Parameters:
    ///   - groups: ``ReplicaReport/seenBrokers`` of its groups.
    ///   - patience: how long a broker still counts as seen if reports do not name it any more. A busy follower is a
    ///     little behind now and then.
    mutating func update(from groups: some Sequence<[MemberID]>, patience: Nanoseconds, at now: Instant) {
        var isFound: Set<MemberID> = []
        var found: [Sighting] = []
        var last: [MemberID] = []
        // Most groups have the same members as the group before.
        for seen in groups where seen != last {
            last = seen
            for id in last where found.count < BrokerSightings.largestCount && isFound.insert(id).inserted {
                found.append(Sighting(member: id, at: now))
            }
        }
        for former in sightings where !isFound.contains(former.member) {
            if now - former.at < patience { found.append(former) }
        }
        found.sort { $0.member < $1.member }
        sightings = found
    }

    /// The local broker is gone, and sees no other one.
    mutating func removeAll() { sightings = [] }

    /// The pages with the brokers that run without their agents, if anything in them is new.
    ///
    /// - Parameters:
    ///   - brokers: in the order of their identities.
    ///   - validity: how long a report of the local broker is valid.
    ///   - lastVersion: the highest version that this node has made.
    ///   - force: all pages, because other members hold versions that this process has not made.
    mutating func takePages(
        of brokers: [AgentlessBroker], lasting validity: Nanoseconds, lastVersion: UInt64, force: Bool
    ) -> [Publication] {
        deadline = nil
        if brokers.contains(where: \.isSeen) {
            let isSeen = { (id: MemberID) in brokers.contains { $0.member == id && $0.isSeen } }
            deadline = sightings.lazy.filter { isSeen($0.member) }.map { $0.at + validity }.min()
        }
        guard brokers != told || force else { return [] }
        told = brokers
        let elements = brokers.map { PackedPages.Element(bytes: $0.bytes, meaning: $0.bytes) }
        return pages.update(elements, lastVersion: lastVersion, force: force)
    }

    /// Other members hold pages of an earlier run of this node.
    mutating func expectIndex() { pages.expectIndex() }
}

extension ReplicaReport {
    /// The other brokers that are known to run: those in sync, and those that are copying.
    var seenBrokers: [MemberID] {
        guard let behind = peers?.behind, !behind.isEmpty else { return inSync }
        return inSync + behind
    }
}
