/// One subscriber's place in a ``SubscriptionHub``. Unsubscribes when it is released.
final class Subscription<State: Subscribed>: Sendable {
    private let hub: SubscriptionHub<State>
    private let id: Int

    init(_ id: Int, of hub: SubscriptionHub<State>) {
        self.id = id
        self.hub = hub
    }

    deinit {
        hub.unsubscribe(id)
    }

    /// Takes all elements that wait, and tells whether they are the last. Does not wait.
    func drain() -> (elements: [State.Element], areLast: Bool) {
        hub.drain(id)
    }

    /// Adds a snapshot to the elements that wait.
    func repeatSnapshot() {
        hub.repeatSnapshot(for: id)
    }

    func next() async -> State.Element? {
        await hub.next(id)
    }
}
