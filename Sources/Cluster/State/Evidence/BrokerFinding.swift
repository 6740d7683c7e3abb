import SWIM

extension MemberView {
    /// Whether a member's broker serves. That is independent of the state of its agent.
    public enum BrokerState: String, Hashable, Sendable, CaseIterable {
        /// It answers its agent, or other brokers reach it.
        case up
        /// Its agent has seen it stop, or neither its agent nor other brokers reach it.
        case down
        /// Nobody can tell, or the witnesses disagree.
        case unknown
        /// The member has no broker.
        case noBroker = "none"
    }
}

/// What the evidence says about a member's broker at one moment. ``BrokerStateWatch`` decides what is shown.
package struct BrokerFinding: Hashable, Sendable {
    /// Who can tell.
    enum Source {
        /// Its agent, with or without the other brokers.
        case agent
        /// Its agent has seen its connection close.
        case proof
        /// Only other brokers, because its agent is missing or has just restarted.
        case peers
        /// Nobody, for the same reason. Nothing speaks against the broker.
        case nobody
    }

    var state: MemberView.BrokerState = .unknown
    var source: Source = .agent
    var isAgentDead: Bool = false
}

extension BrokerFinding {
    /// - Parameter evidence: the standings, in which only agents speak that have reported since their start.
    init(_ member: Member, in state: ReplicatedState, _ agentless: AgentlessBrokers, _ evidence: CurrentEvidence) {
        self.init(isAgentDead: member.state == .dead)
        guard state.attributes(of: member.id)?.isBrokerless != true else {
            self.state = .noBroker
            return
        }
        let node = evidence.standings.standing(of: member.id)
        let (contact, isAbsent) = (
            state.partitions.contacts.contact(of: member.id, by: evidence), state.isBrokerAbsent(member.id)
        )
        if node.isStopped {
            (self.state, source) = (.down, .proof)
        } else if !node.isPresent || state.inventory(of: member.id) == nil || state.isReportFormer(of: member) {
            let isSeen = contact == .reached || contact == .untold && node.state == .agentless
            self.state = isSeen ? .up : contact == .unreached ? .down : .unknown
            source = self.state != .unknown || isAbsent || agentless.lostAt(member.id) != nil ? .peers : .nobody
        } else if contact == .unreached {
            // A broker that is only paused lets its polls time out, and one that is cut off still answers them.
            self.state = isAbsent && !node.isSlow ? .down : .unknown
        } else {
            self.state = contact == .reached || !isAbsent && !node.isSlow ? .up : .unknown
        }
    }
}

/// The standings without what an agent has reported before its restart, or about a broker that has stopped since.
struct CurrentEvidence: BrokerEvidence {
    let standings: NodeStandings

    func standing(of id: MemberID) -> NodeStanding {
        let node = standings.standing(of: id)
        return node.hasReportedAll && !node.isStopped ? node : NodeStanding(agent: node.agent, answersAgent: false)
    }
}
