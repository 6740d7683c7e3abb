import Cluster
import MusterAPI
import SWIM

/// A published view with an index of its members. All subscribers share it, and it is made only if there is one.
struct Edition: Sendable {
    /// What a member says of itself.
    struct Labels: Hashable, Sendable {
        var domain: [String]
        var tags: [String: String]
    }

    /// A member as the view shows it.
    struct Entry: Sendable {
        var member: Member
        /// Nil if they have not arrived.
        var labels: Labels?
        /// Whether the labels are those of the member's last process.
        var areLabelsCurrent: Bool
        /// Whether it seems to be gone, and its last labels may arrive at any moment.
        var areLabelsAwaited: Bool
        var isGoneForGood: Bool
        /// Nil while nothing shows whether it has a broker.
        var brokerState: MemberBrokerState?
    }

    let view: ClusterView
    /// Counts the node's views.
    let number: UInt64
    /// The revision of the member list that the view shows. Events are published before the view that shows them.
    let revision: UInt64
    /// Why its members may be wrong; nil if they are current.
    let staleness: Staleness?
    let members: [MemberID: Entry]
    /// The names of the members, and of brokers without an agent.
    let names: [MemberID: String]

    /// - Complexity: O(members)
    init(_ view: ClusterView, number: UInt64, revision: UInt64, staleness: Staleness? = nil) {
        (self.view, self.number, self.revision, self.staleness) = (view, number, revision, staleness)
        members = Dictionary(view.members.map { ($0.member.id, Entry($0)) }) { first, _ in first }
        // A broker may lead although its agent is no longer in the member list.
        let forgotten = view.agentlessBrokers.filter { !$0.node.isEmpty }.map { ($0.member, $0.node) }
        names = view.names.merging(forgotten) { listed, _ in listed }
    }
}

extension Edition.Entry {
    fileprivate init(_ view: MemberView) {
        // Without a version the attributes are only what the voters remember, which has no tags.
        let attributes = view.protocolVersion == nil ? nil : view.attributes
        self.init(
            member: view.member, labels: attributes.map { Edition.Labels(domain: $0.domain, tags: $0.tagsByKey) },
            areLabelsCurrent: view.areAttributesCurrent, areLabelsAwaited: view.areAttributesAwaited,
            isGoneForGood: view.isGoneForGood,
            brokerState: attributes == nil && view.brokerState == .unknown ? nil : MemberBrokerState(view.brokerState))
    }
}
