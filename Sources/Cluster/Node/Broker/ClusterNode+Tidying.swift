import Placement
import SWIM

/// What moves leave behind in a broker. An adapter removes it only when the node asks.
extension ClusterNode {
    /// Whether this node may change its broker without a step. Its own setting counts, too, if it is no voter.
    private var mayTidy: Bool {
        min(act, configuration.act) != .never
    }

    /// The groups whose leftovers on this node the broker should delete now.
    mutating func takeLeftovers(at now: Instant) -> [Look.Group] {
        // Before it knows a coordinator, the node may not have heard of a voter that forbids it.
        guard mayTidy, highestTenure() != nil, catchingUpFor(at: now) == 0 else { return [] }
        return polledBroker?.takeLeftovers(at: now) ?? []
    }

    /// Whether the next look should remove Muster's throttles that serve no copy. A node always takes back what it has
    /// set itself, or a copy would stay paused.
    var removesThrottles: Bool { mayTidy || polledBroker?.hasThrottled == true }
}

extension PolledBroker {
    /// The groups that have a leftover on this node, and whose leaders confirm that it is no member. The list is made
    /// once in each `changeTimeout`, so that a deletion has time to show.
    ///
    /// - Complexity: O(groups) if it is made
    fileprivate mutating func takeLeftovers(at now: Instant) -> [Look.Group] {
        guard isAnswering, let look else { return [] }
        if let sweptAt, now - sweptAt < changeTimeout { return [] }
        sweptAt = now
        let node = look.heading.node
        return look.groups.filter { group in
            guard group.hasLeftover == true, group.leader != nil else { return false }
            return group.member(node) == nil && group.becomes?.contains(node) != true
        }
    }
}
