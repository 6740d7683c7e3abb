import SWIM

/// Which polls are wanted, and when the next one may begin. Requests that are due together make one poll.
///
/// The broker gets a rest after each poll, unless an operator waits. So polls that only follow moves take at most a
/// third of the time, and regular ones at most half.
struct PollDemand: Sendable {
    private let interval: Nanoseconds
    /// Two polls and a rest have to fit into the time for which a poll is valid.
    private let longestRest: Nanoseconds
    private var wholeAt: Instant
    private var narrowAt: Instant?
    /// Whether an operator waits for a poll.
    private var isAsked: Bool = false
    /// Whether the node has asked for a poll without cached facts.
    private var needsFreshPoll: Bool = false
    /// When the last successful poll ended, and how long it took.
    private var last: (endedAt: Instant, duration: Nanoseconds)

    init(interval: Nanoseconds, longestRest: Nanoseconds, at now: Instant) {
        self.interval = interval
        self.longestRest = longestRest
        wholeAt = now
        last = (now, 0)
    }

    var dueAt: Instant {
        guard !isAsked else { return last.endedAt }
        let whole = max(wholeAt, last.endedAt + min(last.duration, longestRest))
        guard let narrowAt else { return whole }
        return min(whole, max(narrowAt, last.endedAt + last.duration.multipliedSaturating(by: 2)))
    }

    mutating func noteQuestion() { isAsked = true }

    mutating func requestWholePoll(at time: Instant) { wholeAt = min(wholeAt, time) }

    mutating func requestNarrowPoll(at time: Instant) { narrowAt = min(narrowAt ?? time, time) }

    /// The scope of the poll that begins now; nil if none is due.
    mutating func take(at now: Instant) -> Poll.Scope? {
        guard dueAt <= now else { return nil }
        let scope: Poll.Scope = isAsked || needsFreshPoll ? .fresh : wholeAt <= now ? .whole : .narrow
        (isAsked, needsFreshPoll, narrowAt) = (false, false, nil)
        if scope != .narrow { wholeAt = now + interval }
        return scope
    }

    mutating func noteAnswer(to poll: Poll, _ answer: Poll.Answer, at now: Instant) {
        last = (now, now - poll.beganAt)
        // Most adapters always report all groups.
        if poll.scope == .narrow, !answer.isNarrow, wholeAt > now { wholeAt = poll.beganAt + interval }
        guard answer.needsFreshPoll else { return }
        needsFreshPoll = true
        requestNarrowPoll(at: now)
    }
}
