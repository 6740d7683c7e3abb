import SWIM

extension ClusterNode {
    /// Replays an input at the given time.
    mutating func take(_ input: NodeInput, at now: Instant, into effects: inout ClusterEffects) {
        switch input {
        case .command(let command): self.command(command, at: now, into: &effects)
        case .reconfigure(let configuration): reconfigure(configuration, at: now, into: &effects)
        case .stop: stop(at: now, into: &effects)
        case .announceBroker(let name, let isDrained):
            announce(brokerName: name, isDrained: isDrained, at: now, into: &effects)
        case .announceKeys(let keys): announce(keys: keys, at: now, into: &effects)
        case .prepareStop(let terms, let askedAt):
            _ = prepareStop(terms: terms, askedAt: askedAt, at: now, into: &effects)
        case .stopAnyway: stopAnyway(at: now, into: &effects)
        case .cancelStop: cancelStop(at: now, into: &effects)
        case .remove(let name, let isForced): _ = remove(name, isForced: isForced, at: now, into: &effects)
        case .declare(let topics): _ = declare(topics, at: now, into: &effects)
        case .withdraw(let topic): _ = withdraw(topic: topic, at: now, into: &effects)
        case .recall(let members): recall(members, at: now)
        case .peersToRemember: _ = peersToRemember(at: now)
        case .adapter(let input): take(input, at: now, into: &effects)
        case .tickEnded: endTick(at: now, into: &effects)
        case .saved: noteSaved(at: now, into: &effects)
        case .saveFailed(let cause): noteSaveFailed(cause, at: now, into: &effects)
        case .announceRules(let rules): announce(rules, at: now, into: &effects)
        case .host(let status): announce(status, at: now, into: &effects)
        case .approve(let proposal): _ = approve(proposal, at: now, into: &effects)
        case .order(let order): _ = accept(order, at: now, into: &effects)
        }
    }
}
