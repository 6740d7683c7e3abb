package import Placement
import SWIM

/// Whether members, brokers and partitions are well, as one node sees them. `muster health` says yes only if they are.
package struct ClusterHealth {
    package let partitions: PartitionTally
    /// What is wrong with brokers and their agents, by name. A dead or suspect member is not listed here.
    package private(set) var faults: [Reason] = []
    /// Whether nothing is wrong, and nothing is unknown.
    package private(set) var isGreen: Bool

    /// - Complexity: O(members + replicas)
    package init(_ view: ClusterView) {
        partitions = PartitionTally(view)
        isGreen = false
        let present = view.members.filter { $0.member.state.isPresent }
        func names(_ isFaulty: (MemberView) -> Bool) -> NameList {
            NameList(present.filter(isFaulty).map(\.member.name))
        }
        note("broker-silent", names(\.isBrokerAbsent)) {
            "the broker of \($0) does not answer its agent: start it, or run 'muster status' there"
        }
        let unreached = partitions.unreached
        note("broker-unreached", names { !$0.isBrokerAbsent && unreached.contains($0.member.id) }) {
            "leaders do not reach their replicas on \($0): check the broker there and its network"
        }
        // Many nodes may say the same, so one of each kind stands for the others.
        for kind in BrokerComplaint.Kind.allCases {
            let complaints = present.filter { !$0.isBrokerAbsent }.compactMap { member in
                member.troubles.complaints.first { $0.kind == kind }?.sentence(about: member.member.name)
            }
            guard let first = complaints.first else { continue }
            let more = complaints.count > 1 ? " (and \(complaints.count - 1) more like it)" : ""
            faults.append(Reason(rule: kind.rawValue, text: first + more))
        }
        let isLeaderless = partitions.leaderless > 0
        note("leaders-missed", names { !isLeaderless && !$0.isBrokerAbsent && $0.troubles.missesLeaders }) {
            "the broker of \($0) shows groups without a leader: look for a broker that hangs or is cut off"
        }
        note("member-deaf", names(\.troubles.isDeaf)) {
            "only answers reach \($0), so no new replicas go there: allow incoming UDP, or correct 'node.advertise'"
        }
        if !Mutant.takesSilenceForHealth.isActive {
            note("no-agent", NameList(view.strangers.map(\.name))) {
                "no agent runs beside \($0): start one there; until then Muster leaves the groups of such brokers alone"
            }
            // Usually the brokers without an agent are the reason, and they are named.
            let isExplained = !view.strangers.isEmpty
            note("groups-unreported", names { !isExplained && $0.troubles.unreported > 0 }) {
                "the broker of \($0) has groups that its agent cannot see or cannot report: run 'muster status' there"
            }
        }
        let alive = Set(present.map(\.member.name))
        // A dead member is not missed if its host was installed again.
        let isMissing = view.members.contains {
            $0.member.state == .suspect || $0.member.state == .dead && !alive.contains($0.member.name)
        }
        if view.comparingFor > 0, !isMissing {
            let text = "a member was out of reach and has just returned; the agents are comparing what they know"
            faults.append(Reason(rule: "member-returned", text: text))
        }
        isGreen =
            faults.isEmpty && !view.isCatchingUp && partitions.underReplicated == 0 && partitions.leaderless == 0
            && partitions.away.isEmpty && !isMissing && view.members.first?.member.state != .left
    }

    private mutating func note(_ rule: String, _ names: NameList, _ text: (String) -> String) {
        if names.count > 0 { faults.append(Reason(rule: rule, text: text(names.text))) }
    }
}

extension MemberView {
    /// What it says is wrong with it.
    var troubles: NodeAttributes.Troubles { attributes?.troubles ?? NodeAttributes.Troubles() }
}
