import SWIM

/// Brokers whose agents are missing. If other brokers see them, their nodes publish that: a missing agent is not a
/// missing broker.
extension MemberObserver {
    /// With this many sightings, further ones add nothing.
    private static let enoughSightings = 3

    /// The local broker reports which other ones it sees.
    mutating func noteSightings(in groups: some Sequence<[MemberID]>, at now: Instant) {
        sightings.update(from: groups, patience: sightingPatience, at: now)
    }

    /// The local broker is gone, and sees no other one.
    mutating func noteBrokerAbsent() { sightings.removeAll() }

    /// Updates which brokers run without their agents.
    ///
    /// - Complexity: O(what the members publish about them)
    mutating func lookForBrokers(in state: ReplicatedState, _ membership: borrowing Membership, at now: Instant) {
        guard !state.sightingOwners.isEmpty || !voterObservations.agentless.isEmpty else { return }
        var brokers: [AgentlessBroker] = []
        // What a missing member has published about other brokers does not count.
        for id in state.sightingOwners where membership.standing(of: id)?.state.isPresent ?? false {
            for entry in state.owner(id)?.pages(.agentlessPages) ?? [] {
                if case .agentlessPages(let page) = entry.payload { brokers += page }
            }
        }
        let hasChanged = voterObservations.agentless.update(
            brokers, isPresent: { membership.standing(of: $0)?.state.isPresent ?? false }, at: now)
        if hasChanged, isVoter { observeSoon(at: now) }
    }

    /// What this node publishes about brokers whose agents are missing: which of them its own broker sees. A voter also
    /// publishes the names of those that groups name.
    ///
    /// - Complexity: O(brokers that are seen)
    func agentlessBrokers(_ membership: borrowing Membership, at now: Instant) -> [AgentlessBroker] {
        let (known, patience) = (voterObservations.agentless, startPatience)
        func isMissing(_ id: MemberID) -> Bool {
            guard let slot = membership.slot(of: id), let state = membership.standing(of: id)?.state else {
                return true
            }
            // A member that has left is usually back soon, so it counts as missing only after a while.
            return !state.isPresent && (state != .left || now - membership.stateSince(at: slot) >= patience / 2)
        }
        // If the name of a member's broker is unknown, the entry only helps to find a broker that is seen.
        var brokers = memory.agentless.filter { (!$0.name.isEmpty || known.isSeen($0.member)) && isMissing($0.member) }
        for id in sightings.members(at: now, lasting: patience) where isMissing(id) {
            let isTold = sightings.told.contains { $0.member == id && $0.isSeen }
            guard isTold || known.sightings(of: id) < MemberObserver.enoughSightings else { continue }
            if let place = brokers.firstIndex(where: { $0.member == id }) {
                brokers[place].isSeen = true
            } else {
                brokers.append(AgentlessBroker(id, isSeen: true))
            }
        }
        brokers.sort { $0.member < $1.member }
        return brokers
    }

    /// The pages with these brokers, if anything in them is new.
    ///
    /// - Parameters:
    ///   - brokers: the result of ``agentlessBrokers(_:at:)``, or nothing if not all members can read it.
    ///   - lastVersion: the highest version that this node has made.
    ///   - force: all pages, because other members hold versions that this process has not made.
    mutating func takePages(of brokers: [AgentlessBroker], lastVersion: UInt64, force: Bool) -> [Publication] {
        sightings.takePages(of: brokers, lasting: startPatience, lastVersion: lastVersion, force: force)
    }
}

extension ClusterConfiguration {
    /// How long an agent may take to start.
    var startPatience: Nanoseconds { min(recoverAfter, reportPatience) }
}
