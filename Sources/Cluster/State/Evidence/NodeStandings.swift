import SWIM

/// The standings of all members, as one node knows them now. The coordinator has the same in its ``Roster``.
struct NodeStandings: BrokerEvidence {
    private var standings: [MemberID: NodeStanding] = [:]
    let members: [MemberID]
    private let agentless: AgentlessBrokers
    /// Changes whenever a replica's condition may change without a new report.
    private(set) var digest: UInt64 = 0
    /// Whether any member's agent can ask its broker.
    private(set) var isAnySpeaking = false

    init(_ members: [(id: MemberID, standing: NodeStanding)], agentless: AgentlessBrokers = AgentlessBrokers()) {
        (self.members, self.agentless) = (members.map(\.id), agentless)
        standings.reserveCapacity(members.count)
        for (id, own) in members {
            standings[id] = own
            if own.isSpeaking { isAnySpeaking = true }
            let states = UInt64(own.agent?.rawValue ?? .max) << 4 | UInt64(own.state.rawValue) << 1
            let flags = states | (own.hasReportedAll ? 1 : 0) | (own.isSlow && !own.isSpeaking ? 1 << 12 : 0)
            digest &+= RandomGenerator.mix(id.high ^ RandomGenerator.mix(id.low &+ (own.firstVersion | flags)))
        }
        for id in agentless.seen { digest &+= RandomGenerator.mix(id.low) }
    }

    func standing(of id: MemberID) -> NodeStanding {
        standings[id] ?? NodeStanding(agent: nil, isSeen: agentless.isSeen(id))
    }

    /// The same with what brokers say of each other.
    func noting(_ contacts: ContactTally, of some: [MemberID]? = nil) -> NodeStandings {
        var result = self
        for id in some ?? members { result.standings[id]?.note(contacts.contact(of: id, by: self)) }
        return result
    }
}

extension NodeStandings {
    /// - Complexity: O(members)
    init(_ membership: borrowing Membership, _ state: ReplicatedState, _ agentless: AgentlessBrokers) {
        var members: [(id: MemberID, standing: NodeStanding)] = []
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot) else { continue }
            var standing = NodeStanding(member, in: state, agentless)
            standing.isRemoved = member.state == .left && membership.isRemoved(at: slot)
            members.append((member.id, standing))
        }
        self.init(members, agentless: agentless)
    }
}
