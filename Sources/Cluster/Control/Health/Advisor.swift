import Placement
import SWIM

extension ClusterView {
    /// What an operator can do about each fault and hold, the most urgent first.
    ///
    /// - Complexity: O(members + holds + refusals)
    package func remedies(for health: ClusterHealth) -> [Remedy] {
        let advisor = Advisor(self, health)
        // A broker that is restarted on a full disk fails again.
        var all = advisor.fullDisks
        all += coordination.holds.flatMap(advisor.remedies) + health.faults.flatMap(advisor.remedies)
        all += recovery.map { Remedy($0) }
        all += warnings.compactMap(advisor.remedy) + advisor.lastSteps(after: health)
        // A restart loses transient messages, so a command that keeps them comes first.
        let hosts = all.filter { $0.shell != nil && $0.risk == nil && $0.restarts == nil }.map { $0.host ?? "" }
        all.removeAll { remedy in
            remedy.restarts.map { nodes in hosts.contains { nodes.isEmpty || nodes.contains($0) } } ?? false
        }
        var seen: Set<Remedy> = []
        return all.compactMap { $0.protecting(volatileGroups) }.filter {
            advisor.isAccepted($0.action) && seen.insert($0).inserted
        }
    }

    fileprivate var isCoordinated: Bool { coordination.coordinator != nil && coordination.quorumLost == nil }

    /// Whether `muster voters set` would be accepted now.
    func accepts(voters names: [String], isForced: Bool) -> Bool {
        guard !isCatchingUp, isForced || (isCoordinated && nextVoters == nil) else { return false }
        let chosen = members.filter { $0.member.state.isPresent && names.contains($0.member.name) }
        guard isForced || act != .never || chosen.contains(where: { $0.attributes?.shared.act == .never }) else {
            return false
        }
        return chosen.allSatisfy { $0.member.state == .alive }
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
        func nodes(heldBy code: HoldCode) -> [String] {
            view.coordination.holds.compactMap {
                if case .node(let name) = $0.subject, $0.code == code { name } else { nil }
            }
        }
        let agentless = nodes(heldBy: .agentMissing)
        let missing =
            health.missing.map(\.name) + nodes(heldBy: .recoverDelay) + nodes(heldBy: .brokerSilent)
            + view.unacceptedLoss.nodes
        self.view = view
        self.agentless = agentless
        voters = VoterStanding(view)
        absent = health.missing
        holders = health.partitions.away
        // The command goes by what this node knows now, and the coordinator's holds may be older.
        let running = view.members.filter { view.runningBrokers.contains($0.member.id) }.map(\.member.name)
        let excused = agentless + running
        missingBrokers = Set(missing).subtracting(excused).sorted()
    }

    /// Whether the cluster still waits for its first majority: no epoch is known, and the missing voters never joined.
    private var isForming: Bool {
        voters.spare < 0 && view.coordination.epoch == 0 && view.coordination.promisedEpoch == 0
            && voters.absent.allSatisfy { name in !view.members.contains { $0.member.name == name } }
    }

    private func hasOrder(_ node: String) -> Bool {
        view.directives.contains { order in
            switch order.directive {
            case .drain(node, _), .cordon(node), .maintenance(node, _), .replace(node, _): order.state != .void
            default: false
            }
        }
    }

    /// Whether no agent is missed, and all brokers answer.
    private var areAllRunning: Bool { absent.isEmpty && !view.members.contains(where: \.isBrokerAbsent) }

    /// Whether the node would accept a command now, with the effect that its remedy states.
    func isAccepted(_ action: Remedy.Action) -> Bool {
        switch action {
        case .manual: return true
        case .confirm, .confirmDataLoss:
            // It may give up this node's silent broker, too, so the condition has to name that.
            if let own = view.members.first, own.isBrokerAbsent, !missingBrokers.contains(own.member.name) {
                return false
            }
            // A confirmation does not give up a member that is only suspect.
            let isEarly = absent.contains { $0.state == .suspect && missingBrokers.contains($0.name) }
            guard !isEarly else { return false }
            return view.isCoordinated && view.act != .never && !missingBrokers.isEmpty
        case .remove(let node): return (view.isCoordinated || view.voters.isEmpty) && !voters.needs(node)
        case .uncordon(let node): return view.members.contains { $0.member.name == node && $0.scheduling != .up }
        case .resume: return view.isResumable
        case .setVoters(let names, let isForced): return view.accepts(voters: names, isForced: isForced)
        }
    }

