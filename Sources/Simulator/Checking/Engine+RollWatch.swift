import Cluster

/// A node for which a roll has last run its command, and how it was then.
struct RolledNode {
    let node: Int
    /// The roll's line of the timeline.
    let fault: Int
    /// Until when the command keeps the node from being back.
    let until: UInt64
    let boots: UInt64
    let reboots: Int
    let brokerStarts: UInt64
}

/// Checks that a roll takes one round at a time, which the groups can do without, and goes on only after real restarts.
extension Engine {
    mutating func watchCommands(for round: [Int], of roll: SimulatedRoll) {
        settleBrokers()
        let names = round.map { hosts[$0].name }.joined(separator: ", ")
        if let unfinished = unfinishedRestart(before: roll, besides: round) {
            observer.violate(.stopsUnnoticed, "a roll stops \(names), but \(unfinished)", at: now)
        }
        if now - promises.lineAt > newsTime {
            let single = round.filter { !roll.options.acceptsStalls && isHarmKnown(ofStopping: $0) }
            if let loss = single.compactMap({ loss(without: $0) }).first ?? loss(withoutAllOf: round) {
                observer.violate(.stopsUnnoticed, "a roll stops \(names), and \(loss)", at: now)
            }
        }
        observer.evidence.add(.rolled, UInt64(round.count))
        observer.evidence.add(.rounds)
        promises.rolled = round.map { node in
            // No agent can tell a start between its last poll and the command from one after the command.
            let polledStarts = adapters.isEmpty || scenario.hasNoAgents ? nil : adapters[node].polledStarts
            return RolledNode(
                node: node, fault: roll.fault, until: now + roll.options.delay + roll.options.down,
                boots: hosts[node].boots, reboots: hosts[node].reboots,
                brokerStarts: polledStarts ?? brokerStarts(of: node))
        }
    }

    mutating func watchEnd(of roll: SimulatedRoll) {
        guard promises.rolled.first?.fault == roll.fault, let unfinished = unfinishedRestart(before: roll) else {
            return
        }
        observer.violate(.stopsUnnoticed, "a roll reports success, but \(unfinished)", at: now)
    }

    /// What is lost only because some nodes stop together; nil if nothing is.
    private func loss(withoutAllOf round: [Int]) -> String? {
        let reach = brokerReach
        let running = round.filter { reach($0, $0) }
        let shared = brokers.groups.first { group in
            group.exists && !group.isHidden
                && brokers.nodes(of: group.configuration.voters).count(where: running.contains) > 1
        }
        if let shared { return "\(shared.partition) loses two replicas at once" }
        let quorum = scenario.brokers.quorum
        let staying = quorum.count { !round.contains($0) && reach($0, $0) }
        return quorum.count(where: running.contains) > 1 && 2 * staying <= quorum.count
            ? "the metadata quorum is lost" : nil
    }

    /// - Parameter round: the nodes that restart again.
    private func unfinishedRestart(before roll: SimulatedRoll, besides round: [Int] = []) -> String? {
        promises.rolled.filter { !round.contains($0.node) }.compactMap { unfinishedRestart(of: $0, before: roll) }.first
    }

    private func unfinishedRestart(of last: RolledNode, before roll: SimulatedRoll) -> String? {
        guard last.fault == roll.fault || last.until > now else { return nil }
        let host = hosts[last.node]
        let isRebootKnown = roll.options.needsReboot || roll.options.isScheduled && roll.options.target == .host
        if isRebootKnown, host.reboots == last.reboots { return "\(host.name) has not rebooted" }
        guard brokerStarts(of: last.node) == last.brokerStarts else { return nil }
        guard host.boots != last.boots else { return "\(host.name) has not restarted" }
        // Nothing tells the crash of an agent from a command that restarts only agents.
        let isRebooting = roll.options.target == .host && now < last.until + Engine.brokerStartTime
        return isRebooting && !host.isBrokerUp ? "the broker on \(host.name) is down" : nil
    }

    private func brokerStarts(of node: Int) -> UInt64 { brokers.groups.isEmpty ? 0 : brokers.processes[node].starts }

    /// No program can know more than foreign brokers do.
    private func isHarmKnown(ofStopping node: Int) -> Bool {
        guard scenario.brokers.areForeign else { return true }
        guard let look = brokers.look(from: node, at: now, brokerReach) else { return false }
        return stopObjection(to: node, by: look, askedThrough: node) != nil
    }
}
