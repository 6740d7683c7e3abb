package import MusterAPI
import SWIM
import Synchronization

/// One subscriber's lines: the source of ``NodeUpdates`` and of the agent's event stream. Unsubscribes when it is
/// released.
///
/// The node publishes its events and views anyway. The subscriber's own task makes the lines from them, when it asks for
/// the next one. Iterators share the subscription.
package final class UpdateSubscription: AsyncSequence, Sendable {
    private enum Step {
        case line(UpdateRecord)
        case wait(until: Instant?)
        case end
    }

    /// The node's thread never takes this lock.
    private let feed: Mutex<UpdateFeed>
    private let events: Subscription<MemberList>
    private let published: PublishedState
    private let wakeUps: WakeUps
    private let id: Int
    private let signals: AsyncStream<Void>

    init(_ feed: UpdateFeed, events: Subscription<MemberList>, published: PublishedState, wakeUps: WakeUps) {
        self.feed = Mutex(feed)
        self.events = events
        self.published = published
        self.wakeUps = wakeUps
        (id, signals) = wakeUps.add()
    }

    deinit {
        wakeUps.remove(id)
    }

    /// The next line; nil once the node has ended or the task was cancelled.
    @concurrent
    func nextLine() async -> UpdateRecord? {
        while !Task.isCancelled {
            switch feed.withLock({ step(&$0) }) {
            case .line(let line): return line
            case .wait(let deadline): guard await sleep(until: deadline) else { return nil }
            case .end: return nil
            }
        }
        return nil
    }

    private func step(_ feed: inout UpdateFeed) -> Step {
        if let line = feed.next() { return .line(line) }
        guard !feed.isEnded else { return .end }
        if feed.takeSnapshotRequest() { events.repeatSnapshot() }
        let (elements, areLast) = events.drain()
        // An event may need the next view, which must not come unnoticed in the meantime.
        if !elements.isEmpty { wakeUps.set(needsViews: true, of: id) }
        feed.take(elements, areLast: areLast, published.edition, at: .now())
        wakeUps.set(needsViews: feed.needsViews, of: id)
        if let line = feed.next() { return .line(line) }
        guard !areLast else { return .end }
        return feed.needsSnapshot ? step(&feed) : .wait(until: feed.deadline)
    }

    /// Waits for the node or for a time. Returns false if a task was cancelled while it waited.
    private func sleep(until deadline: Instant?) async -> Bool {
        let timer = deadline.map { deadline in
            Task { [wakeUps, id] in
                try await Task.sleep(for: .nanoseconds(deadline - Swift.min(deadline, .now())))
                wakeUps.wake(id)
            }
        }
        defer { timer?.cancel() }
        for await _ in signals { return true }
        return false
    }

    package func makeAsyncIterator() -> Iterator {
        Iterator(subscription: self)
    }

    /// Takes lines from a subscription.
    package struct Iterator: AsyncIteratorProtocol {
        fileprivate let subscription: UpdateSubscription

        package mutating func next() async -> UpdateRecord? {
            await subscription.nextLine()
        }

        package mutating func next(isolation actor: isolated (any Actor)?) async -> UpdateRecord? {
            await subscription.nextLine()
        }
    }
}
