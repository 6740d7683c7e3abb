import SWIM

/// When a voter neither stands for election nor makes a new promise. It still renews the promise that it has made.
extension ClusterNode {
    /// How long a node that has started waits to hear from the other members.
    private static let listeningTime: Nanoseconds = .seconds(10)

    func abstains(at now: Instant) -> Bool {
        guard canSave else { return true }
        // The voters may have changed while this node was down. Two former voters would elect a second coordinator.
        return hasJustStarted(at: now) && !hasHeardNonVoters
    }

    func hasJustStarted(at now: Instant) -> Bool {
        guard let slot = membership.slot(of: local) else { return false }
        return now - membership.stateSince(at: slot) < Self.listeningTime
    }

    /// Whether at least half of the non-voters that this node sees or remembers have published their voter lists.
    ///
    /// - Complexity: O(members)
    private var hasHeardNonVoters: Bool {
        let list = election.list
        let present = membership.members.filter { $0.state.isPresent && !list.isKeeper($0.name) }
        let unseen = observer.memory.members.count { membership.member($0.id) == nil && !list.isKeeper($0.name) }
        let heard = present.count { replication.state.attributes(of: $0.id) != nil }
        return 2 * heard >= present.count + unseen
    }

    // MARK: - A disk that fails

    /// Lets the other voters elect a coordinator that can save a voter list. All other work needs no disk.
    mutating func offerResignation(at now: Instant) {
        let request = orders.directives.active(.voters)?.stamp
        guard listKeeper.disk != .resigned(request: request) else { return }
        let own = membership.localMember.name
        guard election.list.electorates.allSatisfy({ isMajorityPresent($0, without: own) }) else { return }
        listKeeper.disk = .resigned(request: request)
        election.suspendRenewals(at: now)
    }
}