    func remedies(for hold: HoldView) -> [Remedy] {
        func manual(_ text: String) -> [Remedy] { [Remedy(hold.rule, .manual(text))] }
        switch hold.code {
        case .paused, .rolledBack, .rollingBack, .cancelled:
            return [Remedy(hold.rule, .resume)]
        case .massFailure where !agentless.isEmpty:
            // No confirmation covers a broker that runs.
            return manual("start the agent on \(NameList(agentless).text)")
        case .massFailure, .unconfirmedDeath, .recoverDelay:
            return remedies(forLoss: hold.rule)
        case .noQuorum where isForming:
            return manual("start the other voters: \(NameList(voters.absent).text)")
        case .noQuorum:
            guard voters.spare < 0, let remedy = voters.remedy(hold.rule) else {
                return manual("check the voters' network and state directories")
            }
            return [remedy]
        case .waitingForMembers where hold.remaining == nil:
            return manual("start the missing members, or lower 'cluster.expected_members'")
        case .invalidInput:
            return manual("fix the constraint or node setting that the planner reports")
        case .successorMissing:
            guard case .node(let node) = hold.subject else { return [] }
            let successors = view.members.compactMap { member -> String? in
                if member.member.name == node, case .replaced(let successor) = member.scheduling {
                    successor
                } else {
                    nil
                }
            }
            return [Remedy(hold.rule, .uncordon(node), if: .lost(successors))]
        case .targetRefused: return manual("fix the cause that the broker reports")
        case .replicasArriving:
            guard case .node(let node) = hold.subject else { return [] }
            let advice = "exclude \(node) from the broker's own placement, or pause the applications that create them"
            return [Remedy(hold.rule, .manual(advice), on: node)]
        case .replicaStalled:
            guard case .node(let node) = hold.subject else { return [] }
            return [restart(of: node)]
        case .replicationStalled:
            return manual(
                "read the logs of both brokers, and check that the follower can reach the leader's replication port")
        case .leaderStalled:
            guard case .node(let node) = hold.subject else { return [] }
            let advice = "check that the other brokers can reach the replication port of \(node), and read its log"
            return [Remedy(hold.rule, .manual(advice), on: node)]
        case .progressUnknown:
            guard case .node(let node) = hold.subject else { return [] }
            let advice =
                "check with the broker's tools that \(node) receives data, and if it does not, restart that broker or drain it"
            return [Remedy(hold.rule, .manual(advice), on: node).restarting([node])]
        case .flapping:
            guard case .node(let node) = hold.subject else { return [] }
            let command: String = Remedy.Action.uncordon(node).commandLine ?? ""
            // The command would also end a drain or a cordon.
            let ending: String = hasOrder(node) ? "" : "; once it is fixed, '\(command)' ends the wait"
            let advice: String = "find the cause in the logs of \(node)" + ending
            return [Remedy(hold.rule, .manual(advice), on: node)]
        // These end by themselves, or a fault has their remedy.
        case .noCoordinator, .waitingForMembers, .stabilizing, .maintenance, .drainLate, .brokerSilent,
            .replicasUnreported, .targetAvoided, .agentMissing, nil:
            return []
        }
    }

    func remedies(for fault: ClusterFault) -> [Remedy] {
        let rule = fault.reason.rule
        switch fault {
        case .membersMissing:
            let present = Set(view.members.lazy.filter(\.member.state.isPresent).map(\.member.name))
            let stopped = absent.map(\.name).filter { !present.contains($0) }
            let start = stopped.isEmpty ? [] : [Remedy(rule, .manual("start \(NameList(stopped).text)"))]
            return start + absent.filter { $0.state == .dead && !holders.contains($0.id) }.compactMap(retirement)
        case .unknownVoters where isForming: return []
        case .unknownVoters: return voters.change().map { [Remedy(rule, $0, if: .lost(voters.absent))] } ?? []
        case .cannotPlace:
            return Set(view.plan?.refused.map(\.reason.rule) ?? []).sorted().flatMap { rule -> [Remedy] in
                let code = RefusalCode(rawValue: rule)
                if code == .dataLoss, !view.unacceptedLoss.data.isEmpty { return remedies(forLoss: rule) }
                return [Remedy(rule, .manual(advice(forUnplaced: code)))]
            }
        case .groups(.underReplicated, _, _, _) where view.act == .never:
            let advice = view.unsafeMoves.map { "start the missing brokers, because Muster repairs nothing: \($0)" }
            return [
                Remedy(rule, .manual(advice ?? "set placement.act to on-events on the voters, so that Muster repairs"))
            ]
        case .groups(.noLeader, _, _, _) where areAllRunning, .groups(.noMajority, _, _, _) where areAllRunning:
            let advice: String =
                "if this lasts, find the missing replicas with 'muster partitions list', and restart their brokers"
            return [Remedy(rule, .manual(advice + " one at a time")).restarting([])]
        case .groups(.belowMinimum, _, _, let words):
            return [Remedy(rule, .manual("start the missing brokers, or lower \(words.minimum)"))]
        case .replicasDown(let node, _, _): return [restart(of: node)]
        // The warnings about a broker end with what to do.
        case .nodes(_, let nodes):
            var remedy = Remedy(rule, .manual(fault.reason.text), on: nodes.first)
            remedy.nodes = nodes
            return [remedy]
        case .complaint(let complaint, let nodes):
            var remedy = Remedy(rule, .manual(fault.reason.text), on: nodes.first)
            // The command for a group has a condition that only its text states.
            if complaint.kind == .alarm { remedy.shell = complaint.remedy }
            // The node that reports a group's missing member is not that member.
            if complaint.advisesRestart { remedy.restarts = complaint.kind.isAboutGroup ? [] : nodes }
            return [remedy]
        // These follow from another fault, or from a hold.
        case .groups(.underReplicated, _, _, _), .groups(.noLeader, _, _, _), .groups(.noMajority, _, _, _),
            .groups(.leaderUnknown, _, _, _), .held, .uncoordinated, .notReady, .brokerNotReporting:
            return []
        // These end by themselves.
        case .memberReturned, .catchingUp, .leaving: return []
        }
    }

