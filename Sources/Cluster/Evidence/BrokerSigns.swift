import SWIM

/// What is known of one node's agent and broker, apart from single replicas.
struct BrokerSigns: Hashable, Codable {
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
    var state: MemberState?
    /// Reports with a lower version are from an earlier run of the agent.
    var firstVersion: UInt64 = 0
    /// Whether its agent reports that the broker does not answer.
    var isAbsent = false
    /// Whether its agent is missing, and other brokers see that its broker is healthy.
    var isSeen = false
    /// Whether its agent hears only the answers to its own packets.
    var isDeaf = false
    var contact = Contact.untold
    /// Whether its broker has an alarm.
    var isAlarmed = false

    var isPresent: Bool { state?.isPresent ?? false }

    /// Whether its agent is there and can ask its broker.
    var isSpeaking: Bool { isPresent && !isAbsent }

    /// Whether its broker is gone beside a living agent. If other brokers reach it, only the agent's way to it has
    /// failed.
    var isBrokerGone: Bool {
        guard isPresent else { return false }
        return isAbsent ? contact != .reached || Mutant.takesAdaptersForBrokers.isActive : contact == .unreached
    }

    /// Whether its broker can take a replica or a lead.
    var canTake: Bool {
        guard !Mutant.takesAgentsForBrokers.isActive else { return isPresent }
        return isSpeaking && contact != .unreached && !isAlarmed && (!isDeaf || Mutant.fillsTheDeaf.isActive)
    }
}

extension BrokerSigns {
    /// The signs of a member, without ``contact``.
    init(_ member: Member, in state: ReplicatedState, _ agentless: AgentlessBrokers) {
        self.state = member.state
        firstVersion = ReplicatedState.firstVersion(bootEpoch: member.incarnation.bootEpoch)
        guard isPresent else {
            isSeen = agentless.isSeen(member.id)
            return
        }
        isAbsent = state.isBrokerAbsent(member.id)
        let troubles = state.attributes(of: member.id)?.troubles
        (isDeaf, isAlarmed) = (troubles?.isDeaf ?? false, troubles?.isAlarmed ?? false)
    }
}
