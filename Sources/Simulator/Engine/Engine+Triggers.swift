import BasicContainers
import Cluster
import SWIM

extension Engine {
    /// A line of the timeline with `when` that has not begun yet.
    struct Waiting {
        /// The line.
        var fault: Int
        /// How many steps groups have accepted since it began to wait.
        var accepted: UInt64 = 0
    }

    /// The nodes and the group that a line with `when` refers to.
    struct Moment {
        /// The node that gains or loses a replica, a vote or the lead by the step.
        var target: Int?
        /// The node that leads the group.
        var leader: Int?
        /// The group, if it is known.
        var group: Int?
        /// How many steps groups had accepted since the line began to wait.
        var accepted: UInt64 = 0
    }

    /// A node's agent hands a step to its broker.
    mutating func perform(_ step: ReplicaStep, at node: Int) {
        trace.absorb(now)
        trace.absorb(UInt64(node) << 32 | 0x5000_0000)
        step.absorb(into: &trace)
        if !waiting.isEmpty, brokers.accepts(step, at: node, reach: brokerReach), trigger(before: step, at: node) {
            // The line of the timeline comes first. Then the broker applies the step, if it is still running.
            act(.apply(step, at: node), at: now)
            return
        }
        apply(step, at: node)
    }

    /// A node's broker applies a step, if it runs.
    mutating func apply(_ step: ReplicaStep, at node: Int) {
        noteOpenNodes()
        watchLoss(by: step, at: node)
        let trusted = brokers.voters(of: step.partition).filter {
            nodes[node].membership.standing(of: hosts[$0].id)?.state == .alive
        }
        brokers.perform(step, at: node, time: now, trusting: trusted, reach: brokerReach)
        afterBrokers()
    }

    /// Counts steps that were accepted, and begins the lines that waited for them.
    mutating func noteCommits(_ commits: [SimulatedBrokers.Commit]) {
        guard !waiting.isEmpty else { return }
        for commit in commits {
            for place in waiting.indices where scenario.timeline[waiting[place].fault].at <= now {
                waiting[place].accepted += 1
            }
            trigger { engine, wait, trigger in
                guard case .after(let which) = trigger.moment else { return false }
                return which.matches(commit.step, number: wait.accepted, seed: engine.seed)
            } about: { engine in
                Moment(target: engine.target(of: commit.step), leader: commit.leader, group: commit.group)
            }
        }
    }

    /// Begins the lines that wait for a learner to have copied enough.
    mutating func noteCopies() {
        guard !waiting.isEmpty else { return }
        var reached: SimulatedBrokers.Copy?
        trigger { engine, _, trigger in
            guard case .copied(let share) = trigger.moment else { return false }
            reached = engine.brokers.copies.first { copy in
                let group = engine.brokers.groups[copy.group]
                let isJoiner = engine.scenario.brokers.areForeign && group.configuration.index > 1
                guard isJoiner || group.configuration.learners.contains(engine.hosts[copy.node].id),
                    let bytes = group.replica(at: copy.node)?.bytes
                else { return false }
                return bytes >= share.part(of: group.size)
            }
            return reached != nil
        } about: { engine in
            Moment(
                target: reached?.node, leader: reached.flatMap { engine.brokers.node(leading: $0.group) },
                group: reached?.group)
        }
    }

    /// Begins the lines that wait for a step. Returns whether there was any.
    mutating func trigger(before step: ReplicaStep, at node: Int) -> Bool {
        trigger { engine, wait, trigger in
            guard case .before(let which) = trigger.moment else { return false }
            return which.matches(step, number: wait.accepted + 1, seed: engine.seed)
        } about: { engine in
            Moment(
                target: engine.target(of: step), leader: node, group: engine.brokers.group(of: step.partition))
        }
    }

    /// Begins the waiting lines whose condition is met. Returns whether there was any.
    @discardableResult
    private mutating func trigger(
        if isMoment: (borrowing Engine, Waiting, Trigger) -> Bool, about moment: (borrowing Engine) -> Moment
    ) -> Bool {
        var rest: [Waiting] = []
        var hasBegun = false
        let all = waiting
        for wait in all {
            let fault = scenario.timeline[wait.fault]
            guard fault.at <= now, let trigger = fault.trigger, isMoment(self, wait, trigger) else {
                rest.append(wait)
                continue
            }
            hasBegun = true
            var found = moment(self)
            found.accepted = wait.accepted
            moments[wait.fault] = found
            act(.begin(fault: wait.fault), at: now)
            if let duration = fault.duration { act(.end(fault: wait.fault), at: now &+ duration) }
        }
        waiting = rest
        return hasBegun
    }

    private func target(of step: ReplicaStep) -> Int? {
        switch step.action {
        case .create: nil
        case .addLearner(let id), .promote(let id, _), .demote(let id), .removeLearner(let id), .transferLeader(let id):
            observer.index(of: id)
        }
    }
}
