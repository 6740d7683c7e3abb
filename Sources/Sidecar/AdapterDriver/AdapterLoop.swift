import Cluster
import Logging
import Muster
import SWIM
import SystemCalls

/// Runs the ``PollScheduler``: passes events to it, and carries out its actions. It decides nothing.
struct AdapterLoop {
    enum Event: Sendable {
        case deadline
        case stepsChanged([ReplicaStep])
        case question
        case willThrottle
        case brokerStopped
        case polled(AdapterSession.Sight, questions: [FreshLooks.Waiter])
        case changed([AdapterSession.Change])
        case reloaded(AdapterSuccessor)
        case replaced
        case stop
    }

    private var scheduler: PollScheduler
    private let session: AdapterSession
    private let exchange: BrokerExchange
    private let inbox: AsyncStream<Event>.Continuation
    private var pollLog: AdapterLog
    private var changeLog: AdapterLog
    private var successor: AdapterSuccessor?
    private var timer: (deadline: Instant, task: Task<Void, any Error>)?

    init(
        _ settings: PollScheduler.Settings, session: AdapterSession, exchange: BrokerExchange,
        inbox: AsyncStream<Event>.Continuation, logger: Logger
    ) {
        scheduler = PollScheduler(settings, at: .now())
        self.session = session
        self.exchange = exchange
        self.inbox = inbox
        pollLog = AdapterLog(exchange: exchange, logger: logger)
        changeLog = pollLog
    }

    /// Runs until the event ``Event/stop``, and then ends the adapter. Do not cancel it.
    ///
    /// - Returns: why a throttle may remain; nil if the adapter has removed them, or was not asked.
    mutating func run(_ events: AsyncStream<Event>) async -> BrokerCommandFailure? {
        inbox.yield(.deadline)
        let removesThrottles = await withDiscardingTaskGroup { requests in
            for await event in events {
                await handle(event)
                while let action = scheduler.next(at: .now()) {
                    if case .stop(let removesThrottles) = action { return removesThrottles }
                    perform(action, in: &requests)
                }
                setTimer()
            }
            return false
        }
        timer?.task.cancel()
        return await session.stop(removesThrottles: removesThrottles)
    }

    private mutating func handle(_ event: Event) async {
        switch event {
        case .deadline: timer.take()?.task.cancel()
        case .stepsChanged(let steps): scheduler.stepsChanged(to: steps, at: .now())
        case .question: if exchange.freshLooks.isAsked { scheduler.requestFreshPoll() }
        case .willThrottle: scheduler.willThrottle()
        case .brokerStopped: await session.reportBrokerStop()
        case .polled(let sight, let questions):
            if !sight.isCancelled { pollLog.take(sight) }
            scheduler.pollEnded(sight.outcome, at: .now())
            for question in questions { question.resume() }
        case .changed(let changes):
            for change in changes where change.failure != .cancelled { changeLog.take(change) }
            scheduler.changeEnded(ChangeOutcome(changes), at: .now())
        case .reloaded(let next):
            successor = next
            scheduler.reload(at: .now())
        case .replaced: scheduler.adapterReplaced()
        case .stop: scheduler.stop(at: .now())
        }
    }

    private mutating func perform(_ action: PollScheduler.Action, in requests: inout DiscardingTaskGroup) {
        switch action {
        case .poll(let poll):
            let questions = poll.scope == .fresh ? exchange.freshLooks.take() : []
            requests.addTask { [session, inbox] in inbox.yield(.polled(await session.poll(poll), questions: questions))
            }
        case .change(let timeout):
            requests.addTask { [session, inbox] in inbox.yield(.changed(await session.change(timeout: timeout))) }
        case .reportOverdue(let beganAt):
            requests.addTask { [session] in await session.reportOverduePoll(beganAt: beganAt) }
        case .expire: exchange.expire()
        case .replaceAdapter(let removesThrottles):
            requests.addTask { [session, inbox, successor = successor.take()] in
                if let successor { await session.replaceAdapter(by: successor, removesThrottles: removesThrottles) }
                inbox.yield(.replaced)
            }
        case .cancelRequests, .stop: requests.cancelAll()
        }
    }

    private mutating func setTimer() {
        guard scheduler.deadline != timer?.deadline else { return }
        timer?.task.cancel()
        timer = scheduler.deadline.map { [inbox] deadline in
            let task = Task {
                try await Task.sleep(for: .nanoseconds(deadline - .now()))
                inbox.yield(.deadline)
            }
            return (deadline, task)
        }
    }
}
