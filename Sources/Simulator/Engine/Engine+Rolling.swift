import BasicContainers
import Cluster
import SWIM

/// A run of `muster roll`.
struct SimulatedRoll {
    /// Its line of the timeline.
    let fault: Int
    var conductor: RollConductor
}

/// Operators that restart brokers with `muster roll`. The restart's command ends as soon as its broker has stopped.
extension Engine {
    /// How often the command asks its agent, in nanoseconds.
    private static let rollInterval: UInt64 = 500_000_000

    mutating func beginRoll(of members: [Int], acceptsStalls: Bool, fault: Int) {
        let names = members.map { hosts[$0].name }
        guard let conductor = RollConductor(nodes: names, token: faultKey(fault), acceptsStalls: acceptsStalls) else {
            return
        }
        rolls.append(SimulatedRoll(fault: fault, conductor: conductor))
        conductRoll(of: fault)
    }

    /// The command asks its agent, and does what is due.
    mutating func conductRoll(of fault: Int) {
        guard let place = rolls.firstIndex(where: { $0.fault == fault }),
            case .roll(_, let down, _, let through) = scenario.timeline[fault].action
        else { return }
        act(.step(fault: fault, .roll), at: now + Engine.rollInterval)
        guard let agent = through ?? operatorsAgent, hosts[agent].isUp, hosts[agent].pausedUntil <= now else { return }
        let view = nodes[agent].view(at: hosts[agent].clock(at: now))
        let shown = view.roll.flatMap { last in view.rollStage.map { (turn: last.roll, stage: $0) } }
        let next = rolls[place].conductor.next(after: shown, at: now)
        let turn = rolls[place].conductor.turn
        switch next {
        case .wait: break
        case .give:
            if give(.roll(turn), through: agent) {
                rolls[place].conductor.noteGiven(at: now)
            } else {
                rolls.remove(at: place)
            }
        case .restart:
            guard let node = hosts.firstIndex(where: { $0.name == turn.node }) else { return }
            restartBroker(of: node, in: turn, down: down, fault: fault)
            rolls[place].conductor.noteRestarted()
        case .end:
            give(.endRoll(token: turn.token, isFinished: true), through: agent)
            rolls.remove(at: place)
        }
    }

    private mutating func restartBroker(of node: Int, in turn: Roll, down: UInt64, fault: Int) {
        settleBrokers()
        if let other = promises.rolled, other.until > now {
            observer.violate(
                .stopsUnnoticed, "a roll stops \(turn.node) while it has \(hosts[other.node].name) down", at: now)
        }
        if !turn.acceptsStalls, now - promises.lineAt > newsTime, isHarmKnown(ofStopping: node),
            let loss = loss(without: node)
        {
            observer.violate(.stopsUnnoticed, "a roll stops \(turn.node), and \(loss)", at: now)
        }
        observer.evidence.add(.rolled)
        promises.rolled = (node, now + down)
        stopBroker(node)
        act(.step(fault: fault, .startBroker(node: node)), at: now + down)
    }

    /// No program can know more than foreign brokers do.
    private func isHarmKnown(ofStopping node: Int) -> Bool {
        guard scenario.brokers.areForeign else { return true }
        guard let look = brokers.look(from: node, at: now, brokerReach) else { return false }
        return stopObjection(to: node, by: look, askedThrough: node) != nil
    }
}
