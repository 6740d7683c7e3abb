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
        warn("broker-silent", of: present.filter(\.isBrokerAbsent).map(\.member.name)) {
            "the broker on \($0) is not responding to polls: start it, or run 'muster status' there"
        }
        if !DiagnosisMutant.trustsRestartedAgents.isActive {
            warn("report-awaited", of: answering.filter(\.isReportFormer).map(\.member.name)) {
                "the agent of \($0) has restarted, and its broker has not reported yet: wait, or run 'muster status' there"
            }
        }
        let unreached = partitions.unreached
        warn("broker-unreached", of: answering.filter { unreached.contains($0.member.id) }.map(\.member.name)) {
            "leaders cannot reach their replicas on \($0): check that broker and its network"
        }
        for kind in BrokerComplaint.Kind.allCases { noteComplaints(kind, of: answering) }
        if partitions.leaderless == 0 {
            warn("leaders-missed", of: answering.filter(\.troubles.missesLeaders).map(\.member.name)) {
                "the broker on \($0) reports leaderless partitions: look for a hung or isolated broker"
            }
        }
        warn("member-deaf", of: present.filter(\.troubles.isDeaf).map(\.member.name)) {
            "\($0) receives only replies to its own packets, so it gets no new replicas: allow inbound UDP, or fix 'node.advertise'"
        }
        guard !DiagnosisMutant.takesSilenceForHealth.isActive else { return }
        warn("no-agent", of: view.strangers.map(\.name)) {
            "no agent is running for \($0): start one; until then Muster does not change the partitions there"
        }
        // Usually the brokers without an agent are the reason, and they are named.
        guard view.strangers.isEmpty else { return }
        warn("groups-unreported", of: present.filter { $0.troubles.unreported > 0 }.map(\.member.name)) {
            "the broker on \($0) has partitions that its agent cannot see or report: run 'muster status' there"
        }
    }

    /// Many nodes may say the same, so one stands for the others.
    private mutating func noteComplaints(_ kind: BrokerComplaint.Kind, of members: [MemberView]) {
        let complaints = members.compactMap { member in
            member.troubles.complaints.first { $0.kind == kind }.map { (node: member.member.name, complaint: $0) }
        }
        guard let first = complaints.first else { return }
        let text = first.complaint.sentence(about: first.node, others: complaints.count - 1)
        var fault = ClusterFault(kind.isAboutGroup ? .group : .broker, kind.rawValue, text)
        (fault.needsOperator, fault.nodes, fault.isWarning) = (kind.needsOperator, complaints.map(\.node), true)
        faults.append(fault)
    }

    private mutating func warn(_ rule: String, of nodes: [String], _ text: (String) -> String) {
        guard !nodes.isEmpty else { return }
        var fault = ClusterFault(.broker, rule, text(NameList(nodes).text))
        (fault.nodes, fault.isWarning) = (nodes, true)
        faults.append(fault)
    }

    // MARK: - Members

    private mutating func noteMembers(of view: ClusterView) {
        let presentNames = Set(view.members.lazy.filter { $0.member.state.isPresent }.map(\.member.name))
        missing = view.members.map(\.member).filter { member in
            switch member.state {
            case .alive: false
            case .suspect: true
            // A dead member is not missed if its host was installed again.
            case .dead: !presentNames.contains(member.name) || partitions.away.contains(member.id)
            case .left: partitions.away.contains(member.id)
            }
        }
        if !missing.isEmpty {
            faults.append(
                ClusterFault(.member, "member-missing", "no response from \(NameList(missing.map(\.name)).text)"))
        } else if !partitions.away.isEmpty {
            faults.append(ClusterFault(.member, "member-missing", "some replicas are on an unknown member"))
        } else if view.comparingFor > 0 {
            let text = "an unreachable member has just returned; the agents are resynchronizing"
            faults.append(ClusterFault(.broker, "member-returned", text))
            faults[faults.count - 1].isWarning = true
        }
        // This is as bad as a dead voter: the majority can lose one member less.
        let unseen = view.unseenVoters
        if !unseen.isEmpty {
            faults.append(ClusterFault(.member, "unknown-voter", "the voter \(NameList(unseen).text) has never joined"))
        }
        if view.isCatchingUp {
            faults.append(ClusterFault(.agent, "catching-up", "just started, and still syncing the cluster state"))
        }
        if view.members.first?.member.state == .left {
            faults.append(ClusterFault(.agent, "leaving", "the node is leaving"))
        }
    }

    // MARK: - Groups and the plan

    private mutating func noteGroups(of view: ClusterView, in words: BrokerWords) {
        let lagging = view.members.lazy.map(\.member).filter { [partitions] in partitions.lagging.contains($0.id) }
        let names = NameList(lagging.map(\.name))
        let behind = names.count == 0 ? "" : " (lagging on \(names.text))"
        let leaderless = partitions.leaderless - partitions.leaderUnknown
        let counts = [
            ("no-leader", leaderless, "without a leader"),
            ("below-minimum", partitions.belowMinimum, "below \(words.minimum), so writes are refused"),
            ("no-majority", partitions.withoutMajority, "without a quorum, so writes are refused"),
            ("under-replicated", partitions.underReplicated, "with too few replicas in sync\(behind)"),
            ("leader-unknown", partitions.leaderUnknown, "with no recent report from the leader"),
        ]
        for (rule, count, lack) in counts where count > 0 {
            faults.append(ClusterFault(.group, rule, "\(words.groups(count)) \(lack)"))
        }
    }

    private mutating func notePlan(of view: ClusterView) {
        for hold in view.coordination.holds where hold.isTrouble {
            faults.append(ClusterFault(.plan, hold.rule, hold.text))
        }
        if view.coordination.coordinator == nil, !view.voters.isEmpty, !view.coordination.isHandingOver {
            faults.append(ClusterFault(.plan, "uncoordinated", "there is no coordinator"))
        }
        if let refusal = view.plan?.refused.first {
            faults.append(
                ClusterFault(.plan, "cannot-place", "cannot place \(refusal.partition): \(refusal.reason.text)"))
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

extension HoldView {
    /// Whether it shows that something is wrong or not known yet. This is so if everything is held, unless an operator
    /// has ordered it or the members have just changed.
    package var isTrouble: Bool {
        subject == .cluster && !["paused", "rolled-back", "rolling-back", "cancelled", "stabilizing"].contains(rule)
    }
}

extension MemberView {
    /// What it says is wrong with it.
    var troubles: NodeAttributes.Troubles { attributes?.troubles ?? NodeAttributes.Troubles() }
}
