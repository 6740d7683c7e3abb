import SWIM

/// The signs of all members, as one node knows them now. The coordinator has the same in its ``Roster``.
struct MemberSigns: BrokerEvidence {
    private var signs: [MemberID: BrokerSigns] = [:]
    private let agentless: AgentlessBrokers
    /// Changes whenever a replica's condition may change without a new report.
    private(set) var digest: UInt64 = 0
    /// Whether any member's agent can ask its broker.
    private(set) var isAnySpeaking = false

    init(_ members: [(id: MemberID, signs: BrokerSigns)], agentless: AgentlessBrokers = AgentlessBrokers()) {
        self.agentless = agentless
        signs.reserveCapacity(members.count)
        for (id, own) in members {
            signs[id] = own
            if own.isSpeaking { isAnySpeaking = true }
            let flags = UInt64(own.state?.rawValue ?? .max) << 2 | (own.isAbsent ? 2 : 0) | (own.isSeen ? 1 : 0)
            digest &+= RandomGenerator.mix(id.high ^ RandomGenerator.mix(id.low &+ (own.firstVersion | flags)))
        }
        for id in agentless.seen { digest &+= RandomGenerator.mix(id.low) }
    }

    func signs(of id: MemberID) -> BrokerSigns { signs[id] ?? BrokerSigns(isSeen: agentless.isSeen(id)) }

    /// The same with what brokers say of each other.
    ///
    /// - Complexity: O(replicas)
    func withContacts(of members: [MemberID], in table: ReplicaTable) -> MemberSigns {
        let contacts = contacts(in: table)
        var result = self
        for id in members { result.signs[id]?.contact = contacts[id] ?? .untold }
        return result
    }
}

extension ClusterNode {
    /// What this node knows of each member's agent and broker.
    ///
    /// - Complexity: O(members)
    var memberSigns: MemberSigns {
        let (state, agentless) = (replication.state, witness.voterObservations.agentless)
        var members: [(id: MemberID, signs: BrokerSigns)] = []
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot) else { continue }
            members.append((member.id, BrokerSigns(member, in: state, agentless)))
        }
        return MemberSigns(members, agentless: agentless)
    }
}
