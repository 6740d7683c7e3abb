import BasicContainers
import Cluster
import Placement
import SWIM

extension Engine {
    /// How often a node asks whether it can stop, in nanoseconds.
    private static let askingInterval: UInt64 = 1_000_000_000
    /// How long a broker takes to start after its agent, in nanoseconds.
    static let brokerStartTime: UInt64 = 5_000_000_000

    /// An operator asks a node whether it can stop.
    mutating func askToStop(_ node: Int, of fault: Int) {
        guard hosts[node].isUp else { return holdPod(node, of: fault, after: nil) }
        guard hosts[node].pausedUntil <= now else {
            return act(.step(fault: fault, .askToStop(node: node)), at: hosts[node].pausedUntil)
        }
        settleBrokers()
        var objection: String?
        if scenario.brokers.areForeign, let look = brokers.look(from: node, at: now, brokerReach) {
            objection = stopObjection(to: node, by: look, askedThrough: node)
        }
        answerStop(node, of: fault, askedAt: now, objection: objection)
    }

    /// The node answers, or waits for a look. If it can stop, its broker stops, and then the agent leaves the cluster.
    ///
    /// - Parameter objection: why the node could not stop at the time of the question, as far as foreign brokers knew.
    mutating func answerStop(_ node: Int, of fault: Int, askedAt: UInt64, objection: String?) {
        guard case .stopWhenSafe(_, _, _, let acceptsStalls) = scenario.timeline[fault].action else { return }
        let answer = nodes[node].prepareStop(
            terms: StopTerms(accepted: acceptsStalls ? [.acceptStalls] : []), askedAt: hosts[node].clock(at: askedAt),
            at: hosts[node].clock(at: now), into: &effects)
        drain(node)
        if answer?.needsLook == true {
            adapters[node].question = (fault, askedAt, objection)
            return tellScheduler(of: node) { scheduler, _ in scheduler.requestFreshPoll() }
        }
        if answer?.isYes != true, podStops.contains(where: { $0.node == node }) {
            return holdPod(node, of: fault, after: answer)
        }
        guard let answer, answer.isYes else {
            // As with `ok-to-stop --wait`: no waiting makes such a stop safe.
            guard answer?.isFinal != true else {
                nodes[node].cancelStop(at: hosts[node].clock(at: now), into: &effects)
                return drain(node)
            }
            return act(.step(fault: fault, .askToStop(node: node)), at: now + Engine.askingInterval)
        }
        placement.disturb(at: now)
        settleBrokers()
        // No program can know more than the brokers knew when the question came.
        let isKnown = !scenario.brokers.areForeign || objection != nil
        if !answer.isShutdown, !acceptsStalls, isKnown, let loss = loss(without: node) {
            observer.violate(.stopsUnnoticed, "\(hosts[node].name) stops, and \(loss)", at: now)
        }
        // A broker that is down leads nothing, although the others have not noticed yet.
        if !answer.isShutdown, brokers.handsOverQuorum, brokerReach(node, node),
            brokers.quorumLeader(from: node, at: now, brokerReach) == node
        {
            observer.violate(.stopsUnnoticed, "\(hosts[node].name) stops while it leads the metadata quorum", at: now)
        }
        stop(node, of: fault)
    }

    /// The stop hook of a Pod asks again, or lets the broker stop without a yes.
    ///
    /// - Parameter answer: nil if no agent has answered.
    private mutating func holdPod(_ node: Int, of fault: Int, after answer: StopAnswer?) {
        guard let place = podStops.firstIndex(where: { $0.node == node }) else { return }
        let (outlook, time) = (answer?.outlook ?? .unknown, now - podStops[place].since)
        if answer != nil { podStops[place].answeredAt = now }
        if podStops[place].hold.continues(after: outlook, leaders: answer?.led.count, at: time) {
            if now - podStops[place].answeredAt > PodStop.longestSilence {
                observer.violate(.noHarm, "the Pod of \(hosts[node].name) waits for an agent that is gone", at: now)
            }
            return act(.step(fault: fault, .askToStop(node: node)), at: now + Engine.askingInterval)
        }
        placement.disturb(at: now)
        settleBrokers()
        if answer?.outlook == .hurts, time < StopHold.usualLimit, let loss = loss(without: node) {
            observer.violate(.stopsUnnoticed, "the Pod of \(hosts[node].name) stops, and \(loss)", at: now)
        }
        if hosts[node].isUp { nodes[node].stopAnyway(at: hosts[node].clock(at: now), into: &effects) }
        stop(node, of: fault)
    }

    /// The broker stops, and then the agent leaves the cluster.
    private mutating func stop(_ node: Int, of fault: Int) {
        guard case .stopWhenSafe(_, let down, _, _) = scenario.timeline[fault].action else { return }
        podStops.removeAll { $0.node == node }
        stopBroker(node, isControlled: true)
        if hosts[node].isUp {
            nodes[node].stop(at: hosts[node].clock(at: now), into: &effects)
            drain(node)
        }
        if let down { act(.step(fault: fault, .startAgent(node: node)), at: now + down) }
    }

    /// Whether a broker that was written for Muster runs, or has crashed so lately that no other one can have said so.
    private func seemsUp(_ node: Int) -> Bool {
        hosts[node].isBrokerUp
            || hosts[node].brokerCrashedAt.map { now - $0 < scenario.brokers.notice + newsTime } ?? false
    }

    /// Checks the groups themselves: what the first one loses that needs a node; nil if none does.
    func loss(without node: Int) -> String? {
        let reach = brokerReach
        // A broker that is down or hangs contributes nothing.
        guard reach(node, node) else { return nil }
        for group in brokers.groups where group.exists {
            let voters = brokers.nodes(of: group.configuration.voters)
            if voters == [node], scenario.brokers.volatileTopics.contains(group.partition.topic) {
                return "\(group.partition) loses its messages"
            }
            if voters == [node], hosts.count > 1 { return "\(group.partition) loses its only replica" }
            guard voters.contains(node),
                let needed = scenario.brokers.inSyncBesideStop(among: voters.count, needs: group.needs)
                    ?? (group.isHidden ? 1 : nil)
            else { continue }
            // Without agents, only Kafka's controlled shutdown transfers leaders.
            let leads = !scenario.hasNoAgents && group.configuration.leader.map { brokers.nodes(of: [$0]) } == [node]
            // A broker that was written for Muster is not polled before a stop, so a burst may be in no report yet.
            let isBurstUnknown =
                !scenario.brokers.areForeign
                && promises.burst.map { $0.topic == group.partition.topic && now - $0.at <= newsTime } == true
            let staying = voters.count { voter in
                let isInSync = group.isServing(voter) || isBurstUnknown && group.replica(at: voter)?.wasWhole == true
                let isThere = scenario.brokers.areForeign ? reach(node, voter) : seemsUp(voter)
                return voter != node && isThere && isInSync
            }
            guard leads || staying < needed else { continue }
            let loss = leads ? "its leader" : "a replica in sync: \(staying) of the \(needed) that it needs are left"
            return "\(group.partition) loses \(loss)"
        }
        let quorum = scenario.brokers.quorum
        guard quorum.contains(node), 2 * quorum.count(where: { $0 != node && reach(node, $0) }) <= quorum.count else {
            return nil
        }
        return "the metadata quorum is lost"
    }
}
