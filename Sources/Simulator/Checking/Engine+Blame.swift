import BasicContainers
import Cluster
import Placement
import SWIM

/// Checks that `status` names the node that has the fault.
extension Engine {
    /// The checks read the coordinator's whole status, so they run only once in so many seconds.
    private static let blameInterval: UInt64 = 5

    mutating func watchBlame() {
        guard scenario.brokers.areForeign, observer.isEnabled else { return }
        let isShort = promises.complaints.contains { $0 != nil }
        if isShort || !brokers.copies.isEmpty { promises.progressWatch.unsettledAt = now }
        noteStarvingLeaders()
        let isSlow = brokers.processes.contains { $0.delays != AdapterDelays() }
        guard isSlow || promises.progressWatch.unsettledAt == now, let node = actingCoordinator,
            (now / 1_000_000_000).isMultiple(of: Engine.blameInterval)
        else { return }
        let view = view(of: node)
        let health = ClusterHealth(view)
        let wrong =
            blameOfInnocent(in: view) ?? adviceForOtherNode(in: view, health) ?? unnamedLeader(in: view)
            ?? slownessAsLoss(in: health) ?? avoidanceOfInnocent(by: node)
        if let wrong { observer.violate(.blameIsTrue, "\(hosts[node].name) \(wrong)", at: now) }
    }

    private func hasHadFault(_ node: Int) -> Bool { promises.wasBrokerHit[node] || hosts[node].wasTouched }

    private func blameOfInnocent(in view: ClusterView) -> String? {
        // The faults of several followers can look like one of their leader.
        if let hold = view.coordination.holds.first(where: { $0.code == .leaderStalled }),
            !hosts.indices.contains(where: { hasHadFault($0) })
        {
            return "blames a leader, although no broker has a fault: \(hold.text)"
        }
        for hold in view.coordination.holds where hold.code == .replicaStalled {
            guard case .node(let name) = hold.subject, let node = brokers.names.firstIndex(of: name),
                !hasHadFault(node), !mayBeMistakenForItsLeader(node), !isHeldBehind(node)
            else { continue }
            return "blames \(name), which has no fault: \(hold.text)"
        }
        return nil
    }

    /// A failed copy may have had its cause elsewhere, but only a node's own faults make it flap.
    private func avoidanceOfInnocent(by coordinator: Int) -> String? {
        let isCalm = failures.nodes.allSatisfy { $0.faultAt == nil } && brokers.model.disk == nil
        let avoided = isCalm ? avoidedNodes(at: coordinator) : []
        let flapping = avoidedNodes(at: coordinator, codes: [.flapping]).filter { failures.nodes[$0].faultAt == nil }
        return (avoided + flapping).first.map { "avoids \(hosts[$0].name), which has had no fault" }
    }

    /// A follower that starts behind copies nothing before the first fault.
    private func isHeldBehind(_ node: Int) -> Bool {
        now - min(now, brokers.catchUpAt) <= reactionTime
            && brokers.groups.contains { $0.replica(at: node)?.startsBehind == true }
    }

    /// If a leader that serves nobody has followers in sync, and only one broker lacks data, nobody can tell which of
    /// the two is at fault.
    private func mayBeMistakenForItsLeader(_ node: Int) -> Bool {
        hosts.indices.contains { leader in
            brokers.processes[leader].faults.contains(.servesNoFollower)
                && promises.progressWatch.starvingSince[leader].map { now - $0 <= reactionTime } ?? true
        }
    }

    private func adviceForOtherNode(in view: ClusterView, _ health: ClusterHealth) -> String? {
        guard view.coordination.holds.count > 1 else { return nil }
        let remedies = view.remedies(for: health)
        // One remedy lists all silent brokers.
        for hold in view.coordination.holds where hold.code != .brokerSilent {
            guard case .node(let name) = hold.subject, let remedy = remedies.first(where: { $0.ends(hold) }),
                let host = remedy.host, host != name
            else { continue }
            return "says '\(hold.text)', and advises: \(remedy.text)"
        }
        return nil
    }

    // MARK: - A leader that serves no follower

    private mutating func noteStarvingLeaders() {
        for node in hosts.indices {
            let isStarving = brokers.processes[node].faults.contains(.servesNoFollower) && plainlyStarves(node)
            promises.progressWatch.starvingSince[node] =
                isStarving ? promises.progressWatch.starvingSince[node] ?? now : nil
        }
    }

    /// Whether a node leads a partition whose followers are all behind, on several brokers that all run.
    private func plainlyStarves(_ leader: Int) -> Bool {
        let reach = brokerReach
        return brokers.groups.indices.contains { index in
            let group = brokers.groups[index]
            let followers = brokers.nodes(of: group.configuration.voters).filter { $0 != leader }
            return brokers.node(leading: index) == leader && followers.count > 1
                && followers.allSatisfy { reach(leader, $0) && !group.isCaughtUp($0) }
        }
    }

    private func unnamedLeader(in view: ClusterView) -> String? {
        // Any other fault may keep the coordinator from knowing.
        let faulty = hosts.indices.filter { hasHadFault($0) || brokers.processes[$0].delays != AdapterDelays() }
        guard faulty.count == 1, let since = promises.progressWatch.starvingSince[faulty[0]],
            now - max(since, promises.lineAt, promises.hinderedAt ?? 0)
                > 2 * scenario.configuration.reportPatience + reactionTime,
            !view.coordination.holds.contains(where: { $0.subject == .node(hosts[faulty[0]].name) })
        else { return nil }
        return "does not name \(hosts[faulty[0]].name), which has served no follower since \(Quantity.seconds(since))"
    }

    // MARK: - A slow broker

    private func slownessAsLoss(in health: ClusterHealth) -> String? {
        let since = max(promises.progressWatch.unsettledAt, promises.progress.at, promises.hinderedAt ?? 0)
        guard now - since > reactionTime, !hosts.indices.contains(where: { hasHadFault($0) }),
            // Only a broker that has once reported can be known to be slow.
            hosts.indices.allSatisfy({ adapters[$0].polledStarts != nil }),
            // If no leader's poll succeeds, nothing tells slow brokers from hung ones.
            brokers.processes.count(where: { $0.delays != AdapterDelays() }) == 1
        else { return nil }
        let fault = health.faults.first { fault in
            if case .groups(let kind, _, _, _) = fault { kind != .leaderUnknown } else { false }
        }
        return fault.map { "reports \($0.reason.text), although a broker is only slow" }
    }
}