    /// The confirmation of the missing brokers' loss. If that erases data, the remedy that keeps it comes first.
    private func remedies(forLoss rule: String) -> [Remedy] {
        let loss = view.unacceptedLoss
        guard !loss.data.isEmpty else { return [Remedy(rule, .confirm, if: .lost(missingBrokers))] }
        let data = NameList(loss.data).text
        var confirmation = Remedy(rule, .confirmDataLoss, if: .lost(missingBrokers))
        confirmation.risk = "this erases \(data)"
        return [
            Remedy(rule, .manual("start the broker on \(NameList(loss.nodes).text), to keep \(data)")), confirmation,
        ]
    }

    var fullDisks: [Remedy] {
        view.members.filter { $0.member.state.isPresent && $0.attributes?.facts.room == 0 }.map(\.member.name).map {
            Remedy(
                ClusterWarning.Code.diskFull.rawValue, .manual("free up space on \($0), or enlarge its disk"), on: $0)
        }
    }

    /// A broker starts its stopped replicas again when it restarts. That also helps if no other node can take them.
    private func restart(of node: String) -> Remedy {
        Remedy(
            HoldCode.replicaStalled.rawValue,
            .manual(
                "if this lasts, check the broker's log and its connection to the leader, and restart the broker on \(node) once 'muster ok-to-stop' allows it"
            ), on: node
        ).restarting([node])
    }

    func remedy(for warning: Reason) -> Remedy? {
        switch ClusterWarning.Code(of: warning) {
        case .anotherBalancer: Remedy(warning.rule, .resume, if: .otherBalancerOff)
        case .votersShareARack: voters.remedy(warning.rule)
        // Their texts say what to do.
        case .copiesUnthrottled, .diskFull, .shutdownScheduled, .nodeStillCounted, .racksChanged, .racksDiffer,
            .rackLossStopsWrites, .diskMovesFail, .stateNotWritten, .brokerVersion, .olderRelease,
            .votersDiffer, .topicsDiffer, .placementDiffers, nil:
            nil
        }
    }

    /// What restores the redundancy of a cluster that works again after losing nodes.
    func lastSteps(after health: ClusterHealth) -> [Remedy] {
        guard health.isGreen else { return [] }
        var remedies: [Remedy] = []
        if health.partitions.excessive > 0 {
            remedies.append(Remedy(ObjectionCode.fewNodes.rawValue, .manual("add a node for the remaining replicas")))
        }
        if view.areVotersChanged, let growth = voters.growth { remedies.append(Remedy("single-voter", growth)) }
        return remedies
    }

    /// The next step to forget a dead member without replicas. A voter is replaced first, or it would still be missed.
    private func retirement(of member: Member) -> Remedy? {
        let rule = ClusterFault.Code.memberMissing.rawValue
        guard voters.voters.contains(member.name) else {
            return Remedy(rule, .remove(member.name), if: .lost([member.name]))
        }
        return voters.change().map { Remedy(rule, $0, if: .lost(voters.absent)) }
    }

    private func advice(forUnplaced code: RefusalCode?) -> String {
        switch code {
        case .noLiveReplica, .replicasLost, .maybeCreated, .noCompleteReplica,
            .groupWithoutMajority:
            "start the nodes that hold the missing replicas"
                + (view.recovery.contains { $0.problem != nil }
                    ? "" : "; if they are lost, try the broker's own recovery before you recreate the topic")
        case .dataLoss: "start the brokers that are down"
        case .notCreated: "create the topic with the broker's tools, or withdraw its declaration"
        case .createdTwice: "delete one of the two sets of replicas with the broker's tools"
        case .unmanaged: "add the topic to placement.manage, or move it with the broker's tools"
        case .exclusionBlocked, .pinUnmet: "relax the topic's constraints, or add a node that meets them"
        case .rollbackImpossible: "resume plans, and make the remaining changes by command"
        case .actNever: view.unsafeMoves ?? "set placement.act to on-events on the voters"
        case .notEnoughCapacity, .drainBlocked, nil:
            "add a node, free some capacity, or uncordon a node"
        }
    }
}
