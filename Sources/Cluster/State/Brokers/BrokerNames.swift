package import SWIM

/// Translates between members and the names that a broker uses for its nodes. The agents tell each other these names.
struct BrokerNames: Equatable, Codable {
    /// What is known of a member.
    struct Candidate {
        var member: Member
        /// The name of its broker; nil if it has not published one.
        var broker: String?
        /// Its failure domains, from the outermost inwards.
        var domain: [String] = []
    }

    /// The member that counts for each broker, in the order of the brokers' names.
    private(set) var known: [BrokerIdentity] = []
    /// The brokers of the members, in the order of the identities.
    private var brokers: [BrokerIdentity] = []

    init() {}

    /// Builds the translation.
    ///
    /// If several members have the same broker, the present one wins, then the newest. For example, a host that
    /// returned with an empty disk is a new member, but its broker has kept its name.
    ///
    /// - Parameter remembered: earlier names, for members that are no longer known. The first ones win.
    init(_ candidates: [Candidate], remembered: [BrokerIdentity]) {
        func rank(_ candidate: Candidate) -> (Int, Incarnation, MemberID) {
            (candidate.member.state.isPresent ? 1 : 0, candidate.member.incarnation, candidate.member.id)
        }
        var (names, ids): (Set<String>, Set<MemberID>) = ([], [])
        for candidate in candidates.sorted(by: { rank($0) > rank($1) }) {
            guard let name = candidate.broker else { continue }
            let identity = BrokerIdentity(name: name, member: candidate.member.id)
            ids.insert(identity.member)
            brokers.append(identity)
            if names.insert(name).inserted { known.append(identity) }
        }
        // A remembered name is not used for a member that now has another one.
        for identity in remembered where !names.contains(identity.name) && ids.insert(identity.member).inserted {
            names.insert(identity.name)
            known.append(identity)
            brokers.append(identity)
        }
        known.sort { $0.name < $1.name }
        brokers.sort { $0.member < $1.member }
    }

    /// The member whose broker has this name; nil if it is unknown.
    subscript(name: String) -> MemberID? { known.element(name, sortedBy: \.name)?.member }

    /// The name of a member's broker.
    func name(of id: MemberID) -> String? { brokers.element(id, sortedBy: \.member)?.name }
}

/// A broker's own name, and the member beside it.
package struct BrokerIdentity: Hashable, Codable, Sendable {
    package var name: String
    package var member: MemberID

    package init(name: String, member: MemberID) {
        self.name = name
        self.member = member
    }
}

extension BrokerIdentity {
    /// Stands for a broker that no agent reports as its own, so that its groups can be shown.
    init(stranger name: String) {
        self.init(name: name, member: MemberID(high: 0, low: name.digest))
    }
}
