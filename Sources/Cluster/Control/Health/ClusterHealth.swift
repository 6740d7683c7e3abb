import Placement
import SWIM

/// The one list of what is wrong with a cluster, as one node sees it.
///
/// `muster health`, `muster plan wait` and the metrics put it into words, and the simulator holds it against its truth.
package struct ClusterHealth {
    package let partitions: PartitionTally
    /// The faults of brokers, members, groups and the plan, in this order.
    package private(set) var faults: [ClusterFault] = []
    /// The members that do not answer and are missed.
    private(set) var missing: [Member] = []
    /// Whether nothing is wrong, and nothing is unknown.
    package var isGreen: Bool { faults.isEmpty }

    /// - Parameter tally: that of the view, if it is at hand.
    /// - Complexity: O(members + replicas)
    package init(_ view: ClusterView, words: BrokerWords = BrokerWords(), tally: PartitionTally? = nil) {
        partitions = tally ?? PartitionTally(view)
        noteBrokers(of: view)
        noteMembers(of: view)
        noteGroups(of: view, in: words)
        notePlan(of: view)
    }

    // MARK: - Brokers

    private mutating func noteBrokers(of view: ClusterView) {
        let present = view.members.filter { $0.member.state.isPresent }
        let answering = present.filter { !$0.isBrokerAbsent }
        let absent = present.filter(\.isBrokerAbsent)
        // Its polls time out, but no leader misses it.
        let slow = absent.filter { $0.troubles.isSlow && partitions.unreached[$0.member.id] == nil }
        note(.brokerSilent, of: absent.map(\.member).filter { !slow.map(\.member).contains($0) }.map(\.name))
        note(.reportAwaited, of: answering.filter(\.isReportFormer).map(\.member.name))
        noteUnreached(on: answering.map(\.member), of: view)
        for kind in BrokerComplaint.Kind.allCases {
            noteComplaints(kind, of: kind == .overduePoll ? answering + slow : answering)
        }
        if partitions.leaderless == 0 {
            note(.leadersMissed, of: answering.filter(\.troubles.missesLeaders).map(\.member.name))
        }
        note(.memberDeaf, of: present.filter(\.troubles.isDeaf).map(\.member.name))
        note(.noAgent, of: view.strangers.map(\.name))
        // Usually the brokers without an agent are the reason, and they are named.
        guard view.strangers.isEmpty else { return }
        note(.groupsUnreported, of: present.filter { $0.troubles.unreported > 0 }.map(\.member.name))
    }

    /// The network is blamed only if nothing shows that a broker is connected.
    private mutating func noteUnreached(on members: [Member], of view: ClusterView) {
        var cutOff: [String] = []
        for member in members {
            guard let (first, count) = partitions.unreached[member.id] else { continue }
            if view.connectedBrokers.contains(member.id) {
                faults.append(.replicasDown(node: member.name, first: first, count: count))
            } else {
                cutOff.append(member.name)
            }
        }
        note(.brokerUnreached, of: cutOff)
    }

    /// Many nodes may say the same, so one stands for the others.
    private mutating func noteComplaints(_ kind: BrokerComplaint.Kind, of members: [MemberView]) {
        let complaints = members.compactMap { member in
            member.troubles.complaints.first { $0.kind == kind }.map { (node: member.member.name, complaint: $0) }
        }
        guard let first = complaints.first else { return }
        faults.append(.complaint(first.complaint, nodes: complaints.map(\.node)))
    }

    private mutating func note(_ kind: ClusterFault.OfNodes, of nodes: [String]) {
        if !nodes.isEmpty { faults.append(.nodes(kind, nodes)) }
    }

    // MARK: - Members

    private mutating func noteMembers(of view: ClusterView) {
        let presentNames = Set(view.members.lazy.filter { $0.member.state.isPresent }.map(\.member.name))
        let needed = view.members.filter { !$0.isWrittenOff || view.voters.contains($0.member.name) }
        missing = needed.map(\.member).filter { member in
            switch member.state {
            case .alive: false
            case .suspect: true
            // A dead member is not missed if its host was installed again.
            case .dead: !presentNames.contains(member.name) || partitions.away.contains(member.id)
            case .left: partitions.away.contains(member.id)
            }
        }
        if !missing.isEmpty || !partitions.away.isEmpty {
            faults.append(.membersMissing(missing.map(\.name)))
        } else if view.comparingFor > 0 {
            faults.append(.memberReturned)
        }
        let unseen = view.unseenVoters
        if !unseen.isEmpty { faults.append(.unknownVoters(unseen)) }
        if view.isCatchingUp { faults.append(.catchingUp) }
        if view.members.first?.member.state == .left { faults.append(.leaving) }
    }

    // MARK: - Groups and the plan

    private mutating func noteGroups(of view: ClusterView, in words: BrokerWords) {
        let lagging = view.members.lazy.map(\.member).filter { [partitions] in partitions.lagging.contains($0.id) }
        let counts: [(ClusterFault.OfGroups, Int)] = [
            (.noLeader, partitions.leaderless - partitions.leaderUnknown), (.belowMinimum, partitions.belowMinimum),
            (.noMajority, partitions.withoutMajority), (.underReplicated, partitions.underReplicated),
            (.leaderUnknown, partitions.leaderUnknown),
        ]
        for (kind, count) in counts where count > 0 {
            faults.append(.groups(kind, count: count, lagging: lagging.map(\.name), words))
        }
    }

    private mutating func notePlan(of view: ClusterView) {
        for hold in view.coordination.holds where hold.isTrouble {
            faults.append(.held(hold.reason))
        }
        if view.coordination.coordinator == nil, !view.voters.isEmpty, !view.coordination.isHandingOver {
            faults.append(.uncoordinated)
        }
        if let refusal = view.plan?.refused.first {
            faults.append(
                .cannotPlace("cannot place \(refusal.partition): \(refusal.reason.text)"))
        }
    }
}

extension ClusterView {
    /// The voters that no member was ever named after. Empty while no other member is present that could know them.
    package var unseenVoters: [String] {
        guard members.count(where: \.member.state.isPresent) > 1 else { return [] }
        return voters.filter { name in !members.contains { $0.member.name == name } }
    }
}
