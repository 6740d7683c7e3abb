import Placement
import SWIM

extension ClusterView {
    /// What an operator can do about each fault and hold, the most urgent first.
    ///
    /// - Complexity: O(members + holds + refusals)
    package func remedies(for health: ClusterHealth) -> [Remedy] {
        let advisor = Advisor(self, health)
        let all =
            coordination.holds.flatMap(advisor.remedies) + health.faults.flatMap(advisor.remedies)
            + warnings.compactMap(advisor.remedy)
        var seen: Set<Remedy> = []
        return all.filter { advisor.isAccepted($0.action) && seen.insert($0).inserted }
    }

    fileprivate var isCoordinated: Bool { coordination.coordinator != nil && coordination.quorumLost == nil }

    /// Whether `muster voters set` would be accepted now.
    func accepts(voters names: [String], isForced: Bool) -> Bool {
        guard !isCatchingUp, isForced || (isCoordinated && nextVoters == nil) else { return false }
        let running = members.filter(\.member.state.isPresent)
        let chosen = running.filter { names.contains($0.member.name) }
        guard isForced || act != .never || chosen.contains(where: { $0.attributes?.shared.act == .never }) else {
            return false
        }
        return chosen.allSatisfy { $0.member.state == .alive }
            && running.allSatisfy { $0.protocolVersion ?? 0 >= ProtocolVersion.standing }
    }
}

/// Chooses remedies by what one node sees.
private struct Advisor {
    private let view: ClusterView
    private let voters: VoterStanding
    /// The members whose agents are missed.
    private let absent: [Member]
    /// Those of them that still have replicas.
    private let holders: Set<MemberID>
    /// The nodes whose agents are missing while their brokers run.
    private let agentless: [String]
    /// The nodes that `plan confirm` would give up.
    private let missingBrokers: [String]

    init(_ view: ClusterView, _ health: ClusterHealth) {
        func nodes(heldBy rule: String) -> [String] {
            view.coordination.holds.compactMap {
                if case .node(let name) = $0.subject, $0.rule == rule { name } else { nil }
            }
        }
        let agentless = nodes(heldBy: "agent-missing")
        let missing = health.missing.map(\.name) + nodes(heldBy: "recover-delay") + nodes(heldBy: "broker-silent")
        self.view = view
        self.agentless = agentless
        voters = VoterStanding(view)
        absent = health.missing
        holders = health.partitions.away
        // The command goes by what this node knows now, and the coordinator's holds may be older.
        let running = view.members.filter { view.runningBrokers.contains($0.member.id) }.map(\.member.name)
        let excused = DiagnosisMutant.confirmsRunningBrokers.isActive ? agentless : agentless + running
        missingBrokers = Set(missing).subtracting(excused).sorted()
    }

    /// Whether the cluster still waits for its first majority: no epoch is known, and the missing voters never joined.
    private var isForming: Bool {
        voters.spare < 0 && view.coordination.epoch == 0 && view.coordination.promisedEpoch == 0
            && voters.absent.allSatisfy { name in !view.members.contains { $0.member.name == name } }
    }

    /// Whether the node would accept a command now, with the effect that its remedy states.
    func isAccepted(_ action: Remedy.Action) -> Bool {
        guard !DiagnosisMutant.recommendsRefusedCommands.isActive else { return true }
        switch action {
        case .manual: return true
        case .confirm:
            // A confirmation does not give up a member that is only suspect.
            let isEarly = absent.contains { $0.state == .suspect && missingBrokers.contains($0.name) }
            guard !isEarly || DiagnosisMutant.confirmsSuspects.isActive else { return false }
            return view.isCoordinated && view.act != .never && !missingBrokers.isEmpty
        case .remove(let node): return (view.isCoordinated || view.voters.isEmpty) && !voters.needs(node)
        case .uncordon(let node): return view.members.contains { $0.member.name == node && $0.scheduling != .up }
        case .resume: return view.isResumable
        case .setVoters(let names, let isForced): return view.accepts(voters: names, isForced: isForced)
        }
    }

