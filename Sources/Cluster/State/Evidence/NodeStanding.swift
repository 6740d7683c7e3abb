import SWIM

/// How one node is: its agent by gossip, and its broker by what that agent and the other brokers say.
struct NodeStanding: Hashable, Codable {
    /// Whether its broker is there.
    enum State: UInt8, Codable {
        /// It answers its agent.
        case serving
        /// It answers its agent, but no broker that shares a group with it reaches it.
        case cutOff
        /// It does not answer its agent, but other brokers reach it. Only the agent's way to it has failed.
        case unasked
        /// It does not answer its agent, and no other broker is known to reach it.
        case down
        /// Its agent is missing, and other brokers see it.
        case agentless
        /// Its agent is missing, and no other broker is known to see it.
        case away
    }

    /// What the brokers that share a group with a broker say of it.
    enum Contact: UInt8, Codable {
        /// Nothing.
        case untold
        /// At least one of them reaches it.
        case reached
        /// Some do not reach it, and none does.
        case unreached
    }

    /// The state of its agent; nil if the agent is not in the member list.
    let agent: MemberState?
    private(set) var state: State
    /// Reports with a lower version are from an earlier run of the agent.
    var firstVersion: UInt64 = 0
    /// Whether this run of its agent has reported all that the broker holds.
    var hasReportedAll = false
    /// Whether its agent hears only the answers to its own packets.
    var isDeaf = false
    /// Whether its broker has an alarm.
    var isAlarmed = false
    /// Whether the answers to its agent's polls are late.
    var isSlow: Bool = false
    /// Whether its agent has seen its broker stop. The last report of a broker that was written for Muster outlasts that.
    var isStopped: Bool = false
    /// Whether an operator has removed it. Only ``NodeStandings`` notes this.
    var isRemoved = false

    /// - Parameters:
    ///   - answersAgent: whether the broker answers its agent. It counts only while the agent is present.
    ///   - isSeen: whether other brokers see the broker. It counts only while the agent is missing.
    init(agent: MemberState?, answersAgent: Bool = true, isSeen: Bool = false) {
        self.agent = agent
        if agent?.isPresent == true {
            state = answersAgent ? .serving : .down
        } else {
            state = isSeen ? .agentless : .away
        }
    }

    /// Adds what the other brokers say.
    mutating func note(_ contact: Contact) {
        assert(state != .cutOff && state != .unasked, "the contact is noted once")
        switch (state, contact) {
        case (.serving, .unreached): state = .cutOff
        case (.down, .reached): state = .unasked
        default: break
        }
    }

    /// Whether its agent is there.
    var isPresent: Bool { state != .agentless && state != .away }

    /// Whether its agent is there and can ask its broker.
    var isSpeaking: Bool { state == .serving || state == .cutOff }

    /// Whether its reports still count, although they may be out of date. No move or stop may rest on them.
    var isInDoubt: Bool {
        (isSlow || isStopped) && isSpeaking
    }

    /// Whether a group that its agent does not report is not on its broker.
    var knowsItsGroups: Bool { isSpeaking && hasReportedAll }

    /// Whether its broker is gone beside a living agent.
    var isBrokerGone: Bool { state == .down || state == .cutOff }

    /// Whether its broker can take a replica or a lead.
    var canTake: Bool {
        state == .serving && !isAlarmed && !isDeaf
    }

    /// The best that any of its replicas can be, whatever a report or a look says.
    var bestCondition: ReplicaCondition {
        switch state {
        case .down, .unasked, .cutOff: .unreached
        // The whole host may have died, and its broker's peers take a while to notice.
        case .serving: agent == .suspect ? .unknown : .inSync
        case .agentless, .away: .inSync
        }
    }
}

extension NodeStanding {
    /// The standing of a member, without what other brokers say while its agent is there.
    init(_ member: Member, in state: ReplicatedState, _ agentless: AgentlessBrokers) {
        self.init(
            agent: member.state, answersAgent: !state.isBrokerAbsent(member.id), isSeen: agentless.isSeen(member.id))
        firstVersion = ReplicatedState.firstVersion(bootEpoch: member.incarnation.bootEpoch)
        guard isPresent else { return }
        hasReportedAll = state.hasFullReport(of: member.id) && !state.isReportFormer(of: member)
        let troubles = state.attributes(of: member.id)?.troubles
        (isDeaf, isAlarmed) = (troubles?.isDeaf ?? false, troubles?.isAlarmed ?? false)
        (isSlow, isStopped) = (troubles?.isSlow ?? false, troubles?.isStopped ?? false)
    }
}
