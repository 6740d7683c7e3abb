import Placement
import SWIM

/// What the last look says is wrong with the node, and with the groups that Muster only watches.
extension PolledBroker {
    /// A watched group that has just appeared or lost its leader, and is not whole yet.
    struct Newcomer: Codable {
        var id: WatchedGroup.ID
        var since: Instant
    }

    /// What the broker says is wrong with its node.
    ///
    /// - Complexity: O(watched groups), and O(groups) while a disk is nearly full
    var complaints: [BrokerComplaint] {
        guard isAnswering, let look else { return [] }
        let witness = Witness(
            isKnown: { names[$0] != nil }, isSpeaking: hasSpeakingAgent, hasTooFewMembers: hasTooFewMembers)
        let watched = witness.complaints(about: look.watched.filter(mayLackMembers), in: look)
        let other = BrokerComplaint(
            .otherCluster, about: look.heading.isOfOtherCluster ? [look.rules.cluster ?? ""] : [])
        // A broker's own agent knows better, if it can poll.
        let late = BrokerComplaint(.lateBroker, about: (look.heading.late ?? []).filter { !hasSpeakingAgent($0) })
        return look.complaints(in: look.rules, of: look.heading.node) + watched + [other, late].compactMap(\.self)
    }

    /// The watched groups of a new look that applications are still creating, or that elect a leader, in order.
    ///
    /// - Complexity: O(watched groups)
    func newcomers(in watched: [WatchedGroup], after former: [WatchedGroup], at now: Instant) -> [Newcomer] {
        let earlier = newcomers ?? []
        return watched.compactMap { group in
            guard !group.isPlainlyWhole else { return nil }
            let place = former.partitioningIndex { $0.id >= group.id }
            guard place < former.count, former[place].id == group.id else {
                return Newcomer(id: group.id, since: now)
            }
            if former[place].isPlainlyWhole, group.leader == nil { return Newcomer(id: group.id, since: now) }
            return earlier.first(withID: group.id).flatMap { now - $0.since < Self.electionPatience ? $0 : nil }
        }
    }

    /// Whether the last poll may show a fault of a watched group.
    func mayLackMembers(_ group: WatchedGroup) -> Bool {
        (!group.isPlainlyWhole || hasTooFewMembers(group)) && look?.knowsMembers(of: group) == true
            && newcomers?.first(withID: group.id) == nil
    }

    /// Whether an operator should add a member. Those of the broker's quorum need not be nodes that Muster knows.
    func hasTooFewMembers(_ group: WatchedGroup) -> Bool {
        guard group.members.count < group.wants ?? 0 else { return false }
        return group.id.kind == WatchedGroup.quorum
            || (spares ?? []).contains { spare in !group.members.contains { $0.name == spare } }
    }
}

extension [PolledBroker.Newcomer] {
    fileprivate func first(withID id: WatchedGroup.ID) -> Element? {
        let place = partitioningIndex { $0.id >= id }
        return place < count && self[place].id == id ? self[place] : nil
    }
}

extension WatchedGroup {
    /// Whether it cannot lack anything. Nearly all groups are like that, and need no standing.
    var isPlainlyWhole: Bool {
        leader != nil && (needs ?? 0) <= members.count && members.allSatisfy { $0.condition(isTold: true) == .inSync }
    }
}
