package import SWIM

/// Decides when an agent sends requests to its adapter, and how long it waits for them.
///
/// The agent's driver and the simulator both run it. After each input, and at ``deadline``, they call ``next(at:)``
/// until it returns nil, and carry out the actions. At most one poll and one change run at a time.
package struct PollScheduler: Sendable {
    /// The settings in `driver.adapter`.
    package struct Settings: Sendable {
        package var interval: Nanoseconds
        package var pollTimeout: Nanoseconds
        package var changeTimeout: Nanoseconds
        package var expireAfter: Nanoseconds

        package init(
            interval: Nanoseconds, pollTimeout: Nanoseconds, changeTimeout: Nanoseconds, expireAfter: Nanoseconds
        ) {
            self.interval = interval
            self.pollTimeout = pollTimeout
            self.changeTimeout = changeTimeout
            self.expireAfter = expireAfter
        }
    }

    package enum Action: Equatable, Sendable {
        /// Poll the broker, tell the node, and call ``pollEnded(_:at:)``.
        case poll(Poll)
        /// Start the changes that the node has ready, and call ``changeEnded(_:at:)``.
        case change(timeout: Nanoseconds)
        /// Tell the node that the running poll takes too long.
        case reportOverdue(beganAt: Instant)
        /// Tell the node that the last poll is no longer valid.
        case expire
        /// Switch to the adapter with the new settings, and call ``adapterReplaced()``. The old one removes its
        /// throttles first, because the new credentials may not allow that.
        case replaceAdapter(removesThrottles: Bool)
        /// Interrupt the running requests. Their ends are reported as usual.
        case cancelRequests
        /// End the adapter. Nobody would end a pause or raise a low rate afterwards. This is the last action.
        case stop(removesThrottles: Bool)
    }

    private enum Phase {
        case running
        /// Running requests may still end by themselves.
        case stopping(since: Instant)
        case cancelling
        case stopped
    }

    /// What the adapter that polls is doing.
    private enum Poller {
        case idle
        /// The time is nil once the node knows that the poll is overdue.
        case polling(Poll, overdueAt: Instant?)
        case replacing
    }

    /// How long an adapter may take to start.
    package static let longestStart: Nanoseconds = .seconds(75)
    /// How long an adapter may take to remove its throttles.
    package static let unthrottleTimeout: Nanoseconds = .seconds(5)
    /// How long after a change its effect is polled.
    private static let changePause: Nanoseconds = .milliseconds(200)
    /// The time between two polls while the rate of a copy follows its progress.
    private static let pacedPause: Nanoseconds = .milliseconds(500)
    /// How long a stop waits for running requests if a throttle must be removed. A killed adapter would have to start
    /// again for that.
    private static let stopGrace: Nanoseconds = .seconds(2)

    private let settings: Settings
    private var phase: Phase = .running
    private var poller: Poller = .idle
    private var demand: PollDemand
    private var changes: ChangeSeries = ChangeSeries()
    private var patience: PollPatience = PollPatience()
    private var pollTimeout: RequestTimeout
    private var changeTimeout: RequestTimeout
    /// Nil once the last poll has expired.
    private var expiresAt: Instant?
    private var isReplacementDue: Bool = false
    /// Whether the broker may have a throttle that this agent has set or inherited, and is allowed to remove.
    private var mayBeThrottled: Bool = false
    /// The node's current steps. Never iterated.
    private var steps: Set<ReplicaStep> = []

    package init(_ settings: Settings, at now: Instant) {
        self.settings = settings
        demand = PollDemand(interval: settings.interval, longestRest: settings.pollTimeout / 2, at: now)
        pollTimeout = RequestTimeout(settings.pollTimeout)
        changeTimeout = RequestTimeout(settings.changeTimeout)
        expiresAt = now + settings.expireAfter
    }

    // MARK: - Actions

    /// When time alone makes an action due; nil if only an input can.
    package var deadline: Instant? {
        switch (phase, poller) {
        case (.running, .idle): Instant.earlier(expiresAt, demand.dueAt)
        case (.running, .polling(_, let overdueAt)): Instant.earlier(expiresAt, overdueAt)
        case (.running, .replacing): expiresAt
        case (.stopping(let since), _): since + Self.stopGrace
        case (.cancelling, _), (.stopped, _): nil
        }
    }

    /// The next action that is due.
    package mutating func next(at now: Instant) -> Action? {
        guard case .running = phase else { return nextWhileStopping(at: now) }
        if case .polling(let poll, let overdueAt?) = poller, overdueAt <= now {
            poller = .polling(poll, overdueAt: nil)
            return .reportOverdue(beganAt: poll.beganAt)
        }
        if let time = expiresAt, time <= now {
            expiresAt = nil
            return .expire
        }
        if changes.beginIfDue() { return .change(timeout: changeTimeout.value) }
        guard case .idle = poller else { return nil }
        if isReplacementDue {
            (poller, isReplacementDue) = (.replacing, false)
            return .replaceAdapter(removesThrottles: mayBeThrottled)
        }
        return demand.take(at: now).map { .poll(beginPoll($0, at: now)) }
    }

    private mutating func beginPoll(_ scope: Poll.Scope, at now: Instant) -> Poll {
        let timeout = pollTimeout.value(atLeast: patience.limit ?? 0)
        // The node hears that the broker is slow before it hears that the broker is silent.
        let longest = settings.pollTimeout - settings.pollTimeout / 16
        let allowed = min(patience.limit ?? .max, longest, expiresAt.map { $0 - now } ?? .max)
        let poll = Poll(scope: scope, beganAt: now, patience: allowed, timeout: timeout)
        poller = .polling(poll, overdueAt: now + allowed)
        return poll
    }

    private mutating func nextWhileStopping(at now: Instant) -> Action? {
        if case .stopped = phase { return nil }
        if case .idle = poller, !changes.isRunning {
            phase = .stopped
            return .stop(removesThrottles: mayBeThrottled)
        }
        guard case .stopping(let since) = phase, !mayBeThrottled || now - since >= Self.stopGrace else { return nil }
        phase = .cancelling
        return .cancelRequests
    }

    // MARK: - Inputs

    /// An operator waits for a poll that begins from now on.
    package mutating func requestFreshPoll() { demand.noteQuestion() }

    /// The node's steps have changed.
    package mutating func stepsChanged(to desired: [ReplicaStep], at now: Instant) {
        let desired = Set(desired)
        // A step that has ended leaves nothing to check.
        if !steps.isStrictSuperset(of: desired) { demand.requestNarrowPoll(at: now) }
        steps = desired
    }

    /// A request is about to set a throttle.
    package mutating func willThrottle() { mayBeThrottled = true }

    package mutating func pollEnded(_ outcome: Poll.Outcome, at now: Instant) {
        guard case .polling(let poll, _) = poller else { return assertionFailure("no poll is running") }
        poller = .idle
        switch outcome {
        case .failed: pollTimeout.reset()
        case .timedOut: pollTimeout.double(poll.timeout)
        case .answered(let answer):
            pollTimeout.reset()
            patience.note(now - poll.beganAt, isNarrow: answer.isNarrow)
            demand.noteAnswer(to: poll, answer, at: now)
            expiresAt = now + settings.expireAfter
            if answer.isPaced { demand.requestNarrowPoll(at: now + Self.pacedPause) }
            if answer.mayInheritThrottle { mayBeThrottled = true }
            // Changes are based on a poll that has succeeded.
            changes.request()
        }
    }

    package mutating func changeEnded(_ outcome: ChangeOutcome, at now: Instant) {
        switch outcome {
        case .timedOut: changeTimeout.double(changeTimeout.value)
        case .begun, .notBegun: changeTimeout.reset()
        case .nothingToDo: break
        }
        // An earlier poll would only take CPU time from the changes that are left.
        if changes.end(outcome) { demand.requestNarrowPoll(at: now + Self.changePause) }
    }

    /// The settings were reloaded, so the adapter has to read its credentials again.
    package mutating func reload(at now: Instant) {
        isReplacementDue = true
        demand.requestWholePoll(at: now)
    }

    package mutating func adapterReplaced() { poller = .idle }

    /// The agent is stopping.
    package mutating func stop(at now: Instant) {
        if case .running = phase { phase = .stopping(since: now) }
    }
}
