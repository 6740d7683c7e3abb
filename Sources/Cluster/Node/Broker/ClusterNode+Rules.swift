import Placement
package import SWIM

/// Tells the other members what the local broker says about its node.
extension ClusterNode {
    /// Handles the rules that a broker which was written for Muster has sent with its last report.
    package mutating func announce(_ rules: BrokerRules, at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.announceRules(rules), at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        let facts = takeFacts(from: rules, at: now)
        var rules = rules
        // Members of 0.8.0 cannot read of a stop, and must not trust the broker's report either.
        if rules.isStopped, commonVersion < ProtocolVersion.acceptance { rules.overdueSeconds = 1 }
        complain(of: rules.complaints, at: now, into: &effects) { $0.facts = facts }
        endInput(at: now, into: &effects)
    }

    /// The complaints as every member can read them.
    func readable(_ complaints: [BrokerComplaint]) -> [BrokerComplaint] {
        complaints.compactMap { $0.readable(inVersion: commonVersion) }
    }

    /// The node's failure domains: those of its settings, or else its broker's rack.
    var domain: [String] {
        guard configuration.attributes.domain.isEmpty else { return configuration.attributes.domain }
        return polledBroker?.rack.map { [DomainName.fitting($0)] } ?? []
    }

    /// Handles the broker's rules after the report of its replicas, and returns what the node publishes of them. A
    /// capacity in its settings overrides the broker's room.
    mutating func takeFacts(from rules: BrokerRules, at now: Instant) -> BrokerFacts {
        if let run = rules.run { brokerRun = run.digest }
        // A broker that does not tell its room this time has not got more.
        if let room = rules.room {
            roomWatch.note(room, held: diskKeeper?.heldBytes ?? replication.hostedBytes, at: now)
        }
        let isOverridden = configuration.attributes.capacity != nil
        return BrokerFacts(
            room: isOverridden ? nil : roomWatch.room, rack: polledBroker?.rack, cluster: rules.cluster?.digest,
            tags: rules.tags)
    }

    /// Whether a broker belongs to another cluster than those of the other members: at least as many present members
    /// agree on another identity as on its own.
    ///
    /// - Complexity: O(members)
    func isOfOtherCluster(_ rules: BrokerRules) -> Bool {
        guard let own = rules.cluster?.digest else { return false }
        var counts = [own: 1]
        var largestOther = 0
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot), member.state.isPresent, member.id != local,
                let cluster = replication.state.attributes(of: member.id)?.facts.cluster
            else { continue }
            counts[cluster, default: 0] += 1
            if cluster != own { largestOther = max(largestOther, counts[cluster] ?? 0) }
        }
        return largestOther >= counts[own] ?? 1
    }
}
