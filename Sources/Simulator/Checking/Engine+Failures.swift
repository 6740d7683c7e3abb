import BasicContainers
import Cluster
import Placement

/// Checks that Muster learns from failures: it does not keep giving leaders or replicas to a node that keeps failing.
extension Engine {
    /// Notes the brokers that have failed or returned. Call after anything that can change that.
    ///
    /// - Parameter touched: the nodes that a line of the timeline has just given any fault.
    mutating func watchFailures(touching touched: [Int] = []) {
        guard !brokers.groups.isEmpty, observer.isEnabled else { return }
        let out: [Bool] = brokersOut
        var victims: [Int] = touched
        for node in hosts.indices where out[node] != failures.nodes[node].isOut {
            failures.nodes[node].isOut = out[node]
            if out[node] {
                victims.append(node)
                if !brokers.processes[node].hasShutDown { noteFailure(of: node) }
            } else if failures.nodes[node].hasFailed {
                failures.nodes[node].hasFailed = false
                if now < failures.nodes[node].unseenUntil {
                    failures.nodes[node].costlyRelapses = failures.nodes[node].earlierRelapses
                } else {
                    failures.nodes[node].returnedAt = now
                }
            }
        }
        for node in hosts.indices {
            let isFaulty: Bool =
                out[node] || !brokers.processes[node].faults.isEmpty || brokers.processes[node].lie != nil
                || !isAttended(node) || hosts[node].isHindered(at: now) || !network.isQuiet
            if isFaulty, brokers.processes[node].starts > 0 { failures.nodes[node].faultAt = now }
            let isStuck: Bool = brokers.processes[node].faults.contains { $0 == .storageHangs || $0 == .replicaStalls }
            failures.nodes[node].stuckSince = isStuck ? failures.nodes[node].stuckSince ?? now : nil
        }
        for node in victims { failures.nodes[node].faultAt = now }
        guard !victims.isEmpty else { return }
        recordHit(on: victims.sorted().withoutRepetitions)
        // A leader that nobody can replace during its failure is not Muster's choice at the next one.
        for index in brokers.groups.indices where brokers.groups[index].isLeaderChosen {
            if brokers.node(leading: index).map({ out[$0] }) == true { brokers.groups[index].isLeaderChosen = false }
        }
    }

    private var brokersOut: [Bool] {
        let reach: SimulatedBrokers.Reach = brokerReach
        let running: [Int] = hosts.indices.filter { reach($0, $0) }
        return hosts.indices.map { node in
            guard brokers.processes[node].starts > 0 else { return false }
            guard reach(node, node), !brokers.processes[node].isAlone else { return true }
            return !network.isQuiet && 2 * running.count { reach(node, $0) } <= running.count
        }
    }

    /// How long the outage that begins now has to last until the voters can know of it, in nanoseconds.
    private func timeToNotice(_ node: Int) -> UInt64 {
        // Its agent runs and reaches the others.
        let isBrokersOwn: Bool =
            hosts[node].isUp && hosts[node].pausedUntil <= now
            && (!hosts[node].isBrokerUp || !brokers.processes[node].faults.isEmpty)
        let voters: [String] = hosts[node].voters ?? scenario.configuration.voters
        let witnesses: Int = hosts.indices.count { other in
            voters.contains(hosts[other].name) && hosts[other].isUp && hosts[other].pausedUntil <= now
                && (other != node || isBrokersOwn)
        }
        guard witnesses >= min(scenario.configuration.recoverConfirmations, voters.count / 2 + 1) else { return .max }
        guard scenario.brokers.areForeign, isBrokersOwn, hosts[node].isBrokerUp else { return 0 }
        // Only the other members of its partitions can tell that a running broker is out. They miss it, elect a leader
        // at their next tick, and are polled.
        let holdsReplica: Bool = brokers.groups.contains { $0.configuration.voters.contains(hosts[node].id) }
        guard holdsReplica else { return .max }
        return scenario.brokers.notice + 1_000_000_000 + scenario.brokers.reportInterval + Engine.adapterTime
    }

    private mutating func noteFailure(of node: Int) {
        failures.nodes[node].hasFailed = true
        failures.nodes[node].unseenUntil = now.addingSaturating(timeToNotice(node))
        failures.nodes[node].earlierRelapses = failures.nodes[node].costlyRelapses
        // The manual promises this memory.
        let memory: UInt64 = scenario.configuration.flapQuiet.multipliedSaturating(by: 8)
        guard let returnedAt = failures.nodes[node].returnedAt, now - returnedAt < memory,
            scenario.configuration.flapDepartures > 0
        else { return failures.nodes[node].costlyRelapses = 0 }
        let led: ReplicaGroup? = brokers.groups.first { $0.isLeaderChosen && $0.configuration.leader == hosts[node].id }
        guard let led else { return }
        failures.nodes[node].costlyRelapses += 1
        let count: Int = failures.nodes[node].costlyRelapses
        guard count > FailureWatch.toleratedRelapses else { return }
        observer.violate(
            .noHarm, "\(hosts[node].name) was made leader of \(led.partition) before relapse \(count)", at: now)
    }

    /// An operator vouches for a node, so its earlier failures no longer count.
    mutating func noteUncordon(of name: String) {
        guard !brokers.groups.isEmpty, let node = brokers.names.firstIndex(of: name) else { return }
        (failures.nodes[node].returnedAt, failures.nodes[node].stalledAt) = (nil, nil)
    }

    /// Whether a node has had a fault in the last so many nanoseconds.
    func hasHadFault(_ node: Int, within time: UInt64) -> Bool {
        failures.nodes[node].faultAt.map { now - $0 <= time } ?? false
    }

    /// Checks that a new replica does not go to a node on which one has just stalled, while another node is free.
    mutating func watchChoice(of receiver: Int, for index: Int) {
        guard let stalledAt = failures.nodes[receiver].stalledAt,
            now - stalledAt < scenario.configuration.stallAfter.multipliedSaturating(by: 2),
            // A copy that was requested together with the removal may be another partition's.
            now - stalledAt > reactionTime || promises.progressWatch.stalledGroups[receiver] == index,
            let free = hosts.indices.first(where: { node in
                failures.nodes[node].faultAt == nil && brokers.mayReceive(node, index)
            })
        else { return }
        observer.violate(
            .noHarm,
            "\(brokers.groups[index].partition) goes to \(hosts[receiver].name), on which a replica has just stalled, "
                + "although \(hosts[free].name) is free", at: now)
    }
}
