/// Whether a member's broker serves. That is independent of the state of its agent.
public enum MemberBrokerState: String, Hashable, Codable, Sendable, CaseIterable {
    /// The broker answers its agent, or other brokers reach it.
    case up
    /// The agent has seen the broker stop, or neither the agent nor other brokers reach it.
    case down
    /// Nobody can tell, or the witnesses disagree.
    case unknown
    /// The member has no broker.
    case noBroker = "none"
}
