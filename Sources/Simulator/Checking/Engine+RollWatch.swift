import Cluster

/// The node for which a roll has last run its command, and how it was then.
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

/// Checks that a roll takes one node at a time, and goes on only after a real restart.
extension Engine {
    mutating func watchCommand(for node: Int, of roll: SimulatedRoll) {
        settleBrokers()
        let name = hosts[node].name
        if promises.rolled?.node != node, let unfinished = unfinishedRestart(before: roll) {
            observer.violate(.stopsUnnoticed, "a roll stops \(name), but \(unfinished)", at: now)
        }
        if !roll.options.acceptsStalls, now - promises.lineAt > newsTime, isHarmKnown(ofStopping: node),
            let loss = loss(without: node)
        {
            observer.violate(.stopsUnnoticed, "a roll stops \(name), and \(loss)", at: now)
        }
        observer.evidence.add(.rolled)
        // No agent can tell a start between its last poll and the command from one after the command.
        let polledStarts = adapters.isEmpty ? nil : adapters[node].polledStarts
        promises.rolled = RolledNode(
            node: node, fault: roll.fault, until: now + roll.options.delay + roll.options.down,
            boots: hosts[node].boots, reboots: hosts[node].reboots,
            brokerStarts: polledStarts ?? brokerStarts(of: node))
    }

    mutating func watchEnd(of roll: SimulatedRoll) {
        guard promises.rolled?.fault == roll.fault, let unfinished = unfinishedRestart(before: roll) else { return }
        observer.violate(.stopsUnnoticed, "a roll reports success, but \(unfinished)", at: now)
    }

    private func unfinishedRestart(before roll: SimulatedRoll) -> String? {
        guard let last = promises.rolled, last.fault == roll.fault || last.until > now else { return nil }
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
