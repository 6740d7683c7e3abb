package import SWIM

/// The one place that decides which state each member's broker has, for lists, events, metrics and the status page.
///
/// When an agent goes, the other brokers take a moment to tell what they see. Until then its broker keeps its state.
package struct BrokerStateWatch: Sendable {
    /// How long a broker stays up without any evidence once its agent is dead. Sightings take a round of gossip.
    private static let deathPatience: Nanoseconds = .seconds(3)
    /// How long a stop outweighs the word of other brokers. Kafka lists a crashed one as in sync for 9 s.
    private static let proofPatience: Nanoseconds = .seconds(15)

    private struct Record {
        var finding: BrokerFinding
        /// Since when the finding has been kept although its evidence is gone.
        var keptSince: Instant?
    }

    /// Never iterated.
    private var records: [MemberID: Record] = [:]
    /// When a state changes even if no evidence does.
    package private(set) var deadline: Instant?

    package init() {}

    /// Nil if the member was not in the last findings, or has no broker.
    package subscript(id: MemberID) -> MemberView.BrokerState? { records[id]?.finding.state }

    /// Gives the members of a view their brokers' states. Returns whether any has changed.
    package mutating func apply(to view: inout ClusterView, _ settings: ClusterConfiguration, at now: Instant) -> Bool {
        let hasChanged = update(view.members.lazy.map { ($0.member.id, $0.brokerFinding) }, settings, at: now)
        for index in view.members.indices {
            if let record = records[view.members[index].member.id] {
                view.members[index].brokerFinding = record.finding
            }
        }
        return hasChanged
    }

    /// Takes the findings about all members. Returns whether any state has changed.
    ///
    /// - Complexity: O(members)
    @discardableResult
    package mutating func update(
        _ findings: some Sequence<(MemberID, BrokerFinding)>, _ settings: ClusterConfiguration, at now: Instant
    ) -> Bool {
        var (next, hasChanged): ([MemberID: Record], Bool) = ([:], false)
        deadline = nil
        for (id, finding) in findings where finding.state != .noBroker {
            var record = Record(finding: finding)
            if let former = records[id], let patience = Self.patience(of: former.finding, after: finding, settings) {
                let since = former.keptSince ?? now
                if now < since + patience {
                    record = Record(finding: former.finding, keptSince: since)
                    deadline = Instant.earlier(deadline, since + patience)
                }
            }
            if record.finding.state != self[id] { hasChanged = true }
            next[id] = record
        }
        defer { records = next }
        return hasChanged || next.count != records.count
    }

    /// How long a former finding outlasts its evidence; nil if the new one counts at once.
    private static func patience(
        of former: BrokerFinding, after new: BrokerFinding, _ settings: ClusterConfiguration
    ) -> Nanoseconds? {
        if former.source == .proof, new.source == .peers || new.source == .nobody { return proofPatience }
        guard former.state == .up, new.source == .nobody else { return nil }
        return new.isAgentDead ? deathPatience : max(deathPatience, settings.startPatience)
    }
}
