import Placement
import SWIM

/// How the planner sees the members.
extension Situation {
    /// The operation that applies to a member. A cordon counts alike, whether Muster or the broker has it.
    func order(for entry: Roster.Entry) -> Directive? {
        directives.order(for: entry.name, at: now) ?? (entry.isCordonedInBroker ? .cordon(node: entry.name) : nil)
    }

    /// How the planner sees a member; nil if it need not see it.
    ///
    /// - Parameters:
    ///   - isTarget: whether a move that is under way counts on it.
    ///   - isLastResort: whether it may get replicas although it is on probation.
    func node(for entry: Roster.Entry, isTarget: Bool = false, isLastResort: Bool = false) -> Node? {
        let attributes = entry.attributes ?? NodeAttributes()
        func node(_ state: Node.State) -> Node {
            var node = Node(
                id: entry.name, domain: attributes.domain, weight: attributes.weight, state: state,
                capacity: attributes.capacity)
            node.successor = successor(of: entry).map(roster.name)
            return node
        }
        let order = order(for: entry)
        if order == nil, entry.isPresent, entry.hasSaidAll, entry.standing.canTake {
            let isClosed = hasNoRoom(entry) || isAvoided(entry) && !isLastResort
            return node(entry.isSteppingAside ? .maintenance : isClosed ? .cordoned : .up)
        }
        // A member without replicas may have left for good.
        if awaitedUntil(entry) != nil, isNamed(entry.id) || isTarget { return node(.up) }
        // Other members matter only for the replicas that they hold or are to take over.
        guard isNamed(entry.id) || isTarget || !predecessors(of: entry.name).isEmpty else { return nil }
        switch order {
        case .maintenance?: return node(.maintenance)
        case .drain? where entry.isPresent || entry.isBrokerSeen: return node(.draining)
        case .replace? where entry.isPresent || entry.isBrokerSeen:
            return node(successor(of: entry) == nil ? .cordoned : .draining)
        default: break
        }
        // A broker that runs on after its agent has left for good still serves its replicas until they have moved.
        if isGivenUp(entry) { return node(entry.isBrokerSeen ? .draining : .dead) }
        // Without its broker it keeps what it has, but leads nothing. A look may only be late, so for a broker that
        // elects by itself another one has to miss it, too.
        let isOnlyLate = voting != .promoted && entry.contact != .unreached
        return node(hasLostBroker(entry) && !isOnlyLate ? .maintenance : .cordoned)
    }

    /// A member that would be up for the planner if its broker's answers were not late, or if it were back from what
    /// looks like a restart; nil for any other.
    func expectedNode(for entry: Roster.Entry) -> Node? {
        guard order(for: entry) == nil, entry.isSelfDescribed, !entry.standing.isSpeaking,
            !isGivenUp(entry), !isAvoided(entry), !hasNoRoom(entry), !entry.isSteppingAside
        else { return nil }
        // An adapter that fails outright may do so for ever.
        guard entry.standing.state != .unasked || entry.standing.isSlow else { return nil }
        let isLate = entry.isPresent && voting != .promoted && entry.contact != .unreached
        let isRestarting = entry.isPresent ? !isLostAsTarget(entry) : awaitedUntil(entry) != nil
        guard isLate || isRestarting, var node = node(for: entry, isTarget: true) else { return nil }
        node.state = .cordoned
        return node
    }

    // MARK: - Room and racks

    /// Notes that a member has run out of room during a copy.
    ///
    /// A replica may need more space than its broker says. Then it seems to fit again as soon as it is dropped. So after
    /// the second time the member gets nothing for as long as it counts as failed, even if no other one has room.
    mutating func noteOverfilled(_ id: MemberID) {
        overfilled.removeAll { $0 == id }
        if roster[id].map(hasFailed) ?? false { overfilled.append(id) }
    }

    func hasNoRoom(_ entry: Roster.Entry) -> Bool {
        let isEvicting: Bool = entry.attributes?.facts.disks?.evicted.isEmpty == false
        return entry.isFull || isEvicting || hasFailed(entry) && overfilled.contains(entry.id)
    }

    /// Whether the settings of a member that plans count on contradict its broker's rack.
    ///
    /// - Complexity: O(members)
    var areRacksInDoubt: Bool {
        let counted = roster.entries.filter { $0.attributes?.facts.rack != nil && ($0.isPresent || isNamed($0.id)) }
        return RackConflict.first(among: counted.map { ($0.name, $0.attributes) }) != nil
    }

    // MARK: - Successors

    /// Whether a node could take over what another one holds, now or in a moment.
    func isReady(_ successor: String) -> Bool {
        guard let entry = roster.id(named: successor).flatMap({ roster[$0] }) else { return false }
        return entry.isPresent && entry.hasSaidAll || awaitedUntil(entry) != nil
    }

    /// The node that replaces a node; nil if there is none, or if it is not ready.
    func successor(of entry: Roster.Entry) -> MemberID? {
        guard !directives.records.isEmpty, case .replace(_, let name)? = directives.order(for: entry.name, at: now),
            isReady(name)
        else { return nil }
        return roster.id(named: name)
    }

    /// The node that this one replaces, while that is not empty yet. Until then this one receives nothing else.
    func predecessor(of entry: Roster.Entry) -> String? {
        let names = predecessors(of: entry.name)
        guard !names.isEmpty else { return nil }
        return roster.entries.first { names.contains($0.name) && isNamed($0.id) }?.name
    }

    /// The nodes that this one is to replace, whether they are empty or not.
    private func predecessors(of successor: String) -> [String] {
        directives.records.compactMap { record in
            guard record.isActive, case .replace(let name, successor) = record.directive else { return nil }
            return name
        }
    }
}
