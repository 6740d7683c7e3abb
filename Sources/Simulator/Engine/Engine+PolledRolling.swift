import Cluster
import Placement

/// `muster roll` in a cluster without agents. Like the real command, this only carries out the actions of a ``PolledRoll``.
extension Engine {
    mutating func beginPolledRoll(of nodes: [String], racks: [String: String], _ options: RollOptions, fault: Int) {
        settleBrokers()
        // The lease refuses a second command.
        guard rolls.isEmpty, standalone == nil, let poll = probe(), PolledRoll.down(among: nodes, in: poll).isEmpty
        else { return observer.evidence.add(.objections) }
        var plan = RollPlan(nodes: nodes, racks: racks, done: options.resumes ? poll.names(marked: .done) : [])
        while let question = plan.question {
            let answer = PolledStop(poll, countsRolls: false).answer(
                for: question.node, with: question.with, terms: StopTerms())
            plan.answer(conflict: answer.conflict.map { "\($0)" })
        }
        guard let conductor = conductor(of: plan, options, fault: fault) else { return }
        perform(PolledRoll.unmarking(poll, keepsDone: options.resumes))
        rolls.append(
            SimulatedRoll(
                fault: fault, options: options, beganAt: now, conductor: conductor, polled: PolledRoll(after: poll)))
        conductRoll(of: fault)
    }

    /// Returns whether the roll goes on.
    mutating func advancePolled(_ roll: inout SimulatedRoll, at elapsed: UInt64) -> Bool {
        settleBrokers()
        let (turn, poll) = (roll.conductor.turn, probe())
        if poll == nil { roll.polled?.noteFailedProbe() }
        let answer = poll.flatMap { roll.polled?.follow(turn, after: $0) }
        for action in answer?.actions ?? [] { perform(action) }
        switch roll.conductor.next(after: answer.map { RollConductor.Shown($0.view, stage: $0.stage) }, at: elapsed) {
        case .wait: break
        case .give: roll.conductor.noteGiven(at: elapsed)
        case .restart: startCommand(of: &roll)
        case .end:
            watchEnd(of: roll)
            if let poll { perform(PolledRoll.unmarking(poll, keepsDone: false)) }
            return false
        case .fail:
            observer.evidence.add(.objections)
            if let poll { perform(PolledRoll.unmarking(poll, keepsDone: true)) }
            return false
        }
        return true
    }

    private mutating func perform(_ action: PolledRoll.Action) {
        switch action {
        case .mark(let names, let mark):
            for node in places(of: names) where brokerReach(node, node) {
                hosts[node].rollMark = (mark, brokers.processes[node].starts)
            }
        case .elect(let partitions):
            brokers.electPreferred(of: partitions, at: now, brokerReach)
            afterBrokers()
        }
    }

    /// A poll in which only the brokers that respond count as in sync, and show their marks.
    private func probe() -> ClusterPoll? {
        guard let poll = clusterPoll() else { return nil }
        var (look, polled) = (poll.look, poll.brokers)
        let late = look.heading.late ?? []
        for group in look.groups.indices {
            for (place, member) in look.groups[group].members.enumerated() where late.contains(member.name) {
                look.groups[group].members[place].lag = nil
            }
        }
        for node in polled.indices where polled[node].rules != nil && !late.contains(polled[node].name) {
            let (mark, starts) = hosts[node].rollMark
            polled[node].mark = starts == brokers.processes[node].starts ? mark : .unmarked
        }
        return ClusterPoll(look, brokers: polled)
    }
}
