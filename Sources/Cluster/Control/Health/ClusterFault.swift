package import Placement

/// Something that is wrong, or not known. A cluster is healthy while there is none.
///
/// No switch over it has a default, here or in `Advisor`. So a new fault compiles only with a code, a text, a severity and
/// a remedy.
package enum ClusterFault: Hashable, Sendable {
    /// What is at fault.
    package enum Subject: String, Sendable {
        /// The agent that judges.
        case agent
        /// A broker, or the way to it.
        case broker
        /// A member of the gossip.
        case member
        /// A group that Muster moves or watches.
        case group
        /// The coordinator or its plan.
        case plan
    }

    /// What is wrong with the broker or the agent of a node.
    package enum OfNodes: String, RuleCode {
        case brokerSilent = "broker-silent"
        case reportAwaited = "report-awaited"
        case brokerUnreached = "broker-unreached"
        case leadersMissed = "leaders-missed"
        case memberDeaf = "member-deaf"
        case noAgent = "no-agent"
        case groupsUnreported = "groups-unreported"
    }

    /// What a group lacks.
    package enum OfGroups: String, RuleCode {
        case noLeader = "no-leader"
        case belowMinimum = "below-minimum"
        case noMajority = "no-majority"
        case underReplicated = "under-replicated"
        case leaderUnknown = "leader-unknown"
    }

    /// The words of all other faults.
    enum Code: String, RuleCode {
        case replicaDown = "replica-down"
        case memberMissing = "member-missing"
        case memberReturned = "member-returned"
        case unknownVoter = "unknown-voter"
        case catchingUp = "catching-up"
        case leaving
        case notReady = "not-ready"
        case brokerNotReporting = "broker-not-reporting"
        case uncoordinated
        case cannotPlace = "cannot-place"
    }

    case nodes(OfNodes, [String])
    /// Single replicas do not respond, although other brokers reach theirs.
    case replicasDown(node: String, first: PartitionID, count: Int)
    /// The complaint of the first of some nodes, which stands for theirs.
    case complaint(BrokerComplaint, nodes: [String])
    case groups(OfGroups, count: Int, lagging: [String], BrokerWords)
    /// Without names: replicas are on a member that this node does not know.
    case membersMissing([String])
    case memberReturned
    /// This is as bad as a dead voter: the majority can lose one member less.
    case unknownVoters([String])
    case catchingUp
    case leaving
    case notReady(String)
    case brokerNotReporting(String)
    /// A hold that shows trouble.
    case held(Reason)
    case uncoordinated
    case cannotPlace(String)

    /// The fault for programs and people.
    package var reason: Reason {
        switch self {
        case .nodes(let kind, let nodes): kind.reason(kind.text(about: NameList(nodes).text))
        case .replicasDown(let node, let first, let count):
            Code.replicaDown.reason(
                "the replica of \(first) on \(node) is not responding to its leader, although that broker is running"
                    + (count > 1 ? " (and \(count - 1) more there)" : ""))
        case .complaint(let complaint, let nodes):
            complaint.kind.reason(complaint.sentence(about: nodes.first ?? "", others: nodes.count - 1))
        case .groups(let kind, let count, let lagging, let words):
            kind.reason("\(words.groups(count)) \(kind.text(lagging: NameList(lagging), in: words))")
        case .membersMissing([]): Code.memberMissing.reason("some replicas are on an unknown member")
        case .membersMissing(let names): Code.memberMissing.reason("no response from \(NameList(names).text)")
        case .memberReturned:
            Code.memberReturned.reason("an unreachable member has just returned; the agents are resynchronizing")
        case .unknownVoters(let names): Code.unknownVoter.reason("the voter \(NameList(names).text) has never joined")
        case .catchingUp: Code.catchingUp.reason("just started, and still syncing the cluster state")
        case .leaving: Code.leaving.reason("the node is leaving")
        case .notReady(let text): Code.notReady.reason(text)
        case .brokerNotReporting(let text): Code.brokerNotReporting.reason(text)
        case .held(let reason): reason
        case .uncoordinated: Code.uncoordinated.reason("there is no coordinator")
        case .cannotPlace(let text): Code.cannotPlace.reason(text)
        }
    }

    package var subject: Subject {
        switch self {
        case .nodes, .replicasDown, .memberReturned: .broker
        case .complaint(let complaint, _): complaint.kind.isAboutGroup ? .group : .broker
        case .groups: .group
        case .membersMissing, .unknownVoters: .member
        case .catchingUp, .leaving, .notReady, .brokerNotReporting: .agent
        case .held, .uncoordinated, .cannotPlace: .plan
        }
    }

    /// Whether it is told nowhere else: the counts of members and partitions and the holds tell the others.
    package var isWarning: Bool {
        switch self {
        case .nodes, .replicasDown, .complaint, .memberReturned: true
        case .groups, .membersMissing, .unknownVoters, .catchingUp, .leaving, .notReady, .brokerNotReporting, .held,
            .uncoordinated, .cannotPlace:
            false
        }
    }

    /// Whether a broker says that no waiting ends it.
    package var needsOperator: Bool {
        switch self {
        case .complaint(let complaint, _): complaint.kind.needsOperator
        case .nodes, .replicasDown, .groups, .membersMissing, .memberReturned, .unknownVoters, .catchingUp, .leaving,
            .notReady,
            .brokerNotReporting, .held, .uncoordinated, .cannotPlace:
            false
        }
    }

    /// The names of the nodes whose brokers or agents it is about.
    package var nodeNames: [String] {
        switch self {
        case .nodes(_, let nodes), .complaint(_, let nodes): nodes
        case .replicasDown(let node, _, _): [node]
        case .groups, .membersMissing, .memberReturned, .unknownVoters, .catchingUp, .leaving, .notReady,
            .brokerNotReporting, .held, .uncoordinated, .cannotPlace:
            []
        }
    }
}

extension ClusterFault.OfNodes {
    /// It ends with what to do.
    fileprivate func text(about nodes: String) -> String {
        switch self {
        case .brokerSilent:
            "the broker on \(nodes) is not responding to polls: check its log and disk space and start it, or run 'muster status' there"
        case .reportAwaited:
            "the agent of \(nodes) has restarted, and its broker has not reported yet: wait, or run 'muster status' there"
        case .brokerUnreached:
            "leaders cannot reach their replicas on \(nodes): check that broker and its network"
        case .leadersMissed:
            "the broker on \(nodes) reports leaderless partitions: look for a hung or isolated broker"
        case .memberDeaf:
            "\(nodes) receives only replies to its own packets, so it gets no new replicas: allow inbound UDP, or fix 'node.advertise'"
        case .noAgent:
            "no agent is running for \(nodes): start one; until then Muster does not change the partitions there"
        case .groupsUnreported:
            "the broker on \(nodes) has partitions that its agent cannot see or report: run 'muster status' there"
        }
    }
}

extension ClusterFault.OfGroups {
    fileprivate func text(lagging: NameList, in words: BrokerWords) -> String {
        switch self {
        case .noLeader: "without a leader"
        case .belowMinimum: "below \(words.minimum), so writes are refused"
        case .noMajority: "without a quorum, so writes are refused"
        case .underReplicated:
            "with too few replicas in sync" + (lagging.count == 0 ? "" : " (lagging on \(lagging.text))")
        case .leaderUnknown: "with no recent report from the leader"
        }
    }
}
