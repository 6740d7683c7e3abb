import Placement
import SWIM

/// A time in which a node gets no leaders back, and new replicas only if no other node can take them.
struct Probation: Hashable, Codable {
    var until: Instant
    /// Whether the node has failed or stopped again and again.
    var isFlapping: Bool = false
    /// The last partition that it has failed to copy.
    var failedCopy: PartitionID?
}

/// What has lately gone wrong with one node, as one voter has seen it.
///
/// One failure is free. Each further failure or failed copy puts the node on probation, eight times as long as the one
/// before. A failure is remembered for as long as the second probation lasts. So however a node spaces its failures,
/// it leads again before at most two of them.
struct NodeRecord: Codable {
    struct Limits: Hashable, Codable {
        /// How often an agent may stop within ``window``, for any reason. 0: no node counts as flapping.
        var departures: Int
        var window: Nanoseconds
        /// The first probation after a relapse.
        var quiet: Nanoseconds
        /// The first probation after a failed copy.
        var copyPause: Nanoseconds
        /// How long a broker must be gone until that is a failure.
        var grace: Nanoseconds
        /// How long news of a node may take.
        var patience: Nanoseconds
    }

    /// How a node is at one moment.
    struct Sample {
        var standing: NodeStanding
        var contact: NodeStanding.Contact = .untold
        var leaderships: Int = 0
        /// Whether its broker still claims a leadership that it has lost. That shows a crash before its report expires.
        var hasStaleClaim: Bool = false
        /// Whether enough voters see it as dead.
        var isDead: Bool = false
        /// Whether it is expected to stop.
        var isExcused: Bool = false
        /// Whether a copy to it is running, which may fill its link.
        var isReceiving: Bool = false

        /// Whether its polls are late, and no other broker misses it. That is no evidence against it.
        fileprivate var isOnlyLate: Bool { standing.isSlow && contact != .unreached }

        /// Whether a copy explains why its polls are late, and why other brokers miss it.
        private var isCongested: Bool { standing.isSlow && isReceiving }

        fileprivate var isBrokerGone: Bool {
            standing.isStopped || standing.isBrokerGone && !isOnlyLate && !isCongested
        }

        /// Whether anybody misses its agent or its broker, if only for a moment.
        fileprivate var isMissed: Bool {
            standing.isStopped || standing.isBrokerGone && !isOnlyLate || standing.agent == .suspect
                || standing.agent == .dead
        }

        fileprivate var isWell: Bool {
            standing.agent == .alive && standing.state == .serving && standing.hasReportedAll && !standing.isSlow
                && !standing.isStopped && !hasStaleClaim
        }
    }

    /// A time in which the node is not known to be well. It holds at most one failure.
    private struct Outage: Codable {
        enum Verdict: Codable {
            case open
            /// It was planned, most nodes share it, or this voter has not seen it begin.
            case excused
            case failure
        }

        var verdict: Verdict
        /// The record before it, in case it turns out not to be the node's fault.
        var before: Past?
        var missedSince: Instant?
        /// Whether its broker was gone for a moment while it was flapping. That restarts the probation, too.
        var isSetback: Bool = false
        var goneSince: Instant?
        /// When other brokers were last known not to reach it.
        var unreachedAt: Instant?

        var restartsProbation: Bool { verdict == .failure || verdict == .open && isSetback }
    }

    private struct Past: Codable {
        var rememberedUntil: Instant?
        var failedAt: Instant?
        var level: Int
        var length: Nanoseconds
        var latest: Probation?
    }

    private static let growth: UInt64 = 8
    private static let highestLevel: Int = 3

    let member: MemberID
    private var outage: Outage? = Outage(verdict: .excused)
    private var leaderships: Int = 0
    /// When it was last missed, and when it last lost a leadership, unless that was part of a judged outage.
    private var missedAt: Instant?
    private var deposedAt: Instant?
    /// When its agent stopped last, the newest last; only as many times as are needed.
    private var departures: [Instant] = []
    /// Until when the record counts; nil if it is empty.
    private var rememberedUntil: Instant?
    /// When it was last out after a failure that still counts. A restart after a failed copy is no relapse.
    private var failedAt: Instant?
    /// How many probations it has had since its record was clean, and the length of the last one.
    private var level: Int = 0
    private var length: Nanoseconds = 0
    private var latest: Probation?
    /// When a probation was last withdrawn. Other voters may still report it.
    private var clearedAt: Instant?
    /// When it adopted a failure that it had not seen yet. If an outage begins soon after, it is that failure.
    private var adoptedAt: Instant?

    init(of member: MemberID) { self.member = member }

    /// Nil if it is not on probation. The time does not run while it is out after a failure.
    func probation(_ limits: Limits, at now: Instant) -> Probation? {
        guard var probation = latest else { return nil }
        if outage?.restartsProbation == true, probation.isFlapping {
            probation.until = max(probation.until, now + max(length, limits.patience))
        }
        return probation.until > now ? probation : nil
    }

