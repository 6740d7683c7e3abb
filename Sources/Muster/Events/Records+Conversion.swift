package import Cluster
package import MusterAPI
package import SWIM

extension MemberRecordState {
    /// The same state in the API.
    package init(_ state: MemberState) {
        self =
            switch state {
            case .alive: .alive
            case .suspect: .suspect
            case .dead: .dead
            case .left: .left
            }
    }
}

extension MemberBrokerState {
    /// The same state in the API.
    package init(_ state: MemberView.BrokerState) {
        self =
            switch state {
            case .up: .up
            case .down: .down
            case .unknown: .unknown
            case .noBroker: .noBroker
            }
    }
}

extension EventRecord.Change {
    init(_ kind: MembershipEvent.Kind) {
        self =
            switch kind {
            case .joined: .joined
            case .suspected: .suspected
            case .refuted: .refuted
            case .died: .died
            case .left: .left
            case .updated: .updated
            case .forgotten: .forgotten
            case .nameConflict: .nameConflict
            }
    }
}

extension EventRecord.Member {
    /// A member without its tags and failure domains.
    package init(_ member: SWIM.Member) {
        self.init(
            id: member.id.description, name: member.name, address: member.endpoint.description,
            state: MemberRecordState(member.state), incarnation: member.incarnation.description)
    }

    init(_ member: SWIM.Member, labels: Edition.Labels?) {
        self.init(member)
        (domain, tags) = (labels?.domain, labels?.tags)
    }
}

extension NodeAttributes {
    /// The tags by their keys. The local configuration has no key twice, but another member's may have: the last wins.
    package var tagsByKey: [String: String] {
        Dictionary(tags.map { ($0.key, $0.value) }) { _, last in last }
    }
}

extension ClusterView {
    /// The names of the members, and of brokers without an agent.
    package var names: [MemberID: String] {
        let pairs = members.map { ($0.member.id, $0.member.name) } + strangers.map { ($0.member, $0.name) }
        return Dictionary(pairs) { first, _ in first }
    }
}
