import Placement
import SWIM

/// How long the coordinator waits for members that are away.
extension Situation {
    /// Whether a member's replicas are to be placed elsewhere now.
    func isGivenUp(_ entry: Roster.Entry) -> Bool { recoverAt(entry).map { $0 <= now } ?? false }

    /// When a member's replicas are placed elsewhere; nil: not unless something else changes.
    func recoverAt(_ entry: Roster.Entry) -> Instant? {
        guard let time = givenUpAt(entry) else { return nil }
        return max(time, directives.maintenanceEnd(of: entry.name, at: now) ?? time)
    }

    /// Every member has the same time to return, whether its node died, its broker died beside a living agent, or its
    /// agent was stopped. Only three are given up at once: a member that left while it was being emptied, one with a
    /// successor, and one whose loss an operator has confirmed. A broker that other brokers see counts as present,
    /// however long its agent is missing.
    private func givenUpAt(_ entry: Roster.Entry) -> Instant? {
        guard !entry.isPresent else {
            let delay = directives.isConfirmed(entry.id) ? 0 : configuration.recoverAfter
            return brokerGoneSince(entry).map { $0 + delay }
        }
        if successor(of: entry) != nil { return entry.since }
        if entry.state == .left, !entry.isBrokerSeen, directives.emptying(of: entry.name) != nil { return entry.since }
        let loss = directives.active(.loss(entry.id))
        if let loss {
            let time = now.earlier(by: loss.age(at: now))
            // A confirmation covers members that were dead by then. One that was only suspect and died later may be
            // restarting. A member that leaves for good confirms its own loss first, and leaves afterwards.
            if entry.state == nil || entry.since <= time || loss.author == entry.id { return time }
            // It also covers a broker that was lost by then, whatever becomes of its agent.
            let wasBrokerLost = entry.brokerGoneFirstAt.map { $0 + configuration.stabilize <= time } ?? false
            if wasBrokerLost { return time }
        }
        guard !entry.isBrokerSeen else { return nil }
        return entry.isConfirmed || loss != nil ? entry.goneSince + configuration.recoverAfter : nil
    }

    /// Since when a node's broker has been gone beside its living agent; nil unless that has lasted for a moment.
    func brokerGoneSince(_ entry: Roster.Entry) -> Instant? {
        entry.brokerGoneSince.flatMap { $0 + configuration.stabilize <= now ? $0 : nil }
    }

    func hasLostBroker(_ entry: Roster.Entry) -> Bool { brokerGoneSince(entry) != nil }

    /// Until when plans treat an absent member as if it were present; nil if they do not.
    ///
    /// A member that went a moment ago is probably restarting, and still has on its disk what it has copied. To give
    /// its planned replicas to other nodes, and to rebalance when it is back, would copy data for nothing. But a
    /// replica is missing meanwhile, so the wait is no longer than a start takes.
    func awaitedUntil(_ entry: Roster.Entry) -> Instant? {
        guard entry.state == .dead || entry.state == .left && !entry.isRemoved, entry.hasSaidAll, !isFlapping(entry),
            order(for: entry) == nil, !directives.isConfirmed(entry.id),
            // Otherwise its agent has been gone for long, and only its broker went just now.
            entry.brokerLostAt == nil
        else { return nil }
        let end = entry.since + configuration.startPatience
        return end > now ? end : nil
    }

    /// Whether a member's agent is probably restarting while its broker runs on: the agent left a moment ago.
    func isRestarting(_ entry: Roster.Entry) -> Bool {
        entry.state == .left && awaitedUntil(entry) != nil
    }

    /// Whether a member's broker runs on without its agent: other brokers see it, or the agent is probably restarting.
    func hasLivingBroker(_ entry: Roster.Entry) -> Bool { entry.isBrokerSeen || isRestarting(entry) }

    func isAwaited(_ id: MemberID) -> Bool { diagnoses[node: id].isAwaited }

    /// Whether a copy to a member is not worth waiting for: its broker has been gone for longer than a start takes.
    func isLostAsTarget(_ entry: Roster.Entry) -> Bool {
        guard !entry.isPresent else {
            // A broker whose polls time out has not provably stopped: the copy itself may fill its link.
            if entry.standing.isSlow, !isGivenUp(entry) { return false }
            return brokerGoneSince(entry).map { $0 + configuration.startPatience <= now } ?? false
        }
        // A broker whose replicas are all still catching up is not seen as healthy, but their leaders reach it.
        if entry.contact == .reached { return false }
        return !hasLivingBroker(entry) && awaitedUntil(entry) == nil
    }

    // MARK: - Holds

    /// Why the replicas of absent members are not placed elsewhere yet.
    var delays: [Hold] {
        roster.entries.filter { isNamed($0.id) && !$0.isPresent }.flatMap { entry -> [Hold] in
            if let end = directives.maintenanceEnd(of: entry.name, at: now) {
                return [.maintenance(name: entry.name, until: end)]
            }
            if entry.isBrokerSeen, recoverAt(entry) == nil { return [.agentMissing(name: entry.name)] }
            // Until the delay is over, other voters may still confirm the death.
            let until = recoverAt(entry) ?? entry.goneSince + configuration.recoverAfter
            if until > now { return [.recoverDelay(name: entry.name, until: until)] }
            guard recoverAt(entry) == nil else { return [] }
            return [.unconfirmed(name: entry.name, deathVotes: entry.deathVotes, needed: deathVotesNeeded)]
        }
    }

    /// Brokers that do not report, and replicas that brokers do not name.
    var absences: [Hold] {
        let silent = roster.entries.filter { isNamed($0.id) && hasLostBroker($0) }
        var missing: [MemberID: (count: Int, since: Instant)] = [:]
        for partition in diagnoses.withDeadlines {
            for replica in partition.voters where replica.condition == .unreached {
                guard let since = replica.missingSince else { continue }
                // The group may have dropped it, which the other agents have yet to report.
                if partition.phase == .comingOrGoing, now - since < configuration.reportPatience { continue }
                let former = missing[replica.id] ?? (0, since)
                missing[replica.id] = (former.count + 1, max(former.since, since))
            }
        }
        let delay = configuration.lossDelay(of: .voter)
        return silent.map { .brokerSilent(name: $0.name) }
            + roster.entries.compactMap { entry in
                missing[entry.id].map { .unreported(name: entry.name, replicas: $0.count, until: $0.since + delay) }
            }
    }

    /// Directives that are late or cannot be carried out, and cancellations in force.
    var orderHolds: [Hold] {
        directives.records.filter(\.isActive).compactMap { record in
            switch record.directive {
            case .drain(let name, let within?) where record.age(at: now) > within:
                let left = roster.entries.filter { $0.name == name }.reduce(0) { $0 + diagnoses[share: $1.id].replicas }
                return left > 0 ? .drainLate(name: name, left: left) : nil
            case .replace(let name, let successor):
                let isAsked = roster.entries.contains { $0.name == name && isNamed($0.id) }
                return isAsked && !isReady(successor) ? .successorMissing(name: name, successor: successor) : nil
            case .cancel(let partition):
                return .cancelled(partition)
            default:
                return nil
            }
        }
    }
}