    /// Whether this voter has seen it fail a moment ago.
    func hasJustFailed(_ limits: Limits, at now: Instant) -> Bool {
        outage?.verdict == .failure || failedAt.map { now - $0 < limits.patience } ?? false
    }

    /// Whether it is missed, and has not been for long.
    func isNewlyMissed(_ limits: Limits, at now: Instant) -> Bool {
        outage?.missedSince.map { now - $0 < limits.patience } ?? false
    }

    /// Whether nothing in it counts any more.
    func isClean(at now: Instant) -> Bool { max(rememberedUntil ?? now, latest?.until ?? now) <= now }

    /// When the same sample would change it.
    func deadline(_ limits: Limits, after now: Instant) -> Instant? {
        guard let outage else { return nil }
        let times: [Instant?] = [
            outage.verdict == .open ? outage.goneSince.map { $0 + limits.grace } : nil,
            outage.goneSince == nil ? outage.unreachedAt.map { $0 + limits.patience } : nil,
        ]
        return times.compactMap(\.self).filter { $0 > now }.min()
    }

    // MARK: - Failures

    /// A node has failed if it is dead, if its broker has stopped or has been gone for a while, or if it has lost a
    /// leadership while it was missed.
    ///
    /// For example, a broker hangs at 0 s, its peers miss it at 2 s, and elect another leader at 3 s. That is a failure.
    /// If its polls only time out while its peers reach it, the outage stays open, and ends without one.
    mutating func note(_ sample: Sample, _ limits: Limits, at now: Instant) {
        // Kafka's other brokers list a crashed one as reached for some seconds.
        let isUnasked: Bool = sample.standing.state == .unasked && !sample.isOnlyLate
        if sample.isMissed || isUnasked { missedAt = now }
        if sample.leaderships < leaderships { deposedAt = now }
        leaderships = sample.leaderships
        // The two reports may arrive in either order.
        let wasDeposed: Bool = [missedAt, deposedAt].allSatisfy { $0.map { now - $0 <= limits.grace } ?? false }
        guard outage != nil || !sample.isWell || sample.isExcused || wasDeposed else { return }
        let isCounted: Bool = adoptedAt.take().map { now - $0 < limits.patience } ?? false
        var current: Outage = outage ?? Outage(verdict: isCounted ? .excused : .open, before: past)
        current.missedSince = sample.isMissed || isUnasked ? current.missedSince ?? now : nil
        let isGone: Bool = sample.isBrokerGone || sample.hasStaleClaim && sample.standing.isPresent
        current.goneSince = isGone ? current.goneSince ?? now : nil
        if sample.contact != .untold { current.unreachedAt = sample.contact == .unreached ? now : nil }
        if current.verdict == .open {
            let isLost: Bool = current.goneSince.map { now - $0 >= limits.grace } ?? false
            if sample.isExcused {
                current.verdict = .excused
            } else if sample.isDead || sample.standing.isStopped || isLost || wasDeposed {
                current.verdict = .failure
                noteFailure(limits, at: now)
            } else if isGone, isFlapping(at: now) {
                // It leads nothing now, so nothing shows what this would have cost.
                current.isSetback = true
            }
        }
        if current.verdict != .open { (missedAt, deposedAt) = (nil, nil) }
        // That nobody misses it is no return: the agents of its leaders may be restarting.
        let isVouchedFor: Bool = current.unreachedAt.map { now - $0 >= limits.patience } ?? true
        outage = sample.isWell && isVouchedFor && !sample.isExcused ? nil : current
        if outage == nil, current.restartsProbation {
            if current.verdict == .failure { failedAt = now }
            if latest?.isFlapping == true { extend(to: now + length) }
            remember(limits, at: now)
        }
    }

    /// Most nodes are missed at once, so the cause is the network, the adapters or a stop of the whole cluster.
    mutating func excuseOutage(at now: Instant) {
        if outage?.verdict == .failure, let before = outage?.before { (past, clearedAt) = (before, now) }
        outage?.verdict = .excused
    }

    private mutating func noteFailure(_ limits: Limits, at now: Instant) {
        forgetIfClean(at: now)
        if latest?.until ?? now <= now { latest = nil }
        if limits.departures > 0, failedAt != nil {
            escalate(from: limits.quiet, at: now)
            latest?.isFlapping = true
        }
        failedAt = now
        remember(limits, at: now)
    }

    /// Its agent has stopped or restarted.
    mutating func noteDeparture(isPlanned: Bool, _ limits: Limits, at now: Instant) {
        if isPlanned, outage?.verdict ?? .open == .open { outage = Outage(verdict: .excused) }
        guard limits.departures > 0 else { return }
        departures = departures.filter { now < $0 + limits.window }.suffix(limits.departures) + [now]
        guard departures.count > limits.departures || isFlapping(at: now) else { return }
        if latest?.until ?? now <= now { latest = nil }
        extend(to: now + limits.quiet)
        latest?.isFlapping = true
    }

