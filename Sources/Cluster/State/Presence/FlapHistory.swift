import Placement
import SWIM

/// How often each member came and went lately, as seen by this node.
///
/// A member that departs more than ``Limits/departures`` times within ``Limits/window`` is on probation until it has
/// neither gone nor returned for ``Limits/quiet``.
struct FlapHistory: Codable {
    /// When a member is put on probation, and for how long.
    struct Limits: Hashable, Codable {
        /// How many departures are allowed. 0: there is no probation.
        var departures: Int
        /// The time within which departures count.
        var window: Nanoseconds
        /// How long it must then neither go nor return.
        var quiet: Nanoseconds
    }

    /// A failed copy.
    struct Failure: Hashable, Codable {
        /// The partition that was copied.
        var partition: PartitionID
        /// Until when other members are preferred for new replicas.
        var until: Instant
    }

    private struct Item: Codable {
        var member: MemberID
        /// The last departures, the newest last; only as many as are needed.
        var departures: [Instant] = []
        /// When it will have been quiet for long enough, if it neither goes nor returns until then.
        var quietAt: Instant
        var isOnProbation = false
        var failure: Failure?
    }

    /// The most members that are watched. If there are more, those that have been quiet for longest are forgotten.
    private static let largestCount = 4_096

    var limits: Limits
    /// Only members that went or failed lately, in the order of their identities.
    private var items: [Item] = []

    init(_ limits: Limits) {
        self.limits = limits
    }

    /// Members on probation, with the remaining time.
    ///
    /// - Complexity: O(members that went lately)
    func probations(at now: Instant) -> [(member: MemberID, left: Nanoseconds)] {
        items.compactMap { item in
            item.isOnProbation && item.quietAt > now ? (item.member, item.quietAt - now) : nil
        }
    }

    /// A member went: it died, left, or restarted before any other member missed it.
    mutating func noteDeparture(of member: MemberID, at now: Instant) {
        guard limits.departures > 0 else { return }
        forget(before: now)
        let position = position(of: member)
        if position == items.count || items[position].member != member {
            items.insert(Item(member: member, quietAt: now + limits.quiet), at: position)
        }
        items[position].departures.removeAll { $0 + limits.window <= now }
        items[position].departures.append(now)
        items[position].quietAt = now + limits.quiet
        if items[position].departures.count > limits.departures {
            items[position].isOnProbation = true
            items[position].departures.removeFirst()
        }
    }

    /// A member failed to copy a partition, as far as the coordinator can tell.
    mutating func noteFailure(of member: MemberID, _ failure: Failure, at now: Instant) {
        forget(before: now)
        let position = position(of: member)
        if position == items.count || items[position].member != member {
            items.insert(Item(member: member, quietAt: failure.until), at: position)
        }
        items[position].failure = failure
        if !items[position].isOnProbation { items[position].quietAt = max(items[position].quietAt, failure.until) }
    }

    /// The last copy at which a member failed; nil if there is none, or if it is forgotten.
    func failure(of member: MemberID) -> Failure? { items.element(member, sortedBy: \.member)?.failure }

    /// A member returned.
    mutating func noteReturn(of member: MemberID, at now: Instant) {
        let position = position(of: member)
        guard position < items.count, items[position].member == member else { return }
        items[position].quietAt = now + limits.quiet
    }

    /// Other voters have a member on probation that this node has not seen come or go, because this node has restarted
    /// since.
    ///
    /// The probation is adopted once, and then runs by this node's own clock. Otherwise voters that keep telling each
    /// other the remaining time would never reach its end.
    mutating func adoptProbation(of member: MemberID, until end: Instant, at now: Instant) {
        let position = position(of: member)
        guard limits.departures > 0, end > now, items.count < FlapHistory.largestCount,
            position == items.count || items[position].member != member
        else { return }
        items.insert(
            Item(member: member, quietAt: min(end, now + limits.quiet), isOnProbation: true), at: position)
    }

    /// Drops members that have been quiet for long enough, and the quietest one if there are too many.
    private mutating func forget(before now: Instant) {
        let memory = max(limits.window, limits.quiet) - limits.quiet
        items.removeAll { $0.quietAt + memory <= now }
        guard items.count >= FlapHistory.largestCount else { return }
        if let quietest = items.indices.min(by: { items[$0].quietAt < items[$1].quietAt }) {
            items.remove(at: quietest)
        }
    }

    private func position(of member: MemberID) -> Int {
        items.partitioningIndex { $0.member >= member }
    }
}

extension FlapHistory.Limits {
    init(_ configuration: ClusterConfiguration) {
        self.init(
            departures: configuration.flapDepartures, window: configuration.flapWindow, quiet: configuration.flapQuiet)
    }
}