    func remedies(for hold: HoldView) -> [Remedy] {
        func manual(_ text: String) -> [Remedy] { [Remedy(hold.rule, .manual(text))] }
        switch (hold.rule, hold.subject) {
        case ("paused", _), ("rolled-back", _), ("rolling-back", _), ("cancelled", _):
            return [Remedy(hold.rule, .resume)]
        case ("mass-failure", _) where !agentless.isEmpty:
            // No confirmation covers a broker that runs.
            return manual("start the agent on \(NameList(agentless).text)")
        case ("mass-failure", _), ("unconfirmed-death", _), ("recover-delay", _):
            return [Remedy(hold.rule, .confirm, if: .lost(missingBrokers))]
        case ("no-quorum", _) where isForming:
            return manual("start the other voters: \(NameList(voters.absent).text)")
        case ("no-quorum", _):
            guard voters.spare < 0, let remedy = voters.remedy(hold.rule) else {
                return manual("check the voters' network and state directories")
            }
            return [remedy]
        case ("waiting-for-members", _) where hold.remaining == nil:
            return manual("start the missing members, or lower 'cluster.expected_members'")
        case ("invalid-input", _):
            return manual("fix the constraint or node setting that the planner reports")
        case ("successor-missing", .node(let node)):
            let successors = view.members.compactMap { member -> String? in
                if member.member.name == node, case .replaced(let successor) = member.scheduling {
                    successor
                } else {
                    nil
                }
            }
            return [Remedy(hold.rule, .uncordon(node), if: .lost(successors))]
        case ("target-refused", _): return manual("fix the cause that the broker reports")
        default: return []
        }
    }

    func remedies(for fault: ClusterFault) -> [Remedy] {
        let rule = fault.reason.rule
        switch rule {
        case "member-missing":
            let present = Set(view.members.lazy.filter(\.member.state.isPresent).map(\.member.name))
            let stopped = absent.map(\.name).filter { !present.contains($0) }
            let start = stopped.isEmpty ? [] : [Remedy(rule, .manual("start \(NameList(stopped).text)"))]
            return start + absent.filter { $0.state == .dead && !holders.contains($0.id) }.compactMap(retirement)
        case "unknown-voter" where isForming: return []
        case "unknown-voter": return voters.change().map { [Remedy(rule, $0, if: .lost(voters.absent))] } ?? []
        case "cannot-place":
            return Set(view.plan?.refused.map(\.reason.rule) ?? []).sorted().map {
                Remedy($0, .manual(Self.advice(forUnplaced: $0)))
            }
        case "under-replicated" where view.act == .never:
            return [Remedy(rule, .manual("set placement.act to on-events on the voters, so that Muster repairs"))]
        case "below-minimum": return [Remedy(rule, .manual("start the missing brokers, or lower min.insync.replicas"))]
        // The warnings about a broker end with what to do.
        default: return fault.nodes.isEmpty ? [] : [Remedy(rule, .manual(fault.reason.text))]
        }
    }

    func remedy(for warning: Reason) -> Remedy? {
        switch warning.rule {
        case "another-balancer": Remedy(warning.rule, .resume, if: .otherBalancerOff)
        case "voters-share-a-rack": voters.remedy(warning.rule)
        default: nil
        }
    }

    /// The next step to forget a dead member without replicas. A voter is replaced first, or it would still be missed.
    private func retirement(of member: Member) -> Remedy? {
        guard voters.voters.contains(member.name) else {
            return Remedy("member-missing", .remove(member.name), if: .lost([member.name]))
        }
        return voters.change().map { Remedy("member-missing", $0, if: .lost(voters.absent)) }
    }

    private static func advice(forUnplaced rule: String) -> String {
        switch rule {
        case "no-live-replica", "replicas-lost", "maybe-created", "no-complete-replica",
            Coordinator.withoutMajorityRule:
            "start the nodes that hold the missing replicas; if they are lost, recover or recreate the topic"
        case "created-twice": "delete one of the two sets of replicas with the broker's tools"
        case Coordinator.unmanagedRule: "add the topic to placement.manage, or move it with the broker's tools"
        case "exclusion-blocked", "pin-unmet": "relax the topic's constraints, or add a node that meets them"
        case "rollback-impossible": "resume plans, and make the remaining changes by command"
        default: "add a node, free some capacity, or uncordon a node"
        }
    }
}
