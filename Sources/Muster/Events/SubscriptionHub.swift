import Synchronization

/// Delivers the changes of a state to any number of subscribers. Never waits for one.
final class SubscriptionHub<State: Subscribed>: Sendable {
    typealias Element = State.Element
    private typealias Machine = SubscriptionMachine<State, CheckedContinuation<Element?, Never>>

    private let machine = Mutex(Machine())

    /// The number of subscriptions.
    var subscriberCount: Int { machine.withLock { $0.subscriberCount } }

    /// The number of subscriptions, and how often they were too slow.
    var census: SubscriptionCensus {
        machine.withLock { SubscriptionCensus(subscribers: $0.subscriberCount, lags: $0.lagCount) }
    }

    /// Reads the state as of the last change; nil before there is one.
    func read<Result: Sendable>(_ body: (State) -> Result) -> Result? {
        machine.withLock { $0.state.map(body) }
    }

    // MARK: - The node's side

    func start(_ state: State, revision: UInt64, isWithheld: Bool = false) {
        deliver { machine, deliveries in
            machine.start(state, revision: revision, isWithheld: isWithheld, into: &deliveries)
        }
    }

    func release() {
        deliver { machine, deliveries in machine.release(into: &deliveries) }
    }

    func repeatSnapshot(for id: Int? = nil) {
        deliver { machine, deliveries in machine.repeatSnapshot(for: id, into: &deliveries) }
    }

    func publish(_ changes: [State.Change]) {
        guard !changes.isEmpty else { return }
        deliver { machine, deliveries in
            for change in changes { machine.publish(change, into: &deliveries) }
        }
    }

    func end() {
        deliver { machine, deliveries in machine.end(into: &deliveries) }
    }

    // MARK: - The subscribers' side

    func subscribe(bufferLimit: Int, wantsRepeats: Bool = false) -> Subscription<State> {
        Subscription(machine.withLock { $0.subscribe(bufferLimit: bufferLimit, wantsRepeats: wantsRepeats) }, of: self)
    }

    func unsubscribe(_ id: Int) {
        deliver { machine, deliveries in machine.unsubscribe(id, into: &deliveries) }
    }

    func drain(_ id: Int) -> (elements: [Element], areLast: Bool) {
        machine.withLock { $0.drain(id) }
    }

    func next(_ id: Int) async -> Element? {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                deliver { machine, deliveries in machine.next(id, waiter: continuation, into: &deliveries) }
            }
        } onCancel: {
            // If the cancellation comes before the wait, the wait finds no subscriber and ends at once.
            unsubscribe(id)
        }
    }

    /// Changes the machine under the lock, and resumes the waiting subscribers outside it.
    private func deliver(_ body: (inout Machine, inout [Machine.Delivery]) -> Void) {
        var deliveries: [Machine.Delivery] = []
        machine.withLock { machine in body(&machine, &deliveries) }
        for delivery in deliveries { delivery.waiter.resume(returning: delivery.element) }
    }
}
