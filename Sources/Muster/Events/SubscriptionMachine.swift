/// A state as the subscribers know it, and the elements that wait for each of them. A plain value: no lock, no task.
///
/// `Waiter` stands for a consumer that waits for an element: a continuation in ``SubscriptionHub``, a number in the
/// tests.
struct SubscriptionMachine<State: Subscribed, Waiter> {
    typealias Element = State.Element

    /// A waiter to resume, and its element. Nil: the sequence has ended.
    typealias Delivery = (waiter: Waiter, element: Element?)

    private struct Subscriber {
        let limit: Int
        /// Whether it gets the snapshots that are repeated for all.
        let wantsRepeats: Bool
        /// Oldest first. Empty while `isBehind`.
        var buffer: ArraySlice<Element> = []
        /// The next element is a snapshot, made when the subscriber asks for it.
        var isBehind = false
        /// More than one only if iterators of the same subscription wait at the same time.
        var waiters: [Waiter] = []
    }

    /// Nil until it is known.
    private(set) var state: State?
    /// Whether subscribers get nothing yet.
    private var isWithheld = true
    /// Whether it has ended before the state was complete. Subscribers of a stream that reconnects then get nothing, and
    /// keep what they knew.
    private var hasEndedEarly = false
    private var isEnded = false
    private var revision: UInt64 = 0
    // There are few subscribers, and they rarely change. Every change goes to all of them.
    private var subscribers: [(id: Int, state: Subscriber)] = []
    private var nextSubscriber = 0
    /// How often a snapshot replaced the backlog of a subscriber.
    private(set) var lagCount: UInt64 = 0

    var subscriberCount: Int { subscribers.count }

    // MARK: - The node's side

    /// Sets the first state. The first change after it has the next revision.
    ///
    /// - Parameter isWithheld: whether the first snapshot waits for ``release(into:)``.
    mutating func start(_ state: State, revision: UInt64, isWithheld: Bool = false, into deliveries: inout [Delivery]) {
        guard self.state == nil, !isEnded else { return }
        self.state = state
        self.revision = revision
        if !isWithheld { release(into: &deliveries) }
    }

    /// Gives the subscribers their first snapshot, unless they have it.
    mutating func release(into deliveries: inout [Delivery]) {
        guard isWithheld, let snapshot = state?.snapshot(revision: revision) else { return }
        isWithheld = false
        for index in subscribers.indices { hand(snapshot, to: index, into: &deliveries) }
    }

    /// Adds a snapshot to the elements of one subscriber, or of all that have asked for repeats.
    mutating func repeatSnapshot(for id: Int? = nil, into deliveries: inout [Delivery]) {
        guard !isEnded, let snapshot else { return }
        for index in subscribers.indices
        where id.map({ $0 == subscribers[index].id }) ?? subscribers[index].state.wantsRepeats {
            hand(snapshot, to: index, into: &deliveries)
        }
    }

    /// Applies a change and delivers it to all subscribers.
    ///
    /// - Complexity: O(subscribers).
    mutating func publish(_ change: State.Change, into deliveries: inout [Delivery]) {
        guard state != nil, !isEnded else { return }
        revision += 1
        state?.apply(change)
        guard !isWithheld else { return }
        let element = State.element(change, revision: revision)
        for index in subscribers.indices {
            hand(element, to: index, into: &deliveries)
        }
    }

    /// Ends all subscriptions. Buffered elements can still be read.
    mutating func end(into deliveries: inout [Delivery]) {
        if isWithheld { hasEndedEarly = true }
        release(into: &deliveries)
        isEnded = true
        for index in subscribers.indices {
            for waiter in subscribers[index].state.waiters { deliveries.append((waiter, nil)) }
            subscribers[index].state.waiters = []
        }
    }

    private var snapshot: Element? { isWithheld ? nil : state?.snapshot(revision: revision) }

    private mutating func hand(_ element: Element, to index: Int, into deliveries: inout [Delivery]) {
        guard !hasEndedEarly || !subscribers[index].state.wantsRepeats else { return }
        if !subscribers[index].state.waiters.isEmpty {
            // A subscriber that waits has an empty buffer.
            deliveries.append((subscribers[index].state.waiters.removeFirst(), element))
        } else if subscribers[index].state.buffer.count < subscribers[index].state.limit {
            guard !subscribers[index].state.isBehind else { return }
            subscribers[index].state.buffer.append(element)
        } else {
            lagCount += 1
            subscribers[index].state.isBehind = true
            subscribers[index].state.buffer = []
        }
    }

    // MARK: - A subscriber's side

    /// Adds a subscriber. Its first element is the present state, or the first state if there is none yet.
    mutating func subscribe(bufferLimit: Int, wantsRepeats: Bool = false) -> Int {
        precondition(bufferLimit > 0, "a subscriber needs room for one element")
        var subscriber = Subscriber(limit: bufferLimit, wantsRepeats: wantsRepeats)
        if let snapshot, !hasEndedEarly || !wantsRepeats { subscriber.buffer.append(snapshot) }
        nextSubscriber += 1
        subscribers.append((nextSubscriber, subscriber))
        return nextSubscriber
    }

    /// Removes a subscriber. The sequence ends for tasks that wait for its next element.
    mutating func unsubscribe(_ id: Int, into deliveries: inout [Delivery]) {
        guard let index = subscribers.firstIndex(where: { $0.id == id }) else { return }
        for waiter in subscribers[index].state.waiters { deliveries.append((waiter, nil)) }
        subscribers.remove(at: index)
    }

    /// Takes all elements that wait for a subscriber, and tells whether they are the last.
    mutating func drain(_ id: Int) -> (elements: [Element], areLast: Bool) {
        guard let index = subscribers.firstIndex(where: { $0.id == id }) else { return ([], true) }
        let subscriber = subscribers[index].state
        subscribers[index].state.isBehind = false
        subscribers[index].state.buffer = []
        return (subscriber.isBehind ? snapshot.map { [$0] } ?? [] : Array(subscriber.buffer), isEnded)
    }

    /// Returns the next element to `waiter`, now or once there is one.
    mutating func next(_ id: Int, waiter: Waiter, into deliveries: inout [Delivery]) {
        guard let index = subscribers.firstIndex(where: { $0.id == id }) else {
            deliveries.append((waiter, nil))
            return
        }
        if subscribers[index].state.isBehind {
            subscribers[index].state.isBehind = false
            deliveries.append((waiter, snapshot))
        } else if let element = subscribers[index].state.buffer.popFirst() {
            deliveries.append((waiter, element))
        } else if isEnded {
            deliveries.append((waiter, nil))
        } else {
            subscribers[index].state.waiters.append(waiter)
        }
    }
}