    /// Its agent is back.
    mutating func noteReturn(_ limits: Limits, at now: Instant) {
        if isFlapping(at: now) { extend(to: now + limits.quiet) }
    }

    /// It has failed to copy a replica. All such failures during one probation count as one.
    mutating func noteFailedCopy(of partition: PartitionID, _ limits: Limits, at now: Instant) {
        forgetIfClean(at: now)
        if latest?.until ?? now <= now { escalate(from: limits.copyPause, at: now) }
        extend(to: now + limits.copyPause)
        latest?.failedCopy = partition
        remember(limits, at: now)
    }

    // MARK: - What others say

    /// Other voters or the coordinator know of a longer probation, because this voter was away when it began.
    mutating func adopt(_ other: Probation, _ limits: Limits, at now: Instant) {
        let first: Nanoseconds = other.isFlapping ? limits.quiet : limits.copyPause
        let left: Nanoseconds = min(other.until - now, Self.length(at: Self.highestLevel, from: first))
        let own: Probation? = probation(limits, at: now)
        let isKnown: Bool = other.isFlapping ? own?.isFlapping == true : own?.failedCopy != nil
        // Each report arrives a little late, and voters must not prolong a probation by repeating it to each other.
        let known: Instant = isKnown ? (own?.until ?? now) + limits.patience : now + limits.grace
        guard now + left > known, clearedAt.map({ now - $0 > limits.patience }) ?? true,
            limits.departures > 0 || !other.isFlapping
        else { return }
        forgetIfClean(at: now)
        if own == nil { latest = nil }
        // While the node is out, others report at least `patience`.
        let reported: Int =
            (1...Self.highestLevel).first {
                left <= max(Self.length(at: $0, from: first), other.isFlapping ? limits.patience : 0)
            } ?? 1
        // The shortest probation may also follow planned stops, and then proves no failure.
        if !other.isFlapping || reported > 1 || hasJustFailed(limits, at: now) {
            if other.isFlapping, reported > level, outage == nil { adoptedAt = now }
            level = max(level, reported)
            if other.isFlapping { failedAt = failedAt ?? now }
        }
        length = max(length, Self.length(at: level, from: first))
        extend(to: now + left)
        if other.isFlapping {
            latest?.isFlapping = true
            // The others have counted it.
            if outage?.verdict == .open { outage?.verdict = .excused }
        }
        if let partition = other.failedCopy { latest?.failedCopy = partition }
        remember(limits, at: now)
    }

    /// An operator has vouched for the node.
    mutating func clear(at now: Instant) {
        (departures, rememberedUntil, latest, adoptedAt, clearedAt) = ([], nil, nil, nil, now)
        outage?.verdict = .excused
        forgetIfClean(at: now)
    }

    // MARK: - Probations

    private var past: Past {
        get { Past(rememberedUntil: rememberedUntil, failedAt: failedAt, level: level, length: length, latest: latest) }
        set {
            (rememberedUntil, failedAt, latest) = (newValue.rememberedUntil, newValue.failedAt, newValue.latest)
            (level, length) = (newValue.level, newValue.length)
        }
    }

    private func isFlapping(at now: Instant) -> Bool { latest.map { $0.isFlapping && $0.until > now } ?? false }

    private static func length(at level: Int, from first: Nanoseconds) -> Nanoseconds {
        (1..<max(1, level)).reduce(first) { length, _ in length.multipliedSaturating(by: growth) }
    }

    private mutating func forgetIfClean(at now: Instant) {
        if isClean(at: now) { (failedAt, level, length, latest) = (nil, 0, 0, nil) }
    }

    private mutating func escalate(from first: Nanoseconds, at now: Instant) {
        level = min(level + 1, Self.highestLevel)
        length = Self.length(at: level, from: first)
        if latest?.until ?? now <= now { latest = nil }
        extend(to: now + length)
    }

    private mutating func extend(to end: Instant) {
        var probation: Probation = latest ?? Probation(until: end)
        probation.until = max(probation.until, end)
        latest = probation
    }

    private mutating func remember(_ limits: Limits, at now: Instant) {
        rememberedUntil = max(now, latest?.until ?? now) + Self.length(at: 2, from: limits.quiet)
    }
}

extension NodeRecord.Limits {
    init(_ configuration: ClusterConfiguration) {
        self.init(
            departures: configuration.flapDepartures, window: configuration.flapWindow, quiet: configuration.flapQuiet,
            copyPause: configuration.copyPause, grace: configuration.stabilize, patience: configuration.reportPatience)
    }
}

extension ClusterConfiguration {
    /// How long a node is on probation after its first failed copy.
    var copyPause: Nanoseconds { stallAfter.multipliedSaturating(by: 3) }
}
