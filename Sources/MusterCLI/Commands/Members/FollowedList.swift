import MusterAPI

/// The list of `muster members --exec`, and when the command has to get it. A plain value.
struct FollowedList {
    /// The command runs once the list has not changed for this long.
    static let quietTime: Duration = .seconds(1)
    /// It waits at most this long for that.
    static let longestWait: Duration = .seconds(5)
    static let longestRetryPause: Duration = .seconds(30)

    private let selects: @Sendable (EventRecord.Member) -> Bool
    /// The selected members, by identity.
    private var members: [String: EventRecord.Member] = [:]
    private var isCurrent: Bool = false
    /// What the command has last been given; nil if it has not run, or has failed.
    private var given: [String: EventRecord.Member]?
    /// When the first and the last change came that the command has not been given.
    private var changes: (first: ContinuousClock.Instant, last: ContinuousClock.Instant)?
    /// When it runs even without a change.
    private var retryAt: ContinuousClock.Instant?
    private var retryPause: Duration = FollowedList.quietTime

    init(at now: ContinuousClock.Instant, selecting selects: @escaping @Sendable (EventRecord.Member) -> Bool) {
        self.selects = selects
        retryAt = now
    }

    /// When to call ``takeList(at:)``; nil until another line comes.
    var dueAt: ContinuousClock.Instant? {
        guard isCurrent else { return nil }
        let settled = changes.map { min($0.last + Self.quietTime, $0.first + Self.longestWait) }
        return [settled, retryAt].compactMap(\.self).min()
    }

    mutating func take(_ line: UpdateRecord, at now: ContinuousClock.Instant) {
        isCurrent = line.stale == nil && (isCurrent || line.isSnapshot)
        if let listed = line.members {
            let next = Dictionary(listed.compactMap(selected).map { ($0.id, $0) }) { first, _ in first }
            if !Self.areAlike(next, members) { noteChange(at: now) }
            members = next
        } else if let member = line.member, line.change != .nameConflict {
            let next = line.change == .forgotten ? nil : selected(member)
            if next?.withoutIncarnation != members[member.id]?.withoutIncarnation {
                noteChange(at: now)
                // Clients are being sent to that broker.
                if member.formerBrokerState != nil, member.brokerState == .down { retryAt = retryAt ?? now }
            }
            members[member.id] = next
        }
    }

    /// The agent is away.
    mutating func interrupt() { isCurrent = false }

    /// The members by name, if the command has to run now.
    mutating func takeList(at now: ContinuousClock.Instant) -> [EventRecord.Member]? {
        guard let dueAt, dueAt <= now else { return nil }
        (changes, retryAt) = (nil, nil)
        guard given.map({ !Self.areAlike($0, members) }) ?? true else { return nil }
        given = members
        return members.values.sorted { ($0.name, $0.id) < ($1.name, $1.id) }
    }

    mutating func noteSuccess() { retryPause = Self.quietTime }

    /// Returns how long the next attempt waits.
    mutating func noteFailure(at now: ContinuousClock.Instant) -> Duration {
        defer { retryPause = min(retryPause * 2, Self.longestRetryPause) }
        (given, retryAt) = (nil, now + retryPause)
        return retryPause
    }

    private mutating func noteChange(at now: ContinuousClock.Instant) { changes = (changes?.first ?? now, now) }

    /// Scripts need not check whether tags and domains are known.
    private func selected(_ member: EventRecord.Member) -> EventRecord.Member? {
        var member = member
        (member.domain, member.tags) = (member.domain ?? [], member.tags ?? [:])
        member.formerBrokerState = nil
        return selects(member) ? member : nil
    }

    private static func areAlike(_ one: [String: EventRecord.Member], _ other: [String: EventRecord.Member]) -> Bool {
        one.mapValues(\.withoutIncarnation) == other.mapValues(\.withoutIncarnation)
    }
}

extension EventRecord.Member {
    /// That changes with every refutation and restart, which is no reason to run a command.
    fileprivate var withoutIncarnation: EventRecord.Member {
        var member = self
        member.incarnation = ""
        return member
    }
}
